import { basename } from 'node:path';
import type { JsonObject } from '@vivarium/base';
import {
  AUDIT_PAGE,
  type AuditCheck,
  type AuditPage,
  type AuditQuery,
  type AuditRecord,
} from '@vivarium/contract';
import { isWithin } from '@vivarium/jute';
import { reportProblem } from '../files/data-file.ts';
import { readOn } from '../files/whole-lines.ts';
import { actionFilter, isNoAction } from './action-filter.ts';
import { auditFiles, monthOf } from './audit-files.ts';
import { UNKNOWN_COUNTER } from './audit-log.ts';
import { type FollowUps, findOutcomes, type LogPosition } from './audit-outcomes.ts';
import { startOf } from './audit-position.ts';
import { ChainCheck, type ChainLink } from './chain-check.ts';
import { entriesBack, headOf, recordsIn } from './write-batch.ts';

/** Limit on the bytes of the audit log that a query with `partial=true` reads. Reading this much takes about 0.1 s. */
const PART_BYTES = 33_554_432;

type Line = JsonObject;

/** A query, and the limits that the server adds to it. */
export interface AuditSearch extends AuditQuery {
  /** Only records with this ensemble's name or with one of these labels. */
  readonly of?: { readonly name: string; readonly labels: readonly string[] };
  /** Whether the reader may see a record. Default: all. */
  readonly shows?: (line: Line) => boolean;
}

interface AuditHit extends LogPosition {
  readonly line: Line;
}

/**
 * Returns the newest matching records, newest first. Reads the log backwards from its end, or from the record
 * `before`.
 */
export async function searchAudit(
  base: string,
  query: AuditSearch,
  canUndo: (id: string) => boolean,
  partBytes = query.partial === 'true' ? PART_BYTES : Number.POSITIVE_INFINITY,
): Promise<AuditPage> {
  const files = await auditFiles(base);
  const before = query.before === undefined ? Number.POSITIVE_INFINITY : Number(query.before);
  const { marks, fits, isWanted } = filterOf(query);
  const isListed = query.actions === 'true' ? actionFilter(query) : () => true;
  const hits: AuditHit[] = [];
  const pageTo = async (last?: Line): Promise<AuditPage> => {
    const page = await pageOf(files, hits, canUndo, last);
    return { ...page, records: page.records.filter(({ path }) => isWanted(path)) };
  };
  const start = await startOf(files, before);
  let left = partBytes;
  for (let file = start.file; file >= 0 && !isOver(base, files, file, query.from); file -= 1) {
    const end = file === start.file ? start.end : undefined;
    for await (const { from, bytes, entries } of entriesBack(files[file] as string, end)) {
      for (const text of entries) {
        if (!marks.every((anyOf) => anyOf.some((mark) => text.includes(mark)))) continue;
        for (const line of isNoAction(query, text) ? [] : recordsIn(text)) {
          const { kind, seq } = line;
          if (kind === 'outcome' || typeof seq !== 'number') continue;
          if (seq < before && fits(line) && isListed(line)) hits.push({ seq, file, from, line });
          if (hits.length > AUDIT_PAGE) return pageTo(hits[AUDIT_PAGE - 1]?.line);
        }
      }
      left -= bytes;
      const oldest = left > 0 ? undefined : oldestIn(entries);
      if (oldest !== undefined && Number(oldest.seq) < before) return pageTo(oldest);
    }
  }
  return pageTo();
}

/** Checks the hash chain from the first line to the last, over all files. The chain must reach `end`. */
export async function checkAudit(base: string, end?: ChainLink): Promise<AuditCheck> {
  const check = new ChainCheck(end?.hash);
  let brokenIn: AuditCheck['brokenIn'];
  for (const file of await auditFiles(base)) {
    const before = check.lines;
    for await (const { bytes } of readOn(file)) check.addAll(bytes);
    check.dropUnsealed();
    if (check.firstBrokenLine === null || brokenIn !== undefined) continue;
    reportProblem(file, 'damaged');
    brokenIn = { file: basename(file), line: check.firstBrokenLine - before };
  }
  const { lines, torn, firstBrokenLine, lastHash } = check;
  if (firstBrokenLine === null && check.awaited !== null) {
    const newest = (await auditFiles(base)).at(-1);
    reportProblem(newest ?? base, newest === undefined ? 'missing' : 'cut');
    return { lines, torn, firstBrokenLine: lines + 1, lastHash, isEndMissing: true };
  }
  return { lines, torn, firstBrokenLine, lastHash, ...(brokenIn === undefined ? {} : { brokenIn }) };
}

