import {
  ByteReader,
  ByteWriter,
  PacketType,
  type QuorumPacket,
  type SessionId,
  type Zxid,
} from '@vivarium/jute';
import { type EnsembleEventBody, type Reason, SECOND_MS } from '@vivarium/timeline';
import { SnapshotReader } from '../../log/snapshot-reader.ts';
import type { Instant, Ticket } from '../../ports/input.ts';
import type { LoggedEntry } from '../../ports/logged-entry.ts';
import { Outbox } from '../../ports/outbox.ts';
import type { RecoveredState } from '../../ports/recovered-state.ts';
import type { ForwardedRequest, ZabReplica } from '../../ports/replica.ts';
import { RingQueue } from '../../ports/ring-queue.ts';
import type { StepContext } from '../../ports/step-context.ts';
import { DataTree } from '../../tree/data-tree.ts';
import { PacketLinks, type PacketReceiver } from '../links/packet-links.ts';
import { MajorityVerifier } from '../verifier/majority.ts';
import { CommittedLog } from '../zab/committed-log.ts';
import { Learner, type LearnerPorts } from '../zab/learner.ts';
import { PROTOCOL_VERSION, writePacket } from '../zab/packets.ts';
import { SnapshotIntake } from '../zab/snapshot-intake.ts';

const LINK = 1;
const ACTIVATION_BYTES = 8;
/**
 * Number of ping intervals for which the leader may be silent before this observer gives up. The leader pings every
 * half tick, but its tickTime is unknown here, so the interval is measured. The resulting timeout is clamped to the
 * bounds below. Until an interval has been measured, the upper bound applies.
 */
const SILENT_PINGS = 3;
const SILENCE_MIN_S = 6;
const SILENCE_MAX_S = 60;

/** Callbacks of `ObserverTap`, which calls them synchronously from its own methods. */
export interface TapPorts {
  send(bytes: Uint8Array): void;
  /** Receives a committed transaction: header, txn, optional digest. The receiver may keep the bytes. */
  committed(zxid: Zxid, entry: Uint8Array): void;
  /** Decides whether to refuse a snapshot transfer (SNAP). Returns the reason for refusing, or null to allow it. */
  refusal(): Reason | string | null;
  /** Called when a snapshot transfer starts, with its zxid. */
  copying(zxid: Zxid): void;
  /** Called when a received snapshot has replaced all earlier state. */
  replaced(state: RecoveredState): void;
  /** Receives the leader's configuration. */
  configured(text: Uint8Array): void;
  /** Called once synchronization with the leader is complete. Later transactions are reported as they commit. */
  established(epoch: number): void;
}

/** Phase of an `ObserverTap`'s connection to the leader. */
export type TapPhase = 'greeting' | 'synchronizing' | 'copying' | 'streaming';

/**
 * A read-only learner for the quorum port: an observer that is not in the configuration, does not vote, stores no epoch
 * and forwards no request. Create one per connection. It reports acceptedEpoch 0 and currentEpoch -1, so that the
 * leader never counts it towards a quorum.
 */
export class ObserverTap implements ZabReplica, PacketReceiver {
  private readonly ports: TapPorts;
  private readonly links: PacketLinks;
  private readonly learner: Learner;
  private readonly history = new CommittedLog();
  private readonly outbox = new Outbox();
  private readonly hashSeed: number;
  /** Timeouts for the wrapped `Learner`, in ticks of one second. */
  private readonly times = {
    tickTimeMs: SECOND_MS,
    initLimitTicks: SILENCE_MAX_S,
    syncLimitTicks: SILENCE_MAX_S,
  };
  private lastPingMs: number | null = null;
  private longestPingGapMs = 0;
  private at: Instant;
  private readonly pending = new RingQueue<LoggedEntry>();
  private tickets: Ticket[] = [];
  private ticket = 0;
  private end: Reason | null = null;
  private copied: RecoveredState | null = null;
  private isEstablished = false;
  lastLogged: Zxid;
  lastApplied: Zxid;

