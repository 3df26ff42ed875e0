import assert from 'node:assert/strict';
import type { ZooKeeper } from '@vivarium/client';

export const VALUE_BYTES = 200;
const WRITES_AT_ONCE = 1_000;

const valueFor = (name: string): string => name.padEnd(VALUE_BYTES, 'x');

/** One parent with many children, which the benchmark prepares and checks without a dashboard. */
export class Subtree {
  readonly path: string;
  readonly #client: ZooKeeper;
  readonly #names: readonly string[];

  constructor(client: ZooKeeper, path: string, children: number) {
    this.#client = client;
    this.path = path;
    this.#names = Array.from({ length: children }, (_, at) => `node-${at}`);
  }

  /** Returns a file whose import makes the children. */
  json(): string {
    return JSON.stringify(Object.fromEntries(this.#names.map((name) => [name, valueFor(name)])));
  }

  /** Creates or deletes the subtree, unless the last job has left it so. */
  async make(isPresent: boolean): Promise<void> {
    const client = this.#client;
    if (((await client.exists(this.path)) !== null) === isPresent) return;
    if (isPresent) await client.create(this.path);
    for (let from = 0; from < this.#names.length; from += WRITES_AT_ONCE) {
      const writes = client.multi();
      for (const name of this.#names.slice(from, from + WRITES_AT_ONCE)) {
        if (isPresent) writes.create(`${this.path}/${name}`, valueFor(name));
        else writes.delete(`${this.path}/${name}`);
      }
      await writes.commit();
    }
    if (!isPresent) await client.delete(this.path);
  }

  /** Fails unless the subtree is complete, or else absent. */
  async check(isPresent: boolean): Promise<void> {
    const stat = await this.#client.exists(this.path);
    assert.equal(stat?.numChildren, isPresent ? this.#names.length : undefined, `children of ${this.path}`);
  }
}
