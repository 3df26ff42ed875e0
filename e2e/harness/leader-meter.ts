import { setTimeout as delay } from 'node:timers/promises';
import type { Ensemble, EnsembleMember } from './ensemble.ts';
import { fourLetterWord } from './four-letter-word.ts';

const PACE_MS = 10;
const PATIENCE_MS = 500;
const LEADER_MS = 60_000;

/** One reply to `srvr`: when it was requested, when it arrived, and whether the member said that it is the leader. */
interface Seen {
  readonly sid: number;
  readonly askedAtMs: number;
  readonly answeredAtMs: number;
  readonly leads: boolean;
}

/** A measured leader change: `gapMs` is the time without a leader, accurate to ± `blurMs`. */
export interface Leaderless {
  readonly fromSid: number;
  readonly toSid: number;
  readonly gapMs: number;
  readonly blurMs: number;
}

/** Measures a leader change independently of the dashboard, by polling every member with `srvr`. */
export class LeaderMeter {
  readonly #seen: Seen[] = [];
  readonly #loops: Promise<void>[];
  readonly #leaders = new Set<number>();
  #running = true;

  private constructor(ensemble: Ensemble) {
    this.#loops = ensemble.members.map((member) => this.#ask(member));
  }

  /** Starts polling, and resolves once a member reports that it is the leader. */
  static async start(ensemble: Ensemble): Promise<LeaderMeter> {
    const meter = new LeaderMeter(ensemble);
    await meter.#untilSeen(1);
    return meter;
  }

  /** Waits until a different member is the leader, then stops and returns the measurement. Rejects after a minute. */
  async stop(): Promise<Leaderless> {
    try {
      await this.#untilSeen(2);
    } finally {
      this.#running = false;
      await Promise.all(this.#loops);
    }
    const seen = this.#seen.sort((a, b) => a.answeredAtMs - b.answeredAtMs);
    const first = seen.find(({ leads }) => leads) as Seen;
    const next = seen.find(({ leads, sid }) => leads && sid !== first.sid) as Seen;
    const last = seen.findLast(({ leads, sid }) => leads && sid === first.sid) ?? first;
    const missed = seen.find(({ sid, askedAtMs }) => sid === first.sid && askedAtMs > last.askedAtMs);
    const before = seen.findLast(({ sid, askedAtMs }) => sid === next.sid && askedAtMs < next.askedAtMs);
    // The old leader was certainly alive when its last answered request was sent. Do not use the time of the reply: on
    // a busy machine a reply may be read long after it was sent.
    const ended = middle(last.askedAtMs, missed?.answeredAtMs ?? last.answeredAtMs);
    const began = middle(before?.askedAtMs ?? next.askedAtMs, next.answeredAtMs);
    return {
      fromSid: first.sid,
      toSid: next.sid,
      gapMs: began.atMs - ended.atMs,
      blurMs: began.blurMs + ended.blurMs,
    };
  }

  async #untilSeen(leaders: number): Promise<void> {
    const deadline = performance.now() + LEADER_MS;
    while (this.#leaders.size < leaders) {
      if (performance.now() > deadline) throw new Error(`${this.#leaders.size} leaders in ${LEADER_MS} ms`);
      await delay(PACE_MS);
    }
  }

  async #ask({ sid, server }: EnsembleMember): Promise<void> {
    while (this.#running) {
      const askedAtMs = performance.now();
      const answer = await fourLetterWord(server.port, 'srvr', PATIENCE_MS).catch(() => '');
      const leads = /^Mode: leader$/m.test(answer);
      this.#seen.push({ sid, askedAtMs, answeredAtMs: performance.now(), leads });
      if (leads) this.#leaders.add(sid);
      await delay(PACE_MS);
    }
  }
}

function middle(earliestMs: number, latestMs: number): { readonly atMs: number; readonly blurMs: number } {
  const blurMs = (latestMs - earliestMs) / 2;
  return { atMs: earliestMs + blurMs, blurMs };
}
