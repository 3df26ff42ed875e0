import type { MemberEvent } from '../server/event-feed.ts';

/**
 * How long an event is held back in case another member sends an earlier event, ms. This is longer than the delay with
 * which the member threads batch their events.
 */
const WAIT_MS = 30;
const POLL_MS = 10;

/** Merges the events of several threads in time order. Their timestamps must come from the same clock. */
export class EventMerge {
  private readonly deliver: (event: MemberEvent) => void;
  private readonly nowMs: () => number;
  private waiting: MemberEvent[] = [];
  private timer: NodeJS.Timeout | null = null;

  constructor(deliver: (event: MemberEvent) => void, nowMs: () => number = () => performance.now()) {
    this.deliver = deliver;
    this.nowMs = nowMs;
  }

  add(events: readonly MemberEvent[]): void {
    this.waiting.push(...events);
    this.plan();
  }

  /** Delivers the events older than `WAIT_MS` in time order; with `all`, every buffered event. */
  flush(all = false): void {
    const untilMs = all ? Number.POSITIVE_INFINITY : this.nowMs() - WAIT_MS;
    const due = this.waiting.filter(({ atMs }) => atMs <= untilMs).sort((a, b) => a.atMs - b.atMs);
    this.waiting = this.waiting.filter(({ atMs }) => atMs > untilMs);
    for (const event of due) this.deliver(event);
  }

  stop(): void {
    if (this.timer !== null) clearTimeout(this.timer);
    this.timer = null;
    this.waiting = [];
  }

  private plan(): void {
    if (this.timer !== null || this.waiting.length === 0) return;
    this.timer = setTimeout(() => {
      this.timer = null;
      this.flush();
      this.plan();
    }, POLL_MS);
  }
}
