import {
  type ConnectionId,
  type DiskReport,
  type Epochs,
  LogError,
  type MemberConfig,
  type MemberInput,
  type MemberView,
  Outbox,
  type PeerConfig,
  type QuorumView,
  type RecoveredState,
  type SessionView,
} from '@vivarium/engine';
import type { SessionId, Zxid } from '@vivarium/jute';
import type { EventQueue } from '../clock/event-queue.ts';
import type { MachineClock } from '../clock/machine-clock.ts';
import { withStoredConfiguration } from '../disk/configuration-files.ts';
import type { DiskFaults } from '../disk/disk-faults.ts';
import { settleEpochs } from '../disk/epoch-files.ts';
import { type RecoveredDisk, recover } from '../disk/recover.ts';
import { settle } from '../disk/settle.ts';
import { SimDirectory } from '../disk/sim-directory.ts';
import { SimDisk } from '../disk/sim-disk.ts';
import type { Network } from '../links/network.ts';
import type { Wire } from '../links/wire.ts';
import type { CoverageCounter } from '../run/coverage-counter.ts';
import type { TraceHash } from '../run/trace-hash.ts';
import { SimMemberLinks } from './member-links.ts';

/**
 * Tick interval in µs, twice as long as in production. This shortens a run, because most of its steps are ticks. The
 * member's code must work at any tick rate.
 */
const TICK_US = 20_000;

/** A member's input without its timestamp `at`, which `MemberHost` adds. */
export type UnstampedInput = MemberInput extends infer I
  ? I extends MemberInput
    ? Omit<I, 'at'>
    : never
  : never;

/** A member as the simulator needs it: the production one, or one with a planted bug. */
export interface SimMember {
  step(input: MemberInput, outbox: Outbox): void;
  view(): MemberView;
  sessionViews(): SessionView[];
  ephemerals(): Map<SessionId, string[]>;
  treeDigest(): bigint;
  /** Returns the member's quorum state; absent for a standalone member. */
  quorumView?(): QuorumView;
  readonly lastApplied?: Zxid;
}

export interface Boot {
  readonly config: MemberConfig;
  readonly recovered: RecoveredState;
  readonly seed: number;
  /** Quorum configuration and stored epochs; null for a standalone member. */
  readonly ensemble: { readonly peer: PeerConfig; readonly epochs: Epochs } | null;
}
export type MemberFactory = (boot: Boot) => SimMember;

/** Callbacks for the checks during a run. */
export interface HostObserver {
  /** Called when the member has recovered its state from disk. `epochs` is null for a standalone member. */
  recovered(host: MemberHost, recovered: RecoveredDisk, epochs: Epochs | null): void;
  /** Called when the member refuses to start from its files. */
  refused(host: MemberHost, error: LogError): void;
  /** Called after each step of the member, before the disk and network commands of that step are executed. */
  stepped(host: MemberHost): void;
  truncated(host: MemberHost, recovered: RecoveredDisk): void;
  appended(host: MemberHost, records: Uint8Array): void;
  heard(wire: Wire, bytes: Uint8Array): void;
  failed(host: MemberHost, error: unknown): void;
  ended(host: MemberHost): void;
}

export interface HostParts {
  readonly config: MemberConfig;
  /** Quorum configuration; null for a standalone member. */
  readonly peer: PeerConfig | null;
  readonly schedule: EventQueue;
  readonly network: Network;
  readonly clock: MachineClock;
  readonly faults: DiskFaults;
  readonly factory: MemberFactory;
  readonly observer: HostObserver;
  readonly trace: TraceHash;
  readonly reached: CoverageCounter;
  readonly seed: number;
}

/** The host's side of a client connection. */
interface Connection {
  readonly wire: Wire;
  isPaused: boolean;
  readonly held: Uint8Array[];
  isGone: boolean;
}

/** Runs one member: executes its commands on the simulated disk and network, and passes events back as inputs. */
export class MemberHost {
  readonly sid: number;
  readonly directory = new SimDirectory();
  readonly configuration = new SimDirectory();
  readonly parts: HostParts;
  readonly outbox = new Outbox();
  member: SimMember | null = null;
  recovered: RecoveredDisk | null = null;
  /** Last zxid that was reported to the member as durable. */
  flushedZxid = 0;
  /** Incremented at each start, so that I/O results meant for an earlier process are ignored. */
  private life = 0;
  /**
   * True if the member may have lost durable data through a simulated write to the wrong disk sector. Reset when the
   * member serves again.
   */
  isRobbed = false;
  private disk: SimDisk | null = null;
  private links: SimMemberLinks | null = null;
  private readonly connections = new Map<ConnectionId, Connection>();
  private nextConnection = 1;
  private isStopped = false;
  private backlog: UnstampedInput[] = [];
  private isStepping = false;

