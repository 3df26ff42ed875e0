import type { TimelineEvent } from './model/event.ts';

export interface HistoryEntry {
  /** Sequence number of the event. Events from all sources share one sequence, which has no gaps. */
  readonly seq: number;
  readonly event: TimelineEvent;
}

/**
 * Ring buffer of the latest events from several sources, numbered in one sequence. `since` returns the events after a
 * given number, or 'reset' if they are no longer kept.
 */
export class History {
  private readonly capacity: number;
  /** Ring buffer: the entry with number `seq` is at `seq % capacity`. */
  private readonly ring: HistoryEntry[] = [];
  private last = 0;

  /** `capacity` is the number of events kept, at least 1. */
  constructor(capacity: number) {
    if (!Number.isInteger(capacity) || capacity < 1) throw new RangeError(`a history of ${capacity} events`);
    this.capacity = capacity;
  }

  /** Number of the newest event, 0 before the first. */
  get lastSeq(): number {
    return this.last;
  }

  append(event: TimelineEvent): HistoryEntry {
    this.last += 1;
    const entry = { seq: this.last, event };
    this.ring[this.last % this.capacity] = entry;
    return entry;
  }

  /**
   * Returns the entries after `seq`, oldest first. Returns 'reset' if some of them have been dropped, or if `seq` is
   * above `lastSeq` and so must come from another history. The caller must then reload the full state.
   */
  since(seq: number): HistoryEntry[] | 'reset' {
    if (!Number.isInteger(seq) || seq < 0 || seq > this.last || this.last - seq > this.capacity)
      return 'reset';
    const entries: HistoryEntry[] = [];
    for (let at = seq + 1; at <= this.last; at++) entries.push(this.ring[at % this.capacity] as HistoryEntry);
    return entries;
  }
}
