import { hash as digestOf } from 'node:crypto';
import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { JsonObject } from '@vivarium/base';
import type { ControlOp, GuardOp, JobKind, WriteOp } from '@vivarium/contract';
import { apiError, FaultError } from '../../base/faults.ts';
import { SerialQueue } from '../../base/serial-queue.ts';
import { AppendFile } from './append-file.ts';
import { auditFiles, monthFile, monthOf } from './audit-files.ts';
import type { ChainLink } from './chain-check.ts';
import { ChainEndFile } from './chain-end.ts';
import { KnownLabels } from './known-labels.ts';
import { chainEnd } from './newest-record.ts';
import {
  batchOf,
  numbersTakenBy,
  outcomeRecordsOf,
  type RecordFields,
  type WriteBatch,
} from './write-batch.ts';

export { firstBrokenLine } from './chain-check.ts';

/** Version of new records. Records of the first version have no version field. */
export const AUDIT_VERSION = 3;
/** Delay before the newest record is noted in `ChainEndFile`, ms. No write waits for that. */
const NOTE_END_MS = 1_000;

/**
 * A write that is about to be sent. It contains hashes instead of data, so that the log does not store
 * secrets.
 */
export interface WriteIntent {
  readonly op: WriteOp;
  readonly path: string;
  readonly expectsVersion: number | null;
  readonly oldSha256: string | null;
  readonly newSha256: string | null;
}

/** Author and reason of an action. */
export interface Origin {
  readonly who: string;
  readonly from: string;
  /** The ensemble's label at that time, for display. */
  readonly connection: string;
  /** Name of the ensemble. `AuditLog` adds it. */
  readonly ensemble?: string | undefined;
  readonly reason?: string | undefined;
  readonly ticket?: string | undefined;
  readonly job?: string | undefined;
  readonly undoes?: string | undefined;
}

/** An action that is about to be performed on a session or on members of the embedded ensemble. */
export interface ControlEntry extends Origin {
  readonly op: ControlOp;
  /** Server ids that the action affects: one member, or the members at both ends of a connection. */
  readonly members: readonly number[];
  readonly forMs: number | null;
  /** Target of the action if it is not a member. A session is named by its alias, not by its secret id. */
  readonly about?: string;
}

/**
 * A security-related action: a change of the safe mode, the protected paths or the dashboard's ZooKeeper login; an
 * approval; revealing masked values; signing in or out; a change of an account, a token or a role.
 */
export interface GuardEntry extends Origin {
  readonly op: GuardOp;
  readonly about: string;
  /** When the action took place, if that was before it could be recorded; ISO 8601. */
  readonly madeAt?: string;
}

/** The start of a job; its writes have records of their own. */
export interface JobEntry extends Origin {
  readonly op: JobKind;
  readonly path: string;
  readonly job: string;
  /** Destination of a copy job, or the text that a search job looks for. */
  readonly about: string | null;
  /** For an undo that only creates or only deletes `path` and znodes below it: which of the two. */
  readonly effect?: 'create' | 'delete';
}

/** An action taken in the dashboard, as its audit record describes it. */
export type AuditedAction =
  | (WriteIntent & Origin & { readonly kind: 'write' })
  | (ControlEntry & { readonly kind: 'control' })
  | (GuardEntry & { readonly kind: 'guard' })
  | (JobEntry & { readonly kind: 'job' });

type WriteListener = (write: Extract<AuditedAction, { kind: 'write' }>, hasFailed: boolean) => void;

/** Stands for the counter of a sequential znode in the record of its create. The outcome has the real path. */
export const UNKNOWN_COUNTER = '##########';

/** The outcome of the action with the sequence number `of`. `path` is the sequential znode that the action made. */
export type AuditOutcome = readonly [of: number, outcome: string, path?: string | undefined];

export function sha256(bytes: Uint8Array | string): string {
  return digestOf('sha256', bytes);
}

/**
 * The audit log, which all ensembles of a data folder share. `of()` returns the same log as one ensemble uses it: its
 * records get the ensemble's name, and its listeners get only that ensemble's actions.
 */
export class AuditLog {
  /** Name of the ensemble; null for actions on the server itself, such as a sign-in. */
  readonly ensemble: string | null;
  readonly labels: KnownLabels;
  readonly #writer: AuditWriter;

