import { ZooKeeper, ZooKeeperError, type ZooKeeperOptions } from '@vivarium/client';
import { ErrorCode, parentOf } from '@vivarium/jute';
import { nullIf } from '@vivarium/platform';
import type { EventBody, TimelineEvent } from '@vivarium/timeline';
import { createInheriting } from './canary-acl.ts';
import { type Clock, systemClock } from './clock.ts';

/** Znode that the canary writes. It is ephemeral, so it disappears with the canary's session. */
export const CANARY_PATH = '/vivarium/canary';
/** Interval between canary writes: `IDLE_MS` normally, `BUSY_MS` during an election. */
const IDLE_MS = 1_000;
const BUSY_MS = 20;
/**
 * For this long after writes begin to fail, retry every `BUSY_MS`, because an election may be running that has not been
 * reported yet. After that, retry less often.
 */
const EAGER_FOR_MS = 10_000;
const RETRY_MS = 100;
const SESSION_TIMEOUT_MS = 4_000;
const CONNECT_DEADLINE_MS = 500;
const WRITE_DEADLINE_MS = 1_000;
/** When a new leader appears, a pending write attempt is aborted only if it is older than this. */
const FRESH_MS = 20;

export interface CanaryOptions {
  /** Returns `host:port` of the members to try, the most likely first. Called before each attempt. */
  readonly candidates: () => readonly string[];
  /** Creates a client for one candidate member. Default: plain TCP without a login. */
  readonly open?: (candidate: string, options: ZooKeeperOptions) => ZooKeeper;
  readonly onEvent: (event: TimelineEvent) => void;
  /**
   * Called before each write. While it returns false, the canary writes nothing and keeps no session. If omitted,
   * writes are always permitted.
   */
  readonly permit?: () => Promise<boolean>;
  readonly clock?: Clock;
}

/**
 * Measures write outages by writing one small znode over its own session: once a second, and every 20 ms during an
 * election. Unlike ordinary clients it does not back off: after a connection loss it tries each member with a new
 * session, and it retries immediately when a leader appears.
 */
export class Canary {
  private readonly options: CanaryOptions;
  private readonly clock: Clock;
  private client: ZooKeeper | null = null;
  /** Resolves when the client that `dismiss` dropped most recently has finished closing. */
  private dismissed: Promise<void> = Promise.resolve();
  private running = false;
  /** Whether writes were permitted at the last check. */
  private isWriting = false;
  private loop: Promise<void> = Promise.resolve();
  private isBusy = false;
  /** Start of the current failure; null while writes succeed. */
  private failingSinceMs: number | null = null;
  private attempts = 0;
  private attempt: {
    readonly sinceMs: number;
    readonly abort: AbortController;
  } | null = null;
  private wake: () => void = () => {};
  private seq = 0;

  constructor(options: CanaryOptions) {
    this.options = options;
    this.clock = options.clock ?? systemClock;
  }

  get enabled(): boolean {
    return this.running;
  }

  /** Starts the write loop. Resolves after the first `permit` check. */
  async start(): Promise<void> {
    if (this.running) return;
    this.running = true;
    const first = this.isPermitted();
    this.loop = first.then((isPermitted) => this.run(isPermitted));
    await first;
  }

  /** Stops the write loop and deletes the canary znode. */
  async stop(): Promise<void> {
    if (!this.running) return;
    this.running = false;
    this.attempt?.abort.abort();
    this.wake();
    await this.loop;
    await this.dismissed;
    if (!this.isWriting) return;
    const { client } = this;
    this.client = null;
    // Delete the znode explicitly, because it may belong to one of the canary's earlier sessions. Without a connection,
    // the znode stays until the session that owns it expires.
    const isOpen = client?.state.name === 'connected' && (await this.options.permit?.()) !== false;
    if (isOpen) await client.delete(CANARY_PATH).catch(nullIf(ZooKeeperError));
    await client?.close({ deadlineMs: 1_000 });
    this.show(false);
  }

  /** Switches the fast write rate, which is used during elections, on or off. */
  hurry(isBusy: boolean): void {
    if (this.isBusy === isBusy) return;
    this.isBusy = isBusy;
    if (isBusy) this.wake();
  }

  /** Call when a leader starts serving. Aborts a write attempt that is stuck and retries at once. */
  nudge(): void {
    this.attempts = 0;
    const { attempt } = this;
    if (attempt !== null && this.clock.nowMs() - attempt.sinceMs > FRESH_MS) attempt.abort.abort();
    this.wake();
  }

