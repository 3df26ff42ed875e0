import { readNumber } from '@vivarium/observe';

/** One connection in the output of `cons`. A field is null if the line does not contain it. */
export interface ConnectionLine {
  readonly address: string;
  readonly session: bigint;
  readonly timeoutMs: number | null;
  readonly establishedMs: number | null;
  readonly lastOp: string | null;
  readonly received: number | null;
  readonly sent: number | null;
}

/**
 * Matches ` /127.0.0.1:50112[1](queued=0,recved=12,sent=12,sid=0x1…,lop=PING,est=1700…,to=15000,…)`. Without a session
 * the fields after `sent` are missing. ClickHouse Keeper leaves out the slash and the brackets.
 */
const LINE = /^ ?\/?(.+?)(?:\[\d+\])?\(([^)]*)\)$/;

/** Session id that ClickHouse Keeper prints for a connection without a session. */
const NOBODY = 0xffff_ffff_ffff_ffffn;

export function parseCons(text: string): ConnectionLine[] {
  const lines: ConnectionLine[] = [];
  for (const line of text.split('\n')) {
    const match = LINE.exec(line.trimEnd());
    if (match === null) continue;
    const facts = new Map<string, string>();
    for (const pair of (match[2] as string).split(',')) {
      const index = pair.indexOf('=');
      if (index > 0) facts.set(pair.slice(0, index), pair.slice(index + 1));
    }
    const session = hexOf(facts.get('sid'));
    if (session === null || session === NOBODY) continue;
    lines.push({
      address: match[1] as string,
      session,
      timeoutMs: countOf(facts.get('to')),
      establishedMs: countOf(facts.get('est')),
      lastOp: facts.get('lop') ?? null,
      received: countOf(facts.get('recved')),
      sent: countOf(facts.get('sent')),
    });
  }
  return lines;
}

/** Parses `0x…` as a session id; null if the text is not a session id. */
export function hexOf(text: string | undefined): bigint | null {
  return text !== undefined && /^0x[0-9a-f]{1,16}$/.test(text) ? BigInt(text) : null;
}

/** Parses a count; null if it is invalid, such as the -1 that some servers print for an unknown value. */
function countOf(text: string | undefined): number | null {
  const value = readNumber(text);
  return value !== null && Number.isSafeInteger(value) && value >= 0 ? value : null;
}