  private constructor(writer: AuditWriter, labels: KnownLabels, ensemble: string | null) {
    this.#writer = writer;
    this.labels = labels;
    this.ensemble = ensemble;
  }

  static async open(path: string, wallMs: () => number): Promise<AuditLog> {
    const labels = await KnownLabels.open(join(dirname(path), 'labels.jsonl'));
    return new AuditLog(await AuditWriter.open(path, wallMs), labels, null);
  }

  /** Path of the base file, `audit.jsonl`. The monthly files are in the same folder. */
  get path(): string {
    return this.#writer.path;
  }

  /** Syncs the records so far. Returns the newest one on disk, which an intact log must contain. */
  syncEnd(): Promise<ChainLink> {
    return this.#writer.syncEnd();
  }

  of(ensemble: string): AuditLog {
    return new AuditLog(this.#writer, this.labels, ensemble);
  }

  /** Returns the name of a record's ensemble. A record without a name may be of any ensemble that had its label. */
  ensemblesOf({ ensemble, connection }: JsonObject): readonly string[] {
    return typeof ensemble === 'string' ? [ensemble] : this.labels.ensemblesOf(String(connection));
  }

  /** Whether a record is known to be of this ensemble. */
  owns(record: JsonObject): boolean {
    const names = this.ensemblesOf(record);
    return names.length === 1 && names[0] === this.ensemble;
  }

  /** Whether a record is known to be of another ensemble. */
  isOfOther(record: JsonObject): boolean {
    const names = this.ensemblesOf(record);
    return names.length > 0 && names.every((name) => name !== this.ensemble);
  }

  /** Calls the listener after each action that succeeded. Returns a function that unsubscribes. */
  listen(listener: (action: AuditedAction) => void): () => void {
    return this.#writer.listen((action) => {
      if (this.ensemble === null || action.ensemble === this.ensemble) listener(action);
    });
  }

  /** Calls the listener before each write is sent, and again if it fails. Returns a function that unsubscribes. */
  followWrites(listener: WriteListener): () => void {
    return this.#writer.followWrites((write, hasFailed) => {
      if (this.ensemble === null || write.ensemble === this.ensemble) listener(write, hasFailed);
    });
  }

  /**
   * Records writes that are about to be sent. Once all records are on disk, resolves with the sequence number of the
   * first; the others are numbered consecutively. If it rejects, none of the writes may be sent.
   *
   * @throws DATA_FOLDER_MISSING, DATA_FOLDER_READ_ONLY, DISK_FULL, AUDIT_FAILED; later calls try again
   */
  begin(intents: readonly WriteIntent[], origin: Origin): Promise<number> {
    const { who, from, connection, reason, ticket, job, undoes } = origin;
    const ensemble = this.ensemble ?? origin.ensemble;
    const isBatch = job !== undefined && intents.length > 1;
    // Naming the fields is several times faster than spreading them, which a bulk write notices.
    return this.#writer.append(
      intents.map(({ op, path, expectsVersion, oldSha256, newSha256 }) => ({
        kind: 'write',
        op,
        path,
        expectsVersion,
        oldSha256,
        newSha256,
        who,
        from,
        connection,
        reason,
        ticket,
        job,
        undoes,
        ensemble,
      })),
      isBatch
        ? batchOf(intents, { who, from, connection, reason, ticket, job, undoes, ensemble })
        : undefined,
    );
  }

  /** Like `begin`, for actions on members and sessions. */
  beginControl(entry: ControlEntry): Promise<number> {
    return this.#append({ kind: 'control', ...entry });
  }

  /** Like `begin`, for the security-related actions that `GuardEntry` lists. */
  beginGuard(entry: GuardEntry): Promise<number> {
    return this.#append({ kind: 'guard', ...entry });
  }

  /** Records security-related actions that need no separate outcome, with one sync. @throws the errors of `begin` */
  async recordGuards(entries: readonly GuardEntry[]): Promise<void> {
    if (entries.length === 0) return;
    const ensemble = this.ensemble ?? undefined;
    const first = await this.#writer.append(entries.map((entry) => ({ kind: 'guard', ...entry, ensemble })));
    await this.end(entries.map((_, index) => [first + index, 'ok']));
  }

  /** Like `begin`, for a job. Jobs that only read are recorded too, because they may export much data. */
  beginJob(entry: JobEntry): Promise<number> {
    return this.#append({ kind: 'job', ...entry });
  }

  /** Records the outcomes of actions: `ok` or an error code. If the disk fails, they are written with the next record. */
  end(outcomes: readonly AuditOutcome[]): Promise<void> {
    return this.#writer.end(outcomes);
  }

  /** Checks that records can be written, without writing one. @throws the errors of `begin` */
  check(): Promise<void> {
    return this.#writer.check();
  }

  /** Whether an action of this process has begun and not ended yet. */
  isRunning(seq: number): boolean {
    return this.#writer.isRunning(seq);
  }

  /** Closes the log for all ensembles. */
  close(): Promise<void> {
    return this.#writer.close();
  }

  #append(action: AuditedAction): Promise<number> {
    const { ensemble } = this;
    return this.#writer.append([ensemble === null ? action : { ...action, ensemble }]);
  }
}

