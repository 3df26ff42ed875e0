import type { LaneFigures, MemberStatus, MonitorFigures } from '@vivarium/timeline';
import type { Clock } from './clock.ts';
import type { Answer } from './four-letter-word.ts';
import { electionBetween, monitorFigures } from './monitor-figures.ts';
import { parseMntr, readNumber, wholeNumber } from './parse-key-values.ts';
import { hasFallen, showsStart, type UptimeReading } from './process-start.ts';

/**
 * Minimum time between updates of the `mntr` metrics. It limits memory use, because the event history retains each
 * distinct reading.
 */
const METRICS_TTL_MS = 4_000;

/** Parts of a member's status that `srvr` does not contain. */
type Values = Pick<MemberStatus, 'sessions' | 'uptimeMs' | 'figures'>;

/** Holds what one member last answered to `mntr`. */
export class MonitorReading {
  answer: Answer | null = null;
  readAtMs = 0;
  #values: Values = {};
  /** The figures to compare the next ones with; null if the member may have restarted since. */
  #baseline: MonitorFigures | null = null;
  #epoch: number | null = null;
  /** The latest figures with an uptime, of whichever process. */
  #latest: MonitorFigures | null = null;

  /** Stores an answer. Returns what the member measured in its election, if it had one since the previous answer. */
  accept(answer: Answer, askedAtMs: number, clock: Clock): LaneFigures | null {
    const nowMs = clock.nowMs();
    const { figures: retained } = this.#values;
    this.answer = answer;
    this.#values = {};
    if (answer.outcome !== 'text') return null;
    const values = parseMntr(answer.text);
    const global = wholeNumber(values, 'zk_global_sessions');
    const uptimeMs = Math.floor(readNumber(values.get('zk_uptime')) ?? Number.NaN);
    const read = monitorFigures(values, nowMs);
    const figures =
      uptimeMs >= 0 ? this.#withStart({ figures: read, uptimeMs, askedAtMs }, clock.wallMs()) : read;
    this.readAtMs = nowMs;
    this.#values = {
      figures: retained !== undefined && nowMs - retained.atMs < METRICS_TTL_MS ? retained : figures,
      ...(global === null ? {} : { sessions: global + (wholeNumber(values, 'zk_local_sessions') ?? 0) }),
      ...(uptimeMs >= 0 ? { uptimeMs } : {}),
    };
    const baseline = this.#baseline;
    this.#baseline = figures;
    return baseline === null || hasFallen(baseline, figures) ? null : electionBetween(baseline, figures);
  }

  #withStart(reading: UptimeReading, wallMs: number): MonitorFigures {
    const { figures, uptimeMs } = reading;
    const startedMs = showsStart(this.#latest, reading) ? wallMs - uptimeMs : this.#latest?.startedMs;
    this.#latest = startedMs === undefined ? figures : { ...figures, startedMs };
    return this.#latest;
  }

  valuesAt(nowMs: number): Values {
    const { uptimeMs } = this.#values;
    if (uptimeMs === undefined) return this.#values;
    return { ...this.#values, uptimeMs: Math.floor(uptimeMs + nowMs - this.readAtMs) };
  }

  /** Call after each poll with the ensemble's epoch. A new one may be the only sign of a restart between two polls. */
  noteEpoch(epoch: number, mayHaveRestarted: boolean): void {
    if (mayHaveRestarted && epoch !== (this.#epoch ?? epoch)) this.#baseline = null;
    this.#epoch = epoch;
  }

  /** Call after a time in which the member was not watched. Its figures stay valid, but are not compared. */
  dropBaseline(): void {
    this.#baseline = null;
  }

  /** Call when the next answer may come from another process. */
  forget(): void {
    this.#values = {};
    this.#baseline = null;
  }
}
