import { hash } from 'node:crypto';
import { parseObject } from '@vivarium/base';
import { SEAL_MARK, WRITE_START } from './write-batch.ts';

/** Value of `prev` in the first record of the hash chain. */
export const FIRST_HASH = '0'.repeat(64);

/** Length of the suffix `,"prev":"…","hash":"…"}` that ends every audit record. */
const END_BYTES = 149;
/** Length of the suffix `,"hash":"…"}`. The hash is computed with this suffix replaced by `}`. */
const HASH_BYTES = 75;
const EXACT_FROM_VERSION = 3;
const SEAL_BYTES = Buffer.from(SEAL_MARK);
const BRACE = 0x7d;
const NEWLINE = 0x0a;

export interface ChainLink {
  readonly seq: number;
  readonly hash: string;
  /** Format version; missing in version 1. */
  readonly v?: unknown;
  /** Set in the seal of a batch of writes. */
  readonly writes?: unknown;
  readonly writesSha256?: unknown;
}

/** Parses a line for its sequence number and hash; null if the line is not an audit record. */
export function parseChainLink(line: string): ChainLink | null {
  const record: Partial<ChainLink> | null = line.startsWith(WRITE_START) ? null : parseObject(line);
  return typeof record?.seq === 'number' && typeof record.hash === 'string' ? (record as ChainLink) : null;
}

/**
 * Verifies the hash chain line by line. A line that a crash cut off does not break the chain, because the next record
 * links to the last complete record. If somebody makes a complete record unreadable, the next record's link does not
 * match, and the chain is broken.
 */
export class ChainCheck {
  lines = 0;
  firstBrokenLine: number | null = null;
  lastHash = FIRST_HASH;
  /** Number of the first unparsable line after the last parsed record; null if there is no such line. */
  #tornLine: number | null = null;
  /** The lines since the last record. Its successor may seal them. */
  #unsealed: string[] = [];
  #torn = 0;
  /** Hash of a record that the log must contain; null once that record was seen. */
  awaited: string | null;

  constructor(awaited = FIRST_HASH) {
    this.awaited = awaited === FIRST_HASH ? null : awaited;
  }

  /** Number of lines that are neither records nor sealed by one. */
  get torn(): number {
    return this.#torn + this.#unsealed.length;
  }

  /** Verifies each line in `bytes`. The buffer must hold whole lines, but the last line feed may be missing. */
  addAll(bytes: Buffer): void {
    for (let from = 0; from < bytes.length;) {
      const end = bytes.indexOf(NEWLINE, from);
      const to = end === -1 ? bytes.length : end;
      if (to > from && !this.#follows(bytes.subarray(from, to))) this.add(bytes.toString('utf8', from, to));
      from = to + 1;
    }
  }

  add(line: string): void {
    if (line === '') return;
    this.lines += 1;
    const record = parseChainLink(line) as (ChainLink & { readonly prev?: string }) | null;
    if (record === null) {
      this.#unsealed.push(`${line}\n`);
      if (line.startsWith(WRITE_START)) return;
      this.#tornLine ??= this.lines;
      // A crash leaves no complete object, and readers would take this one for a record.
      if (parseObject(line) !== null) this.firstBrokenLine ??= this.lines;
      return;
    }
    this.#checkSeal(record);
    const { hash: own, ...body } = record;
    if (body.prev !== this.lastHash) this.firstBrokenLine ??= this.#tornLine ?? this.lines;
    // Readers find seals and their outcomes by their text, so an equivalent spelling is a change too.
    const isExact = Number(body.v) >= EXACT_FROM_VERSION;
    const text = JSON.stringify(body);
    if (hash('sha256', text) !== own || (isExact && line !== `${text.slice(0, -1)},"hash":"${own}"}`))
      this.firstBrokenLine ??= this.lines;
    this.#advance(own);
  }

  /** Counts the lines since the last record as torn. Call it at the end of a file, because no batch spans two files. */
  dropUnsealed(): void {
    this.#torn += this.#unsealed.length;
    this.#unsealed = [];
  }

  /** Checks the lines that a record seals, whatever they contain. Any others before it are the remains of a crash. */
  #checkSeal({ writes, writesSha256 }: ChainLink): void {
    const sealed = typeof writes === 'number' ? this.#unsealed.splice(-writes) : null;
    this.dropUnsealed();
    if (sealed !== null && hash('sha256', sealed.join('')) !== writesSha256)
      this.firstBrokenLine ??= this.lines - sealed.length;
  }

  #advance(own: string): void {
    this.#tornLine = null;
    this.lastHash = own;
    if (own === this.awaited) this.awaited = null;
  }

  /** Fast path: verifies a record's hashes without parsing its JSON. On false, fall back to `add`. */
  #follows(line: Buffer): boolean {
    if (this.#unsealed.length > 0 || line.includes(SEAL_BYTES)) return false;
    const end = line.toString('latin1', line.length - END_BYTES);
    if (!end.startsWith(`,"prev":"${this.lastHash}","hash":"`) || !end.endsWith('"}')) return false;
    const own = end.slice(-66, -2);
    const closes = line.length - HASH_BYTES;
    const comma = line[closes] as number;
    line[closes] = BRACE;
    const isRight = hash('sha256', line.subarray(0, closes + 1)) === own;
    line[closes] = comma;
    if (!isRight) return false;
    this.lines += 1;
    this.#advance(own);
    return true;
  }
}

/** Returns the number of the first line that breaks the chain, or null if it is intact. */
export function firstBrokenLine(text: string): number | null {
  const check = new ChainCheck();
  for (const line of text.split('\n')) check.add(line);
  return check.firstBrokenLine;
}
