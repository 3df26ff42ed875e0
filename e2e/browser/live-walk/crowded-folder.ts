import { expect } from '@playwright/test';
import type { ZooKeeper } from '@vivarium/client';

const CHILDREN = 5_000;
const OPERATIONS_AT_ONCE = 500;
/** Every value contains this word, so a search for it lists all children. */
export const COMMON_WORD = 'item';

/** A folder of 5,000 children, in which another client creates and deletes rows that sort before the user's. */
export class CrowdedFolder {
  readonly path = '/crowded';
  /** The children in the order of the table. */
  #names: string[] = [];
  readonly #client: ZooKeeper;
  readonly #saved = new Map<string, string>();
  #created = 0;

  constructor(client: ZooKeeper) {
    this.#client = client;
  }

  get count(): number {
    return this.#names.length;
  }

  /** Returns the name that is `by` rows after another. */
  after(name: string, by: number): string {
    return this.#names[this.#names.indexOf(name) + by]!;
  }

  /** Returns the names from `before` rows above a row to `after` rows below it. */
  around(name: string, before: number, after: number): string[] {
    const at = this.#names.indexOf(name);
    return this.#names.slice(at - before, at + after + 1);
  }

  /** Creates the folder, or returns it to its first state, so that a seed does not depend on earlier ones. */
  async reset(): Promise<void> {
    if (this.count === 0) await this.#client.create(this.path);
    const wanted = Array.from({ length: CHILDREN }, (_, nth) => `n${String(nth).padStart(5, '0')}`);
    const kept = new Set(this.#names.filter((name) => name.startsWith('n') && !this.#saved.has(name)));
    await this.write(
      wanted.filter((name) => !kept.has(name)),
      this.#names.filter((name) => !kept.has(name)),
    );
    this.#saved.clear();
    this.#created = 0;
  }

  /** Returns unused names that sort before all of the first children. */
  newNames(count: number): string[] {
    return Array.from({ length: count }, () => `a${String(this.#created++).padStart(5, '0')}`);
  }

  firstNames(count: number): string[] {
    return this.#names.slice(0, count);
  }

  async write(created: readonly string[], deleted: readonly string[]): Promise<void> {
    const gone = new Set(deleted);
    this.#names = [...this.#names.filter((name) => !gone.has(name)), ...created].sort();
    const all = [...deleted, ...created];
    for (let from = 0; from < all.length; from += OPERATIONS_AT_ONCE) {
      const multi = this.#client.multi();
      for (const [nth, name] of all.slice(from, from + OPERATIONS_AT_ONCE).entries()) {
        if (from + nth < deleted.length) multi.delete(`${this.path}/${name}`);
        else multi.create(`${this.path}/${name}`, COMMON_WORD);
      }
      await multi.commit();
    }
  }

  async expectSaved(values: ReadonlyMap<string, string>): Promise<void> {
    for (const [name, value] of values) {
      this.#saved.set(name, value);
      const read = async () =>
        String(Buffer.from((await this.#client.getData(`${this.path}/${name}`)).data!));
      await expect.poll(read, `the value of ${name}`).toBe(value);
    }
  }
}
