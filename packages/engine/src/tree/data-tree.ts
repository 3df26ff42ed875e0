import { type Acl, ByteWriter, ErrorCode, parentOf, STAT_BYTES, ZERO_ZXID, type Zxid } from '@vivarium/jute';
import { EMPTY_REF } from './byte-arena.ts';
import { NO_NODE, type NodeId, ROOT } from './node-id.ts';
import { NodeStore } from './node-store.ts';
import { NONE, NodeColumn, StatField } from './node-table.ts';
import { lastSlash } from './path.ts';
import { countedStats, movedStats, QUOTA_PATH, QuotaIndex, quotaNode, statsPath } from './quota.ts';
import type { TreeHook, TreeListener } from './tree-listener.ts';

export { NO_NODE, type NodeId } from './node-id.ts';

/** A node id, or a negative ErrorCode if the operation failed. */
export type NodeOrError = number;

const CONFIG_PATH = '/zookeeper/config';
const READ_ONLY_ACL: readonly Acl[] = [{ perms: 1, scheme: 'world', id: 'anyone' }];

/**
 * The znodes of a member. Changes come from committed transactions that were already validated, so the tree checks only
 * what replaying a log over a snapshot requires. Source: Apache's DataTree.
 */
export class DataTree extends NodeStore {
  lastProcessedZxid: Zxid = ZERO_ZXID;
  /** TTL nodes that transactions have created and deleted since this tree was loaded. */
  readonly ttlCounts = { created: 0, deleted: 0 };
  /** Reusable buffer that collects the encoded Stat results of a multi while that multi is applied. */
  readonly multiStats = new ByteWriter(STAT_BYTES);
  private quotas = new QuotaIndex();
  /** Parent of the last node that was loaded from a snapshot. */
  private lastParent: NodeId = NO_NODE;
  private hooks: readonly TreeHook[] = [];

  /**
   * Creates an empty tree. Clients should not be able to guess `hashSeed` (any i32); otherwise they could
   * choose names with colliding hashes.
   */
  constructor(hashSeed = 0) {
    super(hashSeed);
    this.addInitialNodes();
  }

  /** Number of znodes. The root counts twice (as "" and "/"), like in Apache. */
  get nodeCount(): number {
    return this.table.live + 1;
  }

  get ephemeralsCount(): number {
    return this.ownerIndex.ephemeralsCount;
  }

  /**
   * Approximate size of the tree, computed as in Apache's DataTree: the length of all data in bytes plus the length of
   * all paths (including "/") in UTF-16 units.
   */
  get approximateDataSize(): number {
    return this.sizeBytes;
  }

  /** Bytes of memory reserved for names and data. */
  get reservedBytes(): number {
    return this.names.arena.reservedBytes + this.values.reservedBytes;
  }

  /**
   * Returns the number of znodes below a node. For "/" that is `nodeCount` - 2, as in Apache, because `nodeCount`
   * counts the root twice.
   */
  countDescendants(node: NodeId): number {
    if (node === ROOT) return this.nodeCount - 2;
    let count = 0;
    for (let at = this.nextBelow(node, node); at !== NO_NODE; at = this.nextBelow(at, node)) count++;
    return count;
  }

  /** Iterates over a node and everything below it, parents first. Do not change the tree meanwhile. */
  *subtree(top: NodeId): Generator<NodeId> {
    for (let node = top; node !== NO_NODE; node = this.nextBelow(node, top)) yield node;
  }

  /** Returns the next node after `node` in a pre-order walk of the subtree of `top`; NO_NODE at the end. */
  nextBelow(node: NodeId, top: NodeId): NodeId {
    const child = this.firstChild(node);
    if (child !== NONE) return child;
    for (let at = node; at !== top; at = this.parent(at)) {
      const next = this.nextSibling(at);
      if (next !== NONE) return next;
    }
    return NO_NODE;
  }

  ephemeralsOf(owner: bigint): string[] {
    const paths: string[] = [];
    for (const node of this.ownerIndex.sessions.get(owner) ?? []) paths.push(this.path(node));
    return paths;
  }

  /** Returns the sessions that own ephemerals. */
  *owners(): IterableIterator<bigint> {
    for (const [owner, nodes] of this.ownerIndex.sessions) if (nodes.size > 0) yield owner;
  }

