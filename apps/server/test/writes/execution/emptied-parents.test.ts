import { OPEN_ACL } from '@vivarium/client';
import { expect, it } from 'vitest';
import { nodeKind } from '../../../src/tree/node-kind.ts';
import { EmptiedParents } from '../../../src/writes/execution/emptied-parents.ts';
import { deleteWrite } from '../../../src/writes/execution/step-writes.ts';
import type { TreeMaker } from '../../../src/writes/execution/tree-maker.ts';
import { NO_STAT } from '../../../src/writes/jobs/read-subtree.ts';
import { ancestorsToStore, storedParents } from '../../../src/writes/undo/emptied-ancestors.ts';
import { UndoLedger } from '../../../src/writes/undo/undo-ledger.ts';

const PATHS = ['/c/a', '/c/b', '/c/c'];
const node = {
  stat: { ...NO_STAT, numChildren: 3 },
  made: nodeKind(0n),
  value: { is: 'known', isNull: true, data: null } as const,
  acl: { is: 'known', entries: OPEN_ACL } as const,
  isUnfinished: false,
};

it.each([1, 2, 3, 4, 5, 6, 7].flatMap((bits) => [false, true].map((isInDoubt) => ({ bits, isInDoubt }))))(
  'stores an emptied parent once, whichever of its deletes succeed or are in doubt: %o',
  async ({ bits, isInDoubt }) => {
    const emptied = new EmptiedParents(new UndoLedger(null));
    const maker = { lookUp: async () => node, read: async () => node } as unknown as TreeMaker;
    await emptied.learn(
      PATHS.map((path) => ({ op: 'delete', path, expects: {} })),
      maker,
      new Map(),
    );
    const writes = emptied.withParents(PATHS.map((path) => deleteWrite(path, node, true)));
    const steps = writes
      .filter((_, index) => bits & (1 << index))
      .flatMap(({ undo, backInDoubt }) => (isInDoubt ? backInDoubt?.(0) : undo(NO_STAT)) ?? []);
    expect([...storedParents(steps).keys()]).toEqual(['/c']);
    expect(steps.filter((step) => 'parents' in step)).toHaveLength(1);
  },
);

it('limits the stored data of parents that keep a child, but stores every parent that becomes empty', async () => {
  const deleted = new Set(Array.from({ length: 40 }, (_, index) => `/p${index}/child`));
  const stored = (numChildren: number): Promise<string[]> =>
    ancestorsToStore(deleted, async () => ({ ...node, stat: { numChildren, dataLength: 1_048_576 } }));
  expect(await stored(1)).toHaveLength(40);
  expect(await stored(2)).toHaveLength(16);
});
