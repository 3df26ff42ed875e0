import { setMaxListeners } from 'node:events';
import type { Endpoint, Tunnel } from '@vivarium/client';
import type { KubeTarget } from '@vivarium/config';
import {
  isLoginPending,
  isTunnelFailure,
  isUnreachable,
  type TunnelFailure,
  tunnelFailure,
} from './faults.ts';
import { LOOPBACK, type TunnelChannel, TunnelStream } from './tunnel-stream.ts';

/** The programs of a tunnel end this long after its last connection, ms. */
const IDLE_MS = 15_000;
/** Shorter than the timeouts of callers, so that they do not blame a server for a tunnel that is starting, ms. */
const START_WAIT_MS = 2_000;
/** After this time, a start that still lasts replaces the previous failure as the cause, ms. */
const SLOW_START_MS = 12_000;
/** Times from one start to the next: at first, at most while the network is away, and at most otherwise, ms. */
const RETRY_MS = { first: 1_000, unreachable: 4_000, other: 30_000 };
/** A tunnel that lasted this long starts its back-off anew, ms. */
const STEADY_MS = 10_000;

/** One start of a tunnel, which lasts until it fails or is not needed. */
export interface TunnelAttempt {
  /** Aborted at the end; after a failure, that is the reason. */
  readonly signal: AbortSignal;
  /** Whether a person asked for this start, so that it may repeat a failed login. */
  readonly isRetry: boolean;
  fail(error: unknown): void;
  /** Reports that the program starts or stops waiting for a person to log in. */
  onLoginWait(isWaiting: boolean): void;
}

/** A tunnel that works. */
export interface TunnelLink {
  /** The servers behind it, if it can list them. */
  readonly servers?: readonly Endpoint[];
  connect(server: Endpoint, signal: AbortSignal): Promise<TunnelChannel>;
}

/** The part of a tunnel that differs between `ssh` and `kubectl`. */
export interface Transport extends Pick<Tunnel, 'name' | 'delaysClose'> {
  readonly kind: 'ssh' | 'kube';
  /** With the context and the namespace, once they are known. */
  readonly kubeTarget?: KubeTarget;
  /** @throws TunnelError */
  start(attempt: TunnelAttempt): Promise<TunnelLink>;
}

interface OpenOptions {
  /** Whether to wait for a login however long it takes. Otherwise a login ends the wait, so that a page can show it. */
  readonly awaitsLogin?: boolean;
  /** Ends the wait. */
  readonly signal?: AbortSignal | undefined;
}

/** Runs a transport while there are connections, and restarts it with back-off. It never repeats a refused login. */
export class ManagedTunnel implements Tunnel {
  readonly host = LOOPBACK;
  readonly port = 0;
  readonly #transport: Transport;
  readonly #listeners = new Set<() => void>();
  #abort: AbortController | null = null;
  #started: Promise<void> = Promise.resolve();
  #startedAtMs = 0;
  #link: TunnelLink | null = null;
  #failure: TunnelFailure | null = null;
  #isRetry = false;
  #retryMs = 0;
  #users = 0;
  #retry: NodeJS.Timeout | undefined;
  #idle: NodeJS.Timeout | undefined;

  constructor(transport: Transport) {
    this.#transport = transport;
  }

  get kind(): Transport['kind'] {
    return this.#transport.kind;
  }

  get name(): string {
    return this.#transport.name;
  }

  get delaysClose(): boolean {
    return this.#transport.delaysClose === true;
  }

  get kubeTarget(): KubeTarget | undefined {
    return this.#transport.kubeTarget;
  }

  get servers(): TunnelLink['servers'] {
    return this.#link?.servers;
  }

