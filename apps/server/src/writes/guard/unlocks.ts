import { UNLOCKED_MS } from '@vivarium/contract';
import { idOf, type Principal } from '../../base/principal.ts';

/** The user behind a request; undefined if Vivarium itself is acting. */
export type Asker = Pick<Principal, 'who' | 'person'> | undefined;

export interface Unlock {
  readonly untilMs: number;
  readonly reason: string;
  readonly ticket: string;
}

export interface UnlocksOptions {
  /** Whether unlocking writes applies only to the user who unlocked them. If false, it applies to all users. */
  readonly isPersonal: () => boolean;
  readonly wallMs: () => number;
  /** Called when an unlock expires. */
  readonly onEnd: () => void;
}

/** Tracks who has temporarily unlocked writes to a write-locked ensemble, and until when. */
export class Unlocks {
  readonly #options: UnlocksOptions;
  readonly #byId = new Map<string, Unlock>();
  readonly #timers = new Map<string, ReturnType<typeof setTimeout>>();

  constructor(options: UnlocksOptions) {
    this.#options = options;
  }

  of(asker: Asker): Unlock | null {
    const found = this.#byId.get(this.#keyOf(asker));
    return found !== undefined && this.#options.wallMs() < found.untilMs ? found : null;
  }

  /** Unlocks for 15 minutes from now. */
  begin(asker: Asker, reason: string, ticket: string): void {
    this.end(asker);
    const key = this.#keyOf(asker);
    this.#byId.set(key, { untilMs: this.#options.wallMs() + UNLOCKED_MS, reason, ticket });
    const timer = setTimeout(() => {
      this.#forget(key);
      this.#options.onEnd();
    }, UNLOCKED_MS);
    timer.unref();
    this.#timers.set(key, timer);
  }

  end(asker: Asker): void {
    this.#forget(this.#keyOf(asker));
  }

  endAll(): void {
    for (const key of [...this.#byId.keys()]) this.#forget(key);
  }

  #keyOf(asker: Asker): string {
    return asker === undefined || !this.#options.isPersonal() ? '' : idOf(asker);
  }

  #forget(key: string): void {
    clearTimeout(this.#timers.get(key));
    this.#timers.delete(key);
    this.#byId.delete(key);
  }
}
