import { ZooKeeperError } from '@vivarium/client';
import {
  type AuthId,
  allows,
  BytePattern,
  type DataTree,
  NO_NODE,
  type NodeId,
  ownerKind,
  ttlMsOf,
} from '@vivarium/engine';
import { type Acl, ErrorCode, Perms, type SessionId, type Stat, sortByName } from '@vivarium/jute';
import { AclVisibility, isOnOpenWay, isReadable } from './acl-visibility.ts';
import { type ChildrenAsked, SortedChildren } from './child-lists.ts';
import { type ReplicaSession, sessionsOf } from './replica-sessions.ts';
import { readReplicaNode, type WalkedNode, walkTree } from './replica-walk.ts';
import { inSlices } from './slices.ts';
import type { TreeReplica } from './tree-replica.ts';

const EXCERPT_BEFORE_BYTES = 32;
const EXCERPT_BYTES = 160;
/** Subtrees of up to this many znodes are counted without yielding to the event loop, so the count is exact. */
const COUNTED_AT_ONCE = 20_000;
/** Node id of the root znode, which has no name. */
const ROOT: NodeId = 0;

export interface TextSearch {
  /** Must not be empty. ASCII letters match in either case unless `isCaseSensitive`. */
  readonly text: string;
  readonly where: 'names' | 'data' | 'both';
  readonly under: string;
  readonly isCaseSensitive: boolean;
  /** Maximum number of hits. A node whose name and data both match counts as two hits. */
  readonly limit: number;
  /** Whether a match in the data at this path is ignored. It does not count towards `limit` either. */
  readonly isMasked?: (path: string) => boolean;
  /** Whether each masked value that is not empty counts as unreadable. That needs the path of every value. */
  readonly countsMasked?: boolean;
  /** Replaces `text` for names. Only names that contain one of the `clues` are tested; all names if there is no clue. */
  readonly names?: { readonly clues: readonly string[]; readonly matches: (name: string) => boolean };
  /** Replaces `text` for encoded values, such as gzip. */
  readonly decoder?: {
    /** Must be fast, and must not keep `data`. */
    readonly accepts: (data: Uint8Array) => boolean;
    /** Returns the text around the first match; null if there is none. */
    readonly find: (data: Uint8Array) => Uint8Array | null;
  };
}

export interface TextHit {
  readonly path: string;
  readonly where: 'name' | 'data';
  /** Total size of the node's data. */
  readonly bytes: number;
  /** Byte offset of the first match in the data; 0 if the match is in the node's name or in decoded data. */
  readonly offset: number;
  /** Bytes of the data around the match; empty if the match is in the node's name. */
  readonly excerpt: Uint8Array;
  /** Offset of the match in `excerpt`. */
  readonly excerptOffset: number;
}

/** The real kind of a znode. Clients see containers and TTL nodes as persistent nodes. */
export interface TrueKind {
  readonly kind: 'persistent' | 'ephemeral' | 'container' | 'ttl';
  readonly ttlMs: number | null;
  /** The raw `ephemeralOwner`: a session id, or the special value of a container or TTL node. */
  readonly owner: bigint;
}

interface Tally {
  nodes: number;
  ephemerals: number;
  dataBytes: number;
  nameBytes: number;
  closed: number;
}

/**
 * Reads the replicated tree with ACL checks: shows only what a client with the given auth ids could list and read. Long
 * reads yield to the event loop, so concurrent changes may or may not be included.
 */
export class ReplicaReader {
  private readonly replica: TreeReplica;
  private readonly ids: () => readonly AuthId[];
  private readonly lists = new SortedChildren();

  constructor(replica: TreeReplica, ids: () => readonly AuthId[]) {
    this.replica = replica;
    this.ids = ids;
  }

  get zxid(): number {
    return this.replica.zxid;
  }

  get nodeCount(): number {
    return this.tree.nodeCount;
  }

