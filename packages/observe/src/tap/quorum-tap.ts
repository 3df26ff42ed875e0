import { type Dialled, dial, type Route } from '@vivarium/client';
import { committedEvent, DataTree, ObserverTap, type TapPorts } from '@vivarium/engine';
import { counterOf, epochOf, JuteError, ZERO_ZXID, type Zxid } from '@vivarium/jute';
import {
  type DataSourceState,
  type EventBody,
  MINUTE_MS,
  type Reason,
  type TimelineEvent,
} from '@vivarium/timeline';
import { BackOff, HandshakeBackOff } from '../back-off.ts';
import { type Clock, systemClock } from '../clock.ts';
import { isRefused, proxyReason } from '../four-letter-word.ts';
import type { TreeHistory } from '../history/tree-history.ts';
import { isItself } from '../is-itself.ts';
import { isSameState } from '../is-same-state.ts';
import type { TreeReplica } from '../replica/tree-replica.ts';
import { addressOf } from '../watched-member.ts';
import { CopyWatchdog } from './copy-watchdog.ts';
import { TapBacklog } from './tap-backlog.ts';
import { LagMeter, type TapLag } from './tap-lag.ts';

/** Minimum time between two full syncs (SNAP), because each one makes the leader read its whole tree. */
export const COPY_INTERVAL_MS = 600_000;
const CONNECT_TIMEOUT_MS = 1_000;
/** Delay between rounds of connection attempts: `BUSY_MS` just after losing the leader, `IDLE_MS` otherwise. */
const BUSY_MS = 20;
const IDLE_MS = 1_000;
const TICK_MS = 500;
/** `quoted` is an error of the socket, such as a reset. */
const FAILED_HANDSHAKES: readonly Reason['code'][] = [
  'quorumPortClosedAtGreeting',
  'quorumPortBusy',
  'quoted',
];
/** How long to keep retrying every `BUSY_MS` after losing the leader, ms. */
const BUSY_FOR_MS = 30_000;
/**
 * Minimum time between two commit events of the same epoch, ms. Commits in between produce no event, because the
 * timeline needs only a sample.
 */
const REPORT_INTERVAL_MS = 50;
/**
 * The tap disconnects at this lag. Apache's leader queues what an observer has not read without any limit, so a tap
 * that stays too slow would fill the leader's heap.
 */
const LAG_MAX_MS = 30_000;
/** It also disconnects when this many transactions wait for it, which a busy ensemble reaches sooner. */
const BACKLOG_MAX = 40_000;
/** Maximum size of a packet from the leader. Far above the limit that members apply themselves. */
const PACKET_BYTES_MAX = 64 * 1024 * 1024;

/** A member that may be the leader, and the address of its quorum port. */
export interface TapTarget {
  readonly id: number;
  readonly host: string;
  readonly port: number;
}

export interface QuorumTapOptions {
  /** Server id with which this connection joins as an observer. It is above 2^32 and appears in no configuration. */
  readonly sid: number;
  /** Returns the voters, the most likely leader first. Called before each round of connection attempts. */
  readonly targets: () => readonly TapTarget[];
  readonly replica: TreeReplica;
  readonly history: TreeHistory;
  readonly hashSeed: number;
  readonly onEvent: (event: TimelineEvent) => void;
  /** Called when the leader starts or stops streaming transactions to the local copy of the tree, with its lag. */
  readonly onStreaming: (isStreaming: boolean, lagMs: number) => void;
  readonly route?: Route | undefined;
  readonly clock?: Clock;
}

/** Result of one connection attempt to a member's quorum port. */
interface Attempt {
  readonly outcome: 'refused' | 'lost' | 'streamed';
  readonly reason: Reason;
}

type CopyFailure = { readonly code: 'copyCutOff'; readonly at: string } | { readonly code: 'copyTooSlow' };

/**
 * Connects to the leader's quorum port as an observer, and reconnects to the new leader after a failover. Only a leader
 * listens on that port, so the members are tried one by one. All transactions go to the replica and the history; the
 * timeline gets only a throttled sample.
 */