  private async run(isPermitted: boolean): Promise<void> {
    for (let mayWrite = isPermitted; this.running; mayWrite = await this.isPermitted()) {
      const pauseMs = mayWrite ? this.pauseMs(await this.tryToWrite()) : IDLE_MS;
      if (!this.running) return;
      await this.sleep(pauseMs);
    }
  }

  private async isPermitted(): Promise<boolean> {
    const isPermitted = (await this.options.permit?.()) ?? true;
    if (!isPermitted) {
      // Closing the session also deletes the ephemeral canary znode.
      if (this.client !== null) this.dismiss();
      this.failingSinceMs = null;
    }
    this.show(isPermitted);
    return isPermitted;
  }

  private show(isWriting: boolean): void {
    if (this.isWriting === isWriting) return;
    this.isWriting = isWriting;
    this.emit({ type: 'canaryChanged', enabled: isWriting, path: CANARY_PATH });
  }

  private pauseMs(isWritten: boolean): number {
    const nowMs = this.clock.nowMs();
    this.failingSinceMs = isWritten ? null : (this.failingSinceMs ?? nowMs);
    if (this.isBusy) return BUSY_MS;
    if (this.failingSinceMs === null) return IDLE_MS;
    return nowMs - this.failingSinceMs < EAGER_FOR_MS ? BUSY_MS : RETRY_MS;
  }

  private async tryToWrite(): Promise<boolean> {
    const abort = new AbortController();
    const { signal } = abort;
    this.attempt = { sinceMs: this.clock.nowMs(), abort };
    try {
      // Drop a disconnected client; otherwise it would reconnect with backoff.
      if (this.client !== null && this.client.state.name !== 'connected') this.dismiss();
      this.client ??= await this.open(signal);
      const sentAtMs = this.clock.nowMs();
      await write(this.client, signal);
      this.emit({ type: 'writeAcknowledged', sentAtMs });
      return true;
    } catch (error) {
      const isOfServer = error instanceof ZooKeeperError;
      if (!isOfServer && !signal.aborted) throw error;
      this.dismiss();
      return false;
    } finally {
      this.attempt = null;
    }
  }

  private async open(signal: AbortSignal): Promise<ZooKeeper> {
    const candidates = this.options.candidates();
    const address = candidates[this.attempts % Math.max(1, candidates.length)];
    this.attempts += 1;
    if (address === undefined) throw new ZooKeeperError(ErrorCode.connectionLoss);
    const { open = openPlain } = this.options;
    const client = open(address, {
      sessionTimeoutMs: SESSION_TIMEOUT_MS,
      requestDeadlineMs: WRITE_DEADLINE_MS,
    });
    // From here on `dismiss` closes this client.
    this.client = client;
    const closed = client.subscribe((state) => {
      const isRefused = state.name === 'connecting' && state.cause !== null;
      if (isRefused || state.name === 'disconnected') this.attempt?.abort.abort();
    });
    try {
      await client.connect({ signal, deadlineMs: CONNECT_DEADLINE_MS });
      return client;
    } finally {
      closed();
    }
  }

  /** Starts closing the canary's session, without waiting. If closing fails, the session expires by itself. */
  private dismiss(): void {
    const { client } = this;
    this.client = null;
    if (client !== null) this.dismissed = client.close({ deadlineMs: 1_000 });
  }

  private sleep(ms: number): Promise<void> {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, ms);
      this.wake = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  }

  private emit(body: EventBody): void {
    const { clock } = this;
    this.seq += 1;
    this.options.onEvent({
      seq: this.seq,
      atMs: clock.nowMs(),
      wallMs: clock.wallMs(),
      member: 0,
      ...body,
    });
  }
}

const openPlain = (candidate: string, options: ZooKeeperOptions): ZooKeeper =>
  new ZooKeeper(candidate, options);

const DATA = 'written by the Vivarium dashboard to measure how long writes take';

/** Writes the canary znode once, creating it if it is missing. Resolves when the write is acknowledged. */
async function write(client: ZooKeeper, signal: AbortSignal): Promise<void> {
  try {
    await client.setData(CANARY_PATH, DATA, { signal });
  } catch (error) {
    if (!isCode(error, ErrorCode.noNode)) throw error;
    const parent = parentOf(CANARY_PATH);
    if ((await client.exists(parent, { signal })) === null)
      await createInheriting(client, parent, '', { signal });
    await createInheriting(client, CANARY_PATH, DATA, { mode: 'ephemeral', signal });
  }
}

function isCode(error: unknown, code: number): boolean {
  return error instanceof ZooKeeperError && error.code === code;
}
