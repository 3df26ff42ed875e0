import type { TxnView } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { explainLosses } from '../../../src/features/recipes/reign-end.ts';
import { endsBench } from '../../source/ends-bench.ts';

const LEADER = { path: '/e/master-1', session: 's-leader', token: '0x10' };

const txn = (zxid: string, op: string, more: Partial<TxnView> = {}): TxnView => ({
  zxid,
  op,
  atMs: 0,
  session: 's-leader',
  cxid: 5,
  paths: [],
  hiddenPaths: 0,
  bytes: 0,
  ...more,
});

function reignEnd(txns: TxnView[], { ends } = endsBench()) {
  return explainLosses(ends, { idOf: () => 1n }, () => txns).endOf(LEADER);
}

it.each(['expired', 'closed'] as const)('reports that the session of a leader has %s', (how) => {
  const bench = endsBench();
  bench.tap(1n, how);
  expect(reignEnd([], bench)).toEqual({ how, by: null });
});

it('reports which session deleted the leader’s node, unless it was its own', () => {
  const paths = [LEADER.path];
  expect(reignEnd([txn('0x11', 'delete', { paths })])).toEqual({ how: 'deleted', by: null });
  expect(reignEnd([txn('0x11', 'multi', { paths, session: 's-x' })])).toEqual({
    how: 'deleted',
    by: 's-x',
  });
});

it.each(['expired', 'closed'] as const)(
  'reports the delete of a leader whose session has %s since',
  (how) => {
    const bench = endsBench();
    bench.tap(1n, how);
    const deleted = txn('0x11', 'delete', { paths: [LEADER.path], session: 's-x' });
    expect(reignEnd([deleted], bench)).toEqual({ how: 'deleted', by: 's-x' });
  },
);

it('returns null for the end of a leader’s time that was not observed', () => {
  const elsewhere = txn('0x12', 'delete', { paths: ['/e/other'] });
  const before = txn('0x0f', 'delete', { paths: [LEADER.path] });
  const bench = endsBench();
  bench.tap(2n, 'expired');
  expect(reignEnd([before, elsewhere], bench)).toBeNull();
  expect(reignEnd([])).toBeNull();
});
