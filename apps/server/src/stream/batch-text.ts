import { BATCH_MS, type Change } from '@vivarium/contract';

/**
 * Cache for the newest sequence number, so that a change is serialized once, however many pages receive it.
 * Texts that lived as long as their changes would reach V8's old space, which grows far before it is collected.
 */
interface Round {
  readonly seq: number;
  readonly texts: Map<Change, string>;
  last: { readonly nowMs: number; readonly changes: readonly Change[]; readonly bytes: Buffer } | null;
}

let round: Round = { seq: -1, texts: new Map(), last: null };

function roundOf(seq: number): Round {
  if (round.seq !== seq) round = { seq, texts: new Map(), last: null };
  return round;
}

/** Returns the JSON of a change in the batch that ends at `seq`. */
export function textOf(seq: number, change: Change): string {
  const { texts } = roundOf(seq);
  const existing = texts.get(change);
  if (existing !== undefined) return existing;
  const text = JSON.stringify(change);
  texts.set(change, text);
  return text;
}

/**
 * Serializes a batch of changes for the WebSocket, as UTF-8. The format is `serverMessage` in `@vivarium/contract`.
 * Pages that get the same changes one after the other share the bytes.
 */
export function batchBytes(seq: number, nowMs: number, changes: readonly Change[]): Buffer {
  const { last } = roundOf(seq);
  const isSame =
    last !== null &&
    Math.abs(nowMs - last.nowMs) < BATCH_MS &&
    last.changes.length === changes.length &&
    last.changes.every((change, index) => change === changes[index]);
  if (isSame) return last.bytes;
  const list = changes.map((change) => textOf(seq, change)).join(',');
  const bytes = Buffer.from(`{"type":"batch","seq":${seq},"nowMs":${nowMs},"changes":[${list}]}`);
  round.last = { nowMs, changes, bytes };
  return bytes;
}
