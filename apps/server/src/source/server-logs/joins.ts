import { dialledAddress } from './java-address.ts';
import type { LogEntry } from './log-entry.ts';
import type { LogEvent } from './log-event.ts';
import type { LogTime } from './log-line.ts';
import { quoteEntry } from './quote-entry.ts';

/** The end of a connection from a follower or an observer to its leader. */
export interface LeaderLoss {
  /** The step that failed. `following` means that the member had joined. */
  readonly stage: 'connect' | 'handshake' | 'snapshot' | 'diff' | 'following';
  /** True if the member gave up waiting; otherwise the leader closed the connection, or the member failed. */
  readonly isTimeout: boolean;
  /** The leader's quorum address, if the member could not connect to it. */
  readonly address: string | null;
  /** Time since the leader began to send its data; null at other stages, or in a log without times. */
  readonly tookMs: number | null;
  readonly quote: string;
  readonly atMs: number | null;
}

/** The latest losses of a member's leader, oldest first. */
export interface Joins {
  /** Attempts that failed since the member last served. */
  readonly failed: readonly LeaderLoss[];
  /** Losses after it had joined. */
  readonly dropped: readonly LeaderLoss[];
}

type TimedLeaderLoss = Omit<LeaderLoss, 'atMs'> & { readonly time: LogTime | null };

const JOINS_MAX = 20;
const LOSS = /Exception when (?:following|observing) the leader/;
const COPYING = /Getting a (diff|snapshot) from (?:the )?leader/;
const DIALLED = /(?:Failed connect to|connecting to) \[?([^\s,]+:\d+)/;

/** Follows a member's attempts to join the leader. */
export class JoinWatch {
  #failed: TimedLeaderLoss[] = [];
  #dropped: TimedLeaderLoss[] = [];
  #copy: { readonly how: 'snapshot' | 'diff'; readonly time: LogTime | null } | null = null;
  #dialled: string | null = null;

  add(entry: LogEntry, events: readonly LogEvent[], time: LogTime | null): void {
    const { head, exceptions } = entry;
    if (events.some(({ kind }) => kind === 'serving')) this.#failed = [];
    const how = COPYING.exec(head)?.[1];
    if (how !== undefined) this.#copy = { how: how === 'diff' ? 'diff' : 'snapshot', time };
    const dialled = DIALLED.exec(head)?.[1];
    if (dialled !== undefined) this.#dialled = structuredClone(dialledAddress(dialled));
    if (!LOSS.test(head)) return;

    const stage = this.#stageOf(entry);
    const began = stage === 'snapshot' || stage === 'diff' ? this.#copy?.time : null;
    const loss: TimedLeaderLoss = {
      stage,
      isTimeout: exceptions.some((each) => /timed out|SocketTimeout/.test(each)),
      address: stage === 'connect' ? this.#dialled : null,
      tookMs: began && time ? time.ms - began.ms : null,
      quote: quoteEntry(entry),
      time,
    };
    if (stage === 'following') this.#dropped = [...this.#dropped.slice(1 - JOINS_MAX), loss];
    this.#failed = stage === 'following' ? [] : [...this.#failed.slice(1 - JOINS_MAX), loss];
    this.#copy = null;
    this.#dialled = null;
  }

  report(toMs: (time: LogTime) => number): Joins {
    const timed = ({ time, ...rest }: TimedLeaderLoss): LeaderLoss => ({ ...rest, atMs: time && toMs(time) });
    return { failed: this.#failed.map(timed), dropped: this.#dropped.map(timed) };
  }

  #stageOf({ frames, exceptions }: LogEntry): LeaderLoss['stage'] {
    const isIn = (method: string): boolean => frames.some((frame) => frame.includes(`.${method}(`));
    if (isIn('connectToLeader') || exceptions.some((each) => each.includes('Failed connect to')))
      return 'connect';
    if (isIn('registerWithLeader')) return 'handshake';
    return isIn('syncWithLeader') ? (this.#copy?.how ?? 'handshake') : 'following';
  }
}
