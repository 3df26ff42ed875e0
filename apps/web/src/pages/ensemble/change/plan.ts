import type { MembersView, QuorumMargins } from '@vivarium/contract';
import { Quorum } from '@vivarium/timeline';

/** A server line of the configuration. */
export interface Server {
  readonly id: number;
  /** Host, quorum port and election port. */
  readonly at: string;
  readonly isVoter: boolean;
  /** Client port, or host and client port; null if the `server.N` line specifies neither. */
  readonly client: string | null;
}

export interface ServerConfiguration {
  /** Configuration version in hexadecimal; `0` if `reconfigEnabled` is off. */
  readonly version: string;
  /** Whether the configuration uses groups or weights, in which case counting voters does not determine the quorum. */
  readonly isWeighted: boolean;
  readonly servers: readonly Server[];
}

/** The wanted change: `old` leaves, `next` joins. */
export interface MemberSwap {
  readonly old: number | null;
  readonly next: Omit<Server, 'isVoter'> | null;
  /** Set if `next` is to be an observer. It may be a voter now. */
  readonly isObserver?: boolean;
  /** Set if `next` is a member already, and only its role changes. */
  readonly isRoleOnly?: boolean;
}

/**
 * A step of a membership change by `reconfig`. Its `kind` is one of:
 * - `start`, `stop`: the user starts or stops a server by hand.
 * - `join`: the new server joins as an observer, which copies the data and has no vote.
 * - `vote`: the new server gets a vote; the old one leaves with the same change.
 * - `observe`: a voter becomes an observer.
 * - `leave`: the old server leaves.
 */
export interface ReconfigStep extends QuorumMargins {
  readonly kind: 'start' | 'join' | 'vote' | 'observe' | 'leave' | 'stop';
  readonly isDone: boolean;
  /** Arguments of `reconfig`; both are null for manual steps. */
  readonly joining: string | null;
  readonly leaving: string | null;
}

const LINE = /^server\.(\d+)=(.+?)(?::(participant|observer))?(?:;(.+))?$/;

export function readConfiguration({ config }: Pick<MembersView, 'config'>): ServerConfiguration {
  const lines = config.split(/\r?\n/).map((line) => line.trim());
  const version = lines.find((line) => line.startsWith('version='))?.slice('version='.length) ?? '0';
  const servers = lines.flatMap((line): Server[] => {
    const [, id, at = '', role, client = null] = LINE.exec(line) ?? [];
    return id === undefined ? [] : [{ id: Number(id), at, isVoter: role !== 'observer', client }];
  });
  return { version, isWeighted: lines.some((line) => /^(group|weight)\./.test(line)), servers };
}

export function lineOf({ id, at, isVoter, client }: Server): string {
  return `server.${id}=${at}:${isVoter ? 'participant' : 'observer'}${client === null ? '' : `;${client}`}`;
}

export function votersOf(servers: readonly Server[]): number[] {
  return servers.filter(({ isVoter }) => isVoter).map(({ id }) => id);
}

/** Returns the ids of the voters after a change. A server that replaces an observer does not get a vote. */
export function votersAfter(servers: readonly Server[], { old, next, isObserver }: MemberSwap): number[] {
  const leaver = servers.find(({ id }) => id === old);
  const joined = servers.find(({ id }) => id === next?.id);
  const rest = votersOf(servers).filter((id) => id !== old && id !== next?.id);
  // If the old member has already left, the new one keeps its current role.
  const getsVote =
    next !== null && !isObserver && (leaver?.isVoter ?? (old === null || joined?.isVoter !== false));
  return getsVote ? [...rest, next.id] : rest;
}

/**
 * Returns the steps of a membership change by `reconfig`. Which steps are done is derived from the configuration, so
 * the plan survives a page reload.
 *
 * Each step says how many voters may fail. That number assumes that the new server is in sync, because each step waits
 * for the new server to catch up.
 */
export function planOf(
  { servers }: ServerConfiguration,
  change: MemberSwap,
  inSync: ReadonlySet<number>,
): ReconfigStep[] {
  const { old, next } = change;
  const now = votersOf(servers);
  const leaver = servers.find(({ id }) => id === old);
  const joined = servers.find(({ id }) => id === next?.id);
  const last = votersAfter(servers, change);
  const up = new Set([...inSync, ...(next === null ? [] : [next.id])]);
  const step = (
    kind: ReconfigStep['kind'],
    isDone: boolean,
    request: Partial<ReconfigStep> = {},
  ): ReconfigStep => {
    const before = kind === 'stop' ? last : now;
    const after = ['vote', 'observe', 'leave', 'stop'].includes(kind) ? last : now;
    const margin = marginOf(after, up);
    const during = Math.min(marginOf(before, up), margin);
    return {
      kind,
      isDone,
      joining: null,
      leaving: null,
      during,
      after: margin,
      voters: after.length,
      ...request,
    };
  };
  const leaving = leaver === undefined ? null : `${leaver.id}`;
  const steps: ReconfigStep[] = [];
  if (next !== null) {
    const isIn = joined !== undefined;
    const votes = joined?.isVoter === true;
    const joining = (isVoter: boolean): string =>
      lineOf({ ...next, ...joined, client: joined?.client ?? next.client, isVoter });
    if (change.isRoleOnly)
      return [
        step(change.isObserver ? 'observe' : 'vote', votes !== Boolean(change.isObserver), {
          joining: joining(!change.isObserver),
        }),
      ];
    steps.push(step('start', isIn), step('join', isIn, { joining: joining(false) }));
    if (last.includes(next.id))
      steps.push(step('vote', votes && leaving === null, { joining: votes ? null : joining(true), leaving }));
  }
  if (old !== null && !steps.some(({ kind }) => kind === 'vote'))
    steps.push(step('leave', leaving === null, { leaving }));
  if (old !== null) steps.push(step('stop', false));
  return steps;
}

/**
 * Returns how many of these voters may fail without losing the quorum. The result is negative if there is no quorum.
 */
export function marginOf(voters: readonly number[], inSync: ReadonlySet<number>): number {
  const seats = voters.map((id) => ({ id, role: 'voter' as const }));
  return new Quorum(seats).margin(seats.filter(({ id }) => inSync.has(id)));
}
