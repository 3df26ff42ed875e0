import { setImmediate as nextTurn } from 'node:timers/promises';
import { ZooKeeperError } from '@vivarium/client';
import { ErrorCode, joinPath } from '@vivarium/jute';
import { expect, it } from 'vitest';
import { runs } from '../../../../e2e/harness/runs.ts';
import { SPOT_CHECK_MS, TreeIndex } from '../../src/tree/index/tree-index.ts';
import type { IndexedTree } from '../../src/tree/index/view.ts';
import { namesOf, orNull, type TreeReader } from '../../src/tree/tree-reader.ts';
import { ModelTree } from './model-tree.ts';

const SEEDS = Number(process.env.VIVARIUM_INDEX_SEEDS ?? runs(30));
const TOPS = ['/a', '/b', '/c'];
const PATHS = TOPS.flatMap((top) => [top, `${top}/x`, `${top}/y`, `${top}/x/z`]);

async function values(path: string, tree: TreeReader): Promise<unknown> {
  const [data, listed, acl] = await Promise.all([tree.data(path), tree.children(path), tree.acl(path)]);
  const below = (orNull(listed)?.children ?? []).map((name) => values(joinPath(path, name), tree));
  return [path, data, acl, await Promise.all(below)];
}

async function names(path: string, tree: TreeReader): Promise<unknown> {
  const below = (orNull(await namesOf(tree, path)) ?? []).map((name) => names(joinPath(path, name), tree));
  return [path, await Promise.all(below)];
}

const PART = { read: values, agedBy: /^\/y/ };
const FUNCTIONS: ((tree: IndexedTree) => Promise<unknown>)[] = [
  (tree) => names('/', tree),
  (tree) => values('/a', tree),
  async (tree) =>
    tree.parts(
      PART,
      (orNull(await namesOf(tree, '/')) ?? []).filter((name) => name !== 'c').map((name) => `/${name}`),
    ),
];

/** An index behind a connection that delivers replies and events in order, at random times. */
class World {
  readonly tree = new ModelTree();
  readonly wire: ((isLost: boolean) => void)[] = [];
  nowMs = 0;
  seenZxid = 0;
  link: 'lost' | 'unwatched' | object = {};
  readonly index = new TreeIndex({
    tree: this.tree.reader(() => this.#reply()),
    feed: () => (typeof this.link === 'object' ? this.link : null),
    zxid: () => this.seenZxid,
    readsFromMemory: () => false,
    clock: { waitedMs: () => 0, rest: async () => undefined },
    wallMs: () => this.nowMs,
  });
  readonly views = FUNCTIONS.map((compute) => this.index.view(compute));
  #state: number;

  constructor(seed: number) {
    this.#state = seed * 7_919;
    this.tree.guardsStats = seed % 2 === 0;
  }

  pick<T>(items: readonly T[]): T {
    this.#state = (this.#state * 48_271) % 2_147_483_647;
    return items[this.#state % items.length] as T;
  }

  /** Writes to a random znode. A change of an ACL is reported, as it is by the tap. */
  write(): void {
    const [path, how] = [
      this.pick(PATHS),
      this.pick(['create', 'create', 'delete', 'set', 'toggleAcl'] as const),
    ];
    if (this.tree[how](path, String(this.#state)) && typeof this.link === 'object')
      this.wire.push((isLost) => isLost || this.index.changed(path, how === 'create' || how === 'delete'));
  }

  relink(link: World['link']): void {
    this.link = link;
    for (const deliver of this.wire.splice(0)) deliver(true);
  }

  /** Reads enough to prove the link fast, after which the index chooses other requests. */
  async speedUp(): Promise<void> {
    const view = this.index.view((tree) => tree.stat(`/${'x'.repeat(40_000)}`));
    await this.finish(view.read({ priority: 'user' }));
    view.close();
  }

  async finish<T>(work: Promise<T>): Promise<T> {
    let isDone = false;
    const done = work.finally(() => {
      isDone = true;
    });
    for (let turn = 0; !isDone; turn += 1) {
      if (turn > 1_000) throw new Error('a read does not end');
      await nextTurn();
      for (const deliver of this.wire.splice(0)) deliver(false);
    }
    return done;
  }

  readAfter(ms: number) {
    this.nowMs += ms;
    return this.finish(Promise.all(this.views.map((view) => view.read({ priority: 'verdict' }))));
  }

  truth(): Promise<unknown[]> {
    const tree = this.tree.reader();
    const parts: IndexedTree['parts'] = (source, paths) =>
      Promise.all(paths.map((path) => source.read(path, tree)));
    return Promise.all(FUNCTIONS.map((compute) => compute({ ...tree, parts })));
  }

  #reply(): Promise<void> {
    const { zxid } = this.tree;
    return new Promise((resolve, reject) => {
      const deliver = (isLost: boolean) => {
        if (isLost) return reject(new ZooKeeperError(ErrorCode.connectionLoss));
        this.seenZxid = zxid;
        resolve();
      };
      if (this.link === 'lost') deliver(true);
      else this.wire.push(deliver);
    });
  }
}

/** Takes random steps. Whenever nothing is on the wire, compares each current answer with the tree. */
async function disturb(world: World): Promise<number> {
  let compared = 0;
  for (let step = 0; step < 600; step += 1) {
    world.nowMs += 200;
    const chance = world.pick([...Array(200).keys()]);
    if (chance < 30) world.write();
    else if (chance < 33) world.relink(world.pick([{}, {}, {}, 'lost', 'unwatched'] as const));
    else if (chance < 34) world.index.forgetValues();
    else if (chance < 38) await world.speedUp();
    else if (chance < 80)
      void world.pick(world.views).read({ priority: world.pick(['user', 'background'] as const) });
    else for (const deliver of world.wire.splice(0, world.pick([1, 3, 50]))) deliver(false);
    await nextTurn();
    if (world.wire.length > 0) continue;
    const answers = world.views.map((view) => view.latest);
    const truth = await world.truth();
    for (const [index, answer] of answers.entries()) {
      if (answer.is !== 'current') continue;
      expect(JSON.stringify(answer.value), `step ${step}, view ${index}`).toBe(JSON.stringify(truth[index]));
      compared += 1;
    }
  }
  return compared;
}

it.each(Array.from({ length: SEEDS }, (_, index) => index + 1))(
  'calls current only what equals the tree, and catches up in time (seed %i)',
  async (seed) => {
    const world = new World(seed);
    const answers = async (is: string) => (await world.truth()).map((value) => ({ is, value }));
    await world.readAfter(0);
    expect(await disturb(world)).toBeGreaterThan(0);

    if (typeof world.link !== 'object') world.relink({});
    // The first read joins those that are under way.
    await world.readAfter(0);
    await world.readAfter(10_000);
    expect(await world.readAfter(0)).toEqual(await answers('current'));

    world.tree.toggleAcl(world.pick(PATHS));
    const checks = 2 * world.views.length * (PATHS.length + 2);
    for (let check = 0; check < checks; check += 1) await world.readAfter(SPOT_CHECK_MS);
    expect(await world.readAfter(0)).toMatchObject(await answers('current'));

    world.relink('unwatched');
    await world.readAfter(0);
    for (const writes of [10, 0, 1, 1, 0, 3]) {
      for (let write = 0; write < writes; write += 1) world.write();
      expect(await world.readAfter(20_001)).toMatchObject(await answers('stale'));
    }

    world.index.close();
    expect(world.index.size).toEqual({ znodes: 0, bytes: 0 });
  },
);
