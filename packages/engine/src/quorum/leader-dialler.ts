import type { LinkId } from '../ports/input.ts';
import type { MemberAddress } from './membership.ts';

/**
 * Exponential backoff for connecting to a leader that may not be listening yet: the number of attempts and the first
 * delay. The delays add up to 630 ms, which is longer than Apache's Learner waits (5 attempts, by default 100 ms
 * apart). The first delays are short, so that a leader that opens its port slightly late is reached quickly.
 */
const DIAL_TRIES = 7;
const DIAL_PAUSE_MS = 10;

/** Connects to the quorum port of an elected leader. Retries until it succeeds or has used up its attempts. */
export class LeaderDialler {
  /** The link that is being dialled or is open. */
  link: LinkId | null = null;
  private readonly dial: (host: string, port: number) => LinkId;
  private leader: MemberAddress | null = null;
  private tries = 0;
  /** Deadline for retries (end of initLimit), monotonic ms. After it, another leader has probably been elected. */
  private untilMs = 0;
  private againAtMs: number | null = null;

  constructor(dial: (host: string, port: number) => LinkId) {
    this.dial = dial;
  }

  start(leader: MemberAddress, untilMs: number): void {
    this.leader = leader;
    this.tries = 0;
    this.untilMs = untilMs;
    this.next();
  }

  /** Call when the link is closed. Returns true if it will be dialled again. */
  closed(nowMs: number): boolean {
    this.link = null;
    if (this.tries >= DIAL_TRIES || nowMs >= this.untilMs) return false;
    this.againAtMs = nowMs + DIAL_PAUSE_MS * 2 ** (this.tries - 1);
    return true;
  }

  tick(nowMs: number): void {
    if (this.againAtMs !== null && nowMs >= this.againAtMs) this.next();
  }

  stop(): void {
    this.link = null;
    this.leader = null;
    this.againAtMs = null;
  }

  private next(): void {
    this.againAtMs = null;
    if (this.leader === null) return;
    this.tries++;
    this.link = this.dial(this.leader.host, this.leader.quorumPort);
  }
}
