import type { Collector } from '../engine/collector.ts';
import { txnsPerSecond } from './status.ts';

/** Bars of the transaction timeline from which the rate is computed. */
const RATE_BUCKETS = 20;

/** Transactions a second, over the last seconds. It changes more often than `status`, which most rules read. */
export const writeRate: Collector<number> = {
  name: 'write rate',
  cost: 'none',
  open: ({ source: { status } }) => ({
    everyMs: 0,
    read: () => ({ value: txnsPerSecond(status.viewModel.txnBuckets(RATE_BUCKETS)) }),
  }),
};
