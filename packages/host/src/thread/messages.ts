import type {
  ConnectionView,
  LearnerTraffic,
  MemberView,
  Reason,
  SessionView,
  WatchView,
} from '@vivarium/engine';
import type { ZooConfig } from '../config/zoo-config.ts';
import type { MemberEvent } from '../server/event-feed.ts';

/** Initial data of a thread. */
export interface ThreadStart {
  readonly config: ZooConfig;
  /** Shared memory for one Int32, which is 1 while the thread should be suspended. */
  readonly gate: SharedArrayBuffer;
  /** If true, the thread sends events from its start, without waiting for a `wantEvents` call. */
  readonly watched: boolean;
}

/** Calls to a member thread, with their arguments and answers. */
export interface Calls {
  view: { argument: null; answer: MemberView };
  connections: { argument: null; answer: ConnectionView[] };
  sessions: { argument: null; answer: SessionView[] };
  watches: { argument: null; answer: WatchView[] };
  fourLetterWord: { argument: string; answer: string };
  /** Switches sending of events on or off. */
  wantEvents: { argument: boolean; answer: null };
  /** Switches sending of message counts on or off. */
  wantTraffic: { argument: boolean; answer: null };
  /** Simulates a network partition: sets the ids of the members that this member cannot reach. */
  cutFrom: { argument: readonly number[]; answer: null };
  /** If this member leads, asks it to hand leadership to the given voter, or to any voter if null. */
  handOver: { argument: number | null; answer: null };
  /**
   * Suspends the thread for this many ms or, if null, until it is resumed. The thread answers just before it is
   * suspended.
   */
  pause: { argument: number | null; answer: null };
  stop: { argument: null; answer: null };
}

export type CallName = keyof Calls;

/** A call from the main thread to a member's worker thread. */
export interface CallMessage {
  readonly id: number;
  readonly name: CallName;
  readonly argument: Calls[CallName]['argument'];
}

export interface ThreadPorts {
  readonly clientPort: number | null;
  readonly secureClientPort: number | null;
  readonly metricsPort: number | null;
}

/** Message from a member's worker thread to the main thread. */
export type ThreadMessage =
  | { readonly type: 'started'; readonly ports: ThreadPorts }
  /** The server could not start. `isOperators` is true if `message` is meant to be shown to the operator. */
  | {
      readonly type: 'refused';
      readonly message: string;
      readonly isOperators: boolean;
      readonly reason: Reason;
    }
  | { readonly type: 'answer'; readonly id: number; readonly value: Calls[CallName]['answer'] }
  /** A batch of timeline events. Their `atMs` uses the monotonic clock that all threads share. */
  | { readonly type: 'events'; readonly events: readonly MemberEvent[] }
  /** Numbers of packets between a leader and each of its learners since the previous `traffic` message. */
  | { readonly type: 'traffic'; readonly learners: readonly LearnerTraffic[] }
  /** The thread has continued after a pause. */
  | { readonly type: 'resumed' }
  | { readonly type: 'log'; readonly level: 'info' | 'warn' | 'error'; readonly message: string }
  | { readonly type: 'failed'; readonly reason: Reason };