export class QuorumTap {
  private readonly options: QuorumTapOptions;
  private readonly clock: Clock;
  private running = false;
  private loop: Promise<void> = Promise.resolve();
  private wake: () => void = () => {};
  private socket: Dialled | null = null;
  private sourceState: DataSourceState = { name: 'off' };
  private seq = 0;
  private busyUntilMs = 0;
  private streamed: { readonly member: number; readonly epoch: number; readonly lag: LagMeter } | null = null;
  private backlog = new TapBacklog();
  /** By server id, the members that accept connections but do not stream, each with its last attempt. */
  private readonly failing = new Map<number, { backOff: HandshakeBackOff; attempt: Attempt }>();
  private readonly backOff = new BackOff();
  private reportedAtMs = Number.NEGATIVE_INFINITY;
  private copies = 0;
  /** True if catching up needs a full sync (SNAP), but `COPY_INTERVAL_MS` has not passed since the last one. */
  private needsCopy = false;
  /** Why the last full sync (SNAP) did not complete; null if it did. */
  private copyFailure: CopyFailure | null = null;
  /** Exists during a full sync. */
  private watchdog: CopyWatchdog | null = null;

  constructor(options: QuorumTapOptions) {
    this.options = options;
    this.clock = options.clock ?? systemClock;
  }

  get state(): DataSourceState {
    return this.sourceState;
  }

  /** Id of the leader that is streaming transactions to us; null if there is none. */
  get leader(): number | null {
    return this.streamed?.member ?? null;
  }

  /** Epoch of that leader; null if there is none. */
  get epoch(): number | null {
    return this.streamed?.epoch ?? null;
  }

  /** How far the replica is behind the zxids passed to `noteCommitted`; null unless the leader is streaming. */
  get lag(): TapLag | null {
    return this.streamed?.lag.at(this.options.replica.zxid, this.clock.nowMs()) ?? null;
  }

  /** Call with the newest committed zxid whenever a member reports it. */
  noteCommitted(zxid: number): void {
    const { streamed } = this;
    this.backlog.report(zxid);
    // The first zxid of an epoch belongs to no transaction, so the replica never reaches it.
    if (
      streamed?.epoch === epochOf(zxid as Zxid) &&
      counterOf(zxid as Zxid) > 0 &&
      zxid > this.options.replica.zxid
    )
      streamed.lag.report(zxid, this.clock.nowMs());
  }

  /** Number of times that the leader has sent its whole tree since the start. */
  get copiesTaken(): number {
    return this.copies;
  }

  start(): void {
    if (this.running) return;
    this.running = true;
    this.busyUntilMs = this.clock.nowMs() + BUSY_FOR_MS;
    this.loop = this.run();
  }

  async stop(): Promise<void> {
    if (!this.running) return;
    this.running = false;
    this.socket?.destroy();
    this.wake();
    await this.loop;
    this.reportState({ name: 'off' });
  }

  /**
   * Reconnects to the new leader. Closes the old connection from this side, because a partitioned old leader may never
   * close it.
   */
  leaderChanged(id: number): void {
    this.busyUntilMs = this.clock.nowMs() + BUSY_FOR_MS;
    this.failing.clear();
    // A full sync may be unnecessary: the new leader's log may still have all the transactions that we lack.
    this.needsCopy = false;
    if (this.streamed !== null && this.streamed.member !== id) this.socket?.destroy();
    this.wake();
  }

  private async run(): Promise<void> {
    while (this.running) {
      const attempt = await this.tryAll();
      while (this.running && this.needsCopy && this.waitMs() > 0) {
        const minutes = Math.ceil(this.waitMs() / MINUTE_MS);
        this.reportState({
          name: 'waiting',
          reason: { ...(this.copyFailure ?? { code: 'nextCopy' }), minutes },
        });
        await this.sleep(Math.min(this.waitMs(), MINUTE_MS));
      }
      if (!this.running) return;
      if (this.needsCopy) {
        this.needsCopy = false;
        continue;
      }
      if (attempt.outcome !== 'streamed') this.reportState({ name: 'failed', reason: attempt.reason });
      const isBusy = attempt.outcome !== 'lost' && this.clock.nowMs() < this.busyUntilMs;
      if (attempt.reason.code === 'tapTooSlow') await this.sleep(this.backOff.next(this.clock.nowMs()));
      else await this.sleep(isBusy ? BUSY_MS : IDLE_MS);
    }
  }

  private async tryAll(): Promise<Attempt> {
    let said: Attempt = { outcome: 'refused', reason: { code: 'noQuorumPort' } };
    for (const target of this.options.targets()) {
      if (!this.running) break;
      const attempt = await this.tryOne(target);
      if (attempt.outcome === 'streamed' || attempt.reason.code === 'tapTooSlow') return attempt;
      // Report a lost connection rather than a refused one. Only the leader accepts connections, so a refusal from a
      // follower is normal.
      if (said.outcome !== 'lost') said = attempt;
    }
    return said;
  }

