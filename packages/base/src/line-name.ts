import { type Counted, counterBoundsOf } from '@vivarium/contract';

export type { Counted };

/** Parsed name of a sequential znode. */
export interface LineName {
  readonly name: string;
  /** The part of the name between the `_c_<uuid>-` marker, if any, and the number: `lock-`, `latch-`, `__READ__`, … */
  readonly prefix: string;
  readonly number: number;
  /**
   * Whether the name contains `_c_<uuid>-`. Curator and our client add this marker so that they can find their znode if
   * the reply to the create is lost.
   */
  readonly isProtected: boolean;
}

const PROTECTED = /^_c_[0-9a-f]{8}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{12}-/;
/** Matches the UUID (32 hex digits) that the Python client kazoo puts before prefixes such as `__lock__`. */
const KAZOO = /^[0-9a-f]{32}(?=__)/;

/**
 * Largest sequence number. The server formats a signed 32-bit counter as `%010d`: ten digits, or after an overflow a
 * minus sign and nine or ten digits.
 */
const NUMBER_MAX = 2_147_483_647;
/**
 * A `-` before the digits is a minus sign only at the start of the name or after `-` or `_`. Otherwise it is a hyphen
 * in the name.
 */
const BEFORE_SIGN = /(^|[-_])$/;

/**
 * Parses a sequential znode's name; null if it has no sequence number. A suffix that is too long for a sequence number,
 * such as a timestamp, does not count as one.
 */
export function lineName(name: string): LineName | null {
  // A number has at least nine digits, so this rules out most names without a search.
  const ninthLast = name.charCodeAt(name.length - 9);
  if (!(ninthLast >= 0x30 && ninthLast <= 0x39)) return null;
  const digits = /\d+$/.exec(name)?.[0] ?? '';
  const before = name.slice(0, name.length - digits.length);
  const hasSign = before.endsWith('-') && BEFORE_SIGN.test(before.slice(0, -1));
  const value = Number(digits);
  const isNegative = hasSign && (digits.length === 9 || (digits.length === 10 && value > 999_999_999));
  const isPositive = digits.length === 10 && value <= NUMBER_MAX;
  if ((!isNegative && !isPositive) || value > NUMBER_MAX + 1) return null;
  const full = isNegative ? before.slice(0, -1) : before;
  const prefix = full.replace(PROTECTED, '');
  return {
    name,
    prefix: prefix.replace(KAZOO, ''),
    number: isNegative ? -value : value,
    isProtected: prefix.length !== full.length,
  };
}

/**
 * Returns a znode's sequence counter: the number of children ever created, which its next sequential child gets. On
 * ClickHouse Keeper it returns an upper bound, so that a copy with this counter never repeats a number.
 */
export function sequenceCounterOf(stat: Counted): number {
  return counterBoundsOf(stat).most;
}

/** Returns the sequence counter to store in a snapshot, which has 32 bits for it. A negative one would be lower. */
export function storedCounterOf(stat: Counted): number {
  return Math.min(sequenceCounterOf(stat), NUMBER_MAX);
}

/**
 * Returns the names whose sequence number is below the parent's sequence counter. A server cannot have assigned a
 * higher number.
 */
export function givenBelow(parent: Counted, names: readonly LineName[]): LineName[] {
  const created = sequenceCounterOf(parent);
  // A negative sequence number means that the counter has overflowed. Valid numbers can then be higher than the
  // counter, so accept all names.
  const hasRunOver = names.some(({ number }) => number < 0);
  return names.filter(({ number }) => hasRunOver || number < created);
}

/**
 * Returns whether a participant of a read-write lock wants to read or to write; null if its znode's name does not show
 * that.
 */
export function accessOf({ prefix }: LineName): 'read' | 'write' | null {
  if (prefix === '__READ__' || prefix === '__rlock__') return 'read';
  return prefix === '__WRIT__' || prefix === '__lock__' ? 'write' : null;
}
