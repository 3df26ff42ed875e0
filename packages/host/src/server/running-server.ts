import type { ConnectionView, LearnerTraffic, MemberView, SessionView, WatchView } from '@vivarium/engine';
import type { EventListener } from './event-feed.ts';

/** A server that accepts clients. */
export interface RunningServer {
  /** The open plain client port; null if there is none. */
  readonly clientPort: number | null;
  readonly secureClientPort: number | null;
  readonly metricsPort: number | null;
  /** Port of the AdminServer; null if there is none. */
  readonly adminPort: number | null;
  /**
   * Resolves when the server has stopped by itself, for example because of a failed disk or a violated
   * invariant.
   */
  readonly failed: Promise<Error>;
  view(): MemberView;
  connections(): ConnectionView[];
  sessions(): SessionView[];
  /** Returns all watches of the sessions that are connected here. */
  watches(): WatchView[];
  /** @returns a function that ends the subscription */
  subscribe(listener: EventListener): () => void;
  /** Returns the answer to a four-letter command; respects the whitelist. */
  fourLetterWord(word: string): string;
  /** Returns the number of messages exchanged with each connected learner; empty unless this member leads. */
  traffic(): readonly LearnerTraffic[];
  /**
   * Simulates a network partition: this member must not connect to the members in `sids`. Each call replaces the
   * previous list. Has no effect on a standalone server.
   */
  cutFrom(sids: readonly number[]): void;
  /** If this member leads, asks it to hand leadership to voter `to`, or to any synced voter if `to` is null. */
  handOver(to: number | null): void;
  /** Stops accepting clients, flushes all pending disk writes, and closes connections, ports and files. */
  stop(): Promise<void>;
}
