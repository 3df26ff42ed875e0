import { appendFileSync } from 'node:fs';
import type { FileHandle } from 'node:fs/promises';
import { createRequestBytes } from '@vivarium/client';
import {
  IMPORT_NOTES,
  type ImportFinding,
  type ImportFormat,
  JOB_ITEMS_MAX,
  PATH_BYTES_MAX,
  WRITE_BYTES_MAX,
} from '@vivarium/contract';
import { isWithin, parentOf, parentOrNull } from '@vivarium/jute';
import { checkPath, ShellError } from '@vivarium/shell';
import { badUpload, tooLarge } from '../../base/faults.ts';
import { ALWAYS_PROTECTED } from '../guard/always-protected.ts';
import { limitOfPath } from '../znodes/write-limits.ts';
import { ImportSize } from './import-size.ts';
import { aclText, dataField } from './node-line.ts';
import type { FindingCode, Findings, ParsedNode } from './parsed-node.ts';

const NOTES: readonly string[] = IMPORT_NOTES;
/** Errors that make the import skip a node, and therefore also the nodes below it. */
const UNKNOWN_NODE: ReadonlySet<FindingCode> = new Set([
  'SYNTAX',
  'FIELD',
  'BASE64',
  'ACL',
  'HIDDEN_VALUE',
  'QUOTES',
  'KEY',
  'MERGE',
  'DATA_BYTES',
]);
/** Most notes that are kept; a file may have any number of unknown fields. */
const NOTES_MAX = 100;
/** Number of characters that a finding quotes of a path or field name that is too long. */
const QUOTED_LENGTH = 200;
const PENDING_BYTES_MAX = 65_536;
/**
 * File formats that list only the nodes that have data. The root of such an import is the closest common ancestor of
 * the listed nodes, never a listed node.
 */
const LEAVES: ReadonlySet<ImportFormat> = new Set([
  'zkui',
  'json',
  'yaml',
  'properties',
  'env',
  'paths',
  'tsv',
]);

/** Location of an imported node in the temporary (scratch) file, which stores one node per line. */
export interface Slice {
  readonly path: string;
  /** Line number in the uploaded file. */
  readonly line: number;
  readonly at: number;
  readonly length: number;
}

/**
 * Receives the nodes that are parsed from an uploaded file. Checks each node, writes it to a scratch file, and
 * remembers its offset in that file.
 */
export class ImportSink implements Findings {
  format: ImportFormat = 'vivarium';
  root: string | null = null;
  origin: Findings['origin'];
  profile: Findings['profile'];
  isWhole = true;
  isPartial = false;
  readonly leftOut: Findings['leftOut'] = [];
  guessedRoot: string | undefined;
  /** Nodes by path, in the order of the file. */
  readonly slices = new Map<string, Slice>();
  readonly folders = new Set<string>();
  /**
   * Errors for entries that cannot be imported. At most `JOB_ITEMS_MAX` are stored; `unreadable` counts all of them.
   */
  readonly failures: ImportFinding[] = [];
  unreadable = 0;
  readonly size = new ImportSize();
  readonly #notes = new Map<string, ImportFinding>();
  /** Paths of the znodes whose entries in the uploaded file could not be read. */
  readonly #unknown = new Set<string>();
  readonly #scratch: FileHandle;
  readonly requestBytesMax: number;
  #pending = '';
  #at = 0;
  #flushedAt = 0;

  constructor(scratch: FileHandle, requestBytesMax = WRITE_BYTES_MAX) {
    this.requestBytesMax = requestBytesMax;
    this.#scratch = scratch;
  }