  /** Deletes the ephemerals of a closed session, and forgets the session. */
  deleteEphemerals(owner: bigint, zxid: Zxid, listener: TreeListener): void {
    for (const path of this.ephemeralsOf(owner)) this.delete(path, zxid, listener);
    this.ownerIndex.sessions.delete(owner);
  }

  /** Iterates over the paths of all container nodes, so that `ContainerSweep` can find the empty ones. */
  *containers(): IterableIterator<string> {
    for (const node of this.ownerIndex.containers) yield this.path(node);
  }

  *ttls(): IterableIterator<string> {
    for (const node of this.ownerIndex.ttls) yield this.path(node);
  }

  /** Returns the nearest path at or above `path` that has a quota; null if there is none. */
  deepestQuota(path: string): string | null {
    return this.quotas.deepest(path);
  }

  /** Registers `hook`, which is called for every change of the tree until the hook is removed. */
  addHook(hook: TreeHook): void {
    this.hooks = [...this.hooks, hook];
  }

  removeHook(hook: TreeHook): void {
    this.hooks = this.hooks.filter((each) => each !== hook);
  }

  /** Exclusive upper bound of all node ids. Ids below it may be unused; see `isLive`. */
  get slotLimit(): number {
    return this.table.limit;
  }

  isLive(node: NodeId): boolean {
    return this.table.isLive(node);
  }

  /**
   * Adds a znode. A `parentCversion` of -1 increments the parent's cversion. The parent's cversion and pzxid never
   * decrease. During a log replay the node may already exist. The result is then NodeExists, but the node's ACL and the
   * parent's cversion and pzxid are still updated. A caller that knows the parent's node passes it as `found`.
   */
  create(
    path: string,
    data: Uint8Array | null,
    acl: readonly Acl[],
    ephemeralOwner: bigint,
    parentCversion: number,
    zxid: Zxid,
    timeMs: number,
    found = NO_NODE,
  ): NodeOrError {
    const bytes = this.scratchBytesOf(path);
    const end = this.scratchLength;
    const slash = lastSlash(bytes, end);
    const parent = found !== NO_NODE || slash < 0 ? found : this.findBytes(bytes, 0, slash);
    if (parent === NO_NODE) return ErrorCode.noNode;
    const existing = end === 1 ? ROOT : this.childOf(parent, bytes, slash + 1, end);
    this.raiseCversion(parent, parentCversion, zxid);
    if (existing !== NO_NODE) {
      this.beforeChange(existing);
      this.putAcl(existing, acl);
      return ErrorCode.nodeExists;
    }

    const node = this.insert(parent, bytes, slash + 1, end);
    const table = this.table;
    table.set(node, NodeColumn.acl, this.acls.acquire(acl));
    table.stampCreated(node, zxid, timeMs);
    if (ephemeralOwner !== 0n) {
      table.setOwner(node, ephemeralOwner);
      this.ownerIndex.add(node, ephemeralOwner);
      if (this.ownerIndex.ttls.has(node)) this.ttlCounts.created++;
    }
    this.putData(node, data);
    for (const hook of this.hooks) hook.created(node);
    this.quotaAfterCreate(path, node);
    return node;
  }

  /**
   * Deletes a znode, and calls the listener while the znode can still be read. Updates the parent's pzxid even if the
   * znode is missing, because Apache's fuzzy snapshots may already include the delete. A valid log never deletes a
   * znode that has children. If it happens anyway, the children are deleted without calling the listener.
   */
  delete(path: string, zxid: Zxid, listener: TreeListener): ErrorCode {
    const bytes = this.scratchBytesOf(path);
    const end = this.scratchLength;
    const slash = lastSlash(bytes, end);
    if (slash < 0 || end <= 1) return ErrorCode.noNode;
    const node = this.findBytes(bytes, 0, end);
    const parent = node === NO_NODE ? this.findBytes(bytes, 0, slash) : this.parent(node);
    if (parent === NO_NODE) return ErrorCode.noNode;
    if (zxid > this.pzxid(parent)) {
      this.beforeChange(parent);
      this.table.setI64(parent, StatField.pzxid, zxid);
    }
    if (node === NO_NODE) return ErrorCode.noNode;
    while (this.firstChild(node) !== NONE) this.removeLeafBelow(node);
    const length = this.dataLength(node);
    this.take(node, path);
    const quota = quotaNode(path);
    if (quota?.kind === 'limits') this.quotas.remove(quota.prefix);
    this.moveQuota(path, -length, -1);
    listener.deleted(path, parentOf(path), node, parent);
    this.free(node);
    return ErrorCode.ok;
  }

