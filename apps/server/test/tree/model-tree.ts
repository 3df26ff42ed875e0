import { nameOf, parentOf, type Stat, type Zxid } from '@vivarium/jute';
import type { Refusal, TreeReader } from '../../src/tree/tree-reader.ts';

interface ModelNode {
  stat: Stat;
  data: Uint8Array;
  isDenied: boolean;
  readonly names: Set<string>;
}

/** A tree whose stats change as ZooKeeper's do. Each write returns whether it took effect. */
export class ModelTree {
  /** Whether a stat needs the read permission, as from ZooKeeper 3.9.2 on. */
  guardsStats = true;
  readonly #nodes = new Map<string, ModelNode>();
  #zxid = 0;

  constructor() {
    this.#add('/', '');
  }

  get zxid(): number {
    return this.#zxid;
  }

  create(path: string, text = ''): boolean {
    if (this.#nodes.has(path) || !this.#nodes.has(parentOf(path))) return false;
    this.#add(path, text);
    return this.#list(path, 'add');
  }

  delete(path: string): boolean {
    return this.#nodes.get(path)?.names.size === 0 && this.#nodes.delete(path) && this.#list(path, 'delete');
  }

  set(path: string, text: string): boolean {
    return this.#change(path, (node) => {
      node.data = Buffer.from(text);
      return { mzxid: ++this.#zxid as Zxid, dataLength: text.length };
    });
  }

  toggleAcl(path: string): boolean {
    return this.#change(path, (node) => {
      node.isDenied = !node.isDenied;
      this.#zxid += 1;
      return { aversion: node.stat.aversion + 1 };
    });
  }

  /** Returns a reader whose replies are made at once, and then wait for `link`. */
  reader(link: (path: string, bytes: number) => unknown = () => undefined): TreeReader {
    const read =
      <T>(pick: (node: ModelNode) => T, kind?: 'stat' | 'data') =>
      async (path: string): Promise<T | Refusal> => {
        const node = this.#nodes.get(path);
        const isDenied = node?.isDenied && (kind !== 'stat' || this.guardsStats);
        const reply = node === undefined ? 'NONODE' : isDenied ? 'NOAUTH' : pick(node);
        await link(path, 110 + path.length + (kind === 'data' ? (node?.data.length ?? 0) : 0));
        return reply;
      };
    return {
      stat: read(({ stat }) => stat, 'stat'),
      data: read(({ data, stat }) => ({ data, stat }), 'data'),
      children: read(({ names, stat }) => ({ children: [...names].sort(), stat })),
      acl: read(({ stat }) => ({ acl: [], stat })),
    };
  }

  #add(path: string, text: string): void {
    const stat = { czxid: ++this.#zxid, aversion: 0, numChildren: 0, dataLength: text.length } as Stat;
    this.#nodes.set(path, { stat, data: Buffer.from(text), isDenied: false, names: new Set() });
  }

  #list(path: string, how: 'add' | 'delete'): boolean {
    return this.#change(parentOf(path), ({ names }) => {
      names[how](nameOf(path));
      return { pzxid: ++this.#zxid as Zxid, numChildren: names.size };
    });
  }

  #change(path: string, change: (node: ModelNode) => Partial<Stat>): boolean {
    const node = this.#nodes.get(path);
    if (node !== undefined) node.stat = { ...node.stat, ...change(node) };
    return node !== undefined;
  }
}
