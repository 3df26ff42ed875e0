import { sha256 } from '../../../src/storage/audit/audit-log.ts';

const FIRST = '0'.repeat(64);

/**
 * Returns `audit.jsonl` lines in the format of the released version: each record has no version field, and its hash is
 * computed over its JSON.
 */
export function releasedLines(bodies: readonly Readonly<Record<string, unknown>>[], from = 0, last = FIRST) {
  let prev = last;
  const lines = bodies.map((fields, index) => {
    const body = { seq: from + index + 1, at: '2026-11-03T02:13:00.000Z', ...fields, prev };
    prev = sha256(JSON.stringify(body));
    return `${JSON.stringify({ ...body, hash: prev })}\n`;
  });
  return { text: lines.join(''), last: prev };
}