  /** Sets a znode's data. A caller that knows the node at `path` passes it as `found`. */
  setData(
    path: string,
    data: Uint8Array | null,
    version: number,
    zxid: Zxid,
    timeMs: number,
    found = NO_NODE,
  ): NodeOrError {
    const node = found === NO_NODE ? this.find(path) : found;
    if (node === NO_NODE) return ErrorCode.noNode;
    this.beforeChange(node);
    const before = this.dataLength(node);
    this.putData(node, data);
    this.table.stampModified(node, version, zxid, timeMs);
    this.moveQuota(path, this.dataLength(node) - before, 0);
    return node;
  }

  setAcl(path: string, acl: readonly Acl[], aversion: number): NodeOrError {
    const node = this.find(path);
    if (node === NO_NODE) return ErrorCode.noNode;
    this.beforeChange(node);
    this.putAcl(node, acl);
    this.table.setI32(node, StatField.aversion, aversion);
    return node;
  }

  /** Turns a container or a TTL node into a persistent znode. No transaction does this. */
  makePersistent(node: NodeId): void {
    this.beforeChange(node);
    this.ownerIndex.remove(node, this.table.owner(node));
    this.table.setOwner(node, 0n);
  }

  /** Adds /zookeeper/config if an old snapshot lacks it. */
  ensureConfigNode(): void {
    if (this.find(CONFIG_PATH) !== NO_NODE || this.find('/zookeeper') === NO_NODE) return;
    this.addInitialNode(CONFIG_PATH);
    this.setAcl(CONFIG_PATH, READ_ONLY_ACL, -1);
  }

  /**
   * Writes the configuration of the ensemble to /zookeeper/config. This write is not a transaction: each member makes
   * it locally when it joins its leader. `version` is the version of the configuration, as a zxid.
   */
  setConfig(text: Uint8Array, version: Zxid, timeMs: number): void {
    this.ensureConfigNode();
    this.setData(CONFIG_PATH, text, -1, version, timeMs);
  }

  /** Appends the ACL map for a snapshot. */
  writeAcls(writer: ByteWriter): void {
    this.acls.write(writer);
  }

  /** Clears the tree, including the root. Add the nodes of a snapshot next, then call `finishLoad`. */
  startLoad(): void {
    if (this.hooks.length > 0) throw new Error('a tree under snapshot cannot be loaded anew');
    this.reset();
    this.quotas = new QuotaIndex();
    this.lastProcessedZxid = ZERO_ZXID;
    this.lastParent = NO_NODE;
  }

  /** Adds an ACL that a snapshot stores under `id`. Returns the id to pass to `loadNode` for nodes with that ACL. */
  loadAcl(id: number, list: readonly Acl[]): number {
    return this.acls.load(id, list);
  }

  /**
   * Adds a node from a snapshot. Its path is bytes[0, end), which is empty for the root. Its StatPersisted record
   * starts at offset `at` of `persisted`. Returns NoNode if the parent is missing and NodeExists for a repeated path.
   */
  loadNode(
    bytes: Uint8Array,
    end: number,
    data: Uint8Array | null,
    aclId: number,
    persisted: Uint8Array,
    at: number,
  ): NodeOrError {
    let node = ROOT;
    if (end === 0) {
      if (this.table.live > 0) return ErrorCode.nodeExists;
      this.addRoot();
    } else {
      const slash = lastSlash(bytes, end);
      const parent = slash < 0 || slash === end - 1 ? NO_NODE : this.parentToLoad(bytes, slash);
      if (parent === NO_NODE) return ErrorCode.noNode;
      if (this.childOf(parent, bytes, slash + 1, end) !== NO_NODE) return ErrorCode.nodeExists;
      node = this.insert(parent, bytes, slash + 1, end);
    }
    this.acls.addUse(aclId);
    this.table.set(node, NodeColumn.acl, aclId);
    this.putData(node, data);
    const stat = this.table.statBytes(node);
    const to = this.table.statOffset(node);
    stat.set(persisted.subarray(at, at + StatField.dataLength), to);
    for (let i = 0; i < 8; i++)
      stat[to + StatField.pzxid + i] = persisted[at + StatField.dataLength + i] as number;
    this.ownerIndex.add(node, this.table.owner(node));
    return node;
  }

