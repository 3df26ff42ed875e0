import { ErrorCode, type Stat } from '@vivarium/jute';
import type { Request, RequestShape, WatchRegistration } from './machine/request.ts';
import { ZooKeeperError } from './zookeeper-error.ts';

export interface CallOptions {
  /** On abort, the call rejects with the signal's reason. A write that was already sent may still be applied. */
  readonly signal?: AbortSignal;
  /** Overrides the client's `requestDeadlineMs`. Infinity disables the deadline. */
  readonly deadlineMs?: number;
}

/** Describes how an operation is encoded and how its reply becomes a result. All calls of the operation share it. */
export interface CallShape<T> extends RequestShape {
  /**
   * Creates the result from the decoded reply. It is called before the reply's buffer is reused. `strip` removes the
   * chroot from a server path; `statOf` takes the server path of a node that this request created and reads its stat.
   */
  readonly finish: (
    reply: never,
    strip: (path: string) => string,
    statOf: (path: string) => Promise<Stat>,
  ) => T | Promise<T>;
  /** Value to return on NONODE, for operations that accept a missing node. If undefined, NONODE is an error. */
  readonly whenAbsent?: T;
  readonly older?: CallShape<T>;
}

type Resolve<T> = (value: T | PromiseLike<T>) => void;

/**
 * Settles promises in call order. It uses only their `resolve` functions, because storing `reject` too would add 10 %
 * to the memory of each outstanding request.
 *
 * To fail a call, it resolves the call's promise with a rejected promise, which takes a few microtasks longer than a
 * plain value. A result that follows in that time is also wrapped in a promise, so that it cannot overtake the failure.
 */
export class ReplyOrder {
  /** Removes the chroot from a server path. */
  readonly strip: (path: string) => string;
  readonly statOf: (path: string) => Promise<Stat>;
  private failing = false;

  constructor(strip: (path: string) => string, statOf: (path: string) => Promise<Stat>) {
    this.strip = strip;
    this.statOf = statOf;
  }

  fulfil<T>(resolve: Resolve<T>, value: T | Promise<T>): void {
    resolve(this.failing ? Promise.resolve(value) : value);
  }

  reject<T>(resolve: Resolve<T>, error: unknown): void {
    if (!this.failing) {
      this.failing = true;
      queueMicrotask(() => {
        this.failing = false;
      });
    }
    const rejected = Promise.reject(error);
    // If the caller has stopped waiting, nobody handles this rejection; do not report it as unhandled.
    rejected.catch(() => {});
    resolve(rejected);
  }
}

/** A request together with its promise. */
export class Call<T = unknown> implements Request {
  shape: CallShape<T>;
  /** Path as the caller wrote it, for errors; null when the request has none. */
  readonly path: string | null;
  body: unknown;
  readonly watch: WatchRegistration | null;
  readonly deadlineAtMs: number;
  phase: Request['phase'] = 'new';
  xid = 0;
  err = 0;
  private readonly resolve: Resolve<T>;

  constructor(
    shape: CallShape<T>,
    path: string | null,
    body: unknown,
    watch: WatchRegistration | null,
    deadlineAtMs: number,
    resolve: Resolve<T>,
  ) {
    this.shape = shape;
    this.path = path;
    this.body = body;
    this.watch = watch;
    this.deadlineAtMs = deadlineAtMs;
    this.resolve = resolve;
  }

  // This is a getter to save memory: a field would be stored in each of tens of thousands of outstanding calls.
  get type(): 'request' {
    return 'request';
  }

  /** Settles the promise. Called once, when the connection state machine has finished the request. */
  settle(order: ReplyOrder): void {
    this.detach();
    const { shape, err } = this;
    if (err === ErrorCode.noNode && shape.whenAbsent !== undefined) {
      order.fulfil(this.resolve, shape.whenAbsent);
    } else if (err !== ErrorCode.ok) {
      order.reject(this.resolve, this.failure());
    } else {
      try {
        order.fulfil(this.resolve, shape.finish(this.body as never, order.strip, order.statOf));
      } catch (error) {
        order.reject(this.resolve, error);
      }
    }
  }

  /** Rejects the promise. Called instead of `settle` when the caller stops waiting. */
  fail(order: ReplyOrder, error: unknown): void {
    this.detach();
    order.reject(this.resolve, error);
  }

  /** Removes listeners when the call ends; a plain call has none. */
  protected detach(): void {}

  private failure(): ZooKeeperError {
    const { err, path } = this;
    const left = this.xid !== 0;
    const local = err === ErrorCode.connectionLoss || err === ErrorCode.requestTimeout;
    if (err === ErrorCode.requestTimeout && !left) {
      const words = 'The request was not sent because no connection was available before its deadline.';
      return new ZooKeeperError(err, path, false, words);
    }
    // If the server is too old for the request, the state machine does not send it and stores the reason in `body`.
    const reason = err === ErrorCode.unimplemented && typeof this.body === 'string' ? this.body : null;
    return new ZooKeeperError(err, path, local && left, reason);
  }
}

/** A call that can be cancelled with an AbortSignal. */
export class AbortableCall<T = unknown> extends Call<T> {
  private signal: AbortSignal | null = null;
  private onAbort: () => void = () => undefined;

  /** Calls `onAbort` if the signal aborts before the call ends. */
  heed(signal: AbortSignal, onAbort: () => void): void {
    this.signal = signal;
    this.onAbort = onAbort;
    signal.addEventListener('abort', onAbort, { once: true });
  }

  protected override detach(): void {
    this.signal?.removeEventListener('abort', this.onAbort);
  }
}
