import type { AttentionItem, TxnBucket } from '@vivarium/contract';
import { marginOf } from '@vivarium/timeline';
import type { EnsembleViewModel } from '../../source/ensemble/view-model.ts';
import type { Check } from './check.ts';
import { Lasting } from './lasting.ts';

/** Grace period before a member is reported as down, ms: enough for it to restart or join. */
const DOWN_MS = 5_000;
/** Longer grace period for a member that times out, ms: the machine may be busy or just back from sleep. */
const SLOW_MS = 15_000;
/**
 * Tolerated lag behind the leader, ms. Members are polled at different times, so even a healthy member seems to lack
 * the latest writes.
 */
const POLL_SKEW_MS = 10_000;
const BEHIND_TXNS = 500;
const BEHIND_MS = 30_000;

/** Finds members that do not answer or do not catch up with the leader. */
export function memberCheck(viewModel: EnsembleViewModel): Check {
  const down = new Lasting();
  const behind = new Lasting();
  return {
    everyMs: 1_000,
    needsPage: () => false,
    async run(nowMs) {
      const { members, standing } = viewModel.view();
      const { verdict } = standing;
      const losable = marginOf(verdict);
      const silent = members.filter(({ state, thread }) => state === 'down' || thread === 'killed');
      const silentSince = down.note(
        silent.map(({ id }) => String(id)),
        nowMs,
      );
      const limit = Math.max(BEHIND_TXNS, txnsWithin(viewModel.txnBuckets(20), POLL_SKEW_MS));
      const late = members.filter((each) => !silent.includes(each) && (each.lagTxns ?? 0) > limit);
      const lateSince = behind.note(
        late.map(({ id }) => String(id)),
        nowMs,
      );
      const items: AttentionItem[] = [];
      for (const { id, name, cause, reason } of silent) {
        const sinceMs = silentSince.get(String(id)) ?? nowMs;
        if (nowMs - sinceMs >= (reason?.code === 'noAnswer' ? SLOW_MS : DOWN_MS))
          items.push({ code: 'memberDown', member: id, name, cause, reason, sinceMs, losable });
      }
      for (const { id, name, lagTxns } of late) {
        const sinceMs = lateSince.get(String(id)) ?? nowMs;
        if (nowMs - sinceMs >= BEHIND_MS)
          items.push({ code: 'memberBehind', member: id, name, txns: lagTxns ?? 0, sinceMs });
      }
      return items;
    },
  };
}

/** Estimates how many transactions are committed in `ms` milliseconds at the current rate. */
function txnsWithin(txnBuckets: readonly TxnBucket[], ms: number): number {
  const txns = txnBuckets.reduce((sum, each) => sum + (each.txns ?? 0), 0);
  const spanMs = txnBuckets.reduce((sum, each) => sum + each.spanMs, 0);
  return spanMs === 0 ? 0 : (txns * ms) / spanMs;
}