  private async tryOne(target: TapTarget): Promise<Attempt> {
    const dialledAtMs = this.clock.nowMs();
    const last = this.failing.get(target.id);
    if (last?.backOff.isDue(dialledAtMs) === false) return last.attempt;
    const attempt = await this.converse(target);
    if (FAILED_HANDSHAKES.includes(attempt.reason.code)) {
      const backOff = this.failing.get(target.id)?.backOff ?? new HandshakeBackOff();
      backOff.failed(dialledAtMs);
      this.failing.set(target.id, { backOff, attempt });
    } else this.failing.delete(target.id);
    return attempt;
  }

  /** Runs one connection, from dialling to its end. */
  private converse(target: TapTarget): Promise<Attempt> {
    return new Promise((resolve) => {
      const { host, port } = target;
      const where = addressOf(target);
      const socket = dial({ host, port }, this.options.route);
      this.socket = socket;
      this.backlog = new TapBacklog();
      const dialledAtMs = this.clock.nowMs();
      let tap: ObserverTap | null = null;
      let why: Reason | null = null;
      const timer = setTimeout(() => {
        why = { code: 'quorumPortBusy', at: where };
        socket.destroy();
      }, CONNECT_TIMEOUT_MS);
      const ticking = setInterval(() => {
        tap?.tick(this.instant());
        why ??= this.tooSlow(dialledAtMs);
        if (tap?.endReason != null || why?.code === 'tapTooSlow') socket.destroy();
      }, TICK_MS);
      socket.once('connect', () => {
        clearTimeout(timer);
        if (isItself(socket)) socket.destroy();
        else tap = this.open(socket, target);
      });
      socket.on('data', (chunk) => {
        if (tap === null) return;
        if (this.watchdog !== null) why ??= this.tooSlow(dialledAtMs);
        try {
          if (why === null) tap.received(chunk, this.instant());
        } catch (error) {
          const code = error instanceof JuteError ? 'malformedPacket' : 'tapFailed';
          why = { code, error: error instanceof Error ? error.message : String(error) };
          // An invalid packet (JuteError) only ends the connection. After any other error the tree may be inconsistent,
          // so also clear the replica and the history.
          if (!(error instanceof JuteError)) this.begin();
        }
        if (tap.endReason !== null || why !== null) socket.destroy();
      });
      socket.on('error', (error: NodeJS.ErrnoException) => {
        why ??= isRefused(error)
          ? { code: 'quorumPortRefused', at: where }
          : (proxyReason(error) ?? { code: 'quoted', text: error.message });
      });
      socket.once('close', () => {
        clearTimeout(timer);
        clearInterval(ticking);
        // A connection that the watchdog has ended looks as if the leader had closed it.
        if (this.watchdog !== null) why = this.tooSlow(dialledAtMs) ?? why;
        resolve(this.ended(tap, why, where));
      });
    });
  }

  /** Returns the reason to disconnect if the leader has queued too much for the tap. Also feeds the watchdog. */
  private tooSlow(dialledAtMs: number): Reason | null {
    const lagMs = this.lag?.ms;
    const keepsUp = (lagMs ?? 0) < LAG_MAX_MS && this.backlog.after(this.options.replica.zxid) < BACKLOG_MAX;
    if (keepsUp && (this.watchdog?.beat() ?? true)) return null;
    const behindMs = lagMs ?? this.clock.nowMs() - dialledAtMs;
    return { code: 'tapTooSlow', seconds: Math.max(1, Math.floor(behindMs / 1_000)) };
  }

