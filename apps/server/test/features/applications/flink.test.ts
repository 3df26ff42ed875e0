import { expect, it } from 'vitest';
import { applicationsIn, RecordedTree } from './recorded-tree.ts';

it('recognizes Flink below the configured root with its leader and standby JobManagers', async () => {
  expect(await applicationsIn(RecordedTree.read('flink'))).toMatchObject([
    {
      root: '/flink/prod',
      certainty: 'certain',
      facts: { kind: 'flink', jobManagers: 2, leader: { is: 'held', by: '127.0.0.1:29021' }, jobs: 0 },
      clients: [
        { session: 's-101', role: 'jobManager', name: '127.0.0.1:29021' },
        { session: 's-102', role: 'standbyJobManager', name: '' },
      ],
    },
  ]);
});

it('recognizes Flink before 2.0 and without a leader', async () => {
  const tree = RecordedTree.read('flink').delete('/flink/prod/execution-plans');
  expect(await applicationsIn(tree)).toEqual([]);
  const older = new RecordedTree({ '/flink/default/leader/latch': {}, '/flink/default/jobgraphs/a1b2': {} });
  expect(await applicationsIn(older)).toMatchObject([
    { root: '/flink/default', facts: { jobManagers: 0, leader: { is: 'vacant' }, jobs: 1 } },
  ]);
});