/**
 * Writes the audit log as JSON lines. Each line contains its own SHA-256 and that of the previous line, so changing or
 * removing a line breaks the hash chain. Each month has its own file, and the chain continues across files. A record is
 * on disk before the write that it describes is sent to ZooKeeper.
 */
class AuditWriter {
  /** Path of the base file, `audit.jsonl`. The monthly files are in the same folder. */
  readonly path: string;
  readonly #wallMs: () => number;
  #month: string | null;
  #file: AppendFile | null = null;
  #isClosed = false;
  #last: string;
  #seq: number;
  readonly #endFile: ChainEndFile;
  /** The newest record that is known to be on disk. */
  #end: ChainLink;
  #endTimer: ReturnType<typeof setTimeout> | undefined;
  /**
   * Whether the next record is the first that this process writes. That record gets the flag `opens`. The flag tells
   * readers of the log that actions begun before it will never get an outcome record.
   */
  #isFirst = true;
  /** Running actions by sequence number, kept so that listeners can be notified when they succeed. */
  readonly #begun = new Map<number, AuditedAction>();
  readonly #listeners = new Set<(action: AuditedAction) => void>();
  readonly #followers = new Set<WriteListener>();
  /** Promise chain that runs appends one at a time, because each line contains the hash of the previous line. */
  readonly #queue = new SerialQueue();

  private constructor(
    path: string,
    month: string | null,
    endFile: ChainEndFile,
    end: ChainLink,
    wallMs: () => number,
  ) {
    this.#endFile = endFile;
    this.#end = end;
    this.path = path;
    this.#month = month;
    this.#last = end.hash;
    this.#seq = end.seq;
    this.#wallMs = wallMs;
  }

  /** Opens the log and reads only its newest record. A missing file is created when the first record is written. */
  static async open(path: string, wallMs: () => number): Promise<AuditWriter> {
    const files = await auditFiles(path);
    const newest = files.at(-1);
    const month = newest === undefined ? null : monthOf(path, newest);
    const endFile = new ChainEndFile(path);
    const { end, isStored } = await endFile.compare(await chainEnd(files));
    if (!isStored) await endFile.save({ seq: end.seq, hash: end.hash, file: basename(newest ?? path) });
    return new AuditWriter(path, month, endFile, end, wallMs);
  }

