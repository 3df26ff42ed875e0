import { mkdir, readdir, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { UNDO_BYTES_MAX, UNDO_OFFER_MS, type UndoOffer } from '@vivarium/contract';
import { nullIf, nullIfSystemError } from '@vivarium/platform';
import { FaultError, refuse, StoredFileError } from '../../base/faults.ts';
import { JsonLines } from '../../storage/files/json-lines.ts';
import { endsEarly } from '../../storage/files/whole-lines.ts';
import { type Inverse, inverse } from './inverse.ts';
import { UndoLedger } from './undo-ledger.ts';

/** Maximum total size of the stored undo steps, bytes. Above it, the oldest are deleted first. */
const STORE_BYTES_MAX = 268_435_456;
/**
 * Maximum size of one undo file, bytes. It leaves room beyond what a plan promises, because a resumed job stores some
 * steps twice.
 */
export const UNDO_FILE_BYTES_MAX = 2 * UNDO_BYTES_MAX;
/** Number of the newest files whose end is checked at the start. Older ones are checked when they are used. */
const CHECKED_AT_START = 500;
const FILE = /^([a-z0-9-]{1,40})\.jsonl$/;
/** Version 1 files differ only in having no header line. */
const FORMAT = {
  header: 'vivarium-undo',
  version: 2,
  schema: inverse,
  maxBytes: UNDO_FILE_BYTES_MAX,
  isCounted: true,
};
type UndoFile = JsonLines<typeof inverse>;

export interface UndoRecord {
  /** The writes of the undo, in the order in which to send them. */
  readonly steps: Inverse[];
  /** Least number of further steps that were lost, because the file is damaged. */
  readonly lost: number;
}

/** Stores undo steps on disk, keyed by job id or, for a single write, by `w` plus its audit sequence number. */
export class UndoStore {
  readonly #dir: string;
  readonly #wallMs: () => number;
  readonly #missing: (id: string) => FaultError;
  /** File size in bytes for each undo id, oldest first. */
  readonly #sizes: Map<string, number>;
  /** Jobs that still add steps. Their records are never deleted for space. */
  readonly #running = new Set<string>();
  #bytes = 0;

  private constructor(
    dir: string,
    sizes: Map<string, number>,
    wallMs: () => number,
    missing: (id: string) => FaultError,
  ) {
    this.#dir = dir;
    this.#missing = missing;
    this.#sizes = sizes;
    this.#wallMs = wallMs;
    for (const bytes of sizes.values()) this.#bytes += bytes;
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
    const store = new UndoStore(dir, new Map(found.map(({ id, bytes }) => [id, bytes])), wallMs, missing);
    for (const { id } of found.slice(-CHECKED_AT_START)) {
      const file = store.#file(id);
      // Reading reports the problem.
      if (await endsEarly(file.path)) await file.read().catch(nullIf(StoredFileError));
    }
    return store;
  }

  has(id: string): boolean {
    return this.#sizes.has(id);
  }

  /**
   * Stores the undo steps of a job or a single write. Pass them in the order of the original writes. Returns null if
   * there are no steps.
   */
  async keep(id: string, inverses: readonly Inverse[]): Promise<UndoOffer | null> {
    const file = this.#file(id);
    if (this.has(id)) await file.read();
    return this.#replace(id, file, inverses);
  }

  /**
   * Starts to store a job's undo steps. For a resumed job, they are appended to the steps of its earlier runs. If
   * `isKept` is false, nothing is stored.
   */
  async begin(id: string, isKept = true): Promise<UndoLedger> {
    if (!isKept) return new UndoLedger(null);
    const file = this.#file(id);
    const earlier = this.has(id) ? await file.read() : [];
    if (file.problem === 'newer') throw refuse('NEWER_FORMAT');
    this.#running.add(id);
    return new UndoLedger({
      earlier,
      append: (steps) => file.commit(steps).finally(() => this.#setSize(id, file.bytes)),
      close: async (steps) => {
        this.#running.delete(id);
        // The rewrite needs the space twice. The appended steps undo the job as well, as they do after a crash.
        await this.#replace(id, file, steps).catch(nullIfSystemError);
        return steps.length === 0 ? null : this.offer(id, steps.length);
      },
    });
  }

  async #replace(id: string, file: UndoFile, steps: readonly Inverse[]): Promise<UndoOffer | null> {
    if (file.problem === 'newer') return null;
    if (steps.length + file.lost === 0) await this.forget(id);
    else if (await file.replace(steps)) this.#setSize(id, file.bytes);
    await this.#makeRoom(id);
    return steps.length > 0 && this.has(id) ? this.offer(id, steps.length) : null;
  }

  #setSize(id: string, bytes: number): void {
    this.#bytes += bytes - (this.#sizes.get(id) ?? 0);
    this.#sizes.set(id, bytes);
  }

  #file(id: string): UndoFile {
    return new JsonLines(join(this.#dir, `${id}.jsonl`), FORMAT);
  }

  offer(id: string, writes: number): UndoOffer {
    return { id, writes, untilMs: this.#wallMs() + UNDO_OFFER_MS };
  }

  /**
   * Describes the undo that is available for an interrupted job; null if no undo steps can be read, for example after a
   * crash before the first one was stored.
   */
  async offerOf(id: string): Promise<UndoOffer | null> {
    if (!this.has(id)) return null;
    const steps = await this.read(id).catch(nullIf(FaultError, StoredFileError));
    return steps && this.offer(id, steps.length);
  }

  /** Returns the steps of `record`. */
  async read(id: string): Promise<Inverse[]> {
    return (await this.record(id)).steps;
  }

  /**
   * Returns what undoes a job or a single write. Of a damaged file, it has the complete lines.
   * @throws NOT_UNDOABLE, OTHER_ENSEMBLE, NEWER_FORMAT; FILE_DAMAGED if no line is complete
   */
  async record(id: string): Promise<UndoRecord> {
    if (!this.#sizes.has(id)) throw this.#missing(id);
    const file = this.#file(id);
    const steps = await file.read();
    if (file.problem === 'newer') throw refuse('NEWER_FORMAT');
    if (steps.length === 0 && file.lost > 0) throw refuse('FILE_DAMAGED', { about: `undo/${id}.jsonl` });
    if (steps.length === 0) throw refuse('NOT_UNDOABLE');
    // A resumed job stores again the steps whose writes it had not sent, so drop duplicates.
    const unique = new Map(steps.reverse().map((step) => [JSON.stringify(step), step]));
    return { steps: [...unique.values()], lost: file.lost };
  }

  /** Deletes the undo steps of a job or write, so that it cannot be undone twice. */
  async forget(id: string): Promise<void> {
    this.#bytes -= this.#sizes.get(id) ?? 0;
    this.#sizes.delete(id);
    await rm(this.#file(id).path, { force: true });
  }

  async #makeRoom(newest: string): Promise<void> {
    for (const id of this.#sizes.keys()) {
      if (this.#bytes <= STORE_BYTES_MAX) return;
      if (id !== newest && !this.#running.has(id)) await this.forget(id);
    }
  }
}
