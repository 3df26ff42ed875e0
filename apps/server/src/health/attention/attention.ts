import type { AttentionCode, AttentionItem } from '@vivarium/contract';
import type { Hub } from '../../stream/hub.ts';
import type { Check } from './check.ts';

/** Interval of the timer that starts due checks, ms. */
const TICK_MS = 1_000;
/** If a check keeps failing, its last result is dropped after this many of the check's intervals. */
const STALE_AFTER = 3;

/**
 * Problem codes, most urgent first. Imminent failures rank above problems that only cause a failure if they persist.
 */
const URGENCY: readonly AttentionCode[] = [
  'memberDown',
  'sessionSilent',
  'memberBehind',
  'replicationQueue',
  'shrunkIsr',
  'lockHeld',
  'queueGrows',
  'manyConnections',
  'largeZnode',
];

interface Running {
  readonly check: Check;
  startedAtMs: number;
  foundAtMs: number;
  isRunning: boolean;
  items: readonly AttentionItem[];
}

/** Runs the health checks, each at its own interval, and sends the problems found to the pages that show them. */
export class Attention {
  readonly #hub: Hub;
  readonly #checks: readonly Running[];
  readonly #timer: ReturnType<typeof setInterval>;
  #text = '[]';

  constructor(hub: Hub, checks: readonly Check[]) {
    this.#hub = hub;
    const never = Number.NEGATIVE_INFINITY;
    this.#checks = checks.map((check) => ({
      check,
      startedAtMs: never,
      foundAtMs: never,
      isRunning: false,
      items: [],
    }));
    this.#timer = setInterval(() => this.#tick(), TICK_MS);
  }

  /** Everything that needs attention, most urgent first. */
  get items(): AttentionItem[] {
    return this.#checks
      .flatMap(({ items }) => items)
      .sort((a, b) => URGENCY.indexOf(a.code) - URGENCY.indexOf(b.code));
  }

  /**
   * Publishes the problems found so far and starts the checks that are due. Called when a page starts to show these
   * problems.
   */
  refresh(): void {
    this.#hub.publish({ kind: 'attention', items: this.items });
    this.#tick();
  }

  /** Drops the problems, which can contain znode data such as the name of a lock's holder, and looks again. */
  forgetValues(): void {
    for (const each of this.#checks) {
      each.check.forgetValues?.();
      each.items = [];
      each.startedAtMs = Number.NEGATIVE_INFINITY;
    }
    this.#tick();
  }

  close(): void {
    clearInterval(this.#timer);
  }

  #tick(): void {
    const nowMs = this.#hub.nowMs;
    const isSeen = this.#hub.isOutlineSeen();
    for (const each of this.#checks) {
      const { check, startedAtMs, foundAtMs, isRunning } = each;
      if (nowMs - foundAtMs > (STALE_AFTER + 1) * check.everyMs) each.items = [];
      if (isRunning || nowMs - startedAtMs < check.everyMs || (check.needsPage() && !isSeen)) continue;
      each.startedAtMs = nowMs;
      each.isRunning = true;
      void this.#run(each);
    }
    this.#publish();
  }

  async #run(each: Running): Promise<void> {
    try {
      each.items = await each.check.run(this.#hub.nowMs);
      each.foundAtMs = this.#hub.nowMs;
      this.#publish();
    } catch {
      // If the check fails, for example because there is no connection, keep its previous result until the result
      // expires.
    } finally {
      each.isRunning = false;
    }
  }

  #publish(): void {
    const items = this.items;
    const text = JSON.stringify(items);
    if (text === this.#text) return;
    this.#text = text;
    this.#hub.publish({ kind: 'attention', items });
  }
}
