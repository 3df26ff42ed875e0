import { expect, it } from 'vitest';
import { applicationsIn, RecordedTree } from './recorded-tree.ts';

const HDFS = '/hadoop-ha/mycluster';

it('recognizes the active name node of HDFS and the active resource manager of YARN', async () => {
  expect(await applicationsIn(RecordedTree.read('hadoop'))).toEqual([
    {
      root: HDFS,
      certainty: 'certain',
      facts: { kind: 'hdfs', active: { is: 'held', by: 'nn1 (localhost)' } },
      clients: [
        {
          session: 's-101',
          role: 'nameNode',
          name: 'nn1 (localhost)',
          path: `${HDFS}/ActiveStandbyElectorLock`,
        },
      ],
    },
    {
      root: '/yarn-leader-election/yarn-prod',
      certainty: 'certain',
      facts: { kind: 'yarn', active: { is: 'held', by: 'rm1' } },
      clients: [expect.objectContaining({ session: 's-102', role: 'resourceManager', name: 'rm1' })],
    },
  ]);
});

it('recognizes HDFS below a chroot', async () => {
  expect(await applicationsIn(RecordedTree.read('hadoop', '/prod'))).toMatchObject([
    { root: `/prod${HDFS}` },
    { root: '/prod/yarn-leader-election/yarn-prod' },
  ]);
});

it('distinguishes HDFS without an active name node from one that may not be read', async () => {
  const vacant = RecordedTree.read('hadoop').delete(`${HDFS}/ActiveStandbyElectorLock`);
  expect(await applicationsIn(vacant)).toMatchObject([
    { certainty: 'certain', facts: { kind: 'hdfs', active: { is: 'vacant' } }, clients: [] },
    {},
  ]);
  const hidden = RecordedTree.read('hadoop')
    .hide(`${HDFS}/ActiveStandbyElectorLock`)
    .hide(`${HDFS}/ActiveBreadCrumb`);
  expect(await applicationsIn(hidden)).toMatchObject([
    { certainty: 'probable', facts: { kind: 'hdfs', active: { is: 'unknown' } } },
    {},
  ]);
});