  private ended(tap: ObserverTap | null, why: Reason | null, where: string): Attempt {
    this.socket = null;
    this.stopWatchdog();
    const wasStreaming = this.streamed !== null;
    const lagMs = this.lag?.ms ?? 0;
    this.streamed = null;
    if (tap === null) return { outcome: 'refused', reason: why ?? { code: 'quorumPortClosed', at: where } };
    const { endReason: over } = tap;
    if (over?.code === 'historyTakenBack' || over?.code === 'truncBeyondLog') this.begin();
    if (wasStreaming) {
      this.busyUntilMs = this.clock.nowMs() + BUSY_FOR_MS;
      this.options.onStreaming(false, lagMs);
      const reason = over ?? (why?.code === 'tapTooSlow' ? why : { code: 'leaderClosed', at: where });
      this.reportState({ name: 'failed', reason });
      return { outcome: 'streamed', reason };
    }
    const { phase } = tap;
    if (phase === 'copying' && why?.code === 'tapTooSlow') {
      this.copyFailure = { code: 'copyTooSlow' };
      this.needsCopy = this.waitMs() > 0;
    } else if (phase === 'copying') this.copyFailure = { code: 'copyCutOff', at: where };
    const closed: Reason =
      phase === 'greeting'
        ? { code: 'quorumPortClosedAtGreeting', at: where }
        : { code: 'quorumPortClosedWhile', at: where, phase };
    return {
      outcome: phase === 'greeting' && over === null ? 'refused' : 'lost',
      reason: over ?? why ?? closed,
    };
  }

  private stopWatchdog(): void {
    this.watchdog?.stop();
    this.watchdog = null;
  }

  private open(socket: Dialled, { id }: TapTarget): ObserverTap {
    const { sid, hashSeed, replica } = this.options;
    return new ObserverTap(
      sid,
      replica.zxid,
      PACKET_BYTES_MAX,
      hashSeed,
      this.instant(),
      this.portsFor(socket, id),
    );
  }

  private portsFor(socket: Dialled, id: number): TapPorts {
    const { replica, history } = this.options;
    return {
      send: (bytes) => socket.write(bytes),
      committed: (zxid, entry) => this.commit(id, zxid, entry),
      refusal: () => {
        this.needsCopy = this.waitMs() > 0;
        return this.needsCopy ? { code: 'onlyWholeCopy' } : null;
      },
      copying: () => {
        this.watchdog ??= new CopyWatchdog(socket);
        history.noteCopy(this.clock.wallMs());
      },
      replaced: (state) => {
        // Keep a watchdog that may have taken bytes, so that the next check ends the connection.
        if (this.watchdog?.beat() === true) this.stopWatchdog();
        this.copies += 1;
        this.copyFailure = null;
        history.replace(state, state.lastZxid <= replica.zxid);
        replica.replace(state);
      },
      configured: (text) => replica.tree.setConfig(text, ZERO_ZXID, this.clock.wallMs()),
      established: (epoch) => {
        this.streamed = { member: id, epoch, lag: new LagMeter() };
        this.reportState({ name: 'on' });
        this.emit(id, { type: 'epochEstablished', epoch });
        this.options.onStreaming(true, 0);
      },
    };
  }

  private commit(id: number, zxid: Zxid, entry: Uint8Array): void {
    const { replica, history } = this.options;
    const isFirst = epochOf(replica.zxid) < epochOf(zxid);
    const { header, body } = replica.apply(zxid, entry);
    history.append(zxid, entry, replica);
    const nowMs = this.clock.nowMs();
    if (this.streamed === null || (!isFirst && nowMs - this.reportedAtMs < REPORT_INTERVAL_MS)) return;
    this.reportedAtMs = nowMs;
    this.emit(id, committedEvent(header, body, entry.length));
  }

  /** Sets the history aside and clears the replica, which belong to another ensemble or may be inconsistent. */
  private begin(): void {
    const { replica, history, hashSeed } = this.options;
    history.clear();
    replica.replace({ tree: new DataTree(hashSeed), sessions: new Map(), lastZxid: ZERO_ZXID });
  }

  /** Returns the time until the next full sync (SNAP) may be requested. */
  private waitMs(): number {
    const { lastCopyMs } = this.options.history;
    return lastCopyMs === 0 ? 0 : Math.max(0, lastCopyMs + COPY_INTERVAL_MS - this.clock.wallMs());
  }

  private instant(): { monotonicMs: number; wallMs: number } {
    return { monotonicMs: this.clock.nowMs(), wallMs: this.clock.wallMs() };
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

  private reportState(state: DataSourceState): void {
    const before = this.sourceState;
    this.sourceState = state;
    if (!isSameState(before, state))
      this.emit(0, { type: 'dataSourceChanged', dataSource: 'observer-tap', state });
  }

  private emit(member: number, body: EventBody): void {
    const { clock } = this;
    this.seq += 1;
    const stamp = { seq: this.seq, atMs: clock.nowMs(), wallMs: clock.wallMs(), member };
    this.options.onEvent({ ...stamp, dataSource: 'observer-tap', resolutionMs: BUSY_MS, ...body });
  }
}