  /** Returns one page of a znode's children with their stats (null if unreadable). Throws NONODE, NOAUTH. */
  children(path: string, asked: ChildrenAsked) {
    const { tree } = this;
    const node = this.readableAt(path);
    const names = this.lists.page(tree, path, node, asked);
    const prefix = path === '/' ? '/' : `${path}/`;
    const rows: { name: string; stat: Stat | null }[] = [];
    for (const name of names.rows) {
      const child = tree.find(prefix + name);
      if (child === NO_NODE) continue;
      rows.push({ name, stat: isReadable(tree, child, this.ids()) ? wholeStat(tree, child) : null });
    }
    return { stat: wholeStat(tree, node), total: tree.numChildren(node), rows, more: names.more };
  }

  /**
   * Returns all children of a znode by name, with their stats (null if unreadable); none if there are more than `most`.
   * Throws NONODE, NOAUTH.
   */
  childStats(path: string, most: number): { stat: Stat; children: { name: string; stat: Stat | null }[] } {
    const { tree } = this;
    const node = this.readableAt(path);
    const ids = this.ids();
    const children: { name: string; stat: Stat | null }[] = [];
    const first = tree.numChildren(node) > most ? NO_NODE : tree.firstChild(node);
    for (let child = first; child !== NO_NODE; child = tree.nextSibling(child))
      children.push({ name: tree.name(child), stat: isReadable(tree, child, ids) ? tree.stat(child) : null });
    return { stat: tree.stat(node), children: sortByName(children) };
  }

  /** Counts the znodes, ephemerals and bytes of a subtree. Throws ZooKeeperError: NONODE, NOAUTH. */
  async subtreeSize(path: string, signal?: AbortSignal) {
    const top = this.readableAt(path);
    const { tree } = this;
    const visibility = new AclVisibility(tree, top, this.ids());
    const tally: Tally = { nodes: 0, ephemerals: 0, dataBytes: 0, nameBytes: 0, closed: 0 };
    let left = COUNTED_AT_ONCE;
    let node = top;
    for (; node !== NO_NODE && left > 0; node = tree.nextBelow(node, top), left--)
      count(tree, node, visibility, tally);
    if (node === NO_NODE) return { ...tally, isBlurred: false };
    const from = this.replica.zxid;
    for (const key of Object.keys(tally) as (keyof Tally)[]) tally[key] = 0;
    const isWhole = await inSlices(
      () => tree.slotLimit,
      (slot) => {
        if (tree.isLive(slot)) count(tree, slot, visibility, tally);
        return true;
      },
      signal,
    );
    return { ...tally, isBlurred: !isWhole || from !== this.replica.zxid };
  }

  /**
   * Calls `onHit` for each match, in no particular order, and `onProgress` about ten times a second with the completed
   * fraction (0 to 1). If `signal` aborts the search, resolves with the result so far.
   */
  async search(
    wanted: TextSearch,
    onHit: (hit: TextHit) => void,
    signal?: AbortSignal,
    onProgress: (done: number) => void = () => {},
  ) {
    const top = this.readableAt(wanted.under);
    const { tree } = this;
    const visibility = new AclVisibility(tree, top, this.ids());
    const pattern = new BytePattern(wanted.text, wanted.isCaseSensitive);
    const { names } = wanted;
    const clues = names?.clues.map((clue) => new BytePattern(clue, false)) ?? [pattern];
    const isNamed = (node: NodeId): boolean =>
      (clues.length === 0 || clues.some((clue) => tree.findInName(node, clue) >= 0)) &&
      (names?.matches(tree.name(node)) ?? true);
    const isInNames = wanted.where !== 'data';
    const isInData = wanted.where !== 'names';
    let searched = 0;
    let hits = 0;
    let unreadable = 0;
    let hasHidden = false;
    const { decoder } = wanted;
    const encoded: NodeId[] = [];
    const isOpen = (node: NodeId): boolean =>
      visibility.isReadable(node) && !wanted.isMasked?.(tree.path(node));
    const searchNode = (node: NodeId): boolean => {
      if (!tree.isLive(node)) return true;
      if (!visibility.sees(node)) {
        hasHidden ||= visibility.sees(tree.parent(node));
        return true;
      }
      searched += 1;
      const isTested = wanted.countsMasked === true && isInData && tree.dataLength(node) > 0;
      if (!(isTested ? isOpen(node) : visibility.isReadable(node))) unreadable += 1;
      const inName = isInNames && node !== ROOT && isNamed(node);
      const isEncoded =
        isInData && tree.dataLength(node) > 0 && decoder?.accepts(tree.dataView(node) as Uint8Array);
      if (isEncoded) encoded.push(node);
      const inData = isInData && !isEncoded ? tree.findInData(node, pattern) : -1;
      if ((!inName && inData < 0) || !visibility.confirms(node)) return true;
      if (inName) {
        hits += 1;
        onHit(nameHit(tree, node));
      }
      if (inData >= 0 && hits < wanted.limit && isOpen(node)) {
        hits += 1;
        onHit(dataHit(tree, node, inData));
      }
      return hits < wanted.limit;
    };
    const lookInside = (at: number): boolean => {
      const node = encoded[at] as NodeId;
      // The slot may hold another znode by now.
      if (!tree.isLive(node) || !visibility.sees(node) || !visibility.confirms(node) || !isOpen(node))
        return true;
      const excerpt = decoder?.find(tree.data(node) ?? new Uint8Array(0)) ?? null;
      if (excerpt === null) return true;
      hits += 1;
      onHit({ ...nameHit(tree, node), where: 'data', excerpt });
      return hits < wanted.limit;
    };
    let reportedAtMs = performance.now();
    const isScanned = await inSlices(
      () => tree.slotLimit,
      searchNode,
      signal,
      (at) => {
        if (performance.now() - reportedAtMs < 100) return;
        reportedAtMs = performance.now();
        onProgress(at / tree.slotLimit);
      },
    );
    const isWhole = isScanned && (await inSlices(() => encoded.length, lookInside, signal, undefined, 1));
    return { searched, unreadable, hits, hasHidden, isCutShort: !isWhole, zxid: this.replica.zxid };
  }

