import type { MemberView } from '@vivarium/contract';
import { isInSync } from '@vivarium/timeline';
import { formatCount } from '../i18n/format.ts';
import { useTranslate } from '../i18n/language.ts';
import { type StreamState, useStream } from '../stores/stream-store.ts';

/** A lag of up to this many transactions is normal at any write rate. */
const NORMAL_TXNS = 10;
/** Number of the transaction timeline's latest bars that cover the time between the polls of two members. */
const RECENT_BUCKETS = 3;

/** Members are polled at different moments, so a healthy follower seems to lack the latest transactions. */
function normalLagOf({ txnBuckets }: StreamState): number {
  const recent = txnBuckets.slice(-RECENT_BUCKETS).reduce((sum, { txns }) => sum + (txns ?? 0), 0);
  return Math.max(NORMAL_TXNS, recent);
}

/** Returns a function that describes a member's lag behind the leader, or returns null if the lag is normal. */
export function useLagText(): (member: MemberView) => string | null {
  const t = useTranslate();
  const normalTxns = useStream(normalLagOf);
  return (member) => {
    const txns = member.lagTxns ?? 0;
    return txns > (isInSync(member) ? normalTxns : 0) ? t('member.behind', { n: formatCount(txns) }) : null;
  };
}
