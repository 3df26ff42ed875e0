import type { SessionAliases } from '../storage/session-aliases.ts';
import { isSession } from './node-kind.ts';

/** Fields that contain a session id in any answer or message. */
const FIELDS = new Set(['ephemeralOwner', 'owner', 'session']);
const ID = /^0x[0-9a-f]{1,16}$/;
/** A line of a stat as zkCli.sh prints it. */
const STAT_LINE = /^(ephemeralOwner = )(0x[0-9a-f]{1,16})$/;

/** Returns a replacer for JSON.stringify that replaces session ids by aliases. */
export function hideIds(aliases: SessionAliases): (field: string, value: unknown) => unknown {
  return (field, value) =>
    FIELDS.has(field) && typeof value === 'string' && ID.test(value) ? aliasOf(value, aliases) : value;
}

/** Replaces the session id in an `ephemeralOwner` line of shell output by its alias. */
export function hideIdInLine(text: string, aliases: SessionAliases): string {
  return text.replace(STAT_LINE, (_, name: string, id: string) => name + aliasOf(id, aliases));
}

/** Returns the alias for a session id. The special owner values of containers and TTL nodes stay unchanged. */
function aliasOf(text: string, aliases: SessionAliases): string {
  const id = BigInt(text);
  return isSession(id) ? aliases.of(id) : text;
}
