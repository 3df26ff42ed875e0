import type { ZooKeeper } from '@vivarium/client';

/** A client of a scenario with its own session. */
export interface Performer {
  readonly name: string;
  readonly client: ZooKeeper;
  /** Closes the client's session. */
  leave(): Promise<void>;
  /** Simulates a crash: nothing more is sent, and the session lives on until it expires. */
  die(): Promise<void>;
}

/** Environment of a scenario and its only source of sessions, time and random numbers. */
export interface Stage {
  wallMs(): number;
  /** Returns a random number in [0, 1). */
  random(): number;
  /** Resolves after `ms`, or at once when the signal aborts. Never rejects. */
  wait(ms: number, signal: AbortSignal): Promise<void>;
  /** Creates a client; resolves when its session is established. */
  enter(name: string, signal: AbortSignal): Promise<Performer>;
}
