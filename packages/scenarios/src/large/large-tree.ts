import { type NodeData, type ZooKeeper, ZooKeeperError } from '@vivarium/client';
import { createUnlessThere } from '../actors/actor-context.ts';
import { removeTree } from '../remove-tree.ts';

/** Maximum number of creates in one multi. If their data is short, such a multi takes the ensemble a few ms. */
const CREATES_MAX = 1_000;
/** Maximum bytes per request, below ZooKeeper's limit of 1 MiB. A larger node is sent in a request of its own. */
const BYTES_MAX = 400_000;
/** Estimated size of a create operation, not counting its path and data. */
const CREATE_BYTES = 60;

/**
 * Marks the subtrees that the demo creates outside `/demo`: the data of their root znode starts with this text. The
 * demo never changes or deletes a root that lacks it.
 */
const MARK = 'Created by the demo of Vivarium. "Remove demo data" deletes it.';
/** A tree with another layout number is from another release, and is created again. */
const COMPLETE = `${MARK} Layout 2.`;
const INCOMPLETE = `${MARK} Not complete yet.`;

/** A znode to create: its path relative to the tree's root, and its data. List parents before their children. */
export type TreeNode = readonly [path: string, data: Exclude<NodeData, null>];

/** Thrown when the demo needs a path that somebody else has created. */
export class RootTakenError extends Error {
  override readonly name = 'RootTakenError';
  readonly root: string;

  constructor(root: string) {
    super(`${root} exists already and was not created by the demo.`);
    this.root = root;
  }
}

/** A tree that the demo creates on demand, shared by the clients that use it. */
export class LargeTree {
  readonly root: string;
  private readonly nodes: () => Iterable<TreeNode>;
  private filling: Promise<void> | null = null;

  constructor(root: string, nodes: () => Iterable<TreeNode>) {
    this.root = root;
    this.nodes = nodes;
  }

  /**
   * Creates the tree unless it exists. If several clients ask at the same time, one of them creates it.
   * @throws RootTakenError
   */
  ensure(client: ZooKeeper): Promise<void> {
    this.filling ??= this.fill(client).finally(() => {
      this.filling = null;
    });
    return this.filling;
  }

  private async fill(client: ZooKeeper): Promise<void> {
    const { root } = this;
    const data = await rootData(client, root);
    if (data === COMPLETE) return;
    if (data !== null && !data.startsWith(MARK)) throw new RootTakenError(root);
    if (data !== null) await removeTree(client, root);
    const parent = root.slice(0, root.lastIndexOf('/'));
    if (parent !== '') await createUnlessThere(client, parent);
    await client.createNode(root, INCOMPLETE);
    let transaction = client.multi();
    let count = 0;
    let bytes = 0;
    // Wait for each reply before sending the next request. On a busy machine, queued requests would delay heartbeats
    // until connections time out.
    const send = async (): Promise<void> => {
      await transaction.commit();
      transaction = client.multi();
      count = 0;
      bytes = 0;
    };
    for (const [path, content] of this.nodes()) {
      const size = content.length + path.length + CREATE_BYTES;
      if (count === CREATES_MAX || (count > 0 && bytes + size > BYTES_MAX)) await send();
      transaction.create(`${root}${path}`, content);
      count += 1;
      bytes += size;
    }
    await send();
    await client.setData(root, COMPLETE);
  }
}

/** Returns whether a root with this value was created by the demo. */
export function isDemoMark(data: Uint8Array | null): boolean {
  return data !== null && Buffer.from(data).toString('utf8').startsWith(MARK);
}

/** Returns whether the demo created this root. */
export async function isMadeByDemo(client: ZooKeeper, root: string): Promise<boolean> {
  return (await rootData(client, root))?.startsWith(MARK) === true;
}

/** Returns the data of the znode `root` as text; null if it does not exist. */
async function rootData(client: ZooKeeper, root: string): Promise<string | null> {
  try {
    return new TextDecoder().decode((await client.getData(root)).data ?? new Uint8Array());
  } catch (error) {
    if (error instanceof ZooKeeperError && error.codeName === 'NONODE') return null;
    throw error;
  }
}
