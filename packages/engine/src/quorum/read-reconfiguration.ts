import { ByteReader, OpCode } from '@vivarium/jute';
import { readEntry } from '../tree/txn.ts';
import type { Membership } from './membership.ts';
import { readMembership } from './read-membership.ts';

/** Offset of the lowest byte of the transaction type in a log entry's TxnHeader. */
const TYPE_AT = 31;
const VERSION = /^version=([0-9a-fA-F]{1,16})\s*$/m;

/** Returns the configuration that a transaction proposes; null for every other transaction. */
export function reconfigurationIn(entry: Uint8Array): Membership | null {
  // Check one byte first, because almost no transaction is a reconfiguration.
  if (entry[TYPE_AT] !== OpCode.reconfig) return null;
  const { body } = readEntry(new ByteReader(entry));
  return body.type === OpCode.reconfig && body.data !== null ? readConfiguration(body.data) : null;
}

/** Parses the ensemble configuration in a quorum packet or reconfig transaction. Returns null if it has no voter. */
export function readConfiguration(data: Uint8Array): Membership | null {
  const membership = readMembership(new TextDecoder().decode(data));
  return [...membership.members.values()].some(({ role }) => role === 'participant') ? membership : null;
}

/** Parses the configuration in `text` if its version is higher than `version`; otherwise returns null. */
export function laterConfiguration(text: string, version: number): Membership | null {
  const reported = VERSION.exec(text);
  if (reported === null || Number.parseInt(reported[1] ?? '0', 16) <= version) return null;
  return readConfiguration(new TextEncoder().encode(text));
}
