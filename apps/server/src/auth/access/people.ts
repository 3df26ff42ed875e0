import { join } from 'node:path';
import { DAY_MS } from '@vivarium/timeline';
import Type, { type Static } from 'typebox';
import type { Person } from '../../base/principal.ts';
import { JsonFile } from '../../storage/files/json-file.ts';

const SAVE_MS = 60_000;
/** A person counts as online for this long after a request, ms. An open page makes requests at least this often. */
const ONLINE_MS = 30_000;
/** People who have not been online for this long are forgotten, ms. */
const RETENTION_MS = 90 * DAY_MS;

const knownPerson = Type.Object({
  id: Type.String(),
  name: Type.String(),
  groups: Type.Array(Type.String()),
  seenMs: Type.Number(),
});
export type KnownPerson = Static<typeof knownPerson>;
const schema = Type.Object({ people: Type.Array(knownPerson) });

function peopleFile(dataDir: string): JsonFile<typeof schema> {
  return new JsonFile(join(dataDir, 'people.json'), { version: 1, schema, indent: 2 });
}

/** Returns the people who signed in, with their groups at that time. */
export async function readPeople(dataDir: string): Promise<KnownPerson[]> {
  return (await peopleFile(dataDir).read())?.people ?? [];
}

/** Remembers who signed in and when they were last online, so that a user who lacks a right can see whom to ask. */
export class PeopleStore {
  readonly #file: JsonFile<typeof schema>;
  readonly #wallMs: () => number;
  readonly #byId: Map<string, KnownPerson>;
  #savedMs = 0;

  private constructor(file: JsonFile<typeof schema>, wallMs: () => number, stored: readonly KnownPerson[]) {
    this.#file = file;
    this.#wallMs = wallMs;
    this.#byId = new Map(stored.map((each) => [each.id, each]));
  }

  static async open(dataDir: string, wallMs: () => number): Promise<PeopleStore> {
    const file = peopleFile(dataDir);
    return new PeopleStore(file, wallMs, (await file.read())?.people ?? []);
  }

  get all(): readonly KnownPerson[] {
    return [...this.#byId.values()];
  }

  isHere({ seenMs }: KnownPerson): boolean {
    return this.#wallMs() - seenMs < ONLINE_MS;
  }

  note({ id, name, groups }: Person): void {
    const seenMs = this.#wallMs();
    const isNew = !this.#byId.has(id);
    this.#byId.set(id, { id, name, groups: [...groups], seenMs });
    if (isNew || seenMs - this.#savedMs >= SAVE_MS) this.#save(seenMs);
  }

  /** Saves the list of people. Resolves when the write has finished. */
  async close(): Promise<void> {
    if (this.#byId.size > 0) this.#save(this.#wallMs());
    await this.#file.settled();
  }

  #save(nowMs: number): void {
    this.#savedMs = nowMs;
    for (const { id, seenMs } of this.all) if (nowMs - seenMs > RETENTION_MS) this.#byId.delete(id);
    void this.#file.save({ people: [...this.all] });
  }
}
