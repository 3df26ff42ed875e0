import { appendFile, mkdir, readdir, readFile, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { UNDO_BYTES_MAX, UNDO_OFFER_MS, type UndoOffer } from '@vivarium/contract';
import { FaultError, refuse } from '../../base/faults.ts';
import { fits } from '../../base/fits.ts';
import { makeFolder } from '../../storage/files/make-folder.ts';
import { isNewer } from '../../storage/files/refuse-newer.ts';
import { replaceFile } from '../../storage/files/replace-file.ts';
import { type Inverse, inverse } from './inverse.ts';
import { linesOf, UndoLedger } from './undo-ledger.ts';

/** Maximum total size of the stored undo steps, bytes. Above it, the oldest are deleted first. */
const STORE_BYTES_MAX = 268_435_456;
/**
 * Maximum size of one undo file, bytes. It is twice the data limit `UNDO_BYTES_MAX`, because Base64 adds a third, and
 * paths and ACLs need space too.
 */
const BYTES_MAX = 2 * UNDO_BYTES_MAX;
const FILE = /^([a-z0-9-]{1,40})\.jsonl$/;
/** Format version, written in each file's header line. Version 1 files differ only in having no header. */
const VERSION = 2;
const HEAD = `${JSON.stringify({ format: 'vivarium-undo', version: VERSION })}\n`;

/** Stores undo steps on disk, keyed by job id or, for a single write, by `w` plus its audit sequence number. */
export class UndoStore {
  readonly #dir: string;
  readonly #wallMs: () => number;
  readonly #missing: (id: string) => FaultError;
  /** File size in bytes for each undo id, oldest first. */
  readonly #kept: Map<string, number>;
  #bytes = 0;

  private constructor(
    dir: string,
    kept: Map<string, number>,
    wallMs: () => number,
    missing: (id: string) => FaultError,
  ) {
    this.#dir = dir;
    this.#missing = missing;
    this.#kept = kept;
    this.#wallMs = wallMs;
    for (const bytes of kept.values()) this.#bytes += bytes;
  }

  /** @param missing creates the error for an unknown id */
  static async open(
    dir: string,
    wallMs: () => number,
    missing = (_id: string): FaultError => refuse('NOT_UNDOABLE'),
  ): Promise<UndoStore> {
    await mkdir(dir, { recursive: true, mode: 0o700 });
    const found: { id: string; bytes: number; atMs: number }[] = [];
    for (const name of await readdir(dir)) {
      const id = FILE.exec(name)?.[1];
      if (id === undefined) continue;
      const { size, mtimeMs } = await stat(join(dir, name));
      found.push({ id, bytes: size, atMs: mtimeMs });
    }
    found.sort((a, b) => a.atMs - b.atMs);
    return new UndoStore(dir, new Map(found.map(({ id, bytes }) => [id, bytes])), wallMs, missing);
  }

  has(id: string): boolean {
    return this.#kept.has(id);
  }

  /**
   * Stores the undo steps of a job or a single write. Pass them in the order of the original writes. Returns null if
   * there are no steps or they are too large.
   */
  async keep(id: string, inverses: readonly Inverse[]): Promise<UndoOffer | null> {
    return this.#replace(id, linesOf(inverses));
  }

  /**
   * Starts to store a job's undo steps. For a resumed job, they are appended to the steps of its earlier runs. If
   * `isKept` is false, nothing is stored.
   */
  async begin(id: string, isKept = true): Promise<UndoLedger> {
    if (!isKept) return new UndoLedger(null);
    const earlier = this.has(id) ? await this.#wholeLines(id) : '';
    return new UndoLedger({
      earlier,
      append: (text) => this.#append(id, text),
      replace: (text) => this.#replace(id, text),
    });
  }

  /**
   * Returns the stored lines. If a crash left the last line incomplete, removes that line, so that new text is not
   * appended to it.
   */
  async #wholeLines(id: string): Promise<string> {
    const text = await readFile(this.#file(id), 'utf8');
    const whole = text.slice(0, text.lastIndexOf('\n') + 1);
    if (whole !== text) {
      await replaceFile(this.#file(id), whole);
      this.#note(id, whole.length);
    }
    return withoutHead(whole);
  }

  async #append(id: string, text: string): Promise<void> {
    const before = this.#kept.get(id) ?? 0;
    const added = before === 0 ? HEAD + text : text;
    const bytes = before + added.length;
    if (bytes > BYTES_MAX) return;
    if (before === 0) await makeFolder(this.#dir);
    await appendFile(this.#file(id), added, { mode: 0o600 });
    this.#note(id, bytes);
  }

  async #replace(id: string, text: string): Promise<UndoOffer | null> {
    if (text === '' || text.length > BYTES_MAX) {
      await this.forget(id);
      return null;
    }
    await replaceFile(this.#file(id), HEAD + text);
    this.#note(id, HEAD.length + text.length);
    await this.#makeRoom();
    return this.offer(id, text.split('\n').length - 1);
  }

  #note(id: string, bytes: number): void {
    this.#bytes += bytes - (this.#kept.get(id) ?? 0);
    this.#kept.set(id, bytes);
  }

  #file(id: string): string {
    return join(this.#dir, `${id}.jsonl`);
  }

  offer(id: string, writes: number): UndoOffer {
    return { id, writes, untilMs: this.#wallMs() + UNDO_OFFER_MS };
  }

  /**
   * Describes the undo that is available for a job or write; null if no undo steps can be read, for example after a
   * crash before the first one was stored.
   */
  async offerOf(id: string): Promise<UndoOffer | null> {
    if (!this.has(id)) return null;
    try {
      const { length } = await this.read(id);
      return length === 0 ? null : this.offer(id, length);
    } catch (error) {
      if (error instanceof FaultError) return null;
      throw error;
    }
  }

  /**
   * Returns the writes that undo a job or a single write, in the order in which to send them.
   * @throws NOT_UNDOABLE, OTHER_ENSEMBLE, NEWER_FORMAT
   */
  async read(id: string): Promise<Inverse[]> {
    if (!this.#kept.has(id)) throw this.#missing(id);
    const text = withoutHead(await readFile(this.#file(id), 'utf8'));
    const inverses: Inverse[] = [];
    // A retried write stores its undo step twice, so drop duplicates. Also drop a partly written last line.
    const lines = text.slice(0, text.lastIndexOf('\n') + 1).split('\n');
    for (const line of new Set(lines.reverse())) {
      if (line === '') continue;
      const value: unknown = JSON.parse(line);
      if (!fits(inverse, value)) throw refuse('NOT_UNDOABLE');
      inverses.push(value);
    }
    return inverses;
  }

  /** Deletes the undo steps of a job or write, so that it cannot be undone twice. */
  async forget(id: string): Promise<void> {
    this.#bytes -= this.#kept.get(id) ?? 0;
    this.#kept.delete(id);
    await rm(this.#file(id), { force: true });
  }

  async #makeRoom(): Promise<void> {
    for (const id of this.#kept.keys()) {
      if (this.#bytes <= STORE_BYTES_MAX) return;
      await this.forget(id);
    }
  }
}

/**
 * Removes the first line, which contains the version of the format. Files of version 1 have no such line.
 *
 * @throws NEWER_FORMAT
 */
function withoutHead(text: string): string {
  if (!text.startsWith('{"format"')) return text;
  const end = text.indexOf('\n');
  if (end === -1) return '';
  if (isNewer(JSON.parse(text.slice(0, end)), 'version', VERSION)) throw refuse('NEWER_FORMAT');
  return text.slice(end + 1);
}
