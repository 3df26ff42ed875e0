import { monitorEventLoopDelay } from 'node:perf_hooks';

/** Interval at which the delay is sampled, ms. */
const RESOLUTION_MS = 100;
const WINDOW_MS = 30_000;

/** Measures by how much the event loop runs late. It keeps its own windows, so that scrapers do not affect each other. */
export class EventLoopDelay {
  readonly #histogram = monitorEventLoopDelay({ resolution: RESOLUTION_MS });
  readonly #timer = setInterval(() => this.#nextWindow(), WINDOW_MS).unref();
  #previousMs = 0;

  constructor() {
    this.#histogram.enable();
  }

  /** The longest delay in the last 30 to 60 seconds. */
  get maxMs(): number {
    return Math.max(this.#previousMs, this.#currentMs);
  }

  close(): void {
    clearInterval(this.#timer);
    this.#histogram.disable();
  }

  /** The histogram records the time between two samples, in nanoseconds. */
  get #currentMs(): number {
    return Math.max(0, this.#histogram.max / 1e6 - RESOLUTION_MS);
  }

  #nextWindow(): void {
    this.#previousMs = this.#currentMs;
    this.#histogram.reset();
  }
}
