import { OPEN_ACL } from '@vivarium/client';
import type { Stat, Zxid } from '@vivarium/jute';
import { expect, it } from 'vitest';
import { kindsOf } from '../../../src/tree/node-kind.ts';
import type { TreeReader } from '../../../src/tree/tree-reader.ts';
import { NO_STAT } from '../../../src/writes/jobs/read-subtree.ts';
import { readBeforeDelete, readCurrent } from '../../../src/writes/plans/current-node.ts';
import { entriesOf, RESTRICTED } from './trees.ts';

const PLANNED: Stat = { ...NO_STAT, czxid: 5 as Zxid, aversion: 1 };
const CHANGES: [string, Stat][] = [
  ['gets another ACL', { ...PLANNED, aversion: 2 }],
  ['is replaced', { ...PLANNED, czxid: 6 as Zxid }],
];

function sourcesWith(ofData: Stat, ofAcl: Stat): Parameters<typeof readCurrent>[0] {
  const tree: TreeReader = {
    stat: async () => ofData,
    data: async () => ({ data: null, stat: ofData }),
    children: async () => ({ children: [], stat: ofData }),
    acl: async () => ({ acl: entriesOf(RESTRICTED), stat: ofAcl }),
  };
  return { tree, kindOf: kindsOf(() => null) };
}

it.each(CHANGES)('returns the older stat of a znode that %s between its two reads', async (_, later) => {
  expect(await readCurrent(sourcesWith(PLANNED, later), '/a')).toMatchObject({ stat: PLANNED });
  expect(await readCurrent(sourcesWith(later, PLANNED), '/a')).toMatchObject({ stat: PLANNED });
});

it.each(CHANGES)("trusts a plan's open ACL until the znode %s", async (_, later) => {
  const step = { op: 'delete', path: '/a', expects: { czxid: 5 }, openAversion: 1 } as const;
  expect(await readBeforeDelete(sourcesWith(PLANNED, PLANNED), step)).toMatchObject({
    acl: { entries: OPEN_ACL },
  });
  expect(await readBeforeDelete(sourcesWith(later, later), step)).toMatchObject({
    acl: { entries: entriesOf(RESTRICTED) },
  });
});
