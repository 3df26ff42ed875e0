import type { ConnectionLine } from './parse-cons.ts';
import type { Dump } from './parse-dump.ts';
import type { WatchSums } from './parse-watches.ts';
import type { ComingTime, PrintedTime } from './server-clock.ts';

type Json = Readonly<Record<string, unknown>>;

/** Converts the AdminServer's `connections` response to the same structure as a parsed `cons`. */
export function connectionsIn(json: Json): ConnectionLine[] {
  return [...itemsOf(json.connections), ...itemsOf(json.secure_connections)].flatMap((item) => {
    const fields = fieldsOf(item);
    const session = sessionOf(fields.session_id);
    const address = fields.remote_socket_address;
    if (session === null || typeof address !== 'string') return [];
    return [
      {
        address: address.replace(/^\//, ''),
        session,
        timeoutMs: countOf(fields.session_timeout),
        establishedMs: countOf(fields.established),
        lastOp: typeof fields.last_operation === 'string' ? fields.last_operation : null,
        received: countOf(fields.packets_received),
        sent: countOf(fields.packets_sent),
      },
    ];
  });
}

/** Parses the AdminServer's `dump`. Its expiry times count from the boot of the member's machine, not from 1970. */
export function dumpIn(json: Json): Dump {
  const expiries = new Map<bigint, PrintedTime | null>();
  const coming: ComingTime[] = [];
  for (const [key, ids] of Object.entries(fieldsOf(json.expiry_time_to_session_ids))) {
    const ms = countOf(Number(key));
    if (ms === null) continue;
    const time = { ms, zone: '' };
    coming.push({ time, withinMs: null });
    for (const id of itemsOf(ids)) {
      const session = sessionOf(id);
      if (session !== null) expiries.set(session, time);
    }
  }
  return {
    expiries,
    timeouts: new Map(),
    ephemerals: pathsBySession(json.session_id_to_ephemeral_paths),
    coming,
  };
}

/** Converts the AdminServer's `watches` response to the same structure as a parsed `wchc`. */
export function watchesIn(json: Json): Map<bigint, string[]> {
  return pathsBySession(json.session_id_to_watched_paths);
}

/** Converts the AdminServer's `watch_summary` response to the same structure as a parsed `wchs`. */
export function watchSumsIn(json: Json): WatchSums | null {
  const [sessions, paths, watches] = [json.num_connections, json.num_paths, json.num_total_watches].map(
    countOf,
  );
  return sessions == null || paths == null || watches == null ? null : { sessions, paths, watches };
}

function pathsBySession(value: unknown): Map<bigint, string[]> {
  const bySession = new Map<bigint, string[]>();
  for (const [key, paths] of Object.entries(fieldsOf(value))) {
    const session = sessionOf(key);
    if (session !== null)
      bySession.set(
        session,
        itemsOf(paths).filter((path) => typeof path === 'string'),
      );
  }
  return bySession;
}

function fieldsOf(value: unknown): Json {
  return typeof value === 'object' && value !== null ? (value as Json) : {};
}

function itemsOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

/**
 * Parses a signed decimal session id. `parseExactJson` returns short ids as numbers and long ids as strings. Returns
 * null for 0, which means no session.
 */
function sessionOf(value: unknown): bigint | null {
  const text = typeof value === 'number' ? String(value) : value;
  if (typeof text !== 'string' || !/^-?\d{1,19}$/.test(text) || text === '0') return null;
  return BigInt.asUintN(64, BigInt(text));
}

function countOf(value: unknown): number | null {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= 0 ? value : null;
}
