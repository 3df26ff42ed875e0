import type { Change, OutlineView } from '@vivarium/contract';
import type { SessionId, Stat, Zxid } from '@vivarium/jute';
import { afterEach, describe, expect, it } from 'vitest';
import { OutlinePublisher } from '../../../src/features/outline/outline.ts';
import { StreamHub } from '../../../src/stream/hub.ts';
import { TreeIndex } from '../../../src/tree/index/tree-index.ts';
import { kindsOf } from '../../../src/tree/node-kind.ts';
import type { TreeReader } from '../../../src/tree/tree-reader.ts';

const STAT: Stat = {
  czxid: 1 as Zxid,
  mzxid: 1 as Zxid,
  ctime: 0,
  mtime: 0,
  version: 0,
  cversion: 0,
  aversion: 0,
  ephemeralOwner: 0n as SessionId,
  dataLength: 0,
  numChildren: 0,
  pzxid: 1 as Zxid,
};

/** A znode tree in memory. `nodes` maps each path to its ephemeral owner, or to 0 for a persistent node. */
class MemoryTree implements TreeReader {
  readonly nodes = new Map<string, bigint>([['/', 0n]]);
  reads = 0;

  childNames(path: string): string[] {
    const prefix = path === '/' ? '/' : `${path}/`;
    return [...this.nodes.keys()]
      .filter((each) => each !== '/' && each.startsWith(prefix) && !each.slice(prefix.length).includes('/'))
      .map((each) => each.slice(prefix.length));
  }

  async stat(path: string) {
    this.reads += 1;
    const ephemeralOwner = this.nodes.get(path) as SessionId | undefined;
    if (ephemeralOwner === undefined) return 'NONODE' as const;
    return { ...STAT, ephemeralOwner, numChildren: this.childNames(path).length };
  }

  async children(path: string) {
    const stat = await this.stat(path);
    return stat === 'NONODE' ? stat : { children: this.childNames(path), stat };
  }

  readonly data = () => Promise.reject(new Error('the drawing must not read data'));
  readonly acl = () => Promise.reject(new Error('the drawing must not read ACLs'));
}

/** A fake page that subscribes to the drawing of the znode tree. */
class Onlooker {
  readonly hub: StreamHub;
  seq = 0;
  private waiting: ((outline: OutlineView) => void)[] = [];

  constructor(hub: StreamHub) {
    this.hub = hub;
    hub.add(this);
  }

  sees(): boolean {
    return false;
  }

  seesOutline(): boolean {
    return true;
  }

  next(): Promise<OutlineView> {
    return new Promise((resolve) => this.waiting.push(resolve));
  }

  flush(): void {
    const changes = this.hub.since(this.seq) ?? [];
    this.seq = this.hub.seq;
    const last = changes.findLast((change: Change) => change.kind === 'outline');
    if (last?.kind === 'outline') for (const resolve of this.waiting.splice(0)) resolve(last.outline);
  }
}

describe('background of the overview', () => {
  const garden = () => {
    const reader = new MemoryTree();
    const hub = new StreamHub(() => 7);
    const index = new TreeIndex({ tree: reader, wallMs: () => 7 });
    hub.followEach((change) => change.kind === 'znode' && index.changed(change.path, true));
    const outline = new OutlinePublisher({
      hub,
      index,
      kindOf: kindsOf(() => null),
      sizes: () => Promise.reject(new Error('a small tree needs no counts')),
      nodeCount: () => reader.nodes.size,
      areWritesReported: () => false,
      isApplication: () => false,
      recipesBelow: () => [],
      onUpdate: () => undefined,
    });
    ends.push(() => {
      outline.close();
      hub.close();
    });
    return { reader, hub, outline };
  };
  const ends: (() => void)[] = [];
  afterEach(() => {
    for (const end of ends.splice(0)) end();
  });

  it('shows the session of an ephemeral node, and the first node of a line', async () => {
    const { reader, hub, outline } = garden();
    reader.nodes.set('/locks', 0n).set('/locks/x-0000000003', 5n).set('/locks/x-0000000002', 6n);
    const page = new Onlooker(hub);
    outline.refresh();
    const { nodes } = await page.next();
    expect(nodes?.map(({ path, owner, holds }) => [path, owner, holds])).toEqual([
      ['/locks', null, false],
      ['/locks/x-0000000002', '0x6', true],
      ['/locks/x-0000000003', '0x5', false],
    ]);
  });

  it('reads only changed nodes again', async () => {
    const { reader, hub, outline } = garden();
    for (let index = 0; index < 30; index += 1)
      reader.nodes.set(`/n${index % 5}`, 0n).set(`/n${index % 5}/m${index}`, 0n);
    const page = new Onlooker(hub);
    outline.refresh();
    await page.next();
    reader.reads = 0;
    reader.nodes.set('/n1/new', 0n);
    hub.publish({ kind: 'znode', change: 'created', path: '/n1/new', stat: null });
    const { nodes } = await page.next();
    expect(nodes?.find(({ path }) => path === '/n1/new')?.changedAtMs).toBe(7);
    // Expect three reads: the new node's stat, its parent's stat, and its parent's child names.
    expect(reader.reads).toBe(3);
  });
});
