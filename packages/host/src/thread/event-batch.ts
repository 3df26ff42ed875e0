import type { MemberEvent } from '../server/event-feed.ts';

/**
 * Maximum number of commit events per batch. Of any further commits only the latest is kept, so that the receiver still
 * sees the progress.
 */
const COMMITS_MAX = 20;

/**
 * Collects events for a few milliseconds, to send them to another thread in one message. Commit events beyond
 * `COMMITS_MAX` per batch may be dropped. Other events are never dropped.
 */
export class EventBatch {
  private events: MemberEvent[] = [];
  private commits = 0;
  private lastCommit: MemberEvent | null = null;

  get isEmpty(): boolean {
    return this.events.length === 0;
  }

  add(events: readonly MemberEvent[]): void {
    for (const event of events) {
      if (event.type !== 'committed') this.events.push(event);
      else if (this.commits < COMMITS_MAX) {
        this.commits += 1;
        this.events.push(event);
      } else this.lastCommit = event;
    }
  }

  /** Returns the events since the last call, in order. */
  take(): readonly MemberEvent[] {
    const { events, lastCommit } = this;
    this.events = [];
    this.commits = 0;
    this.lastCommit = null;
    if (lastCommit === null) return events;
    return [...events, lastCommit].sort((a, b) => a.seq - b.seq);
  }
}
