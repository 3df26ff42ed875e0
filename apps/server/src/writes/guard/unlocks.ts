import { UNLOCKED_MS } from '@vivarium/contract';
import { idOf, type Principal } from '../../base/principal.ts';

/** Interval at which running unlocks are compared with the clocks, and the difference that is ignored, ms. */
const CHECK_MS = 1_000;

/** The user behind a request; undefined if Vivarium itself is acting. */
export type Requester = Principal | undefined;

export interface UnlockGrant {
  readonly untilMs: number;
  readonly reason: string;
  readonly ticket: string;
}

interface ActiveUnlock {
  unlock: UnlockGrant;
  /** End by the monotonic clock. */
  readonly untilAtMs: number;
  readonly timer: ReturnType<typeof setInterval>;
}

export interface UnlocksOptions {
  /** Whether unlocking writes applies only to the user who unlocked them. If false, it applies to all users. */
  readonly isPersonal: () => boolean;
  readonly wallMs: () => number;
  /** Called when an unlock expires, or when its end has moved because the clock was set back. */
  readonly onChange: () => void;
}

/**
 * Tracks who has temporarily unlocked writes to a write-locked ensemble, and until when. An unlock ends by whichever
 * clock is first: the wall clock may be set back, and the monotonic clock stands still while the machine sleeps.
 */
export class UnlockTracker {
  readonly #options: UnlocksOptions;
  readonly #byId = new Map<string, ActiveUnlock>();

  constructor(options: UnlocksOptions) {
    this.#options = options;
  }

  of(caller: Requester): UnlockGrant | null {
    const unlock = this.#byId.get(this.#keyOf(caller));
    return unlock === undefined ? null : this.#current(unlock);
  }

  /** Unlocks from now on, by default for 15 minutes. */
  begin(caller: Requester, reason: string, ticket: string, forMs: number = UNLOCKED_MS): void {
    this.end(caller);
    const key = this.#keyOf(caller);
    const running: ActiveUnlock = {
      unlock: { untilMs: this.#options.wallMs() + forMs, reason, ticket },
      untilAtMs: performance.now() + forMs,
      timer: setInterval(() => {
        const unlock = this.#current(running);
        if (unlock === running.unlock) return;
        if (unlock === null) this.#forget(key);
        else running.unlock = unlock;
        this.#options.onChange();
      }, CHECK_MS).unref(),
    };
    this.#byId.set(key, running);
  }

  end(caller: Requester): void {
    this.#forget(this.#keyOf(caller));
  }

  endAll(): void {
    for (const key of [...this.#byId.keys()]) this.#forget(key);
  }

  /** Returns the unlock with its end by today's wall clock; null if it has ended. */
  #current({ unlock, untilAtMs }: ActiveUnlock): UnlockGrant | null {
    const nowMs = this.#options.wallMs();
    const untilMs = Math.round(nowMs + untilAtMs - performance.now());
    if (nowMs >= Math.min(untilMs, unlock.untilMs)) return null;
    return unlock.untilMs - untilMs > CHECK_MS ? { ...unlock, untilMs } : unlock;
  }

  #keyOf(caller: Requester): string {
    return caller === undefined || !this.#options.isPersonal() ? '' : idOf(caller);
  }

  #forget(key: string): void {
    clearInterval(this.#byId.get(key)?.timer);
    this.#byId.delete(key);
  }
}
