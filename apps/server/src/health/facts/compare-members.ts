import { createHash } from 'node:crypto';
import { walk } from '@vivarium/client';
import { joinPath } from '@vivarium/jute';
import { dataOrStat, orNull, type TreeReader } from '../../tree/tree-reader.ts';
import type { MemberIdentity } from '../engine/subjects.ts';
import { outliers } from './majority.ts';

/** Limits of one comparison, for each member. */
const BYTES_MAX = 64 * 2 ** 20;
const TIME_MAX_MS = 20_000;
const LISTED_MAX = 20_000;
const DIFFERENCES_MAX = 20;
/** Rereads of a difference. With one, a znode that is created and deleted meanwhile would seem to be missing. */
const REREADS = 2;
/** The servers' own znodes, which may differ by version. */
const SKIPPED = new Set(['/zookeeper', '/keeper']);

/** A session at one member. */
export interface MemberTree {
  readonly member: MemberIdentity;
  readonly tree: TreeReader;
  sync(): Promise<void>;
}

export interface MemberDifference {
  readonly path: string;
  readonly what: 'existence' | 'data' | 'stat';
  /** The members that disagree with the majority; empty if there is no majority. */
  readonly odd: readonly MemberIdentity[];
}

export interface MemberComparison {
  readonly members: readonly MemberIdentity[];
  readonly differences: readonly MemberDifference[];
  readonly znodes: number;
  /** Whether the data of every znode was compared. */
  readonly isWhole: boolean;
}

/** A znode at one member. Data is kept only as a digest. */
interface ZnodeDigest extends Readonly<Record<MemberDifference['what'], string>> {
  readonly member: MemberIdentity;
  readonly numChildren: number;
  readonly bytes: number;
}

const ASPECTS = ['existence', 'data', 'stat'] as const;
const REFUSED = 'NOAUTH';

/**
 * Compares up to `budget` znodes at several members, top levels first. Writes may continue meanwhile. ACLs are compared
 * only by their version.
 */
export async function compareMembers(
  trees: readonly MemberTree[],
  budget: number,
): Promise<MemberComparison> {
  const endMs = performance.now() + TIME_MAX_MS;
  const differences: MemberDifference[] = [];
  let [left, znodes, bytes, isWhole] = [budget - 1, 0, 0, true];
  const visit = async (path: string) => {
    if (bytes > BYTES_MAX || performance.now() > endMs || differences.length >= DIFFERENCES_MAX) {
      isWhole = false;
      return null;
    }
    const copies = await copiesOf(trees, path);
    znodes += 1;
    bytes += Math.max(...copies.map((copy) => copy.bytes));
    const what = ASPECTS.find((aspect) => copies.some((copy) => copy[aspect] !== copies[0]?.[aspect]));
    if (what !== undefined && (await staysSo(trees, path, copies))) {
      const { odd, isTie } = outliers(copies, (copy) => copy[what]);
      differences.push({ path, what, odd: isTie ? [] : odd.map(({ member }) => member) });
      if (what === 'existence') return null;
    }
    const most = Math.max(...copies.map(({ numChildren }) => numChildren));
    const isListed = most > 0 && most <= LISTED_MAX && left > 0;
    const all = isListed ? await childrenOf(trees, path) : [];
    const next = all.slice(0, left);
    left -= next.length;
    isWhole &&= (isListed || most === 0) && next.length === all.length;
    isWhole &&= copies.every(({ data }) => data !== REFUSED);
    return { found: null, next };
  };
  await syncAll(trees);
  for await (const _ of walk(['/'], visit, { size: 16 }));
  differences.sort((a, b) => (a.path < b.path ? -1 : 1));
  return { members: trees.map(({ member }) => member), differences, znodes, isWhole };
}

function syncAll(trees: readonly MemberTree[]): Promise<unknown> {
  return Promise.all(trees.map((each) => each.sync()));
}

/** After a sync, each member has every write that any member showed before. So a copy that only lagged changes. */
async function staysSo(
  trees: readonly MemberTree[],
  path: string,
  first: readonly ZnodeDigest[],
): Promise<boolean> {
  for (let round = 0; round < REREADS; round += 1) {
    await syncAll(trees);
    const again = await copiesOf(trees, path);
    if (again.some((copy, index) => ASPECTS.some((aspect) => copy[aspect] !== first[index]?.[aspect])))
      return false;
  }
  return true;
}

function copiesOf(trees: readonly MemberTree[], path: string): Promise<ZnodeDigest[]> {
  return Promise.all(
    trees.map(async ({ member, tree }): Promise<ZnodeDigest> => {
      const read = await dataOrStat(tree, path);
      const existence = read === 'NONODE' ? 'missing' : 'present';
      if (typeof read === 'string')
        return { member, existence, data: read, stat: '', numChildren: 0, bytes: 0 };
      const { czxid, mzxid, version, aversion, ephemeralOwner, numChildren, dataLength } = read.stat;
      const hash = createHash('sha256').update(read.data ?? '');
      const data = read.data === undefined ? REFUSED : hash.digest('base64');
      // Only newer servers refuse the stat too, so do not compare it if the data is refused.
      const stat = data === REFUSED ? '' : [czxid, mzxid, version, aversion, ephemeralOwner].join();
      return { member, existence, data, stat, numChildren, bytes: dataLength };
    }),
  );
}

/** Returns the paths of the children at any member, first those that some member lacks. */
async function childrenOf(trees: readonly MemberTree[], path: string): Promise<string[]> {
  const lists = await Promise.all(trees.map(async ({ tree }) => orNull(await tree.children(path))));
  const counts = new Map<string, number>();
  for (const list of lists)
    for (const name of list?.children ?? []) counts.set(name, (counts.get(name) ?? 0) + 1);
  return [...counts]
    .sort((a, b) => a[1] - b[1])
    .map(([name]) => joinPath(path, name))
    .filter((child) => !SKIPPED.has(child));
}
