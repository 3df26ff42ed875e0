import { repeat } from '@vivarium/observe';
import type { StreamHub } from '../../../stream/hub.ts';
import type { QuorumObserver } from '../quorum/quorum-observer.ts';
import type { EnsembleViewModel } from './view-model.ts';

/** Time span of one bar of the transaction timeline while the dashboard receives transactions as an observer, ms. */
const TAPPED_MS = 250;

/**
 * Periodically adds a bar to the dashboard's transaction timeline. The zxids come from the dashboard's observer
 * connection to the leader. While that connection is down or behind, they come from polling the members.
 *
 * @returns a function that stops adding bars
 */
export function fillTxnBuckets(
  hub: StreamHub,
  viewModel: EnsembleViewModel,
  quorumObserver: QuorumObserver,
  txnBucketMs: number,
  wallMs: () => number,
): () => void {
  const spanMs = quorumObserver.wantsTap ? Math.min(TAPPED_MS, txnBucketMs) : txnBucketMs;
  let sinceMs = 0;
  return repeat(spanMs, () => {
    sinceMs += spanMs;
    const tapped = quorumObserver.isCurrent ? (quorumObserver.reader?.zxid ?? null) : null;
    if (tapped === null && sinceMs < txnBucketMs) return;
    sinceMs = 0;
    hub.publish({ kind: 'txnBucket', txnBucket: viewModel.addTxnBucket(wallMs(), tapped) });
  });
}
