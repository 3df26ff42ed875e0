import { join } from 'node:path';
import Type, { type Static } from 'typebox';
import { fits } from '../../base/fits.ts';
import type { Person } from '../../base/principal.ts';
import { readStored } from '../../storage/files/read-stored.ts';
import { replaceFile } from '../../storage/files/replace-file.ts';

const SAVE_MS = 60_000;
/** A person counts as online for this long after a request, ms. An open page makes requests at least this often. */
const HERE_MS = 30_000;
/** People who have not been online for this long are forgotten, ms. */
const KEPT_MS = 90 * 24 * 3_600_000;

const knownPerson = Type.Object({
  id: Type.String(),
  name: Type.String(),
  groups: Type.Array(Type.String()),
  seenMs: Type.Number(),
});
export type KnownPerson = Static<typeof knownPerson>;
const stored = Type.Object({ version: Type.Literal(1), people: Type.Array(knownPerson) });

const fileIn = (dataDir: string): string => join(dataDir, 'people.json');

/** Returns the people who signed in, with their groups at that time. */
export async function readPeople(dataDir: string): Promise<KnownPerson[]> {
  const text = await readStored(fileIn(dataDir));
  if (text === null) return [];
  try {
    const value: unknown = JSON.parse(text);
    return fits(stored, value) ? value.people : [];
  } catch {
    // If the file is damaged, people are unknown until they sign in again.
    return [];
  }
}

/** Remembers who signed in and when they were last online, so that a user who lacks a right can see whom to ask. */
export class People {
  readonly #dataDir: string;
  readonly #wallMs: () => number;
  readonly #byId: Map<string, KnownPerson>;
  #savedMs: number;
  #saving: Promise<void> = Promise.resolve();

  private constructor(dataDir: string, wallMs: () => number, known: readonly KnownPerson[]) {
    this.#dataDir = dataDir;
    this.#wallMs = wallMs;
    this.#byId = new Map(known.map((each) => [each.id, each]));
    this.#savedMs = 0;
  }

  static async open(dataDir: string, wallMs: () => number): Promise<People> {
    return new People(dataDir, wallMs, await readPeople(dataDir));
  }

  get all(): readonly KnownPerson[] {
    return [...this.#byId.values()];
  }

  isHere({ seenMs }: KnownPerson): boolean {
    return this.#wallMs() - seenMs < HERE_MS;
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
    await this.#saving;
  }

  #save(nowMs: number): void {
    this.#savedMs = nowMs;
    for (const { id, seenMs } of this.all) if (nowMs - seenMs > KEPT_MS) this.#byId.delete(id);
    const text = `${JSON.stringify({ version: 1, people: this.all }, null, 2)}\n`;
    // Ignore write errors such as a full disk. The file only serves to show users whom to ask for a missing right.
    this.#saving = this.#saving.then(() => replaceFile(fileIn(this.#dataDir), text)).catch(() => undefined);
  }
}
