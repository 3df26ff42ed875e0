import type { Outbox } from '@vivarium/engine';
import { now } from './clock.ts';

type EventBody = Outbox['events'][number];

/** An event that a member reports for the dashboard's timeline, with its time and sequence number. */
export type MemberEvent = EventBody & {
  readonly seq: number;
  readonly atMs: number;
  readonly wallMs: number;
  readonly member: number;
};

/** Receives the events that a member produced while it handled one input. */
export type EventListener = (events: readonly MemberEvent[]) => void;

/**
 * Adds the time, a sequence number and the server id to a member's events, and passes them to the listeners. While
 * there are no listeners, the member creates no events.
 */
export class EventFeed {
  private readonly outbox: Outbox;
  private readonly sid: number;
  private readonly listeners = new Set<EventListener>();
  private seq = 0;

  constructor(outbox: Outbox, sid: number) {
    this.outbox = outbox;
    this.sid = sid;
  }

  /** @returns a function that ends the subscription */
  subscribe(listener: EventListener): () => void {
    this.listeners.add(listener);
    this.outbox.eventsWanted = true;
    return () => {
      this.listeners.delete(listener);
      this.outbox.eventsWanted = this.listeners.size > 0;
    };
  }

  publish(bodies: readonly EventBody[]): void {
    const { monotonicMs: atMs, wallMs } = now();
    const events = bodies.map((body): MemberEvent => {
      this.seq += 1;
      return { ...body, seq: this.seq, atMs, wallMs, member: this.sid };
    });
    for (const listener of this.listeners) listener(events);
  }
}