  /**
   * @param sid server id of this observer; must not be in the configuration, and must be higher than all ids in it
   * @param from zxid of the newest transaction that the caller already has; 0 if it has no transactions
   * @param hashSeed hash seed for the tree that is built from a received snapshot; see DataTree
   */
  constructor(
    sid: number,
    from: Zxid,
    packetBytesMax: number,
    hashSeed: number,
    at: Instant,
    ports: TapPorts,
  ) {
    this.ports = ports;
    this.hashSeed = hashSeed;
    this.lastLogged = from;
    this.lastApplied = from;
    this.at = at;
    this.links = new PacketLinks(packetBytesMax, this);
    this.links.open(LINK);
    this.learner = new Learner(LINK, true, this.portsFor(sid), this, this.history, this.turn());
  }

  /** Why this observer stopped following the leader; null while it runs. */
  get endReason(): Reason | null {
    return this.end ?? this.learner.over;
  }

  /** The leader's epoch; 0 until it is known. */
  get epoch(): number {
    return this.learner.epoch;
  }

  get phase(): TapPhase {
    const { phase } = this.learner;
    if (phase === 'serving') return 'streaming';
    if (phase === 'loading' || phase === 'installing') return 'copying';
    return phase === 'greeting' || phase === 'accepting' ? 'greeting' : 'synchronizing';
  }

  received(bytes: Uint8Array, at: Instant): void {
    this.at = at;
    if (this.endReason === null) this.links.received(LINK, bytes);
  }

  /** Call about once a second. Gives up if the leader has been silent for too long. */
  tick(at: Instant): void {
    this.at = at;
    if (this.endReason === null) this.learner.tick(this.turn());
  }

  // Implementation of PacketReceiver.

  takes(): 'packets' | 'raw' | 'nothing' {
    if (this.endReason !== null) return 'nothing';
    return this.learner.isLoading ? 'raw' : 'packets';
  }

  packet(_link: number, packet: QuorumPacket): void {
    if (packet.type === PacketType.snap) {
      const refusal = this.ports.refusal();
      this.end = typeof refusal === 'string' ? { code: 'quoted', text: refusal } : refusal;
      if (this.end !== null) return;
      this.ports.copying(packet.zxid);
    }
    if (packet.type === PacketType.newLeader && packet.data !== null && packet.data.length > 0)
      this.ports.configured(packet.data);
    if (packet.type === PacketType.ping) this.adaptSilenceLimit();
    this.learner.received(plain(packet), this.turn());
    this.settle();
    if (this.learner.phase !== 'serving' || this.isEstablished) return;
    this.isEstablished = true;
    this.ports.established(this.learner.epoch);
  }

  raw(bytes: Uint8Array): Uint8Array | null {
    const rest = this.learner.receivedRaw(bytes, this.turn());
    this.settle();
    return rest;
  }

  breach(_link: number, reason: Reason): void {
    this.end ??= reason;
  }

  // Implementation of Replica, called by the wrapped `Learner`.

  log(proposal: LoggedEntry): void {
    this.pending.push(proposal);
    this.lastLogged = proposal.zxid;
  }

  uncommitted(): Iterable<LoggedEntry> {
    return this.pending;
  }

  commit(upTo: Zxid): void {
    for (
      let next = this.pending.peek();
      next !== undefined && next.zxid <= upTo;
      next = this.pending.peek()
    ) {
      this.pending.shift();
      this.lastApplied = next.zxid;
      this.ports.committed(next.zxid, next.entry);
    }
  }

  /**
   * Stops this observer when the leader sends a TRUNC. The transactions to drop were already reported as committed, and
   * that cannot be undone.
   */
  forgetAfter(): void {
    this.end ??= { code: 'historyTakenBack' };
  }

  propose(_request: ForwardedRequest): void {
    throw new Error('a tap proposes nothing');
  }

