import { ErrorCode } from '@vivarium/jute';
import { Fifo } from './fifo.ts';
import type { Request } from './request.ts';

/** Holds the requests that are waiting for a connection or in flight, and the auth requests to resend on reconnect. */
export class RequestQueues<R extends Request> {
  /** Sent requests, in the order in which their replies must arrive. */
  readonly inFlight = new Fifo<R>();
  /** Requests made while there was no connection. */
  readonly queued = new Fifo<R>();
  /** Credentials of this session, sent again on every connection. */
  readonly auths: R[] = [];
  /** Requests of `auths` that await their reply on this connection. */
  readonly authInFlight = new Fifo<R>();
  private readonly onSettled: (request: R) => void;
  private earliestDeadlineMs = Infinity;

  constructor(onSettled: (request: R) => void) {
    this.onSettled = onSettled;
  }

  get outstanding(): number {
    return this.inFlight.size + this.queued.size;
  }

  /** Ends a request. Later calls for the same request are ignored. */
  settle(request: R, err: number): void {
    if (request.phase === 'settled') return;
    request.phase = 'settled';
    request.err = err;
    this.onSettled(request);
  }

  noteDeadline(request: R): void {
    if (request.deadlineAtMs < this.earliestDeadlineMs) this.earliestDeadlineMs = request.deadlineAtMs;
  }

  /**
   * Fails requests whose deadline has passed. A sent request stays in `inFlight`, because its reply will still arrive.
   */
  expire(nowMs: number): void {
    if (nowMs < this.earliestDeadlineMs) return;
    let earliest = Infinity;
    const consider = (request: R) => {
      if (request.phase === 'settled') return;
      if (nowMs >= request.deadlineAtMs) this.settle(request, ErrorCode.requestTimeout);
      else if (request.deadlineAtMs < earliest) earliest = request.deadlineAtMs;
    };
    for (const request of this.inFlight) consider(request);
    for (const request of this.queued) consider(request);
    for (const request of this.auths) consider(request);
    this.earliestDeadlineMs = earliest;
  }

  /** Removes requests that have already ended (timed out or aborted) from `queued`. */
  compact(): void {
    for (const request of this.queued.drain()) if (request.phase === 'queued') this.queued.push(request);
  }

  /**
   * Handles a lost connection. Requests in flight fail with `connectionLoss`, so their outcome is unknown. Auth
   * requests stay in `auths` and are sent again on the next connection.
   */
  lose(): void {
    this.authInFlight.drain();
    for (const request of this.inFlight.drain()) this.settle(request, ErrorCode.connectionLoss);
  }

  /**
   * Fails all requests with `err` when the session ends. The exception is `spared`, the request that closed the
   * session: it succeeds.
   */
  end(err: number, spared: R | null): void {
    this.authInFlight.drain();
    for (const request of this.inFlight.drain())
      this.settle(request, request === spared ? ErrorCode.ok : err);
    for (const request of this.queued.drain()) this.settle(request, err);
    for (const request of this.auths) this.settle(request, err);
  }
}
