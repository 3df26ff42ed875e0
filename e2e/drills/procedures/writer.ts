import assert from 'node:assert/strict';
import { ZooKeeper, ZooKeeperError } from '@vivarium/client';
import type { Scene } from '../scene.ts';

const PARENTS = ['/orders', '/tasks'];
const PENDING_TASKS = 5;
const OPTIONS = { sessionTimeoutMs: 40_000, requestDeadlineMs: 180_000 };

/** A client that creates, sets and deletes znodes, and knows the tree that its acknowledged writes make. */
export class Writer {
  /** The value of each order and task. */
  readonly tree = new Map<string, string>();
  readonly #scene: Scene;
  #rounds = 0;
  #isRunning = false;
  #running: Promise<void> = Promise.resolve();

  constructor(scene: Scene) {
    this.#scene = scene;
  }

  /** Makes so many rounds of four writes in a new session, and goes on for as long as it has been started. */
  async write(rounds: number): Promise<void> {
    const client = new ZooKeeper(this.#scene.addresses.join(), OPTIONS);
    try {
      for (const path of PARENTS) await this.#acknowledged(() => client.create(path));
      for (let left = rounds; left > 0 || this.#isRunning; left -= 1) {
        await this.#round(client, this.#rounds++);
        if (left <= 0) await this.#scene.wait(200);
      }
    } finally {
      await client.close();
    }
  }

  start(): void {
    this.#isRunning = true;
    this.#running = this.write(1);
    // `stop` reports the failure.
    this.#running.catch(() => undefined);
  }

  stop(): Promise<void> {
    this.#isRunning = false;
    return this.#running;
  }

  /** Stops writing, and checks that each member serves exactly this tree. Returns a summary. */
  async expectServed(
    members = this.#scene.members,
    expected: ReadonlyMap<string, string> = this.tree,
  ): Promise<string> {
    await this.stop();
    for (const { address } of members)
      assert.deepEqual(await treeAt(address), expected, `the tree of ${address}`);
    return `${members.length} of ${members.length} members serve the expected ${expected.size} znodes`;
  }

  async #round(client: ZooKeeper, at: number): Promise<void> {
    for (const path of PARENTS.map((parent) => `${parent}/${at}`)) {
      await this.#acknowledged(() => client.create(path, 'new'));
      this.tree.set(path, 'new');
    }
    const [order, task] = [`/orders/${at >> 1}`, `/tasks/${at - PENDING_TASKS}`];
    if (this.tree.has(order)) {
      await this.#acknowledged(() => client.setData(order, `${at}`));
      this.tree.set(order, `${at}`);
    }
    if (this.tree.delete(task)) await this.#acknowledged(() => client.delete(task));
  }

  /** Repeats a write until it is answered. An earlier attempt may have succeeded unseen. */
  #acknowledged(write: () => Promise<unknown>): Promise<void> {
    return this.#scene.until('a write is acknowledged', () =>
      write().then(
        () => true,
        (error: unknown) =>
          error instanceof ZooKeeperError && ['NODEEXISTS', 'NONODE'].includes(error.codeName),
      ),
    );
  }
}

async function treeAt(address: string): Promise<Map<string, string>> {
  const client = new ZooKeeper(address, OPTIONS);
  try {
    await client.sync('/');
    const lists = PARENTS.map(async (parent) =>
      (await client.getChildren(parent)).children.map((name) => `${parent}/${name}`),
    );
    const read = async (path: string) =>
      [path, Buffer.from((await client.getData(path)).data ?? []).toString()] as const;
    return new Map(await Promise.all((await Promise.all(lists)).flat().map(read)));
  } finally {
    await client.close();
  }
}