  /** Returns the `most` nodes below `path` with the largest data, largest first. */
  async biggest(path: string, most: number, signal?: AbortSignal) {
    const top = this.readableAt(path);
    const { tree } = this;
    const visibility = new AclVisibility(tree, top, this.ids());
    const found: { readonly path: string; readonly dataBytes: number }[] = [];
    await inSlices(
      () => tree.slotLimit,
      (node) => {
        if (!tree.isLive(node)) return true;
        const dataBytes = tree.dataLength(node);
        const least = found.at(-1)?.dataBytes ?? -1;
        if (
          (found.length >= most && dataBytes <= least) ||
          !visibility.confirms(node) ||
          !visibility.isReadable(node)
        )
          return true;
        const at = found.findIndex((each) => each.dataBytes < dataBytes);
        found.splice(at < 0 ? found.length : at, 0, { path: tree.path(node), dataBytes });
        if (found.length > most) found.pop();
        return true;
      },
      signal,
    );
    return found;
  }

  /**
   * Returns the kind of the node at `path`; null if it is missing, has a different `czxid`, or is hidden by the ACL of
   * an ancestor. A node's kind never changes, so the result is correct even if the replica lags behind.
   */
  kindOf(path: string, czxid: number): TrueKind | null {
    const { tree } = this;
    const node = tree.find(path);
    if (node === NO_NODE || tree.stat(node).czxid !== czxid) return null;
    if (!isOnOpenWay(tree, node, this.ids())) return null;
    const owner = tree.ephemeralOwner(node);
    const kind = ownerKind(owner);
    if (kind === 'container') return { kind, ttlMs: null, owner };
    if (kind === 'ttl') return { kind, ttlMs: ttlMsOf(owner), owner };
    return { kind: kind === 'none' ? 'persistent' : 'ephemeral', ttlMs: null, owner };
  }

  /** Returns a node, with its data if they are wanted and may be read. Throws NONODE if the node does not exist. */
  node(path: string, wantsData = true): WalkedNode {
    const node = readReplicaNode(this.tree, path, this.ids(), wantsData);
    if (node === null) throw new ZooKeeperError(ErrorCode.noNode, path);
    return node;
  }

  /** Returns the names of all children, sorted. Throws the same errors as `children`. */
  names(path: string): string[] {
    return this.tree.children(this.readableAt(path)).sort();
  }