  startEpoch(): void {
    throw new Error('a tap leads nobody');
  }

  touch(): boolean {
    return false;
  }

  takeTouched(): readonly { readonly sessionId: SessionId; readonly timeoutMs: number }[] {
    return [];
  }

  revalidated(): void {}

  synced(): void {}

  private adaptSilenceLimit(): void {
    const nowMs = this.at.monotonicMs;
    const gapMs = nowMs - (this.lastPingMs ?? nowMs);
    this.lastPingMs = nowMs;
    if (gapMs <= this.longestPingGapMs) return;
    this.longestPingGapMs = gapMs;
    const seconds = Math.ceil((SILENT_PINGS * gapMs) / SECOND_MS);
    this.times.syncLimitTicks = Math.min(Math.max(seconds, SILENCE_MIN_S), SILENCE_MAX_S);
  }

  /** Reports the learner's disk requests as complete at once, because this observer stores nothing. */
  private settle(): void {
    for (let ticket = this.tickets.shift(); ticket !== undefined; ticket = this.tickets.shift())
      this.learner.diskDone(ticket, this.turn());
  }

  private newTicket(): Ticket {
    this.ticket += 1;
    this.tickets.push(this.ticket);
    return this.ticket;
  }

  private turn(): StepContext {
    return { at: this.at, outbox: this.outbox };
  }

  private portsFor(sid: number): LearnerPorts {
    const neverAsked = (): never => {
      throw new Error('a tap has no log and no learners');
    };
    return {
      identity: {
        ...{ sid, verifier: new MajorityVerifier([]), voters: new Set<number>() },
        ...{ configText: '', configVersion: 0, times: this.times },
      },
      epochs: { accepted: 0, current: -1 },
      learnerVersion: PROTOCOL_VERSION,
      reconfiguration: null,
      send: (_link, packet) => this.send(packet),
      sendRaw: neverAsked,
      close: (_link, reason) => this.breach(LINK, reason),
      storeEpoch: () => this.newTicket(),
      readLog: neverAsked,
      // Nothing to truncate: on a TRUNC, `forgetAfter` has already stopped this observer.
      truncate: () => this.newTicket(),
      streamSnapshot: neverAsked,
      change: { treeWantedIn: null },
      note: (_event: EnsembleEventBody) => {},
      holdWrites: neverAsked,
      succeededBy: neverAsked,
      receiveSnapshot: (zxid) => this.intake(zxid),
      installSnapshot: () => this.install(),
    };
  }

  private intake(zxid: Zxid): SnapshotIntake {
    const tree = new DataTree(this.hashSeed);
    return new SnapshotIntake(new SnapshotReader(tree, 'stream'), (sessions) => {
      tree.lastProcessedZxid = zxid;
      this.copied = { tree, sessions, lastZxid: zxid };
    });
  }

  private install(): Ticket {
    if (this.copied === null) throw new Error('no whole copy was taken');
    this.pending.clear();
    this.lastLogged = this.copied.lastZxid;
    this.lastApplied = this.copied.lastZxid;
    this.ports.replaced(this.copied);
    this.copied = null;
    return this.newTicket();
  }

  private send(packet: QuorumPacket): void {
    const writer = new ByteWriter(64);
    writePacket(writer, packet);
    this.ports.send(writer.copy());
  }
}

/** Converts COMMITANDACTIVATE to COMMIT and INFORMANDACTIVATE to INFORM by stripping the designated leader's id. */
function plain(packet: QuorumPacket): QuorumPacket {
  if (packet.type === PacketType.commitAndActivate) return { ...packet, type: PacketType.commit, data: null };
  if (packet.type !== PacketType.informAndActivate || packet.data === null) return packet;
  new ByteReader(packet.data).require(ACTIVATION_BYTES);
  return { ...packet, type: PacketType.inform, data: packet.data.subarray(ACTIVATION_BYTES) };
}