  /**
   * Finds the parent of a node that is being loaded from a snapshot. Siblings are usually adjacent in a snapshot, so
   * the previous node's parent is tried first.
   */
  private parentToLoad(bytes: Uint8Array, end: number): NodeId {
    if (end > 0 && this.lastParent !== NO_NODE && this.names.matches(this.lastParent, bytes, 0, end))
      return this.lastParent;
    this.lastParent = this.findBytes(bytes, 0, end);
    return this.lastParent;
  }

  /** Registers the quotas, recounts their subtrees, and drops unused ACLs. */
  finishLoad(): void {
    this.acls.dropUnused();
    const quotaTop = this.find(QUOTA_PATH);
    if (quotaTop === NO_NODE) return;
    for (const node of [...this.subtree(quotaTop)]) {
      const quota = quotaNode(this.path(node));
      if (quota?.kind !== 'limits' || this.numChildren(node) > 0) continue;
      this.recount(quota.prefix);
      this.quotas.add(quota.prefix);
    }
  }

  private addInitialNodes(): void {
    this.addRoot();
    this.addInitialNode('/zookeeper');
    this.addInitialNode(QUOTA_PATH);
    this.ensureConfigNode();
  }

  /** Adds a node whose Stat is all zero, and leaves the parent's Stat unchanged, like Apache. */
  private addInitialNode(path: string): void {
    const bytes = this.scratchBytesOf(path);
    const end = this.scratchLength;
    const slash = lastSlash(bytes, end);
    const node = this.insert(this.findBytes(bytes, 0, slash), bytes, slash + 1, end);
    this.table.set(node, NodeColumn.data, EMPTY_REF);
  }

  private beforeChange(node: NodeId): void {
    for (const hook of this.hooks) hook.beforeChange(node);
  }

  private raiseCversion(parent: NodeId, parentCversion: number, zxid: Zxid): void {
    const stored = this.storedCversion(parent);
    const cversion = parentCversion === -1 ? (stored + 1) | 0 : parentCversion;
    if (cversion <= stored) return;
    this.beforeChange(parent);
    this.table.setI32(parent, StatField.cversion, cversion);
    this.table.setI64(parent, StatField.pzxid, zxid);
  }

  private putAcl(node: NodeId, acl: readonly Acl[]): void {
    const id = this.acls.acquire(acl);
    this.acls.release(this.table.get(node, NodeColumn.acl));
    this.table.set(node, NodeColumn.acl, id);
  }

  /** Removes a childless node from its parent and the indexes, but does not free its slot. */
  private take(node: NodeId, path: string): void {
    this.beforeChange(node);
    if (this.ownerIndex.ttls.has(node)) this.ttlCounts.deleted++;
    this.ownerIndex.remove(node, this.table.owner(node));
    this.unlink(node, path);
  }

  private removeLeafBelow(top: NodeId): void {
    let leaf = this.firstChild(top);
    while (this.firstChild(leaf) !== NONE) leaf = this.firstChild(leaf);
    const path = this.path(leaf);
    const quota = quotaNode(path);
    if (quota?.kind === 'limits') this.quotas.remove(quota.prefix);
    this.take(leaf, path);
    this.free(leaf);
  }

  private quotaAfterCreate(path: string, node: NodeId): void {
    const quota = quotaNode(path);
    if (quota?.kind === 'limits') this.quotas.add(quota.prefix);
    if (quota?.kind === 'stats') this.recount(quota.prefix);
    this.moveQuota(path, this.dataLength(node), 1);
  }

  /**
   * Recounts the subtree of a quota and rewrites its `zookeeper_stats` node. That node's Stat stays unchanged, because
   * the update is not a transaction.
   */
  private recount(prefix: string): void {
    const stats = this.find(statsPath(prefix));
    if (stats !== NO_NODE) this.putStats(stats, countedStats(this, this.find(prefix)));
  }

  private moveQuota(path: string, bytesDiff: number, countDiff: number): void {
    if (this.quotas.isEmpty) return;
    const prefix = this.quotas.deepest(path);
    if (prefix === null) return;
    const stats = this.find(statsPath(prefix));
    if (stats !== NO_NODE) this.putStats(stats, movedStats(this.data(stats), bytesDiff, countDiff));
  }

  private putStats(stats: NodeId, text: Uint8Array): void {
    this.beforeChange(stats);
    this.putData(stats, text);
  }
}
