import type { MemberAddress, Membership } from '../membership.ts';
import { readMembership } from '../read-membership.ts';

/** The part of a server line that must be equal on all members. */
type ServerLine = Pick<MemberAddress, 'host' | 'quorumPort' | 'electionPort' | 'role'>;

export interface LineDifference {
  readonly sid: number;
  readonly theirs: string | null;
  readonly ours: string | null;
}

const EVERYWHERE: ReadonlySet<string> = new Set(['0.0.0.0', '::', '0:0:0:0:0:0:0:0']);

/**
 * Returns the first difference between our `server.N` lines and those in another member's configuration text. Null if
 * the lines agree or the text has no such lines. Ignores client addresses, which may differ.
 */
export function firstDifference({ members }: Membership, text: string): LineDifference | null {
  const theirs = readMembership(text).members;
  if (theirs.size === 0) return null;
  const sids = [...new Set([...members.keys(), ...theirs.keys()])].sort((a, b) => a - b);
  for (const sid of sids) {
    const [one, other] = [theirs.get(sid) ?? null, members.get(sid) ?? null];
    if (one !== null && other !== null && isSame(one, other)) continue;
    return { sid, theirs: lineText(one), ours: lineText(other) };
  }
  return null;
}

function isSame(one: ServerLine, other: ServerLine): boolean {
  return (
    one.role === other.role &&
    one.quorumPort === other.quorumPort &&
    one.electionPort === other.electionPort &&
    mayBeSameHost(one.host, other.host)
  );
}

/**
 * False only if two host strings clearly name different machines. Lenient, because a machine can have several names and
 * may use a wildcard address for itself.
 */
function mayBeSameHost(one: string, other: string): boolean {
  if (one === other || EVERYWHERE.has(one) || EVERYWHERE.has(other)) return true;
  if (isAddress(one) !== isAddress(other)) return true;
  return !isAddress(one) && (one.startsWith(`${other}.`) || other.startsWith(`${one}.`));
}

function isAddress(host: string): boolean {
  return host.includes(':') || /^\d+\.\d+\.\d+\.\d+$/.test(host);
}

function lineText(line: ServerLine | null): string | null {
  if (line === null) return null;
  const host = line.host.includes(':') ? `[${line.host}]` : line.host;
  return `${host}:${line.quorumPort}:${line.electionPort}:${line.role}`;
}
