import { DEFAULT_REQUEST_BYTES } from '../machine/limits.ts';
import type { TrialResult } from './trial.ts';

/** A server may restart with another limit without this client noticing. */
const RESULT_TTL_MS = 60_000;
/** Shorter than a restart, because an outdated acceptance can take a member out of service. */
const ACCEPTED_TTL_MS = 1_000;
/** On a slow link, an acceptance lasts this many times as long as its trial, so that trials leave time for writes. */
const SLOW_TRIAL_FACTOR = 20;
/** Keeps a plan with many large values from waiting for an unreachable server each time. */
const UNKNOWN_TTL_MS = 3_000;

interface TrialRecord {
  readonly bytes: number;
  readonly result: TrialResult;
  readonly untilMs: number;
}

type Trial = (bytes: number) => Promise<TrialResult>;

/** One server's request limit, as far as trials have shown it. */
export class ServerLimit {
  readonly #maxBytes: number;
  readonly #acceptedTtlMs: number;
  readonly #latest = new Map<TrialResult['outcome'], TrialRecord>();
  #running: Promise<void> | null = null;

  /** @param maxBytes the largest request that the client may send */
  constructor(maxBytes: number, acceptedTtlMs = ACCEPTED_TTL_MS) {
    this.#maxBytes = maxBytes;
    this.#acceptedTtlMs = acceptedTtlMs;
  }

  /** Runs trials, one at a time, until a result covers this size. */
  async check(bytes: number, trial: Trial): Promise<TrialResult> {
    for (const [outcome, { untilMs }] of this.#latest)
      if (performance.now() > untilMs) this.#latest.delete(outcome);
    for (let round = 0; ; round += 1) {
      const known = this.#resultFor(bytes);
      if (known !== undefined) return known;
      this.#running ??= this.#learn(round < 2 ? this.#sizeFor(bytes) : bytes, trial).finally(() => {
        this.#running = null;
      });
      await this.#running;
    }
  }

  get #accepted(): number {
    return this.#latest.get('accepted')?.bytes ?? 0;
  }

  get #refused(): number {
    return this.#latest.get('refused')?.bytes ?? Infinity;
  }

  #resultFor(bytes: number): TrialResult | undefined {
    if (bytes >= this.#refused) return { outcome: 'refused' };
    return this.#latest.get(bytes <= this.#accepted ? 'accepted' : 'unknown')?.result;
  }

  /** Chooses a size whose trial is likely to settle later requests too. */
  #sizeFor(bytes: number): number {
    const isLarge = bytes > DEFAULT_REQUEST_BYTES;
    // Most servers have the default, and the smallest request above it shows that.
    if (isLarge && this.#accepted <= DEFAULT_REQUEST_BYTES) return DEFAULT_REQUEST_BYTES + 1;
    const ample = isLarge ? Math.ceil(bytes * 1.1) : Math.min(bytes * 2, DEFAULT_REQUEST_BYTES);
    return ample < Math.min(this.#refused, this.#maxBytes + 1) ? ample : bytes;
  }

  async #learn(bytes: number, trial: Trial): Promise<void> {
    const startedAtMs = performance.now();
    const result = await trial(bytes);
    const slowLinkMs = Math.min(SLOW_TRIAL_FACTOR * (performance.now() - startedAtMs), RESULT_TTL_MS);
    const ttlMs = {
      accepted: Math.max(this.#acceptedTtlMs, slowLinkMs),
      refused: RESULT_TTL_MS,
      unknown: UNKNOWN_TTL_MS,
    };
    this.#latest.set(result.outcome, { bytes, result, untilMs: performance.now() + ttlMs[result.outcome] });
  }
}
