import type { ZooKeeper } from '@vivarium/client';
import { SimPrng } from '../../../packages/sim/src/prng/prng.ts';

export const ROOT = '/source';
export const COPY = '/copy';
/** The znode that is read and written alone. It is also the only one that contains `NEEDLE`. */
export const SINGLE = `${ROOT}/settings`;
export const NEEDLE = 'needle';

const MULTI = { writes: 1_000, bytes: 500_000 };
const WORDS = ['host', 'port', 'timeout', 'replicas', 'true', '8080', 'eu-west', '"quoted"', '配置', '\n'];

/** The values by their path below the root, parents first. */
export type Tree = ReadonlyMap<string, string>;

interface Shape {
  readonly znodes: number;
  readonly childrenMax: number;
  readonly chars: readonly [least: number, most: number];
}

export const SHAPES: Readonly<Record<string, Shape>> = {
  small: { znodes: 40, childrenMax: 8, chars: [10, 2_000] },
  large: { znodes: 200_000, childrenMax: 120, chars: [0, 300] },
  heavy: { znodes: 250, childrenMax: 250, chars: [900_000, 900_000] },
};

/** Returns a random tree, which is the same in every run. `share` scales the number of its znodes. */
export function treeOf({ znodes, childrenMax, chars }: Shape, share: number): Tree {
  const prng = new SimPrng(znodes);
  const text = Array.from({ length: chars[1] }, () => prng.pick(WORDS)).join(' ');
  const tree = new Map([['', '']]);
  const size = Math.max(znodes * share, Math.min(znodes, 40));
  for (const parent of tree.keys())
    for (let left = prng.between(1, childrenMax); left > 0 && tree.size < size; left -= 1) {
      const from = prng.between(0, chars[1]);
      tree.set(`${parent}/node-${left}`, text.slice(from, from + prng.between(...chars)));
    }
  return tree.set(SINGLE.slice(ROOT.length), NEEDLE);
}

/** Creates a tree with as few requests as a client can. */
export async function createTree(client: ZooKeeper, top: string, tree: Tree): Promise<void> {
  for (const batch of batchesOf([...tree], ([, value]) => Buffer.byteLength(value))) {
    const writes = client.multi();
    for (const [path, value] of batch) writes.create(top + path, value);
    await writes.commit();
  }
}

export async function removeTree(client: ZooKeeper, top: string, tree: Tree): Promise<void> {
  for (const batch of batchesOf([...tree.keys()].reverse(), () => 0)) {
    const writes = client.multi();
    for (const path of batch) writes.delete(top + path);
    await writes.commit();
  }
}

function* batchesOf<T>(items: readonly T[], bytesOf: (item: T) => number): Generator<T[]> {
  let [batch, bytes]: [T[], number] = [[], 0];
  for (const item of items) {
    bytes += bytesOf(item);
    if (batch.length > 0 && (batch.length === MULTI.writes || bytes > MULTI.bytes)) {
      yield batch;
      [batch, bytes] = [[], bytesOf(item)];
    }
    batch.push(item);
  }
  yield batch;
}