  /** Calls the listener after each action that succeeded. Returns a function that unsubscribes. */
  listen(listener: (action: AuditedAction) => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  followWrites(listener: WriteListener): () => void {
    this.#followers.add(listener);
    return () => void this.#followers.delete(listener);
  }

  /** Checks that records can be written, without writing one. */
  check(): Promise<void> {
    return this.#queue.run(async () => (await this.#ready()).append(''));
  }

  /**
   * Records the outcomes of actions: `ok` or an error code. If a crash loses these records, the outcomes are unknown.
   */
  end(outcomes: readonly AuditOutcome[]): Promise<void> {
    const records = outcomeRecordsOf(outcomes, (seq) => this.#begun.get(seq)?.job !== undefined);
    for (const [of, outcome, path] of outcomes) {
      const begun = this.#begun.get(of);
      const action = begun?.kind === 'write' && path !== undefined ? { ...begun, path } : begun;
      this.#begun.delete(of);
      if (begun?.kind === 'write' && outcome !== 'ok')
        for (const follow of this.#followers) follow(begun, true);
      if (action !== undefined && outcome === 'ok') for (const listener of this.#listeners) listener(action);
    }
    return this.#queue.run(async () => {
      const lines = this.#chain(records);
      await this.#file?.note(lines.text);
      this.#move(lines);
    });
  }

  /** Whether an action of this process has begun and not ended yet. */
  isRunning(seq: number): boolean {
    return this.#begun.has(seq);
  }

  syncEnd(): Promise<ChainLink> {
    clearTimeout(this.#endTimer);
    const isDue = this.#endTimer !== undefined;
    this.#endTimer = undefined;
    return this.#queue.run(async () => {
      const file = this.#file;
      if (file === null || !isDue) return this.#end;
      try {
        await file.append('');
        this.#end = { seq: this.#seq, hash: this.#last };
      } catch (error) {
        // The next record reports why the log cannot be written.
        if (!(error instanceof FaultError)) throw error;
      }
      const { seq, hash } = this.#end;
      // Storing would recreate a deleted data folder, and so allow writes with an empty log.
      if (existsSync(dirname(this.path))) void this.#endFile.save({ seq, hash, file: basename(file.path) });
      return this.#end;
    });
  }

  async close(): Promise<void> {
    await this.#queue.settled();
    await this.syncEnd();
    await this.#queue.run(async () => {
      this.#isClosed = true;
      await this.#file?.close();
      this.#file = null;
    });
    await this.#endFile.settled();
  }

  append(entries: readonly AuditedAction[], batch?: WriteBatch): Promise<number> {
    return this.#queue.run(async () => {
      const file = await this.#ready();
      const first = this.#seq + 1;
      const lines = this.#chain(batch === undefined ? entries : [batch.seal]);
      await file.append((batch?.lines ?? '') + lines.text);
      this.#move(lines);
      this.#end = { seq: lines.seq, hash: lines.hash };
      this.#isFirst = false;
      for (const [index, entry] of entries.entries()) this.#begun.set(first + index, entry);
      for (const entry of entries)
        if (entry.kind === 'write') for (const follow of this.#followers) follow(entry, false);
      return first;
    });
  }

  /**
   * Opens the file of this month. If the clock was set back, it continues in the newest file, so that the
   * files stay in order.
   */
  async #ready(): Promise<AppendFile> {
    // A request can outlast the shutdown, after which another process may own the log.
    if (this.#isClosed) throw apiError('AUDIT_FAILED');
    const now = new Date(this.#wallMs()).toISOString().slice(0, 7);
    const month = this.#month === null || now > this.#month ? now : this.#month;
    const path = monthFile(this.path, month);
    if (this.#file?.path !== path) {
      // Before switching to the new month's file, sync any pending outcome records to the old file.
      await this.#file?.append('');
      await this.#file?.close();
      this.#file = new AppendFile(path);
      this.#month = month;
    }
    if (!(await this.#file.ready())) {
      // The data folder may have been replaced. If the log now on disk has later records, continue after them.
      const end = await chainEnd(await auditFiles(this.path));
      if (end.seq > this.#seq) this.#move(end);
    }
    return this.#file;
  }

  #chain(entries: readonly RecordFields[]): ChainLink & { readonly text: string } {
    const at = new Date(this.#wallMs()).toISOString();
    let seq = this.#seq;
    let hash = this.#last;
    let text = '';
    for (const fields of entries) {
      const isFirst = this.#isFirst && seq === this.#seq && fields.kind !== 'outcome';
      // Joining text serializes each record once, for both its hash and its line.
      const head = `"v":${AUDIT_VERSION},"seq":${seq + 1},"at":"${at}"${isFirst ? ',"opens":true' : ''}`;
      const body = `{${head},${JSON.stringify(fields).slice(1, -1)},"prev":"${hash}"}`;
      seq += numbersTakenBy(fields);
      hash = sha256(body);
      text += `${body.slice(0, -1)},"hash":"${hash}"}\n`;
    }
    return { seq, hash, text };
  }

  #move({ seq, hash }: ChainLink): void {
    this.#seq = seq;
    this.#last = hash;
    this.#endTimer ??= setTimeout(() => void this.syncEnd(), NOTE_END_MS).unref();
  }
}
