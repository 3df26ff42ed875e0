import {
  type AuthId,
  type DataTree,
  NO_NODE,
  type NodeId,
  ownerKind,
  type TxnEntry,
  txnPaths,
} from '@vivarium/engine';
import { OpCode } from '@vivarium/jute';
import { operationsOf } from '../history/txn-facts.ts';
import { isOnOpenWay, isReadable } from './acl-visibility.ts';
import { inSlices } from './slices.ts';
import type { TreeReplica, TxnListener } from './tree-replica.ts';

/** Minimum time between two full recounts of the tree, ms. An ACL change can require a recount. */
const RECOUNT_MS = 60_000;
/** Maximum number of children that `largestBelow` compares. */
const COMPARED_MAX = 20_000;
/** Size of the length prefix of each name in a getChildren reply, bytes. */
const LENGTH_BYTES = 4;

/** Size of a subtree, the node itself included. */
export interface SubtreeCount {
  readonly nodes: number;
  readonly dataBytes: number;
  readonly ephemerals: number;
  /** Number of direct children. */
  readonly children: number;
  /** True if the ACL forbids listing this node's children. Their subtrees are then not counted. */
  readonly isClosed: boolean;
}

/** A znode whose data or list of children is large. */
export interface LargeNode {
  readonly path: string;
  readonly what: 'data' | 'children';
  readonly bytes: number;
}

/** Subtree counts in typed arrays, indexed by node id. */
class Columns {
  nodes = new Uint32Array(0);
  ephemerals = new Uint32Array(0);
  dataBytes = new Float64Array(0);
  /** Size in bytes of the node's child list in a getChildren reply. */
  listBytes = new Float64Array(0);
  /** 1 if the node itself is included in the counts. */
  isCounted = new Uint8Array(0);

  fit(slots: number): void {
    if (slots <= this.nodes.length) return;
    const length = Math.max(slots, Math.ceil(this.nodes.length * 1.5), 1_024);
    this.nodes = larger(this.nodes, new Uint32Array(length));
    this.ephemerals = larger(this.ephemerals, new Uint32Array(length));
    this.dataBytes = larger(this.dataBytes, new Float64Array(length));
    this.listBytes = larger(this.listBytes, new Float64Array(length));
    this.isCounted = larger(this.isCounted, new Uint8Array(length));
  }
}

function larger<A extends Uint8Array | Uint32Array | Float64Array>(from: A, to: A): A {
  to.set(from);
  return to;
}

/**
 * Tracks the size of every subtree in the local copy of the tree. A znode is counted only if the given auth ids may
 * read all its ancestors. The tree is counted once; after that, each transaction updates only the counts of the changed
 * znodes and their ancestors.
 */
