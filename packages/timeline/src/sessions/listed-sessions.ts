import { HOUR_MS } from '../model/time-units.ts';
import { TICK_MS } from '../model/waiting-times.ts';
import type { EndedSession, SessionEnd, SessionEvidence } from './session-end.ts';
import { DUMP_CLOCK_MS, SLOW_REPLY_MS } from './session-times.ts';
import { hasMissedHeartbeat } from './silence.ts';

/** The members' answers to `cons`. */
export interface ConnectionsReading {
  /** When the first and the last answer arrived. */
  readonly fromMs: number;
  readonly atMs: number;
  readonly connections: readonly { session: bigint; host: string; timeoutMs: number | null }[];
  /** Changes with each election, because that restarts all timeouts. Null unless every member has answered. */
  readonly term: string | null;
}

/** A leader's answer to `dump`, with the deadlines by our clock. */
export interface DumpReading {
  readonly atMs: number;
  readonly deadlines: ReadonlyMap<bigint, number | null>;
  readonly ephemerals: ReadonlyMap<bigint, readonly unknown[]>;
  readonly timeouts: ReadonlyMap<bigint, number>;
}

export type Departure = EndedSession & Pick<SessionEnd, 'fromMs' | 'atMs' | 'evidence'>;

interface Sighting {
  host: string | null;
  timeoutMs: number | null;
  ephemerals: number | null;
  seenMs: number;
  /** When `cons` last listed it. */
  connectedMs: number | null;
  /** Since when all answers to `cons` within one term have lacked it. */
  missingMs: number | null;
  /** Its entry in the latest `dump` that had one. */
  dumped: { readonly expiresMs: number | null; readonly atMs: number } | null;
  /** Set if only `cons` has listed it, and a later `dump` has not. */
  isUndumped: boolean;
}

/** The part of a sighting that still holds after a restart. */
export type RestoredSighting = Pick<Sighting, 'host' | 'timeoutMs' | 'ephemerals' | 'seenMs' | 'dumped'>;

/** Follows the sessions that the members list, and finds those that have ended. */
export class ListedSessions {
  readonly #sightings = new Map<bigint, Sighting>();
  #term: string | null = null;
  /** Until when the leader may have been unable to commit; infinity while that lasts. */
  #blockedMs = Number.NEGATIVE_INFINITY;

  get(session: bigint): Readonly<Sighting> | undefined {
    return this.#sightings.get(session);
  }

