import { i32At } from '@vivarium/engine';
import { OpCode, TXN_HEADER_BYTES } from '@vivarium/jute';
import { numberAt } from './file-window.ts';
import type { TxnMark } from './scan-types.ts';

/** A number stands for that many bytes. `parented` is a path that Apache splits at its last slash. */
type Field = number | 'path' | 'parented' | 'buffer' | 'acls' | 'paths' | 'operations';

const CREATE: readonly Field[] = ['parented', 'buffer', 'acls'];
/** The fields of each transaction. Source: Apache's SerializeUtils.deserializeTxn. */
const SHAPES = new Map<number, readonly Field[]>([
  [OpCode.createSession, [4]],
  [OpCode.closeSession, ['paths']],
  // Logs before 3.4 lack the last four bytes of a create.
  [OpCode.create, [...CREATE, 1]],
  [OpCode.create2, [...CREATE, 5]],
  [OpCode.createContainer, [...CREATE, 4]],
  [OpCode.createTTL, [...CREATE, 12]],
  [OpCode.delete, ['parented']],
  [OpCode.deleteContainer, ['parented']],
  [OpCode.setData, ['path', 'buffer', 4]],
  [OpCode.reconfig, ['path', 'buffer', 4]],
  [OpCode.setACL, ['path', 'acls', 4]],
  [OpCode.error, [4]],
  [OpCode.multi, ['operations']],
]);
export const TYPE_OFFSET = 28;
export const ZXID_OFFSET = 12;
const TIME_OFFSET = 20;
const SLASH = 0x2f;

type Fault = 'short' | 'malformed';

export function isTxnType(type: number): boolean {
  return SHAPES.has(type);
}

/** Reads the header of the entry at `at`. */
export function markAt(bytes: Uint8Array, at: number): TxnMark {
  return {
    zxid: numberAt(bytes, at + ZXID_OFFSET),
    timeMs: numberAt(bytes, at + TIME_OFFSET),
    type: i32At(bytes, at + TYPE_OFFSET),
  };
}

/**
 * Walks through a transaction as Apache parses it, without decoding it. A record can have a right checksum and still be
 * damaged, because `zkTxnLogToolkit.sh -r` recomputes checksums.
 */
export class TxnShape {
  readonly #limit: number;
  #bytes: Uint8Array = new Uint8Array(0);
  #at = 0;
  #end = 0;
  #hasBadPath = false;

  constructor(limit: number) {
    this.#limit = limit;
  }

  /** Returns the fault of the entry in this range of bytes; null if it has none. */
  faultOf(bytes: Uint8Array, start: number, end: number): Fault | 'path' | null {
    if (end - start < TXN_HEADER_BYTES) return 'short';
    const type = i32At(bytes, start + TYPE_OFFSET);
    this.#bytes = bytes;
    this.#at = start + TXN_HEADER_BYTES;
    this.#end = end;
    this.#hasBadPath = false;
    const fault = this.#fields(type);
    // Before 3.6, closeSession had no fields.
    if (fault === 'short' && type === OpCode.closeSession) return null;
    return fault ?? (this.#hasBadPath ? 'path' : null);
  }

  #fields(type: number): Fault | null {
    const shape = SHAPES.get(type);
    if (shape === undefined) return 'malformed';
    for (const field of shape) {
      const fault = this.#field(field);
      if (fault !== null) return fault;
    }
    return null;
  }

  #field(field: Field): Fault | null {
    if (typeof field === 'number') return this.#skip(field);
    if (this.#skip(4) !== null) return 'short';
    const count = i32At(this.#bytes, this.#at - 4);
    if (field === 'operations') return this.#operations(count);
    if (field === 'acls' || field === 'paths') return this.#list(field, count);
    if (count < -1 || count > this.#limit) return 'malformed';
    const start = this.#at;
    if (this.#skip(Math.max(0, count)) !== null) return 'short';
    if (field === 'path' && count === -1) this.#hasBadPath = true;
    if (field === 'parented' && (count < 1 || this.#bytes[start] !== SLASH))
      this.#hasBadPath ||= !this.#bytes.subarray(start, this.#at).includes(SLASH);
    return null;
  }

  #list(field: 'acls' | 'paths', count: number): Fault | null {
    for (let i = 0; i < count; i++) {
      const fault =
        field === 'paths'
          ? this.#field('parented')
          : (this.#skip(4) ?? this.#field('buffer') ?? this.#field('buffer'));
      if (fault !== null) return fault;
    }
    return null;
  }

  /** Apache parses the operations of a multi only when it applies them, and silently stops at one that it cannot parse. */
  #operations(count: number): Fault | null {
    const end = this.#end;
    let isApplied = true;
    let hasFailed = false;
    let hasBadPath = false;
    for (let i = 0; i < count; i++) {
      const start = this.#at;
      const fault = this.#skip(4) ?? this.#field('buffer');
      if (fault !== null) return fault;
      const [type, next] = [i32At(this.#bytes, start), this.#at];
      hasFailed ||= type === OpCode.error;
      if (type === OpCode.check || !isApplied) continue;
      this.#at = start + 8;
      this.#end = next;
      isApplied = type !== OpCode.multi && this.#fields(type) === null;
      hasBadPath ||= isApplied && this.#hasBadPath;
      this.#at = next;
      this.#end = end;
    }
    this.#hasBadPath = hasBadPath && !hasFailed;
    return null;
  }

  #skip(count: number): Fault | null {
    if (this.#at + count > this.#end) return 'short';
    this.#at += count;
    return null;
  }
}
