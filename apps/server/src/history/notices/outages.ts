/** Minimum duration of a reported outage, ms. Filters out quick restarts and single late answers. */
const SHORT_MS = 1_000;
/** An outage counts as over only after this long without a failure, ms. An overloaded member answers intermittently. */
const STEADY_MS = 3_000;

export interface OutageListener {
  /** Called once the outage has lasted long enough to be reported (`SHORT_MS`). */
  readonly onBegun: () => void;
  /** Called once the recovery has lasted for `STEADY_MS`. `endMs` is the time at which the outage ended. */
  readonly onEnded?: (endMs: number) => void;
}

interface Outage {
  readonly fromMs: number;
  readonly listener: OutageListener;
  isTold: boolean;
  endMs: number | null;
  timer: ReturnType<typeof setTimeout>;
}

/** Suppresses flapping: reports several failures and recoveries within seconds as one outage. */
export class Outages {
  readonly #outages = new Map<string, Outage>();

  begin(key: string, atMs: number, listener: OutageListener): void {
    const known = this.#outages.get(key);
    if (known === undefined) {
      const timer = setTimeout(() => this.#settle(key), SHORT_MS);
      this.#outages.set(key, { fromMs: atMs, listener, isTold: false, endMs: null, timer });
    } else if (known.endMs !== null) {
      clearTimeout(known.timer);
      known.endMs = null;
    }
  }

  end(key: string, atMs: number): void {
    const outage = this.#outages.get(key);
    if (outage === undefined || outage.endMs !== null) return;
    clearTimeout(outage.timer);
    if (!outage.isTold && atMs - outage.fromMs < SHORT_MS) {
      this.#outages.delete(key);
      return;
    }
    report(outage);
    outage.endMs = atMs;
    outage.timer = setTimeout(() => this.#settle(key), STEADY_MS);
  }

  /** Reports all pending outage ends now, without waiting `STEADY_MS` for the recovery to prove stable. */
  close(): void {
    for (const [key, { timer, endMs }] of this.#outages) {
      clearTimeout(timer);
      if (endMs !== null) this.#settle(key);
    }
    this.#outages.clear();
  }

  #settle(key: string): void {
    const outage = this.#outages.get(key);
    if (outage === undefined) return;
    report(outage);
    if (outage.endMs === null) return;
    this.#outages.delete(key);
    outage.listener.onEnded?.(outage.endMs);
  }
}

function report(outage: Outage): void {
  if (!outage.isTold) outage.listener.onBegun();
  outage.isTold = true;
}
