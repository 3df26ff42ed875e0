import { randomUUID } from 'node:crypto';
import { UNLOCKED_MS } from '@vivarium/contract';
import { idOf, isTerminal, type Principal } from '../../base/principal.ts';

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
  /** The user whose writes are unlocked; empty for all users. */
  readonly owner: string;
  unlock: UnlockGrant;
  /** End by the monotonic clock. */
  readonly untilAtMs: number;
  readonly timer: ReturnType<typeof setInterval>;
}

export interface UnlocksOptions {
  /** Whether unlocking writes applies only to the user who unlocked them. If false, it applies to all pages. */
  readonly isPersonal: () => boolean;
  readonly wallMs: () => number;
  /** Called when an unlock expires, or when its end has moved because the clock was set back. */
  readonly onChange: () => void;
}

/**
 * Tracks who has temporarily unlocked writes to a write-locked ensemble, and until when. An unlock ends by whichever
 * clock is first: the wall clock may be set back, and the monotonic clock stands still while the machine sleeps.
 * A user can have several unlocks at once, because commands that run in parallel may share a token.
 */
export class UnlockTracker {
  readonly #options: UnlocksOptions;
  readonly #byId = new Map<string, ActiveUnlock>();

  constructor(options: UnlocksOptions) {
    this.#options = options;
  }

  /** Returns the caller's newest unlock. */
  of(caller: Requester): UnlockGrant | null {
    const owner = this.#ownerOf(caller);
    let newest: UnlockGrant | null = null;
    for (const each of this.#byId.values()) if (each.owner === owner) newest = this.#current(each) ?? newest;
    return newest;
  }

  /** Unlocks from now on, by default for 15 minutes. `id` lets `end` end just this unlock. */
  begin(
    caller: Requester,
    reason: string,
    ticket: string,
    forMs: number = UNLOCKED_MS,
    id: string = randomUUID(),
  ): void {
    const running: ActiveUnlock = {
      owner: this.#ownerOf(caller),
      unlock: { untilMs: this.#options.wallMs() + forMs, reason, ticket },
      untilAtMs: performance.now() + forMs,
      timer: setInterval(() => {
        const unlock = this.#current(running);
        if (unlock === running.unlock) return;
        if (unlock === null) this.#forget(id);
        else running.unlock = unlock;
        this.#options.onChange();
      }, CHECK_MS).unref(),
    };
    this.#byId.set(id, running);
  }

  /** Ends those of the caller's unlocks that have these IDs, or else all of them. */
  end(caller: Requester, ids: readonly string[] = [...this.#byId.keys()]): void {
    const owner = this.#ownerOf(caller);
    for (const id of ids) if (this.#byId.get(id)?.owner === owner) this.#forget(id);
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

  #ownerOf(caller: Requester): string {
    // A command beside `vivarium up` must neither use the page's unlock nor unlock the page.
    return caller !== undefined && (this.#options.isPersonal() || isTerminal(caller)) ? idOf(caller) : '';
  }

  #forget(key: string): void {
    clearInterval(this.#byId.get(key)?.timer);
    this.#byId.delete(key);
  }
}
