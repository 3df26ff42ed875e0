import { readFileSync } from 'node:fs';
import { appendFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type EnsembleView, FAILOVERS_KEPT, type FailoverRecord } from '@vivarium/timeline';
import { makeFolder } from '../../storage/files/make-folder.ts';
import { replaceFile } from '../../storage/files/replace-file.ts';

const VERSION = 1;
/** Time to wait for late events of an election after it has ended, ms. */
const SETTLE_MS = 2_000;

/** Persists the latest `FAILOVERS_KEPT` election records across restarts, one JSON line each. */
export class FailoverLog {
  /** Election records of earlier runs, oldest first, with times converted to this process's monotonic clock. */
  readonly earlier: readonly FailoverRecord[];
  readonly #file: string | null;
  readonly #wallMs: () => number;
  #lines: string[];
  /** Number of lines in the file, including old ones that were dropped from `#lines`. */
  #written: number;
  #last: number;
  #records: readonly FailoverRecord[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;
  #writing: Promise<void> = Promise.resolve();

  /** @param directory folder for the election records; null to keep them in memory only */
  constructor(directory: string | null, wallMs: () => number) {
    this.#file = directory === null ? null : join(directory, 'elections.jsonl');
    this.#wallMs = wallMs;
    const aheadMs = performance.now() - wallMs();
    const read = this.#file === null ? [] : linesOf(this.#file);
    const known = read.flatMap((line) => {
      const record = parsed(line);
      return record === null ? [] : [{ line, record }];
    });
    const kept = known.slice(-FAILOVERS_KEPT);
    this.#written = read.length;
    this.#lines = kept.map(({ line }) => line);
    this.earlier = kept.map(({ record }) => ({
      ...record,
      isKept: true,
      startedAtMs: record.startedMs + aheadMs,
    }));
    this.#last = this.earlier.at(-1)?.id ?? 0;
  }

  /** Call after each event with the current view, so that finished elections get stored. */
  look({ failovers }: EnsembleView): void {
    if (this.#file === null || failovers === this.#records) return;
    this.#records = failovers;
    if (failovers.some((record) => this.#isNew(record)))
      this.#timer ??= setTimeout(() => this.#write(), SETTLE_MS);
  }

  /** Writes the pending records, including that of a running election if it already has a leader. */
  async close(): Promise<void> {
    const endedMs = this.#wallMs();
    this.#records = this.#records.map((record) =>
      record.state === 'running' && record.toEpoch !== null ? { ...record, state: 'ended', endedMs } : record,
    );
    this.#write();
    await this.#writing;
  }

  #isNew({ id, state }: FailoverRecord): boolean {
    return id > this.#last && state === 'ended';
  }

  #write(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const file = this.#file;
    const ended = this.#records.filter((record) => this.#isNew(record));
    if (file === null || ended.length === 0) return;
    this.#last = ended.at(-1)?.id ?? this.#last;
    const fresh = ended.map((record) => JSON.stringify({ v: VERSION, record }));
    this.#lines.push(...fresh);
    this.#lines = this.#lines.slice(-FAILOVERS_KEPT);
    const isLong = this.#written + fresh.length > 2 * FAILOVERS_KEPT;
    this.#written = isLong ? this.#lines.length : this.#written + fresh.length;
    const text = (isLong ? this.#lines : fresh).map((line) => `${line}\n`).join('');
    this.#writing = this.#writing.then(async () => {
      // If the folder is not writable, the records are only kept in memory until this process exits.
      await makeFolder(join(file, '..')).catch(() => undefined);
      await (isLong ? replaceFile(file, text) : appendFile(file, text, { mode: 0o600 })).catch(
        () => undefined,
      );
    });
  }
}

/** Reads the file synchronously, so that the stored elections are available when the ensemble is first shown. */
function linesOf(file: string): string[] {
  try {
    return readFileSync(file, 'utf8').split('\n');
  } catch {
    return [];
  }
}

/** Parses a stored election record. Returns null if the line is damaged or has another format version. */
function parsed(line: string): FailoverRecord | null {
  try {
    const { v, record } = JSON.parse(line) as { v?: unknown; record?: Partial<FailoverRecord> };
    const isWhole =
      typeof record?.id === 'number' && Array.isArray(record.marks) && Array.isArray(record.lanes);
    return v === VERSION && isWhole ? (record as FailoverRecord) : null;
  } catch {
    return null;
  }
}
