import { type Change, type Configuration, type Margins, marginOf, type Server, votersOf } from './plan.ts';

/** A manual step of a membership change: the user stops, starts or restarts a server. */
export interface HandStep extends Margins {
  readonly kind: 'stop' | 'start' | 'restart';
  readonly id: number;
}

export interface HandPlan {
  /** The `server.N` lines that every member's zoo.cfg must contain after the change. */
  readonly servers: readonly Server[];
  readonly steps: readonly HandStep[];
}

/**
 * Plans the rolling restart that changes the members when `reconfigEnabled` is off. A replacement server reuses the old
 * server's id, so that the other members accept it before they restart.
 *
 * Until all members have restarted, the old and the new configuration are both in use. Each step therefore counts how
 * many voters may fail in each configuration, and reports the lower number.
 */
export function handPlanOf(
  { servers }: Configuration,
  { old, next }: Change,
  inSync: ReadonlySet<number>,
  leader: number | null,
): HandPlan {
  const leaver = servers.find(({ id }) => id === old);
  const staying = servers.filter(({ id }) => id !== old && id !== next?.id);
  const joining = next === null ? [] : [{ ...next, isVoter: leaver?.isVoter ?? true }];
  const target = [...staying, ...joining].sort((a, b) => a.id - b.id);
  const [before, after] = [votersOf(servers), votersOf(target)];
  const up = new Set(inSync);
  const margin = (): number => Math.min(marginOf(before, up), marginOf(after, up));
  const step = (kind: HandStep['kind'], id: number): HandStep => {
    up.delete(id);
    const during = margin();
    if (kind !== 'stop') up.add(id);
    return { kind, id, during, after: margin(), voters: after.length };
  };
  const steps: HandStep[] = [];
  if (old !== null && next !== null) steps.push(step('stop', old));
  if (next !== null) steps.push(step('start', next.id));
  const last = staying.filter(({ id }) => id === leader);
  for (const { id } of [...staying.filter(({ id }) => id !== leader), ...last])
    steps.push(step('restart', id));
  // If a member is removed and not replaced, stop it last: it helps to keep the quorum while the others restart.
  if (old !== null && next === null) {
    up.delete(old);
    const margin = marginOf(after, up);
    steps.push({ kind: 'stop', id: old, during: margin, after: margin, voters: after.length });
  }
  return { servers: target, steps };
}