  constructor(parts: HostParts) {
    this.parts = parts;
    this.outbox.eventsWanted = true;
    this.sid = parts.config.sid;
  }

  get node(): string {
    return `m${this.sid}`;
  }

  get isUp(): boolean {
    return this.member !== null;
  }

  get isPaused(): boolean {
    return this.isStopped;
  }

  get backlogLength(): number {
    return this.backlog.length;
  }

  /** Recovers from disk and starts the member. Returns false if recovery rejects the files. */
  start(): boolean {
    if (this.member !== null) return true;
    const { schedule, network, faults, observer, config, factory } = this.parts;
    network.machineStarts(this.node);
    let recovered: RecoveredDisk;
    let epochs: Epochs | null = null;
    const { peer } = this.parts;
    try {
      recovered = recover(this.directory);
      if (peer !== null) epochs = settleEpochs(this.directory, recovered.lastZxid);
    } catch (error) {
      if (!(error instanceof LogError)) throw error;
      observer.refused(this, error);
      return false;
    }
    observer.recovered(this, recovered, epochs);
    settle(this.directory, recovered);
    this.life++;
    const { lastZxid } = recovered;
    this.recovered = recovered;
    const { directory, configuration } = this;
    const report = (each: DiskReport): void => this.step(each);
    const epoch = epochs?.current ?? null;
    this.disk = new SimDisk({ directory, configuration, faults, schedule, report, lastZxid, epoch });
    const seed = this.parts.seed + this.life;
    const ensemble =
      peer === null || epochs === null
        ? null
        : { peer: withStoredConfiguration(peer, configuration), epochs };
    this.member = factory({ config, recovered, seed, ensemble });
    if (peer !== null) this.links = new SimMemberLinks(this.node, network, (input) => this.step(input));
    network.listen(this.node, 'client', (wire, from) => this.accept(wire, from));
    this.tick(this.life);
    return true;
  }

  /** Ends the process: by a signal, by a power loss, or because its disk failed. */
  crash(cause: 'signal' | 'power' | 'disk'): void {
    if (this.member === null) return;
    const { network, faults, observer } = this.parts;
    this.end();
    network.processEnds(this.node, cause === 'power');
    // A signal leaves the page cache intact. After a failed sync the content of the disk is unknown.
    if (cause !== 'signal') {
      this.directory.losePower(faults.crashPrng, faults.sectorBytes);
      // Skip an empty directory, because `losePower` would draw random numbers even for it. That would change what
      // every seed does in runs without reconfiguration.
      if (this.configuration.names().length > 0)
        this.configuration.losePower(faults.crashPrng, faults.sectorBytes);
    }
    observer.ended(this);
  }

  /** Gives the stopped machine an empty disk. */
  replaceDisk(): void {
    this.directory.wipe();
    this.flushedZxid = 0;
  }

  /** Requests a snapshot, as an administrator would. */
  wantSnapshot(): void {
    this.step({ type: 'snapshotWanted' });
  }

  /** Requests a hand-over of leadership, as an administrator would. */
  wantHandOver(to: number | null): void {
    this.step({ type: 'handOverWanted', to });
  }

  /** Simulates SIGSTOP: the kernel still accepts bytes, but the process does nothing. */
  pause(): void {
    if (this.member !== null) this.isStopped = true;
  }

  resume(): void {
    if (!this.isStopped) return;
    this.isStopped = false;
    // Send a tick first, so that the member notices the elapsed time. Then deliver the queued inputs in order.
    const backlog = this.backlog.splice(0);
    this.step({ type: 'tick' });
    for (const input of backlog) this.step(input);
  }

  private end(): void {
    this.life++;
    this.member = null;
    this.isStopped = false;
    this.backlog = [];
    this.disk?.stop();
    this.links?.stop();
    this.links = null;
    this.connections.clear();
    this.clearOutbox();
  }

  private clearOutbox(): void {
    const { outbox } = this;
    outbox.replies.clear();
    outbox.clientOrders.length = 0;
    outbox.diskOrders.length = 0;
    outbox.linkOrders.length = 0;
    outbox.linkBytes.clear();
    outbox.events.length = 0;
    outbox.notices.length = 0;
  }

  private tick(life: number): void {
    if (life !== this.life) return;
    if (!this.isStopped) this.step({ type: 'tick' });
    this.parts.schedule.after(TICK_US, () => this.tick(life));
  }

