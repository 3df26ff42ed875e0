import type { MemberOutage } from '@vivarium/contract';
import type { LoggedEvent } from '../../store/event-log.ts';

/** A shorter interruption is part of an election or of a shutdown, ms. */
const LEAST_MS = 3_000;

/**
 * Finds the periods in which a member stopped serving but kept responding, as a follower does that has lost its leader.
 * Such a member is never logged as down, so they come from its logged states.
 */
export class NotServingReader {
  readonly #kept: number;
  readonly #serving = new Set<string>();
  #outages: readonly MemberOutage[] = [];

  constructor(kept: number) {
    this.#kept = kept;
  }

  get outages(): readonly MemberOutage[] {
    return this.#outages;
  }

  add(event: LoggedEvent): void {
    if (event.kind === 'statesEnd') {
      for (const { name } of this.#outages) this.#end(name, event.atMs, false);
      this.#serving.clear();
    }
    if (event.kind !== 'state') return;
    const { name, state, reason, atMs } = event;
    if (state !== 'notServing') this.#end(name, atMs, state === 'serving');
    else if (this.#serving.has(name) && reason !== undefined) {
      const condition = { state, reason, sinceMs: atMs };
      const outage = { name, sinceMs: atMs, condition, untilMs: null, awayMs: null };
      this.#outages = [...this.#outages, outage].slice(-this.#kept);
    }
    if (state === 'serving') this.#serving.add(name);
    else this.#serving.delete(name);
  }

  #end(name: string, untilMs: number, isBack: boolean): void {
    this.#outages = this.#outages.flatMap((outage) => {
      if (outage.name !== name || outage.untilMs !== null) return outage;
      const awayMs = untilMs - outage.sinceMs;
      return awayMs < LEAST_MS ? [] : { ...outage, untilMs, awayMs: isBack ? awayMs : null };
    });
  }
}