/** Returns a page of records. `last` is where the next page continues; undefined if everything has been read. */
async function pageOf(
  files: readonly string[],
  hits: readonly AuditHit[],
  canUndo: (id: string) => boolean,
  last?: Line,
): Promise<AuditPage> {
  const page = hits.slice(0, AUDIT_PAGE);
  const places = page.map((hit) => (hit.line.kind === 'job' ? { ...hit, job: hit.line.job } : hit));
  const followUps = await findOutcomes(files, places.reverse());
  const records = page.map(({ line }) => recordOf(line, followUps, canUndo));
  if (last === undefined) return { records, more: false };
  return { records, more: true, next: String(last.seq), readTo: String(last.at) };
}

/**
 * Whether all records of a file are older than `from`. The month in the file's name decides, because a monthly file
 * never contains records of a later month.
 */
function isOver(base: string, files: readonly string[], file: number, from: string | undefined): boolean {
  const month = monthOf(base, files[file] as string) ?? monthOf(base, files[file + 1] ?? base);
  const fromMs = Date.parse(from ?? '');
  return month !== null && !Number.isNaN(fromMs) && new Date(fromMs).toISOString().slice(0, 7) > month;
}

function oldestIn(entries: readonly string[]): Line | undefined {
  for (const text of entries.toReversed()) {
    const line = headOf(text);
    if (typeof line?.seq === 'number') return line;
  }
  return undefined;
}

interface Filter {
  /** A matching line contains one string of each list. Other lines can be skipped without parsing. */
  readonly marks: readonly (readonly string[])[];
  readonly fits: (line: Line) => boolean;
  /** Whether a record's path matches. The path of a sequential znode is known only with the record's outcome. */
  readonly isWanted: (path: unknown) => boolean;
}

const markOf = (key: string, value: unknown): string => `"${key}":${JSON.stringify(value)}`;

function filterOf({ who, connection, path: typed, op, kind, from, to, of, shows }: AuditSearch): Filter {
  const path = typed?.replace(/(?<=.)\/+$/, '');
  const fromMs = from === undefined ? Number.NEGATIVE_INFINITY : Date.parse(from);
  const toMs = to === undefined ? Number.POSITIVE_INFINITY : Date.parse(to);
  const exact = Object.entries({ who, op, kind }).filter(([, value]) => value !== undefined);
  const marks = exact.map(([key, value]) => [markOf(key, value)]);
  const prefix = path?.replace(/\d{10}$/, '');
  if (prefix !== undefined) marks.push([markOf('path', prefix).slice(0, -1)]);
  if (connection !== undefined)
    marks.push([markOf('ensemble', connection), markOf('connection', connection)]);
  if (of !== undefined)
    marks.push([markOf('ensemble', of.name), ...of.labels.map((label) => markOf('connection', label))]);
  const unnamed = prefix === path ? null : `${prefix}${UNKNOWN_COUNTER}`;
  const isWanted = (each: unknown): boolean =>
    path === undefined || (typeof each === 'string' && isWithin(each, path));
  const fits = (line: Line): boolean => {
    if (exact.some(([key, value]) => line[key] !== value)) return false;
    if (connection !== undefined && line.ensemble !== connection && line.connection !== connection)
      return false;
    if (shows?.(line) === false) return false;
    if (!isWanted(line.path) && (unnamed === null || line.path !== unnamed)) return false;
    const atMs = Date.parse(String(line.madeAt ?? line.at));
    return !(atMs < fromMs || atMs > toMs);
  };
  return { marks, fits, isWanted };
}

function recordOf(
  line: Line,
  { outcomes, approvals }: FollowUps,
  canUndo: (id: string) => boolean,
): AuditRecord {
  const seq = line.seq as number;
  const job = textOf(line.job);
  const id = job ?? `w${seq}`;
  const approvedAt = approvals.get(seq);
  return {
    seq,
    at: String(line.madeAt ?? line.at),
    ...(approvedAt === undefined ? {} : { approvedAt }),
    kind: String(line.kind),
    op: String(line.op),
    who: String(line.who),
    from: String(line.from),
    connection: String(line.connection),
    ...(typeof line.ensemble === 'string' ? { ensemble: line.ensemble } : {}),
    path: outcomes.get(seq)?.path ?? textOf(line.path) ?? textOf(line.about),
    members: Array.isArray(line.members) ? line.members.filter((each) => Number.isInteger(each)) : [],
    expectsVersion: typeof line.expectsVersion === 'number' ? line.expectsVersion : null,
    oldSha256: textOf(line.oldSha256),
    newSha256: textOf(line.newSha256),
    reason: textOf(line.reason),
    ticket: textOf(line.ticket),
    job,
    undoes: textOf(line.undoes),
    outcome: outcomes.get(seq)?.outcome ?? null,
    undo: (line.kind === 'write' || line.kind === 'job') && canUndo(id) ? id : null,
  };
}

function textOf(value: unknown): string | null {
  return typeof value === 'string' ? value : null;
}
