import type { FailoverSummary } from '@vivarium/contract';
import {
  CHANGES_KEPT,
  changesOf,
  type EnsembleView,
  FAILOVERS_KEPT,
  type FailoverRecord,
  type MemberView,
  PAUSE_MS,
  SPANS_KEPT,
  type StateChange,
  stateName,
} from '@vivarium/timeline';
import { failoverSummaryOf } from '../views/failover-views.ts';

/** A time in which the ensemble did not serve as usual, or was not observed. */
export interface DisruptedPeriod {
  readonly kind: 'noQuorum' | 'pause' | 'unobserved';
  /** The name of the member that paused or was out of sight; null for the whole ensemble. */
  readonly member: string | null;
  readonly fromMs: number;
  /** Null while it lasts. */
  readonly toMs: number | null;
}

/** What was seen of an ensemble since this process began to watch it. */
export interface EnsemblePast {
  /** Nothing is known about earlier times. */
  readonly fromMs: number;
  readonly spells: readonly DisruptedPeriod[];
  readonly elections: readonly FailoverSummary[];
}

/** Reads the outages and pauses of an ensemble from its records and its members' changes of state. */
export function pastOf(view: EnsembleView): EnsemblePast {
  const { members, failovers, unobserved = [], suspension, verdict } = view;
  const lists = members.map(({ id }) => changesOf(view, id));
  const firstMs = Math.min(...lists.map((changes) => changes[0]?.sinceMs ?? Number.POSITIVE_INFINITY));
  // A list that is full has dropped what came before it.
  const fromMs = Math.max(
    firstMs,
    ...lists.map((changes) => changes.at(-CHANGES_KEPT)?.sinceMs ?? 0),
    failovers.at(-FAILOVERS_KEPT)?.startedMs ?? 0,
    unobserved.at(-SPANS_KEPT)?.sinceMs ?? 0,
  );
  const unseen = [
    ...unobserved,
    ...(suspension ? [{ sinceMs: suspension.sinceMs, untilMs: suspension.sinceMs + suspension.forMs }] : []),
    // Servers that are no ensemble have no common state.
    ...(verdict.kind === 'split' ? [{ sinceMs: firstMs, untilMs: null }] : []),
  ];
  const spells = [
    ...failovers.flatMap(lostQuorumOf),
    ...members.flatMap((member) => spellsOf(member, view)),
    ...unwitnessedSpells(view),
    ...unseen.map(
      ({ sinceMs, untilMs }): DisruptedPeriod => ({
        kind: 'unobserved',
        member: null,
        fromMs: sinceMs,
        toMs: untilMs,
      }),
    ),
  ];
  return { fromMs, spells, elections: failovers.map(failoverSummaryOf) };
}

function lostQuorumOf({ cause, gapSinceMs: fromMs, gapMs, endedMs }: FailoverRecord): DisruptedPeriod[] {
  if (fromMs === null || cause.kind === 'silent' || cause.members === undefined) return [];
  return [{ kind: 'noQuorum', member: null, fromMs, toMs: gapMs === null ? endedMs : fromMs + gapMs }];
}

/** A single server has no witness, so a short silence does not change its state. */
function unwitnessedSpells({ members: [only, other], round }: EnsembleView): DisruptedPeriod[] {
  if (only === undefined || other !== undefined) return [];
  const { pause, broken } = round?.contacts[only.id] ?? {};
  const spells: DisruptedPeriod[] = pause ? [{ kind: 'pause', member: only.name, ...pause }] : [];
  // A break of our session may have been a pause too.
  if (broken) spells.push({ kind: 'unobserved', member: null, fromMs: broken.afterMs, toMs: broken.seenMs });
  return spells;
}

function spellsOf({ id, name: member }: MemberView, view: EnsembleView): DisruptedPeriod[] {
  return changesOf(view, id).flatMap((change, index, changes): DisruptedPeriod[] => {
    const kind = kindOf(change, view.members.length === 1);
    const [fromMs, toMs] = [change.sinceMs, changes[index + 1]?.sinceMs ?? null];
    return kind === null || (toMs !== null && toMs - fromMs < PAUSE_MS)
      ? []
      : [{ kind, member, fromMs, toMs }];
  });
}

function kindOf(change: StateChange, isAlone: boolean): DisruptedPeriod['kind'] | null {
  const name = stateName(change);
  // A paused process still accepts connections, and so holds its clients. Those of a host that is gone move on.
  const isHung = name === 'silent' && (change.failure?.reason.code ?? 'noAnswer') === 'noAnswer';
  if (isHung || name === 'paused') return 'pause';
  return change.reason === 'noWitness' || (isAlone && change.phase !== 'broadcast') ? 'unobserved' : null;
}
