import type { Collector } from '../engine/collector.ts';
import { metric, mntr } from './mntr.ts';
import { isServing, status } from './status.ts';

/** The copies of its data that the leader has begun while exactly one member was out, and always the same. */
export interface JoinAttempts {
  /** Address of the member that is out. */
  readonly address: string;
  readonly snapshots: number;
  readonly diffs: number;
  readonly spanMs: number;
  /** Mean time between two attempts; null until attempts were seen in two answers of the leader. */
  readonly everyMs: number | null;
}

interface Sample {
  readonly atMs: number;
  readonly snapshots: number;
  readonly diffs: number;
  readonly observers: number;
}

/** Counts the attempts of a member to join, from the leader's `mntr` (3.6 and later); null if they cannot be counted. */
export const joinAttempts: Collector<JoinAttempts | null> = {
  name: 'join attempts',
  cost: 'none',
  open(_, follow) {
    const [statusNow, mntrNow] = [follow(status), follow(mntr)];
    let context = { key: '', sinceMs: 0 };
    let first: Sample | null = null;
    /** The first and the latest answer in which the number of attempts had risen. */
    let rises: { readonly atMs: number; readonly attempts: number }[] = [];
    return {
      everyMs: 1_000,
      read({ nowMs }) {
        const members = statusNow().value?.members ?? [];
        const leader = members.find((each) => isServing(each) && each.mode === 'leader');
        const [out, ...others] = members.filter((each) => !isServing(each));
        const key = `${leader?.address} ${leader?.epoch} ${out?.address} ${others.length}`;
        if (key !== context.key) [context, first, rises] = [{ key, sinceMs: nowMs }, null, []];
        const answer = mntrNow().value?.find(({ member }) => member.id === leader?.id);
        if (out === undefined || others.length > 0 || answer === undefined || answer.atMs < context.sinceMs)
          return { value: null };
        const [snapshots, diffs] = [metric(answer.value, 'snap_count'), metric(answer.value, 'diff_count')];
        if (snapshots === null || diffs === null) return { value: null };
        const now = {
          atMs: answer.atMs,
          snapshots,
          diffs,
          observers: metric(answer.value, 'synced_observers') ?? 0,
        };
        first ??= now;
        const risen = { snapshots: snapshots - first.snapshots, diffs: diffs - first.diffs };
        // An observer that is not polled, such as Vivarium's tap, gets one copy when it joins.
        const attempts = risen.snapshots + risen.diffs - Math.max(0, now.observers - first.observers);
        if (attempts > (rises.at(-1)?.attempts ?? 0))
          rises = [...rises.slice(0, 1), { atMs: now.atMs, attempts }];
        const [from, to] = rises;
        const everyMs = from && to ? (to.atMs - from.atMs) / (to.attempts - from.attempts) : null;
        return { value: { address: out.address, ...risen, spanMs: now.atMs - first.atMs, everyMs } };
      },
    };
  },
};