export class SubtreeCounts implements TxnListener {
  readonly #replica: TreeReplica;
  readonly #ids: () => readonly AuthId[];
  /** A znode counts as large if its data or its child list reaches this size, in bytes. */
  readonly #largeBytes: number;
  #columns = new Columns();
  /** The tree and auth ids that the last full count used, and the time of that count. */
  #counted: {
    readonly tree: DataTree;
    readonly ids: string;
    readonly atMs: number;
  } | null = null;
  #counting: Promise<void> | null = null;
  /** Progress of the full count: nodes with this id or a higher one are not counted yet. */
  #countedTo = 0;
  #areAclsNew = false;
  readonly #large = new Set<NodeId>();

  constructor(replica: TreeReplica, ids: () => readonly AuthId[], largeBytes: number) {
    this.#replica = replica;
    this.#ids = ids;
    this.#largeBytes = largeBytes;
    replica.subscribe(this);
  }

  /** Recounts the tree if the counts are missing or outdated. No counts are available during a recount. */
  async ready(): Promise<void> {
    if (this.#counting === null && this.#isOutdated()) {
      this.#counting = this.#count().finally(() => {
        this.#counting = null;
      });
    }
    await this.#counting;
  }

  /** Returns the size of a subtree; null if it does not exist or ACLs hide it. */
  of(path: string): SubtreeCount | null {
    const tree = this.#replica.tree;
    const node = tree.find(path);
    if (node === NO_NODE || this.#columns.isCounted[node] !== 1) return null;
    return {
      nodes: this.#columns.nodes[node] as number,
      dataBytes: this.#columns.dataBytes[node] as number,
      ephemerals: this.#columns.ephemerals[node] as number,
      children: tree.numChildren(node),
      isClosed: !isReadable(tree, node, this.#ids()),
    };
  }

  /** Returns the paths of the children with the largest subtrees, largest first. */
  largestBelow(path: string, most: number): readonly string[] {
    const tree = this.#replica.tree;
    const node = tree.find(path);
    if (node === NO_NODE) return [];
    const found: { readonly node: NodeId; readonly size: number }[] = [];
    let compared = 0;
    for (let child = tree.firstChild(node); child !== NO_NODE; child = tree.nextSibling(child)) {
      compared += 1;
      if (compared > COMPARED_MAX) break;
      if (this.#columns.isCounted[child] !== 1) continue;
      const size = this.#columns.nodes[child] as number;
      if (found.length >= most && size <= (found.at(-1)?.size ?? 0)) continue;
      const at = found.findIndex((each) => each.size < size);
      found.splice(at < 0 ? found.length : at, 0, { node: child, size });
      if (found.length > most) found.pop();
    }
    return found.map((each) => tree.path(each.node));
  }

  /** Returns the znodes with large data or many children, largest first. */
  large(): readonly LargeNode[] {
    const tree = this.#replica.tree;
    const found: LargeNode[] = [];
    for (const node of this.#large) {
      const isThere = tree.isLive(node) && this.#columns.isCounted[node] === 1;
      const data = isThere && isReadable(tree, node, this.#ids()) ? tree.dataLength(node) : 0;
      const list = isThere ? (this.#columns.listBytes[node] as number) : 0;
      if (data >= this.#largeBytes) found.push({ path: tree.path(node), what: 'data', bytes: data });
      if (list >= this.#largeBytes) found.push({ path: tree.path(node), what: 'children', bytes: list });
      if (data < this.#largeBytes && list < this.#largeBytes) this.#large.delete(node);
    }
    return found.sort((a, b) => b.bytes - a.bytes);
  }

  before(txn: TxnEntry): void {
    const tree = this.#replica.tree;
    if (this.#counted?.tree !== tree) return;
    const paths = txnPaths(txn.body);
    if (operationsOf(txn).some(({ type }) => type === OpCode.setACL)) this.#areAclsNew = true;
    // Look up the session's ephemerals, because old servers do not list them in a closeSession transaction.
    const isClose = txn.body.type === OpCode.closeSession;
    for (const path of isClose ? [...paths, ...tree.ephemeralsOf(txn.header.sessionId)] : paths) {
      const node = tree.find(path);
      if (node !== NO_NODE && this.#columns.isCounted[node] === 1) this.#move(tree, node, -1);
    }
  }

  after(txn: TxnEntry): void {
    const tree = this.#replica.tree;
    if (this.#counted?.tree !== tree) return;
    this.#columns.fit(tree.slotLimit);
    for (const path of txnPaths(txn.body)) {
      const node = tree.find(path);
      if (node !== NO_NODE && node < this.#countedTo) this.#add(tree, node);
    }
  }

  #isOutdated(): boolean {
    const counted = this.#counted;
    if (counted === null || counted.tree !== this.#replica.tree) return true;
    const isNew = this.#areAclsNew || counted.ids !== JSON.stringify(this.#ids());
    return isNew && performance.now() - counted.atMs > RECOUNT_MS;
  }

  async #count(): Promise<void> {
    const { tree } = this.#replica;
    this.#columns = new Columns();
    this.#columns.fit(tree.slotLimit);
    this.#large.clear();
    this.#countedTo = 0;
    this.#areAclsNew = false;
    this.#counted = {
      tree,
      ids: JSON.stringify(this.#ids()),
      atMs: performance.now(),
    };
    await inSlices(
      () => tree.slotLimit,
      (node) => {
        // Stop counting if a full sync (SNAP) from the leader has replaced the tree.
        if (this.#replica.tree !== tree) return false;
        this.#columns.fit(node + 1);
        this.#countedTo = node + 1;
        if (tree.isLive(node)) this.#add(tree, node);
        return true;
      },
      undefined,
    );
    if (this.#replica.tree !== tree) return;
    // Count the nodes that were created since the count last yielded to the event loop.
    for (let node = this.#countedTo; node < tree.slotLimit; node += 1)
      if (tree.isLive(node)) this.#add(tree, node);
    this.#countedTo = Number.POSITIVE_INFINITY;
  }

  #add(tree: DataTree, node: NodeId): void {
    if (this.#columns.isCounted[node] === 1 || !isOnOpenWay(tree, node, this.#ids())) return;
    this.#move(tree, node, 1);
  }

  /** Adds (`by` = 1) or removes (`by` = -1) a node in the counts of its own subtree and of all its ancestors. */
  #move(tree: DataTree, node: NodeId, by: 1 | -1): void {
    const { nodes, ephemerals, dataBytes, listBytes, isCounted } = this.#columns;
    isCounted[node] = by === 1 ? 1 : 0;
    const length = by * tree.dataLength(node);
    const isEphemeral = ownerKind(tree.ephemeralOwner(node)) === 'session';
    for (let at = node; at !== NO_NODE; at = tree.parent(at)) {
      nodes[at] = (nodes[at] as number) + by;
      dataBytes[at] = (dataBytes[at] as number) + length;
      if (isEphemeral) ephemerals[at] = (ephemerals[at] as number) + by;
    }
    if (by === 1 && tree.dataLength(node) >= this.#largeBytes) this.#large.add(node);
    const parent = tree.parent(node);
    if (parent === NO_NODE) return;
    listBytes[parent] = (listBytes[parent] as number) + by * (tree.nameLength(node) + LENGTH_BYTES);
    if ((listBytes[parent] as number) >= this.#largeBytes) this.#large.add(parent);
  }
}
