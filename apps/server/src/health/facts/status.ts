import type { KubeTarget } from '@vivarium/config';
import {
  type EnsembleView,
  keeperReleaseOf,
  type MemberView,
  type TxnBucket,
  type VerdictView,
} from '@vivarium/contract';
import { hasQuorum, isAnswering, isMute, isSilent, isVoter, servesClients } from '@vivarium/timeline';
import type { Collector, MissingData } from '../engine/collector.ts';
import { localizeCommon } from '../engine/localize.ts';
import { namesOf } from '../engine/subjects.ts';
import { type MemberState, withoutCounters } from './member-state.ts';

export interface StatusFact<Member = MemberState>
  extends Pick<EnsembleView, 'standing' | 'failovers' | 'client' | 'configuredIn'> {
  readonly members: readonly Member[];
  /** Whether this process starts the members, and they have not served its session yet. */
  readonly isStarting: boolean;
  /** Set if kubectl reaches the members. */
  readonly kubeTarget?: KubeTarget | undefined;
}

/** Time for the first election of members that this process starts, ms. */
const START_MS = 60_000;
/** Time in which a member that has returned gets each command once, ms. */
const CATCH_UP_MS = 90_000;

/** The state and the counters of the members, from the status poll, the probe and the tap. It changes with each answer. */
export const statusWithCounters: Collector<StatusFact<MemberView>> = {
  name: 'status counters',
  cost: 'none',
  open({ source }) {
    const { viewModel } = source.status;
    let startedMs: number | null = null;
    let hasServed = !source.status.hasMemberEvents;
    const note = (): void => {
      hasServed ||= acceptsWrites(viewModel.current.verdict) && viewModel.session !== null;
    };
    return {
      everyMs: 0,
      // Use events too, because reading once a second could miss a short-lived leader.
      close: source.status.subscribe(note),
      read({ nowMs }) {
        note();
        startedMs ??= nowMs;
        const { members, standing, failovers, client, configuredIn = 'flags' } = viewModel.view();
        if (members.every((each) => !isAnswering(each) && !isSilent(each)))
          return { gaps: [{ code: 'noStatus', reason: localizeCommon((t) => t.noStatus), isPending: true }] };
        const isStarting = !hasServed && nowMs - startedMs < START_MS;
        const kubeTarget = source.writer.clients.tunnel?.kubeTarget;
        return { value: { members, standing, failovers, client, configuredIn, isStarting, kubeTarget } };
      },
    };
  },
};

/** The state of the members. It stays the same while they keep serving, so prefer it to `statusWithCounters`. */
export const status: Collector<StatusFact> = {
  name: 'status',
  cost: 'none',
  open(_, follow) {
    const detailed = follow(statusWithCounters);
    return {
      everyMs: Number.POSITIVE_INFINITY,
      read() {
        const { value, gaps = [] } = detailed();
        return value === undefined
          ? { gaps }
          : { value: { ...value, members: value.members.map(withoutCounters) } };
      },
    };
  },
};

export function acceptsWrites({ kind }: Pick<VerdictView, 'kind'>): boolean {
  return kind === 'split' || hasQuorum({ kind }) === true;
}

/** Whether advice about zoo.cfg and zkServer.sh applies. Keeper has neither, nor have the members that Vivarium starts. */
export function hasZooCfg(members: readonly MemberState[]): boolean {
  return keeperReleaseOf(members) === null && !members.some(({ embedded }) => embedded);
}

/** Whether the first answer of a member, or its absence, is still to come. */
export function isAwaited(member: MemberState): boolean {
  return member.condition.reason === 'notAsked';
}

/** Whether the last poll of a member failed because its host name did not resolve. */
export function isUnresolved({ reason }: MemberState): boolean {
  return reason?.code === 'connectionFailed' && /\b(ENOTFOUND|EAI_AGAIN)\b/.test(reason.error);
}

/** Whether a member serves, and its figures are current. The probe can show the first while `srvr` is blocked. */
export function isServing(member: MemberState): boolean {
  return servesClients(member) && member.reason === null;
}

/** Whether a member serves, and has begun to after `atMs` because it is new or was out. It may then have a new zoo.cfg. */
export function hasStartedSince(member: MemberState, atMs: number): boolean {
  const { changes = [] } = member;
  const lastOut = changes.findLastIndex(({ state, reason }) => isMute(state) && reason !== 'late');
  const start = changes.slice(lastOut + 1).find(({ state }) => state === 'serving' || state === 'standalone');
  return isServing(member) && start !== undefined && start.sinceMs > atMs;
}

/** Whether a member serves again after an outage, and has done so only briefly. Its commands may not have had a turn yet. */
export function hasJustReturned(member: MemberState, nowMs: number): boolean {
  const wasOut = member.changes?.some(({ state, reason }) => isMute(state) && reason !== 'late') === true;
  return wasOut && hasStartedSince(member, nowMs - CATCH_UP_MS);
}

/** Whether a member is not polled, and no other data source shows its state. */
export function isUnseen({ condition }: MemberState): boolean {
  return condition.reason === 'notPolled';
}

/** Returns how many voters the leader misses beyond those that are seen not to serve; null if it does not say. */
export function missedUnseen({ members, standing: { verdict } }: StatusFact): number | null {
  if (verdict.kind !== 'led') return null;
  const inSync = members.find(({ id }) => id === verdict.leader)?.figures?.followersInSync;
  const out = members.filter((each) => isVoter(each) && !isServing(each) && !isUnseen(each));
  return inSync === undefined ? null : verdict.voters - 1 - inSync - out.length;
}

/** Returns the gaps for members that gave no answer to a command, or are not polled; none if there are no members. */
export function unansweredGaps(
  word: string,
  members: readonly Pick<MemberState, 'name' | 'isPolled'>[],
): MissingData[] {
  return [true, false].flatMap((isRequested) => {
    const some = members.filter(({ isPolled }) => (isPolled !== false) === isRequested);
    if (some.length === 0) return [];
    const reason = localizeCommon((t) =>
      isRequested ? t.unanswered(word, namesOf(some)) : t.notPolled(namesOf(some)),
    );
    return [
      {
        code: isRequested ? 'unanswered' : 'notPolled',
        about: word,
        reason,
        members: some.map(({ name }) => name),
      },
    ];
  });
}

/** Returns the gap for members whose answer lacks a figure, such as `zk_sum_fsynctime`. */
export function notReported(what: string, members: readonly Pick<MemberState, 'name'>[]): MissingData[] {
  if (members.length === 0) return [];
  const reason = localizeCommon((t) => t.notReported(what, namesOf(members)));
  return [{ code: 'notReported', about: what, reason, members: members.map(({ name }) => name) }];
}

export function txnsPerSecond(txnBuckets: readonly TxnBucket[]): number {
  const txns = txnBuckets.reduce((sum, each) => sum + (each.txns ?? 0), 0);
  const spanMs = txnBuckets.reduce((sum, each) => sum + each.spanMs, 0);
  return spanMs === 0 ? 0 : (1_000 * txns) / spanMs;
}
