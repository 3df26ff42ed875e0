// The writes that a job sends together form a batch. Each has a short line, and the record after them seals the batch.
// The seal states their time, author and reason once, and links their lines into the hash chain:
//
//   {"kind":"write","op":"create","path":"/a","job":"j1",…}
//   {"kind":"write","op":"create","path":"/b","job":"j1",…}
//   {"v":3,"seq":7,"at":"…","kind":"batch","writes":2,"writesSha256":"…","who":"ana",…,"prev":"…","hash":"…"}
//
// The writes are numbered from `seq`, so the next record has the number 9. Lines without a seal are the remains of a
// crash, and their writes were never sent. Consecutive outcomes `ok` share one record with a `count`.
import { hash } from 'node:crypto';
import { type JsonObject, parseObject } from '@vivarium/base';
import { readBack } from '../files/whole-lines.ts';
import type { AuditOutcome, Origin, WriteIntent } from './audit-log.ts';

/** Begins the line of a write in a batch. No record of the chain begins like this. */
export const WRITE_START = '{"kind":"write",';
/** Occurs only in a seal. Text from users cannot match, because its quotes are escaped. */
export const SEAL_MARK = '"kind":"batch"';

/** The fields of a record that is about to be written. */
export interface RecordFields {
  readonly kind: string;
  /** For a seal: the number of its writes. */
  readonly writes?: number;
}

export interface WriteBatch {
  readonly lines: string;
  readonly seal: RecordFields;
}

interface OutcomeFields extends RecordFields {
  readonly of: number;
  readonly outcome: string;
  readonly path: string | undefined;
  count: number | undefined;
}

export function batchOf(intents: readonly WriteIntent[], shared: Origin): WriteBatch {
  const job = JSON.stringify(shared.job);
  let lines = '';
  for (const { op, path, expectsVersion, oldSha256, newSha256 } of intents) {
    lines += `${WRITE_START}"op":"${op}","path":${JSON.stringify(path)},"job":${job}`;
    if (expectsVersion !== null) lines += `,"expectsVersion":${expectsVersion}`;
    if (oldSha256 !== null) lines += `,"oldSha256":"${oldSha256}"`;
    lines += newSha256 === null ? '}\n' : `,"newSha256":"${newSha256}"}\n`;
  }
  const seal = { kind: 'batch', writes: intents.length, writesSha256: hash('sha256', lines), ...shared };
  return { lines, seal };
}

/** Returns the records for outcomes. Consecutive successes share one if `mayShare` holds for them. */
export function outcomeRecordsOf(
  outcomes: readonly AuditOutcome[],
  mayShare: (seq: number) => boolean,
): RecordFields[] {
  const records: OutcomeFields[] = [];
  let run: OutcomeFields | null = null;
  for (const [of, outcome, path] of outcomes) {
    const isShared = outcome === 'ok' && path === undefined && mayShare(of);
    if (isShared && run !== null && of === run.of + (run.count ?? 1)) {
      run.count = of - run.of + 1;
      continue;
    }
    const record: OutcomeFields = { kind: 'outcome', of, outcome, path, count: undefined };
    records.push(record);
    run = isShared ? record : null;
  }
  return records;
}

/** Returns how many sequence numbers a record takes. */
export function numbersTakenBy({ writes }: { readonly writes?: unknown }): number {
  return typeof writes === 'number' ? writes : 1;
}

export interface EntryChunk {
  /** An offset at or before the start of all entries. */
  readonly from: number;
  /** Number of bytes that were read for this chunk. */
  readonly bytes: number;
  readonly entries: readonly string[];
}

/** Reads a file backwards from an offset. An entry is one line, or a seal followed by the lines of its writes, newest first. */
export async function* entriesBack(file: string, end?: number): AsyncGenerator<EntryChunk> {
  let batch: string | null = null;
  let missing = 0;
  for await (const { from, bytes } of readBack(file, end)) {
    const entries: string[] = [];
    for (const line of bytes.toString('utf8').split('\n').reverse()) {
      if (line === '') continue;
      // A damaged line keeps its place in a batch, so that the writes before it keep their numbers.
      if (batch !== null && missing > 0 && !line.startsWith('{"v":')) {
        batch += `\n${line}`;
        missing -= 1;
        continue;
      }
      if (batch !== null) entries.push(batch);
      batch = null;
      if (line.startsWith(WRITE_START)) continue;
      const seal = line.includes(SEAL_MARK) ? parseObject(line) : null;
      if (seal === null) entries.push(line);
      else [batch, missing] = [line, numbersTakenBy(seal)];
    }
    if (batch !== null && (missing === 0 || from === 0)) {
      entries.push(batch);
      batch = null;
    }
    yield { from, bytes: bytes.length, entries };
  }
}

/** Returns the record of the chain that an entry begins with; null if it is damaged. */
export function headOf(entry: string): JsonObject | null {
  const end = entry.indexOf('\n');
  return parseObject(end < 0 ? entry : entry.slice(0, end));
}

/** Returns the records of an entry, newest first. Each write of a batch gets the fields of its seal. */
export function recordsIn(entry: string): JsonObject[] {
  const head = headOf(entry);
  if (head?.kind !== 'batch') return head === null ? [] : [head];
  const { seq, at, who, from, connection, reason, ticket, undoes, ensemble } = head;
  const next = Number(seq) + numbersTakenBy(head);
  const shared = { seq, at, who, from, connection, reason, ticket, undoes, ensemble };
  const records: JsonObject[] = [];
  for (const [index, line] of entry.split('\n').entries()) {
    const write = index === 0 ? null : parseObject(line);
    if (write !== null) records.push(Object.assign(write, shared, { seq: next - index }));
  }
  return records;
}
