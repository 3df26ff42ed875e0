import { MINUTE_MS } from '@vivarium/timeline';
import { type LogTime, unwrapLine } from './log-line.ts';
import { type LogReport, MemberLog } from './member-log.ts';

/** Lines of further origins are ignored. */
const ORIGINS_MAX = 32;
/** Time zones differ by multiples of a quarter of an hour, and from UTC by at most 14 hours. */
const ZONE_STEP_MS = 15 * MINUTE_MS;
const ZONE_MAX_MS = 14 * 60 * MINUTE_MS;
/** Longest time from the writing of an entry to the change of its file. */
const WRITE_DELAY_MS = 10_000;

/** Reads the text of a log. It may interleave several members, as `docker compose logs` does. */
export class LogReader {
  readonly #logs = new Map<string, MemberLog>();
  /** How far the server's clock is ahead of UTC; null while unknown. */
  #zoneMs: number | null = null;

  /** Adds complete lines. `readAtMs` is the time for entries that have none; null if they may be old. */
  add(text: string, readAtMs: number | null): void {
    const readAt = readAtMs === null ? null : { ms: readAtMs, hasZone: true };
    for (const line of (text.match(/[^\r\n]+/g) ?? []).flatMap(unwrapLine)) {
      if (line.text === '') continue;
      if (!this.#logs.has(line.origin) && this.#logs.size < ORIGINS_MAX)
        this.#logs.set(line.origin, new MemberLog(line.origin));
      this.#logs.get(line.origin)?.add(line, readAt);
    }
  }

  /** Ends the last entries. Call it when the rest of a stack trace can no longer follow. */
  flush(): void {
    for (const log of this.#logs.values()) log.flush();
  }

  /**
   * Derives the server's time zone, which Apache's layouts do not print, from the time at which the last entry was
   * written. Has no effect if the difference is no zone, as for a file that was copied later.
   */
  lastWrittenAt(modifiedMs: number): void {
    for (const { lastTime } of this.#logs.values()) {
      if (lastTime === null || lastTime.hasZone) continue;
      const aheadMs = lastTime.ms - modifiedMs;
      const zoneMs = Math.round(aheadMs / ZONE_STEP_MS) * ZONE_STEP_MS;
      if (Math.abs(zoneMs) <= ZONE_MAX_MS && Math.abs(aheadMs - zoneMs) <= WRITE_DELAY_MS)
        this.#zoneMs = zoneMs;
    }
  }

  /** Returns one report for each origin. Times in an unknown zone are read in the zone of this machine. */
  reports(): LogReport[] {
    const toMs = ({ ms, hasZone }: LogTime): number =>
      hasZone ? ms : ms - (this.#zoneMs ?? -new Date(ms).getTimezoneOffset() * MINUTE_MS);
    return [...this.#logs.values()].map((log) => log.report(toMs));
  }
}

/** Returns what pasted lines say. */
export function readLogText(text: string): LogReport[] {
  const reader = new LogReader();
  reader.add(text, null);
  reader.flush();
  return reader.reports();
}
