import { readFileSync } from 'node:fs';
import { parentOf } from '@vivarium/jute';
import type { ReadMiss, SampledNode, TreeSample } from '../src/index.ts';

/** Data as text or base64, and the owner of an ephemeral node. */
interface RecordedNode {
  readonly text?: string;
  readonly base64?: string;
  readonly session?: string;
  readonly stat?: Partial<Pick<SampledNode, 'createdMs' | 'changedMs' | 'version' | 'childChanges'>>;
}

/** A line of an export. `ephemeralOwner` is an alias. */
interface ExportedNode extends Pick<RecordedNode, 'text' | 'base64'> {
  readonly path: string;
  readonly kind: string;
  readonly stat: Record<'ctimeMs' | 'mtimeMs' | 'version' | 'cversion', number> & { ephemeralOwner: string };
}

/** A tree from a file that maps paths to nodes. Ancestors that the file omits exist without data. */
export class RecordedTree implements TreeSample {
  readonly #nodes = new Map<string, RecordedNode>();
  readonly #children = new Map<string, Set<string>>();
  readonly #masked = new Set<string>();
  readonly #secret = new Set<string>();
  /** The last change of each node, and of its list of children. */
  readonly #zxids = { last: 0, own: new Map<string, number>(), children: new Map<string, number>() };
  /** Is called for each changed znode, like a recursive watch. */
  onChange: (path: string, change: 'created' | 'deleted' | 'changed') => void = () => undefined;

  constructor(nodes: Readonly<Record<string, RecordedNode>>, above = '') {
    for (const [path, node] of Object.entries(nodes)) this.add(`${above}${path}`, node);
  }

  /** Reads `trees/NAME.json`, and prefixes every path in it with `above`. */
  static read(name: string, above = ''): RecordedTree {
    const text = readFileSync(new URL(`trees/${name}.json`, import.meta.url), 'utf8');
    return new RecordedTree(JSON.parse(text) as Record<string, RecordedNode>, above);
  }

  /** Reads the export `exports/NAME.jsonl` of a real application. Its sessions are numbered from 1. */
  static exported(name: string, above = ''): RecordedTree {
    const [, ...lines] = readFileSync(new URL(`exports/${name}.jsonl`, import.meta.url), 'utf8').split('\n');
    const all = lines.filter((line) => line !== '').map((line) => JSON.parse(line) as ExportedNode);
    const nodes = all.filter(({ path }) => path !== undefined && path !== '/');
    const owners = [...new Set(nodes.map(({ stat }) => stat.ephemeralOwner))];
    const recorded = nodes.map(({ path, kind, stat, ...value }): [string, RecordedNode] => {
      const { ctimeMs: createdMs, mtimeMs: changedMs, version, cversion: childChanges } = stat;
      const owner = kind === 'ephemeral' ? { session: String(owners.indexOf(stat.ephemeralOwner) + 1) } : {};
      return [path, { ...value, ...owner, stat: { createdMs, changedMs, version, childChanges } }];
    });
    return new RecordedTree(Object.fromEntries(recorded), above);
  }

  /** All paths, each after its parent. */
  get paths(): string[] {
    return [...this.#nodes.keys()].sort();
  }

  /** Returns a tree with the same nodes, none of them hidden. */
  copy(): RecordedTree {
    return new RecordedTree(Object.fromEntries(this.#nodes));
  }

  /** Removes a node and everything below. */
  delete(path: string): this {
    for (const name of this.#children.get(path) ?? []) this.delete(`${path}/${name}`);
    if (this.#nodes.delete(path)) this.#changed(path, 'deleted');
    const slash = path.lastIndexOf('/');
    this.#children.get(path.slice(0, slash) || '/')?.delete(path.slice(slash + 1));
    return this;
  }

  /** Moves a node and everything below it. */
  move(from: string, to: string): this {
    const moved = [...this.#nodes].filter(([path]) => path === from || path.startsWith(`${from}/`));
    this.delete(from);
    for (const [path, node] of moved) this.add(`${to}${path.slice(from.length)}`, node);
    return this;
  }

  /** Makes a node unreadable: later requests for its data and its children are refused. */
  hide(path: string): this {
    this.#secret.add(path);
    return this;
  }

  /** Reports a change of a node and of its list of children, so that both are read again. */
  touch(path: string): void {
    this.#zxids.children.set(path, this.#zxids.last + 1);
    this.#changed(path, 'changed');
  }

  /** Hides a node's data, as a mask does. */
  mask(path: string): this {
    this.#masked.add(path);
    return this;
  }

  async node(path: string): Promise<SampledNode | ReadMiss> {
    const node = this.#nodes.get(path);
    if (node === undefined) return 'absent';
    const { text = '', base64, session, stat } = node;
    const data = base64 === undefined ? Buffer.from(text) : Buffer.from(base64, 'base64');
    return {
      ...{ createdMs: 0, changedMs: 0, version: 0, childChanges: 0, ...stat },
      data: this.#secret.has(path) || this.#masked.has(path) ? null : data,
      ...(this.#masked.has(path) ? { isMasked: true } : {}),
      session: session === undefined ? null : BigInt(session),
      childCount: this.#children.get(path)?.size ?? 0,
    };
  }

  async names(path: string): Promise<readonly string[] | ReadMiss> {
    if (!this.#nodes.has(path)) return 'absent';
    return this.#secret.has(path) ? 'unknown' : [...(this.#children.get(path) ?? [])].sort();
  }

  zxidsOf(path: string): Record<'mzxid' | 'pzxid', number | undefined> {
    return { mzxid: this.#zxids.own.get(path), pzxid: this.#zxids.children.get(path) };
  }

  /** Adds a node and its missing ancestors. */
  add(path: string, node: RecordedNode = {}): this {
    const change = this.#nodes.has(path) ? 'changed' : 'created';
    this.#nodes.set(path, node);
    this.#changed(path, change);
    if (path === '/') return this;
    const slash = path.lastIndexOf('/');
    const parent = path.slice(0, slash) || '/';
    if (!this.#nodes.has(parent)) this.add(parent, {});
    const siblings = this.#children.get(parent) ?? new Set();
    this.#children.set(parent, siblings.add(path.slice(slash + 1)));
    return this;
  }

  #changed(path: string, change: 'created' | 'deleted' | 'changed'): void {
    const zxid = ++this.#zxids.last;
    this.#zxids.own.set(path, zxid);
    if (change !== 'changed' && path !== '/') this.#zxids.children.set(parentOf(path), zxid);
    this.onChange(path, change);
  }
}