  /** Why it does not work; null if it does. */
  get failure(): TunnelFailure | null {
    if (this.#link !== null) return null;
    if (isLoginPending(this.#failure)) return this.#failure;
    const isSlow = this.#abort !== null && performance.now() - this.#startedAtMs > SLOW_START_MS;
    return (isSlow ? null : this.#failure) ?? tunnelFailure(`${this.kind}Waiting`, this.name);
  }

  /** Resolves when the tunnel works or has failed, but at the latest after `waitMs`. */
  async open(waitMs: number, { awaitsLogin = false, signal }: OpenOptions = {}): Promise<void> {
    const release = this.#use();
    await new Promise<void>((resolve) => {
      const end = (): void => {
        clearTimeout(timer);
        removeListener();
        signal?.removeEventListener('abort', end);
        resolve();
      };
      const check = (): void => {
        if (signal?.aborted || (!awaitsLogin && isLoginPending(this.#failure))) end();
        else timer.refresh();
      };
      const timer = setTimeout(() => (isLoginPending(this.#failure) ? check() : end()), waitMs);
      const removeListener = this.onFailure(check);
      signal?.addEventListener('abort', end);
      void this.#started.then(end);
      check();
    });
    release();
  }

  /** Forgets a failure, even a refused login, so that the next use starts at once. Call it only when a person asks. */
  reset(): void {
    if (this.#abort !== null) return;
    clearTimeout(this.#retry);
    this.#retry = undefined;
    this.#failure = null;
    this.#isRetry = true;
  }

  /** Calls `listener` when the tunnel fails in a new way. Returns a function that removes it. */
  onFailure(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  dial(server: Endpoint): TunnelStream {
    return new TunnelStream(async (signal) => {
      // Not the event `close`, because callers remove all listeners of a connection that they end.
      signal.addEventListener('abort', this.#use());
      if (this.#link === null && this.#failure === null) await this.open(START_WAIT_MS);
      if (this.#link === null) throw this.failure;
      return this.#link.connect(server, signal);
    });
  }

  #use(): () => void {
    this.#users += 1;
    clearTimeout(this.#idle);
    if (this.#abort === null && this.#retry === undefined && !this.#isRefused) this.#start();
    return () => {
      this.#users -= 1;
      if (this.#users === 0) this.#idle = setTimeout(() => this.#stop(), IDLE_MS).unref();
    };
  }

  get #isRefused(): boolean {
    return this.#failure?.reason.fault === 'login';
  }

  #start(): void {
    const abort = new AbortController();
    const { signal } = abort;
    setMaxListeners(0, signal);
    this.#abort = abort;
    this.#retry = undefined;
    this.#startedAtMs = performance.now();
    const fail = (error: unknown): void => {
      if (signal.aborted) return;
      this.#fail(
        isTunnelFailure(error) ? error : tunnelFailure(`${this.kind}Other`, this.name, String(error)),
      );
    };
    const onLoginWait = (isWaiting: boolean): void => {
      if (!signal.aborted) this.#noteLoginWait(isWaiting);
    };
    const isRetry = this.#isRetry;
    this.#isRetry = false;
    this.#started = this.#transport.start({ signal, isRetry, fail, onLoginWait }).then((link) => {
      if (signal.aborted) return;
      this.#link = link;
      this.#failure = null;
    }, fail);
  }

  /** A running tunnel starts again, because it can no longer tell a member that is down from one that it cannot reach. */
  #noteLoginWait(isWaiting: boolean): void {
    if (isWaiting === isLoginPending(this.#failure)) return;
    if (this.#link !== null) {
      this.#fail(tunnelFailure('kubeLoginWaiting', this.name));
      return;
    }
    this.#failure = tunnelFailure(isWaiting ? 'kubeLoginWaiting' : 'kubeWaiting', this.name);
    for (const listener of this.#listeners) listener();
  }

  #fail(failure: TunnelFailure): void {
    const lastedMs = performance.now() - this.#startedAtMs;
    if (this.#link !== null && lastedMs > STEADY_MS) this.#retryMs = 0;
    const hasChanged = failure.reason.tunnel !== this.#failure?.reason.tunnel;
    this.#failure = failure;
    this.#stop();
    if (hasChanged) for (const listener of this.#listeners) listener();
    if (this.#isRefused) return;
    const longestMs =
      isUnreachable(failure) || isLoginPending(failure) ? RETRY_MS.unreachable : RETRY_MS.other;
    this.#retryMs = Math.min(longestMs, Math.max(RETRY_MS.first, 2 * this.#retryMs));
    this.#retry = setTimeout(() => this.#start(), Math.max(RETRY_MS.first, this.#retryMs - lastedMs)).unref();
  }

  #stop(): void {
    clearTimeout(this.#retry);
    this.#retry = undefined;
    this.#abort?.abort(this.#failure ?? undefined);
    this.#abort = null;
    this.#link = null;
  }
}
