import type { Stat } from '@vivarium/jute';
import { expect, it } from 'vitest';
import { runs } from '../../../../../e2e/harness/runs.ts';
import { searchOwners } from '../../../src/features/sessions/tree-owners.ts';
import type { TreeReader } from '../../../src/tree/tree-reader.ts';

const CONTAINER = -(2n ** 63n);
/** The id of a session of server 200 is negative as a signed number. */
const HIGH_SESSION = BigInt.asIntN(64, 0xc800_0000_0000_0001n);
const OWNERS = [0n, 0n, 0n, CONTAINER, 0x100_0000_0000_0007n, HIGH_SESSION];

/** Returns a tree of 40 znodes, of which some may be unreadable, and its ephemeral znodes. */
function generate(seed: number) {
  let state = seed;
  const below = (n: number): number => {
    state = (state * 48_271) % 2_147_483_647;
    return state % n;
  };
  const nodes = new Map([['/', { owner: 0n, names: [] as string[], isDenied: false }]]);
  const folders = ['/'];
  const owned: [string, bigint][] = [];
  for (let index = 0; index < 40; index++) {
    const parent = folders[below(folders.length)] ?? '/';
    const path = `${parent === '/' ? '' : parent}/n${index}`;
    const owner = OWNERS[below(OWNERS.length)] ?? 0n;
    nodes.get(parent)?.names.push(`n${index}`);
    nodes.set(path, { owner, names: [], isDenied: seed % 3 === 0 && below(10) === 0 });
    if (owner === 0n || owner === CONTAINER) folders.push(path);
    else owned.push([path, BigInt.asUintN(64, owner)]);
  }
  const tree = {
    stat: async (path) => {
      const node = nodes.get(path);
      return node ? ({ ephemeralOwner: node.owner, numChildren: node.names.length } as Stat) : 'NONODE';
    },
    names: async (path) => (nodes.get(path)?.isDenied ? 'NOAUTH' : [...(nodes.get(path)?.names ?? [])]),
  } as TreeReader;
  return { tree, owned };
}

it('finds every ephemeral znode with its owner, or says that the search is partial', async () => {
  const outcomes = new Set<boolean>();
  for (let seed = 1; seed <= runs(200); seed++) {
    const { tree, owned } = generate(seed);
    const isLimited = seed % 4 === 0;
    const found = await searchOwners(tree, isLimited ? 20 : 41);
    expect(owned).toEqual(expect.arrayContaining([...found.owned]));
    if (!found.isPartial) expect(found.owned).toHaveLength(owned.length);
    if (seed % 3 !== 0) expect(found.isPartial).toBe(isLimited);
    outcomes.add(found.isPartial);
  }
  expect(outcomes.size).toBe(2);
});
