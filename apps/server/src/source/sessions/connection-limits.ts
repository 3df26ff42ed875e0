import type { ConnectionLimit } from '@vivarium/contract';
import { answerPairs } from '../four-letter/answer-pairs.ts';
import type { FourLetterClient, ListReader } from '../four-letter/ask-members.ts';

/**
 * Cache time of the connection limits, ms. It can be long, because a member reads its configuration only at startup.
 */
const FRESH_MS = 600_000;
/** Cache time of the connection limits while any member has not reported its configuration, ms. */
const INCOMPLETE_MS = 60_000;

/** Reads `maxClientCnxns` from a member's configuration. 0 means no limit; null means that it is not reported. */
const LIMIT: ListReader<number | null> = {
  word: 'conf',
  text: (text) => limitOf(answerPairs('conf', text).find(([name]) => name === 'maxClientCnxns')?.[1]),
  json: (json) => limitOf(json.max_client_cnxns),
};

/**
 * Reads each member's `maxClientCnxns`. The result is cached, because every four-letter command that we send adds to
 * the member's log.
 */
export class ConnectionLimits {
  readonly #fourLetter: FourLetterClient;
  readonly #nowMs: () => number;
  /** Connection limit by member id; 0 for no limit. A member that does not answer keeps its last known limit. */
  readonly #limits = new Map<number, number>();
  #freshUntilMs = Number.NEGATIVE_INFINITY;

  constructor(fourLetter: FourLetterClient, nowMs = () => performance.now()) {
    this.#fourLetter = fourLetter;
    this.#nowMs = nowMs;
  }

  async read(): Promise<readonly ConnectionLimit[]> {
    if (this.#nowMs() >= this.#freshUntilMs) {
      const { replies, blind } = await this.#fourLetter.askAll(LIMIT);
      this.#freshUntilMs = this.#nowMs() + (blind.length === 0 ? FRESH_MS : INCOMPLETE_MS);
      for (const { member, list } of replies) this.#limits.set(member, list ?? 0);
    }
    return [...this.#limits].flatMap(([member, connections]) =>
      connections === 0 ? [] : [{ member, connections }],
    );
  }
}

function limitOf(value: unknown): number | null {
  const limit = Number(value);
  return Number.isSafeInteger(limit) && limit >= 0 ? limit : null;
}
