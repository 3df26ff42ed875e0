import type { SessionId, Stat, Zxid } from '@vivarium/jute';
import { TraceHash } from '../../run/trace-hash.ts';

const NO_ZXID = 0 as Zxid;
const NOBODY = 0n as SessionId;

/** A znode of the reference model. */
export interface ReferenceNode {
  value: string;
  /** The only client that the znode's ACL allows; null if it is open to all. */
  ownedBy: number | null;
  aversion: number;
  readonly isContainer: boolean;
  readonly isTtl: boolean;
  readonly czxid: Zxid;
  readonly ctime: number;
  mzxid: Zxid;
  mtime: number;
  pzxid: Zxid;
  version: number;
  readonly ephemeralOwner: SessionId;
  /** Numbers of children created and deleted so far. */
  made: number;
  removed: number;
  readonly children: Set<string>;
}

/** Effect of a transaction on one znode, as watches report it. They do not report `aclChanged`. */
export interface WatchedChange {
  readonly type: 'created' | 'deleted' | 'dataChanged' | 'aclChanged';
  readonly path: string;
  /** The only client that the znode's ACL allows to get the watch event; null if all may. */
  readonly ownedBy: number | null;
}

/** Reference model of the znode tree: a plain map instead of the engine's arrays and arenas. */
export class ReferenceTree {
  readonly nodes = new Map<string, ReferenceNode>();
  readonly sessions = new Map<SessionId, Set<string>>();
  private changes: WatchedChange[] = [];
  private undo: (() => void)[] | null = null;

  constructor() {
    const root = bare();
    // cversion is computed as `made + removed`, and the root's must start at -1 despite its built-in child.
    root.removed = -1;
    root.children.add('zookeeper');
    this.nodes.set('', root);
  }

  find(path: string): ReferenceNode | undefined {
    return this.nodes.get(path === '/' ? '' : path);
  }

  /** Returns and clears the changes since the last call. */
  takeChanges(): WatchedChange[] {
    const { changes } = this;
    this.changes = [];
    return changes;
  }

  /** Starts to record changes for `rollback`. */
  begin(): void {
    this.undo = [];
  }

  commit(): void {
    this.undo = null;
  }

  rollback(): void {
    for (const each of (this.undo ?? []).reverse()) each();
    this.undo = null;
    this.changes = [];
  }

  add(path: string, node: ReferenceNode, zxid: Zxid): void {
    const parent = this.nodes.get(parentOf(path)) as ReferenceNode;
    const name = path.slice(path.lastIndexOf('/') + 1);
    const { pzxid } = parent;
    this.changes.push({ type: 'created', path, ownedBy: node.ownedBy });
    this.nodes.set(path, node);
    parent.children.add(name);
    parent.made++;
    parent.pzxid = zxid;
    this.sessions.get(node.ephemeralOwner)?.add(path);
    this.undo?.push(() => {
      this.nodes.delete(path);
      parent.children.delete(name);
      parent.made--;
      parent.pzxid = pzxid;
      this.sessions.get(node.ephemeralOwner)?.delete(path);
    });
  }

  remove(path: string, zxid: Zxid): void {
    const node = this.nodes.get(path) as ReferenceNode;
    const parent = this.nodes.get(parentOf(path)) as ReferenceNode;
    const name = path.slice(path.lastIndexOf('/') + 1);
    const { pzxid } = parent;
    this.changes.push({ type: 'deleted', path, ownedBy: node.ownedBy });
    this.nodes.delete(path);
    parent.children.delete(name);
    parent.removed++;
    parent.pzxid = zxid;
    this.sessions.get(node.ephemeralOwner)?.delete(path);
    this.undo?.push(() => {
      this.nodes.set(path, node);
      parent.children.add(name);
      parent.removed--;
      parent.pzxid = pzxid;
      this.sessions.get(node.ephemeralOwner)?.add(path);
    });
  }

  setAcl(path: string, node: ReferenceNode, ownedBy: number | null): void {
    this.changes.push({ type: 'aclChanged', path, ownedBy });
    node.ownedBy = ownedBy;
    node.aversion++;
  }

  set(path: string, node: ReferenceNode, value: string, zxid: Zxid, timeMs: number): void {
    const before = { value: node.value, version: node.version, mzxid: node.mzxid, mtime: node.mtime };
    this.changes.push({ type: 'dataChanged', path, ownedBy: node.ownedBy });
    node.value = value;
    node.version++;
    node.mzxid = zxid;
    node.mtime = timeMs;
    this.undo?.push(() => Object.assign(node, before));
  }

  /** Hashes everything that a client can see except ACLs. Equals `hashOf` for the engine's tree. */
  hash(): string {
    const hash = new TraceHash();
    for (const path of [...this.nodes.keys()].sort()) {
      const node = this.nodes.get(path) as ReferenceNode;
      addNode(hash, path, node.value, statOf(node));
    }
    return hash.hex;
  }
}

export function bare(): ReferenceNode {
  return {
    value: '',
    ownedBy: null,
    aversion: 0,
    isContainer: false,
    isTtl: false,
    czxid: NO_ZXID,
    ctime: 0,
    mzxid: NO_ZXID,
    mtime: 0,
    pzxid: NO_ZXID,
    version: 0,
    ephemeralOwner: NOBODY,
    made: 0,
    removed: 0,
    children: new Set(),
  };
}

/** Returns the parent's path; '' for the root. */
export function parentOf(path: string): string {
  return path.slice(0, path.lastIndexOf('/'));
}

export function statOf(node: ReferenceNode): Stat {
  return {
    czxid: node.czxid,
    mzxid: node.mzxid,
    ctime: node.ctime,
    mtime: node.mtime,
    version: node.version,
    cversion: node.made + node.removed,
    aversion: node.aversion,
    ephemeralOwner: node.ephemeralOwner,
    dataLength: node.value.length,
    numChildren: node.children.size,
    pzxid: node.pzxid,
  };
}

const STAT_FIELDS = [
  'czxid',
  'mzxid',
  'ctime',
  'mtime',
  'version',
  'cversion',
  'aversion',
  'dataLength',
  'numChildren',
  'pzxid',
] as const;

/** Describes the fields in which two Stats differ. */
export function statDifference(expected: Stat, found: Stat): string | null {
  const different: string[] = [];
  for (const field of STAT_FIELDS) {
    if (expected[field] !== found[field])
      different.push(`${field} ${found[field]} instead of ${expected[field]}`);
  }
  if (expected.ephemeralOwner !== found.ephemeralOwner) {
    different.push(`ephemeralOwner ${found.ephemeralOwner} instead of ${expected.ephemeralOwner}`);
  }
  return different.length === 0 ? null : different.join(', ');
}

export function addNode(hash: TraceHash, path: string, value: string, stat: Stat): void {
  hash.addText(path);
  hash.addText(value);
  for (const field of STAT_FIELDS) addNumber(hash, stat[field]);
  addNumber(hash, Number(BigInt.asIntN(48, stat.ephemeralOwner)));
}

function addNumber(hash: TraceHash, value: number): void {
  hash.add(value | 0);
  hash.add(Math.floor(value / 0x100000000) | 0);
}
