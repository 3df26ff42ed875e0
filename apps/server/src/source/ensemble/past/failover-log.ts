import { join } from 'node:path';
import { nullIf } from '@vivarium/platform';
import {
  type EarlierRecords,
  type EnsembleView,
  FAILOVERS_KEPT,
  type FailoverRecord,
  restoreOutages,
} from '@vivarium/timeline';
import Type from 'typebox';
import { StoredFileError } from '../../../base/faults.ts';
import { JsonLines } from '../../../storage/files/json-lines.ts';
import { upgradeElection } from '../../../storage/upgrade/elections.ts';

/** Time in which corrections of a stored record are collected, and after which a failed write is repeated, ms. */
const SETTLE_MS = 2_000;

const list = Type.Array(Type.Unknown());
const schema = Type.Object({
  record: Type.Unsafe<FailoverRecord>(Type.Object({ id: Type.Number(), marks: list, lanes: list })),
});

/** Persists the latest `FAILOVERS_KEPT` election records across restarts, one JSON line each. */
export class FailoverLog {
  /** Election records of earlier runs, oldest first, with times converted to this process's monotonic clock. */
  readonly earlier: readonly FailoverRecord[];
  readonly #file: JsonLines<typeof schema> | null;
  readonly #wallMs: () => number;
  /** Number of records in the file. */
  #count: number;
  #lastId: number;
  /** A record that is corrected later is another object, and is stored again. */
  readonly #written = new WeakSet<FailoverRecord>();
  #records: readonly FailoverRecord[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;

  private constructor(file: JsonLines<typeof schema> | null, stored: FailoverRecord[], wallMs: () => number) {
    this.#file = file;
    this.#wallMs = wallMs;
    this.#count = stored.length;
    const aheadMs = performance.now() - wallMs();
    this.earlier = stored
      .slice(-FAILOVERS_KEPT)
      .map((record) => ({ ...record, isKept: true, startedAtMs: record.startedMs + aheadMs }));
    this.#lastId = this.earlier.at(-1)?.id ?? 0;
  }

  /** @param directory folder for the election records; null to keep them in memory only */
  static async open(directory: string | null, wallMs: () => number): Promise<FailoverLog> {
    const file =
      directory === null
        ? null
        : new JsonLines(join(directory, 'elections.jsonl'), { version: 2, schema, migrate: upgradeElection });
    const lines = (await file?.read().catch(nullIf(StoredFileError))) ?? [];
    const stored = newestOfEach(lines).map(({ record }) => record);
    return new FailoverLog(file, stored, wallMs);
  }

  /** Returns the records with which a view begins. `logged` may refer to elections whose records were lost. */
  restore({ outages = [], lastFailoverId = 0 }: EarlierRecords): EarlierRecords {
    return {
      failovers: this.earlier,
      outages: restoreOutages(outages, this.earlier),
      lastFailoverId: Math.max(lastFailoverId, this.#lastId),
    };
  }

  /** Call after each event with the current view, so that finished elections get stored. */
  update({ failovers }: EnsembleView): void {
    if (this.#file === null || failovers === this.#records) return;
    this.#records = failovers;
    const changed = failovers.filter((record) => this.#isNew(record));
    // The event log refers to a record as soon as it has ended.
    if (changed.some(({ id }) => id > this.#lastId)) this.#write();
    else if (changed.length > 0) this.#writeLater();
  }

  /** Writes the pending records, including that of a running election if it already has a leader. */
  async close(): Promise<void> {
    const endedMs = this.#wallMs();
    this.#records = this.#records.map((record) =>
      record.state === 'running' && record.toEpoch !== null ? { ...record, state: 'ended', endedMs } : record,
    );
    // A write that is under way may still fail.
    await this.#file?.settled();
    this.#write();
    await this.#file?.settled();
    clearTimeout(this.#timer);
  }

  #writeLater(): void {
    this.#timer ??= setTimeout(() => this.#write(), SETTLE_MS).unref();
  }

  #isNew(record: FailoverRecord): boolean {
    return record.state === 'ended' && record.isKept !== true && !this.#written.has(record);
  }

  /** If a write fails, the file reports that, and the records are written again until there is space. */
  #write(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const ended = this.#records.filter((record) => this.#isNew(record));
    if (this.#file === null || ended.length === 0) return;
    const added = ended.filter(({ id }) => id > this.#lastId);
    this.#lastId = added.at(-1)?.id ?? this.#lastId;
    this.#count += added.length;
    for (const record of ended) this.#written.add(record);
    this.#file.append(ended.map((record) => ({ record }))).catch(() => {
      for (const record of ended) this.#written.delete(record);
      this.#writeLater();
    });
    if (added.length === ended.length && this.#count <= 2 * FAILOVERS_KEPT) return;
    this.#count = Math.min(this.#count, FAILOVERS_KEPT);
    void this.#file.compact((lines) => newestOfEach(lines).slice(-FAILOVERS_KEPT));
  }
}

/** Drops the lines that a corrected record has replaced. Ids alone repeat after a run that could not read the file. */
function newestOfEach<Line extends { record: FailoverRecord }>(lines: readonly Line[]): Line[] {
  return [...new Map(lines.map((line) => [`${line.record.id} ${line.record.startedAtMs}`, line])).values()];
}