  /** Returns the longest timeout among the sessions that `isIgnored` leaves; null if none is known. */
  longestTimeoutMs(isIgnored: (session: bigint, timeoutMs: number) => boolean): number | null {
    let longestMs = 0;
    for (const [session, { timeoutMs }] of this.#sightings)
      if (timeoutMs !== null && timeoutMs > longestMs && !isIgnored(session, timeoutMs))
        longestMs = timeoutMs;
    return longestMs || null;
  }

  open(session: bigint, host: string | null, timeoutMs: number, atMs: number): void {
    const sighting = this.#see(session, atMs);
    sighting.host = host ?? sighting.host;
    sighting.timeoutMs = timeoutMs;
  }

  restore(session: bigint, sighting: RestoredSighting): void {
    Object.assign(this.#see(session, sighting.seenMs), sighting);
  }

  readWritability(isWritable: boolean, atMs: number): void {
    this.#blockedMs = isWritable ? Math.min(this.#blockedMs, atMs) : Number.POSITIVE_INFINITY;
  }

  setClockBack(byMs: number): void {
    this.#blockedMs -= byMs;
    for (const sighting of this.#sightings.values()) {
      const { connectedMs, missingMs, dumped } = sighting;
      sighting.seenMs -= byMs;
      sighting.connectedMs = connectedMs && connectedMs - byMs;
      sighting.missingMs = missingMs && missingMs - byMs;
      sighting.dumped = dumped && {
        expiresMs: dumped.expiresMs && dumped.expiresMs - byMs,
        atMs: dumped.atMs - byMs,
      };
    }
  }

  /** A missing connection alone proves nothing, because clients move between members. */
  readConnections({ fromMs, atMs, connections, term }: ConnectionsReading): Departure[] {
    const listed = new Set<bigint>();
    for (const { session, host, timeoutMs } of connections) {
      const sighting = this.#see(session, fromMs);
      Object.assign(sighting, { host, timeoutMs: timeoutMs ?? sighting.timeoutMs, connectedMs: fromMs });
      listed.add(session);
    }
    const isSameTerm = term === this.#term;
    this.#term = term;
    const departures: Departure[] = [];
    for (const [session, sighting] of this.#sightings) {
      if (!isSameTerm) sighting.missingMs = null;
      // Nothing proves such an end while a member's answer is missing, and short sessions would pile up.
      if (term === null && sighting.dumped === null && fromMs - sighting.seenMs > HOUR_MS)
        this.#sightings.delete(session);
      if (term === null || sighting.connectedMs === null || listed.has(session)) continue;
      sighting.missingMs ??= atMs;
      const longestMs = (sighting.timeoutMs ?? Number.POSITIVE_INFINITY) + TICK_MS + SLOW_REPLY_MS;
      if (sighting.isUndumped) departures.push(this.remove(session, 'dump', atMs));
      else if (fromMs - sighting.missingMs > longestMs) departures.push(this.remove(session, 'cons', atMs));
    }
    return departures;
  }

  readDump({ atMs, deadlines, ephemerals, timeouts }: DumpReading): Departure[] {
    for (const [session, expiresMs] of deadlines) {
      const sighting = this.#see(session, atMs);
      sighting.dumped = { expiresMs, atMs };
      sighting.ephemerals = ephemerals.get(session)?.length ?? 0;
      sighting.timeoutMs ??= timeouts.get(session) ?? null;
    }
    const departures: Departure[] = [];
    for (const [session, sighting] of this.#sightings) {
      if (deadlines.has(session)) continue;
      // The leader lists no local session, and none that was opened while its answer was on the way.
      const isPossiblyUnlisted = sighting.dumped === null;
      if (isPossiblyUnlisted && sighting.seenMs > atMs - SLOW_REPLY_MS) continue;
      if (isPossiblyUnlisted && sighting.connectedMs !== null && sighting.missingMs === null)
        sighting.isUndumped = true;
      else departures.push(this.remove(session, 'dump', atMs));
    }
    return departures;
  }

  /** Forgets a session that `source` shows to be gone at `atMs`, and returns what was known about it. */
  remove(session: bigint, source: SessionEvidence, atMs: number): Departure {
    const sighting = this.#sightings.get(session) ?? this.#see(session, atMs);
    this.#sightings.delete(session);
    const { host, timeoutMs, ephemerals, seenMs } = sighting;
    const fromMs = Math.min(seenMs, atMs) - SLOW_REPLY_MS;
    return {
      session,
      host,
      timeoutMs,
      ephemerals,
      fromMs,
      atMs,
      evidence: [source, ...signsOf(sighting, atMs, this.#blockedMs)],
    };
  }

  #see(session: bigint, atMs: number): Sighting {
    const sighting = this.#sightings.get(session) ?? {
      ...{ host: null, timeoutMs: null, ephemerals: null, connectedMs: null, dumped: null },
      ...{ seenMs: atMs, missingMs: null, isUndumped: false },
    };
    this.#sightings.set(
      session,
      Object.assign(sighting, { seenMs: atMs, missingMs: null, isUndumped: false }),
    );
    return sighting;
  }
}

function signsOf(sighting: Sighting, goneMs: number, blockedMs: number): SessionEvidence[] {
  const { dumped, timeoutMs, connectedMs, seenMs } = sighting;
  if (dumped?.expiresMs == null || dumped.expiresMs > goneMs + DUMP_CLOCK_MS) return [];
  const { expiresMs, atMs } = dumped;
  const wasRenewed = seenMs > expiresMs + DUMP_CLOCK_MS + SLOW_REPLY_MS;
  // A `cons` after the dump proves no longer silence, because a heartbeat may have arrived in between.
  const wasSilent =
    connectedMs !== null && hasMissedHeartbeat({ expiresMs, timeoutMs }, Math.min(connectedMs, atMs));
  // A client that waits for its close to be committed is silent too, and an election restarts its timeout.
  const wasBlocked = blockedMs >= atMs - SLOW_REPLY_MS;
  return wasSilent && !wasRenewed && !wasBlocked ? ['deadline', 'silence'] : ['deadline'];
}