  private step(input: UnstampedInput): void {
    if (this.member === null) return;
    if (this.isStopped || this.isStepping) {
      this.backlog.push(input);
      return;
    }
    this.isStepping = true;
    const { life } = this;
    this.stepNow(input);
    this.isStepping = false;
    if (life === this.life && !this.isStopped && this.backlog.length > 0) {
      this.step(this.backlog.shift() as UnstampedInput);
    }
  }

  private stepNow(input: UnstampedInput): void {
    const { clock, schedule, observer, trace } = this.parts;
    const { life } = this;
    if (input.type !== 'tick') {
      trace.addText(input.type);
      trace.add(schedule.nowUs);
      trace.add(this.sid);
    }
    if (input.type === 'flushed') this.flushedZxid = input.zxid;
    else if (input.type === 'logTruncated') {
      this.flushedZxid = input.recovered.lastZxid;
      observer.truncated(this, input.recovered as RecoveredDisk);
    } else if (input.type === 'linkBytes') trace.addBytes(input.bytes);
    try {
      const at = clock.at(schedule.nowUs);
      this.member?.step(
        input.type === 'tick' ? { type: 'tick', at } : ({ ...input, at } as MemberInput),
        this.outbox,
      );
    } catch (error) {
      observer.failed(this, error);
      this.crash('signal');
      return;
    }
    for (const order of this.outbox.diskOrders) {
      if (order.type === 'append') observer.appended(this, order.records.view());
    }
    observer.stepped(this);
    this.carryOut();
    // After a disk failure, end the simulated process.
    if (input.type === 'diskFailed') schedule.after(0, () => life === this.life && this.crash('disk'));
  }

  private accept(wire: Wire, from: string) {
    const id = this.nextConnection++;
    const connection: Connection = { wire, isPaused: false, held: [], isGone: false };
    this.connections.set(id, connection);
    const { life } = this;
    this.step({
      type: 'clientConnected',
      connection: id,
      origin: { address: '10.0.0.1', port: 40_000 + Number(from.slice(1)), secure: false },
    });
    return {
      opened: () => {},
      received: (bytes: Uint8Array) => {
        if (life !== this.life) return;
        if (connection.isPaused) connection.held.push(bytes);
        else this.clientBytes(id, connection, bytes);
      },
      closed: (cause: string) => {
        if (life !== this.life || connection.isGone) return;
        connection.isGone = true;
        this.connections.delete(id);
        this.step({ type: 'clientGone', connection: id, reason: { code: 'quoted', text: cause } });
      },
    };
  }

  private clientBytes(id: ConnectionId, connection: Connection, bytes: Uint8Array): void {
    this.step({ type: 'clientBytes', connection: id, bytes });
    if (!this.isStopped) this.parts.observer.heard(connection.wire, bytes);
  }

  private carryOut(): void {
    const { outbox } = this;
    const { trace } = this.parts;
    if (outbox.events.length > 0) this.parts.reached.note(this.sid, outbox.events);
    outbox.events.length = 0;
    outbox.notices.length = 0;
    // Fast path: most ticks produce no output.
    if (outbox.isEmpty) return;
    for (const [id, writer] of outbox.replies) {
      const connection = this.connections.get(id);
      const bytes = writer.copy();
      trace.addBytes(bytes);
      connection?.wire.send(1, bytes);
      outbox.recycle(writer);
    }
    outbox.replies.clear();
    for (const order of outbox.clientOrders.splice(0)) this.clientOrder(order);
    for (const order of outbox.diskOrders.splice(0)) {
      if (order.type === 'append') {
        trace.addBytes(order.records.view());
      }
      this.disk?.execute(order);
      if (order.type === 'append') outbox.recycleRecords(order.records);
    }
    this.links?.carryOut(outbox, (bytes) => trace.addBytes(bytes));
  }

  private clientOrder(order: Outbox['clientOrders'][number]): void {
    const connection = this.connections.get(order.connection);
    if (connection === undefined) return;
    const { life } = this;
    switch (order.type) {
      case 'close':
      case 'fourLetterWord':
        connection.isGone = true;
        connection.wire.close(1);
        this.connections.delete(order.connection);
        break;
      case 'pause':
        connection.isPaused = true;
        break;
      case 'resume':
        connection.isPaused = false;
        for (const bytes of connection.held.splice(0)) this.clientBytes(order.connection, connection, bytes);
        break;
      case 'tellDrained':
        this.parts.schedule.after(1000, () => {
          if (life === this.life) this.step({ type: 'clientDrained', connection: order.connection });
        });
        break;
    }
  }
}
