import { mkdir, readdir, rm, stat, utimes } from 'node:fs/promises';
import { join } from 'node:path';
import { UNDO_OFFER_MS, type UndoOffer } from '@vivarium/contract';
import { nullIf, nullIfSystemError, rename } from '@vivarium/platform';
import type { Author } from '../../base/author.ts';
import { apiError, FaultError, StoredFileError } from '../../base/faults.ts';
import { reportProblem } from '../../storage/files/data-file.ts';
import type { EncodedLines } from '../../storage/files/encoded-lines.ts';
import { endsEarly } from '../../storage/files/whole-lines.ts';
import { inheritParents } from './emptied-ancestors.ts';
import { LastRecord } from './last-record.ts';
import { pathHash, pathHashesIn, stepsIn, type UndoFile, undoFile } from './undo-file.ts';
import { UndoLedger } from './undo-ledger.ts';
import type { NodeUndoStep, UndoStep, WriteFacts } from './undo-step.ts';

/** Maximum total size of the stored undo steps, bytes. Above it, the oldest are deleted first. */
export const STORE_BYTES_MAX = 268_435_456;
/** Number of the newest files whose end is checked at the start. Older ones are checked when they are used. */
const CHECKED_AT_START = 500;
/** Follows the id in the name of the file that keeps the applied steps of a record for the history. */
const UNDONE = '.undone';
const FILE = /^([a-z0-9-]{1,40}(?:\.undone)?)\.jsonl$/;

interface StoredFile {
  readonly bytes: number;
  readonly atMs: number;
  /** Read by the first search for a path. */
  pathHashes?: Uint32Array | null;
}

/** Some steps of a record, in the order of the original writes. */
export interface FoundSteps {
  readonly id: string;
  readonly isUndone: boolean;
  /** When the record was stored. */
  readonly atMs: number;
  readonly steps: readonly NodeUndoStep[];
}

export interface UndoRecord {
  /** The writes of the undo, in the order in which to send them. */
  readonly steps: UndoStep[];
  /** Least number of further steps that were lost, because the file is damaged. */
  readonly lost: number;
}

/** Stores undo steps on disk, keyed by job id or, for a single write, by `w` plus its audit sequence number. */
export class UndoStore {
  readonly #dir: string;
  readonly #wallMs: () => number;
  readonly #missing: (id: string) => FaultError;
  /** The files by their names, without the extension. */
  readonly #files: Map<string, StoredFile>;
  /** Jobs that still add steps. Their records are never deleted for space. */
  readonly #running = new Set<string>();
  readonly #last = new LastRecord();
  #bytes = 0;
  #stampedMs = 0;

  private constructor(
    dir: string,
    files: Map<string, StoredFile>,
    wallMs: () => number,
    missing: (id: string) => FaultError,
  ) {
    this.#dir = dir;
    this.#missing = missing;
    this.#files = files;
    this.#wallMs = wallMs;
    for (const { bytes } of files.values()) this.#bytes += bytes;
  }

  /** @param missing creates the error for an unknown id */
  static async open(
    dir: string,
    wallMs: () => number,
    missing = (_id: string): FaultError => apiError('NOT_UNDOABLE'),
  ): Promise<UndoStore> {
    await mkdir(dir, { recursive: true, mode: 0o700 });
    const files: { id: string; bytes: number; atMs: number }[] = [];
    for (const name of await readdir(dir)) {
      const id = FILE.exec(name)?.[1];
      if (id === undefined) continue;
      const { size, mtimeMs } = await stat(join(dir, name));
      files.push({ id, bytes: size, atMs: mtimeMs });
    }
    files.sort((a, b) => a.atMs - b.atMs);
    const store = new UndoStore(dir, new Map(files.map(({ id, ...file }) => [id, file])), wallMs, missing);
    for (const { id } of files.slice(-CHECKED_AT_START)) {
      const file = store.#file(id);
      // Reading reports the problem.
      if (await endsEarly(file.path)) await file.read().catch(nullIf(StoredFileError));
    }
    return store;
  }

