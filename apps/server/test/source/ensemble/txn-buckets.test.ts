import { TXN_BUCKETS_KEPT } from '@vivarium/contract';
import { EMPTY_VIEW } from '@vivarium/timeline';
import { expect, it } from 'vitest';
import { TxnBuckets } from '../../../src/source/ensemble/txns/txn-buckets.ts';

it('keeps only the transaction buckets that a page gets', () => {
  const buckets = new TxnBuckets(1);
  const added = Array.from({ length: TXN_BUCKETS_KEPT + 5 }, (_, atMs) => buckets.add(EMPTY_VIEW, atMs));
  expect(buckets.latest(added.length)).toEqual(added.slice(5));
});