  /** Returns the ACL of a node; null if it does not exist or may not be read. */
  acl(path: string): readonly Acl[] | null {
    const node = this.tree.find(path);
    return node !== NO_NODE && isReadable(this.tree, node, this.ids()) ? this.tree.acl(node) : null;
  }

  /** Whether the node exists and its ACL grants the admin permission, with which servers show the hashes in it. */
  mayAdminister(path: string): boolean {
    const node = this.tree.find(path);
    return node !== NO_NODE && allows(this.tree.acl(node), Perms.admin, this.ids());
  }

  /**
   * Returns a subtree in chunks, parents before children, siblings by name. Changes during the walk may or may not be
   * included. Throws NONODE if `path` does not exist, and `signal.reason` if the walk is aborted.
   */
  walk(path: string, wantsData: boolean, signal?: AbortSignal): AsyncGenerator<WalkedNode[]> {
    if (this.tree.find(path) === NO_NODE) throw new ZooKeeperError(ErrorCode.noNode, path);
    return walkTree(() => this.tree, path, { ids: this.ids, wantsData, ...(signal && { signal }) });
  }

  /** Waits until the replica has this transaction; resolves to false if it takes longer than `withinMs`. */
  reaches(zxid: number, withinMs: number): Promise<boolean> {
    return this.replica.reaches(zxid, withinMs);
  }

  /** Returns the open sessions, as known from the createSession and closeSession transactions. */
  sessions(): ReadonlyMap<SessionId, ReplicaSession> {
    return sessionsOf(this.replica, this.ids());
  }

  get identities(): readonly AuthId[] {
    return this.ids();
  }

  /** Whether a node exists and may be read. */
  isReadableNow(path: string): boolean {
    const node = this.tree.find(path);
    return node !== NO_NODE && isReadable(this.tree, node, this.ids());
  }

  /** Whether a path named in a transaction may be shown: the ACLs of all its existing ancestors must allow reading. */
  maySee(path: string): boolean {
    const { tree } = this;
    // A path may have thousands of segments, so follow parent links instead of looking up each ancestor. The tap asks
    // for every transaction, so the identities are only fetched for an ACL that is not open.
    for (let above = tree.findAbove(path); above !== NO_NODE; above = tree.parent(above))
      if (!tree.aclIsOpen(above) && !isReadable(tree, above, this.ids())) return false;
    return true;
  }

  private get tree(): DataTree {
    return this.replica.tree;
  }

  private readableAt(path: string): NodeId {
    const node = this.tree.find(path);
    if (node === NO_NODE) throw new ZooKeeperError(ErrorCode.noNode, path);
    if (!isReadable(this.tree, node, this.ids())) throw new ZooKeeperError(ErrorCode.noAuth, path);
    return node;
  }
}

function count(tree: DataTree, node: NodeId, visibility: AclVisibility, tally: Tally): void {
  if (!visibility.sees(node)) return;
  tally.nodes += 1;
  tally.nameBytes += tree.nameLength(node);
  if (!visibility.isReadable(node)) {
    tally.closed += 1;
    return;
  }
  tally.dataBytes += tree.dataLength(node);
  if (tree.stat(node).ephemeralOwner !== 0n) tally.ephemerals += 1;
}

/**
 * Returns the stat with the raw `ephemeralOwner`, which distinguishes containers and TTL nodes from persistent ones.
 */
function wholeStat(tree: DataTree, node: NodeId): Stat {
  return { ...tree.stat(node), ephemeralOwner: tree.ephemeralOwner(node) as SessionId };
}

function nameHit(tree: DataTree, node: NodeId): TextHit {
  const nothing = { offset: 0, excerpt: new Uint8Array(0), excerptOffset: 0 };
  return { path: tree.path(node), where: 'name', bytes: tree.dataLength(node), ...nothing };
}

function dataHit(tree: DataTree, node: NodeId, offset: number): TextHit {
  const from = Math.max(0, offset - EXCERPT_BEFORE_BYTES);
  const excerpt = tree.data(node)?.slice(from, from + EXCERPT_BYTES) ?? new Uint8Array(0);
  const bytes = tree.dataLength(node);
  return { path: tree.path(node), where: 'data', bytes, offset, excerpt, excerptOffset: offset - from };
}
