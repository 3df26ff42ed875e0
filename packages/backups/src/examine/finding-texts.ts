import type { Problem, TxnMark } from '@vivarium/host';
import { counterOf, epochOf, hex64, OpCode, type Zxid } from '@vivarium/jute';

export type MissingRange = NonNullable<Problem['missing']>;

/** Formats a time: "2026-03-01 02:13:07 UTC". A damaged record can have any value. */
export function clock(ms: number): string {
  const date = new Date(ms);
  return Number.isNaN(date.getTime())
    ? '?'
    : date
        .toISOString()
        .replace('T', ' ')
        .replace(/\.\d+Z/, ' UTC');
}

export function opOf({ type }: TxnMark): string {
  return Object.entries(OpCode).find(([, code]) => code === type)?.[0] ?? String(type);
}

/** Returns the number of missing transactions; null if they span a change of epoch. */
export function countOf({ after, upTo }: MissingRange): number | null {
  if (after === 0 && epochOf(upTo as Zxid) === 1) return counterOf(upTo as Zxid);
  return epochOf(after as Zxid) === epochOf(upTo as Zxid) ? upTo - after : null;
}

export const hex = (zxid: number): string => hex64(zxid);