  has(id: string): boolean {
    return this.#files.has(id);
  }

  /** Whether all steps of a record have been applied. */
  isUndone(id: string): boolean {
    return !this.has(id) && this.has(id + UNDONE);
  }

  isPartlyUndone(id: string): boolean {
    return this.has(id) && this.has(id + UNDONE);
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** Returns the author and time of a write. Each time is later than the last, so that it also orders the writes. */
  stamp({ who, undoes }: Author): WriteFacts {
    this.#stampedMs = Math.max(Math.floor(this.#wallMs()), this.#stampedMs + 1);
    return { who, atMs: this.#stampedMs, ...(undoes === undefined ? {} : { undoes }) };
  }

  /**
   * Stores the undo steps of a job or a single write. Pass them in the order of the original writes. Returns null if
   * there are no steps.
   */
  async keep(id: string, undoSteps: readonly UndoStep[]): Promise<UndoOffer | null> {
    const file = this.#file(id);
    if (this.has(id)) await file.read();
    return this.#replace(id, file, undoSteps);
  }

  /**
   * Starts to store a job's undo steps. For a resumed job, they are appended to the steps of its earlier runs. If
   * `isStored` is false, nothing is stored.
   */
  async begin(id: string, isStored = true, author?: Author): Promise<UndoLedger> {
    if (!isStored) return new UndoLedger(null);
    const file = this.#file(id);
    const earlier = this.has(id) ? await file.read() : [];
    if (file.problem === 'newer') throw apiError('NEWER_FORMAT');
    this.#running.add(id);
    return new UndoLedger({
      earlier,
      stamp: () => author && this.stamp(author),
      append: (steps) => file.commit(steps).finally(() => this.#setSize(id, file.bytes)),
      close: async (steps) => {
        this.#running.delete(id);
        // The rewrite needs the space twice. The appended steps undo the job as well, as they do after a crash.
        await this.#replace(id, file, steps).catch(nullIfSystemError);
        return steps.length === 0 ? null : this.offer(id, steps.length);
      },
    });
  }

  async #replace(
    id: string,
    file: UndoFile,
    steps: readonly UndoStep[] | EncodedLines<UndoStep>,
  ): Promise<UndoOffer | null> {
    if (file.problem === 'newer') return null;
    if (steps.length + file.lost === 0) await this.forget(id);
    else if (await file.replace(steps)) this.#setSize(id, file.bytes);
    await this.#makeRoom(id);
    return steps.length > 0 && this.has(id) ? this.offer(id, steps.length) : null;
  }

  #setSize(id: string, bytes: number, atMs = this.#files.get(id)?.atMs ?? this.#wallMs()): void {
    this.#bytes += bytes - (this.#files.get(id)?.bytes ?? 0);
    this.#files.set(id, { bytes, atMs });
  }

  #file(id: string): UndoFile {
    return undoFile(join(this.#dir, `${id}.jsonl`));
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

  /** Returns the steps of `readRecord`. */
  async read(id: string): Promise<UndoStep[]> {
    return (await this.readRecord(id)).steps;
  }

  /**
   * Returns what undoes a job or a single write. Of a damaged file, it has the complete lines.
   * @throws NOT_UNDOABLE, OTHER_ENSEMBLE, NEWER_FORMAT; FILE_DAMAGED if no line is complete
   */
  async readRecord(id: string): Promise<UndoRecord> {
    if (!this.has(id)) throw this.#missing(id);
    const file = this.#file(id);
    const steps = await this.#last.read(file);
    if (file.problem === 'newer') throw apiError('NEWER_FORMAT');
    if (steps.length === 0 && file.lost > 0) throw apiError('FILE_DAMAGED', { about: `undo/${id}.jsonl` });
    if (steps.length === 0) throw apiError('NOT_UNDOABLE');
    return { steps: withoutDuplicates(steps.toReversed()), lost: file.lost };
  }

  /** Finds the steps for these paths, applied or not, in the records that `isWanted` selects. */
  async *find(
    paths: ReadonlySet<string>,
    isWanted = (_id: string, _atMs: number): boolean => true,
  ): AsyncGenerator<FoundSteps> {
    const hashes = new Set([...paths].map(pathHash));
    for (const [name, stored] of this.#files) {
      const id = name.replace(UNDONE, '');
      if (!isWanted(id, stored.atMs)) continue;
      stored.pathHashes ??= await this.#search(name, pathHashesIn);
      if (!stored.pathHashes?.some((hash) => hashes.has(hash))) continue;
      const matches = (await this.#search(name, (file) => stepsIn(file, hashes))) ?? [];
      const steps = matches.filter((step) => step.op !== 'setQuota').filter(({ path }) => paths.has(path));
      yield { id, isUndone: id !== name, atMs: stored.atMs, steps };
    }
  }

  /** One unreadable file must not prevent every undo, so it is reported as a file problem and skipped. */
  #search<T>(name: string, read: (file: string) => Promise<T>): Promise<T | null> {
    const { path } = this.#file(name);
    return read(path).catch((error: NodeJS.ErrnoException) => {
      nullIfSystemError(error);
      if (error.code !== 'ENOENT') reportProblem(path, 'unreadable', error);
      return null;
    });
  }

  /** Notes that a record's steps have been applied, except for those in `left`. The history keeps them. */
  async markUndone(id: string, left: readonly UndoStep[] = []): Promise<void> {
    const stored = this.#files.get(id);
    if (stored === undefined) return;
    const [file, undone] = [this.#file(id), this.#file(id + UNDONE)];
    const steps = await this.#last.read(file);
    const keys = new Set(left.map(keyOf));
    const isUnapplied = (step: UndoStep): boolean => keys.size > 0 && keys.has(keyOf(step));
    const applied = steps.filter((step) => !isUnapplied(step));
    if (applied.length === 0) return;
    const archive = async (): Promise<void> => {
      const isWhole = left.length + file.lost === 0 && !this.has(id + UNDONE);
      if (isWhole) await rename(file.path, undone.path);
      else if (!(await undone.replace([...(await undone.read()), ...applied]))) return;
      this.#setSize(id + UNDONE, isWhole ? stored.bytes : undone.bytes, stored.atMs);
      await utimes(undone.path, new Date(stored.atMs), new Date(stored.atMs));
    };
    // Even on a full disk, the steps must leave the record, so that they cannot be applied twice.
    await archive().catch(nullIf(StoredFileError)).catch(nullIfSystemError);
    const newestFirst = steps.toReversed();
    await this.#replace(id, file, inheritParents(newestFirst.filter(isUnapplied), newestFirst).reverse());
  }

  /** Deletes the undo steps of a job or write. */
  async forget(id: string): Promise<void> {
    this.#bytes -= this.#files.get(id)?.bytes ?? 0;
    this.#files.delete(id);
    await rm(this.#file(id).path, { force: true });
  }

  async #makeRoom(newest: string): Promise<void> {
    if (this.#bytes <= STORE_BYTES_MAX) return;
    for (const [id] of [...this.#files].sort(([, a], [, b]) => a.atMs - b.atMs)) {
      if (this.#bytes <= STORE_BYTES_MAX) return;
      if (id !== newest && !this.#running.has(id)) await this.forget(id);
    }
  }
}

/**
 * A resumed job stores again the steps whose writes it had not sent. A delete that is repeated stores its znode each
 * time, and only the newest of these steps counts. `steps` are newest first.
 */
function withoutDuplicates(steps: UndoStep[]): UndoStep[] {
  if (new Set(steps.map(({ path }) => path)).size === steps.length) return steps;
  const newest = new Map<string, UndoStep>();
  for (const step of steps) {
    const key = step.op === 'create' ? step.path : keyOf(step);
    if (!newest.has(key)) newest.set(key, step);
  }
  return inheritParents([...newest.values()], steps);
}

function keyOf(step: UndoStep): string {
  return JSON.stringify({ ...step, write: undefined, parents: undefined });
}