  get notes(): ImportFinding[] {
    return [...this.#notes.values()];
  }

  node(node: ParsedNode, line: number): boolean {
    const { path, data, acl, kind, kindKnown, ttlMs } = node;
    if (!this.#accepts(path, line)) return false;
    const dataBytes = data?.length ?? 0;
    const isRepeated = this.slices.has(path);
    // Writing either entry could replace the value that the user meant. An export or an archive lists its failures instead.
    if (isRepeated && line > 0 && this.format !== 'vivarium') throw badUpload('REPEATED', { line });
    if (isRepeated || createRequestBytes(path, dataBytes, acl ?? undefined) > this.requestBytesMax) {
      this.found(isRepeated ? 'REPEATED' : 'DATA_BYTES', line, path);
      return false;
    }
    this.size.add(path, dataBytes);
    const value = dataField(data);
    const fields = {
      path,
      text: value.text,
      base64: value.base64,
      acl: acl?.map(aclText),
      kind: kindKnown || kind !== 'persistent' ? kind : undefined,
      ttlMs: ttlMs ?? undefined,
      counter: node.counter || undefined,
    };
    const json = JSON.stringify(fields);
    const length = Buffer.byteLength(json);
    this.slices.set(path, { path, line, at: this.#at, length });
    this.#pending += json;
    this.#at += length;
    if (this.#at - this.#flushedAt > PENDING_BYTES_MAX) this.flush();
    return true;
  }

  folder(path: string, line: number): void {
    if (path === '/' || this.folders.has(path) || !this.#accepts(path, line)) return;
    this.size.add(path);
    this.folders.add(path);
  }

  found(code: FindingCode, line: number, subject: string | null = null, node = subject): void {
    const about = subject === null ? null : shortened(subject);
    if (!NOTES.includes(code)) {
      this.unreadable += 1;
      if (node !== null && UNKNOWN_NODE.has(code)) this.#unknown.add(node);
      if (this.failures.length < JOB_ITEMS_MAX) this.failures.push({ code, line, about, times: 1 });
      return;
    }
    const key = code === 'UNKNOWN_FIELD' ? `${code} ${about}` : code;
    const before = this.#notes.get(key);
    if (before === undefined && key !== code && this.#notes.size >= NOTES_MAX) return;
    this.#notes.set(
      key,
      before === undefined ? { code, line, about, times: 1 } : { ...before, times: before.times + 1 },
    );
  }

  /** Whether the file has names instead of paths. */
  get isRelative(): boolean {
    return this.root === '/' && LEAVES.has(this.format);
  }

  /** Whether `top` follows only from which znodes the file happens to have. */
  get isTopDerived(): boolean {
    return this.root === null && LEAVES.has(this.format);
  }

  /** Appends the buffered nodes to the scratch file. */
  flush(): void {
    appendFileSync(this.#scratch.fd, this.#pending);
    this.#pending = '';
    this.#flushedAt = this.#at;
  }

  /**
   * Drops the descendants of nodes that could not be parsed. Otherwise the import would create those nodes as parents,
   * without their data and ACL.
   */
  settle(): void {
    if (this.#unknown.size === 0) return;
    for (const { path, line } of this.slices.values()) {
      if (!this.#isWithinUnknown(parentOrNull(path))) continue;
      this.slices.delete(path);
      this.found('PARENT', line, path);
    }
    for (const path of this.folders) if (this.#isWithinUnknown(path)) this.folders.delete(path);
  }

  #isWithinUnknown(path: string | null): boolean {
    for (let up = path; up !== null; up = parentOrNull(up)) if (this.#unknown.has(up)) return true;
    return false;
  }

  /** Returns the common root of all nodes in the file. An import may map this root to another path. */
  top(): string {
    if (this.root !== null) return this.root;
    let top: string | null = null;
    for (const path of [...this.slices.keys(), ...this.folders]) {
      const own: string = LEAVES.has(this.format) ? parentOf(path) : path;
      top ??= own;
      while (!isWithin(own, top)) top = parentOf(top);
    }
    return top ?? '/';
  }

  #accepts(path: string, line: number): boolean {
    const limit = limitOfPath(path);
    if (limit === 'PATH_DEPTH') throw tooLarge(limit);
    const isSystems = isWithin(path, ALWAYS_PROTECTED) && !isWithin(this.root ?? '/', ALWAYS_PROTECTED);
    if (limit !== null) this.found(limit, line, path);
    else if (!isPath(path)) this.found('PATH', line, path);
    else if (!isWithin(path, this.root ?? '/')) this.found('OUTSIDE_ROOT', line, path);
    else if (isSystems) this.found('SYSTEM_NODES', line, path);
    else return true;
    return false;
  }
}

function shortened(text: string): string {
  return Buffer.byteLength(text) > PATH_BYTES_MAX ? `${text.slice(0, QUOTED_LENGTH)}…` : text;
}

export function isPath(path: string): boolean {
  try {
    checkPath(path);
    return true;
  } catch (error) {
    if (!(error instanceof ShellError)) throw error;
    return false;
  }
}
