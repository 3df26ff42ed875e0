import {
  ByteReader,
  ByteWriter,
  epochOf,
  makeZxid,
  PacketType,
  type QuorumPacket,
  type Zxid,
} from '@vivarium/jute';
import type { Reason } from '@vivarium/timeline';
import type { LinkId, Ticket } from '../../ports/input.ts';
import type { LoggedEntry } from '../../ports/logged-entry.ts';
import type { ZabReplica } from '../../ports/replica.ts';
import type { StepContext } from '../../ports/step-context.ts';
import type { Membership } from '../membership.ts';
import type { LeaderPhase, LeadingView } from '../quorum-view.ts';
import { reconfigurationIn } from '../read-reconfiguration.ts';
import { commitAll } from './commit-all.ts';
import { commitPackets } from './commit-packets.ts';
import type { CommittedLog } from './committed-log.ts';
import { readLearnerInfo, refusalOf } from './greeting.ts';
import { HandOver } from './hand-over.ts';
import { countLearners, LearnerHandler, type LearnerTraffic } from './learner-handler.ts';
import { LearnerRequests } from './learner-requests.ts';
import {
  LEARNER_VERSION,
  PROTOCOL_VERSION,
  packet,
  packetName,
  SNAPSHOT_END,
  UP_TO_DATE,
} from './packets.ts';
import { Proposals } from './proposals.ts';
import type { RolePorts } from './role-ports.ts';
import { isInSync, noteLeaving, successorIn } from './successor.ts';
import { SyncBarriers } from './sync-barriers.ts';
import { planSync } from './sync-plan.ts';

/** Maximum number of learner connections that have sent nothing yet. Beyond this limit, the oldest is closed. */
const SILENT_LINKS_MAX = 64;
/** Maximum bytes queued for one learner. Above this, the learner is disconnected and has to synchronize again. */
const HELD_BYTES_MAX = 256 * 1024 * 1024;
const EMPTY: readonly LoggedEntry[] = [];

/**
 * An elected leader: agrees on a new epoch with a quorum, synchronizes learners, then proposes and commits.
 * Gives up if it loses the quorum, or if a learner has a newer history.
 */
export class Leader {
  phase: LeaderPhase = 'discovery';
  /** Epoch of this leader; 0 until a quorum has reported its accepted epochs. */
  epoch = 0;
  readonly handlers = new Map<LinkId, LearnerHandler>();
  private readonly acceptedEpochs = new Map<number, number>();
  readonly epochAcks = new Set<number>();
  private readonly newLeaderAcks = new Set<number>();
  /** Connection over which each learner was last synchronized, by sid. ACKs from its other connections are ignored. */
  private readonly ackers = new Map<number, LearnerHandler>();
  readonly proposals: Proposals;
  readonly ports: RolePorts;
  private readonly replica: ZabReplica;
  private readonly history: CommittedLog;
  private readonly barriers = new SyncBarriers();
  readonly requests: LearnerRequests;
  private ticket: Ticket | null = null;
  private readonly startedMs: number;
  private servingSinceMs = 0;
  private pingAtMs: number;
  lastProposed = 0 as Zxid;
  lastCommitted = 0 as Zxid;
  readonly handOver = new HandOver(this);
  /** Why this server stopped leading; null while it leads. Once this is set, `Peer` starts a new election. */
  over: Reason | null = null;

  constructor(ports: RolePorts, replica: ZabReplica, history: CommittedLog, step: StepContext) {
    this.ports = ports;
    this.replica = replica;
    this.history = history;
    this.proposals = new Proposals(ports.identity.verifier);
    this.requests = new LearnerRequests(this.handlers, replica, (reached) => this.confirm(reached));
    this.startedMs = step.at.monotonicMs;
    this.pingAtMs = this.startedMs;
    this.acceptedEpochs.set(ports.identity.sid, ports.epochs.accepted);
    this.considerEpoch();
  }

  view(): LeadingView {
    const { servingSinceMs: sinceMs, barriers, proposals } = this;
    const rest = { sinceMs, pendingSyncs: barriers.size, proposalBytes: proposals.bytes };
    return { ...countLearners(this.handlers.values()), ...rest };
  }

  traffic(): LearnerTraffic[] {
    return [...this.handlers.values()].filter(({ sid }) => sid !== -1).map((handler) => handler.traffic());
  }

  linkAccepted(link: LinkId, step: StepContext): void {
    const silent = [...this.handlers.values()].filter((each) => each.phase === 'silent');
    const oldest = silent[0];
    if (oldest !== undefined && silent.length >= SILENT_LINKS_MAX)
      this.drop(oldest, { code: 'tooManySilentLinks' });
    this.handlers.set(link, new LearnerHandler(link, step.at, this.ports));
  }

  linkClosed(link: LinkId, reason: Reason): void {
    const handler = this.handlers.get(link);
    if (handler === undefined) return;
    handler.end();
    this.handlers.delete(link);
    if (handler.sid !== -1) this.ports.note({ type: 'learnerLost', learner: handler.sid, reason });
  }

  linkDrained(link: LinkId, nowMs: number): void {
    this.handlers.get(link)?.snapshotTaken(nowMs, SNAPSHOT_END, this.newLeader());
  }

  received(link: LinkId, each: QuorumPacket, step: StepContext): void {
    const handler = this.handlers.get(link);
    if (handler === undefined) return;
    handler.heard(each, step.at.monotonicMs);
    switch (handler.phase) {
      case 'silent':
        this.greeted(handler, each);
        break;
      case 'informed':
        this.acknowledgedEpoch(handler, each, step);
        break;
      case 'syncing':
        this.acknowledgedSync(handler, each, step);
        break;
      case 'synced':
      case 'active':
        this.stream(handler, each, step);
        break;
      default:
        this.drop(handler, { code: 'packetWhile', packet: packetName(each.type), phase: handler.phase });
    }
  }

  diskDone(ticket: Ticket, step: StepContext): void {
    if (ticket !== this.ticket) return;
    this.ticket = null;
    if (this.phase === 'accepting') {
      this.phase = 'acknowledging';
      this.ports.note({ type: 'epochAccepted', epoch: this.epoch });
      this.epochAcks.add(this.ports.identity.sid);
      this.considerEpochAcks(step);
    } else if (this.phase === 'storing') {
      this.phase = 'synchronization';
      this.newLeaderAcks.add(this.ports.identity.sid);
      this.considerServing(step);
    }
  }

  logRead(ticket: Ticket, entries: readonly LoggedEntry[]): void {
    // Leave out the uncommitted proposals in our log: a learner must not receive them as committed history.
    const committed = entries.filter(({ zxid }) => zxid <= this.lastCommitted);
    for (const handler of this.handlers.values()) {
      if (handler.readTicket !== ticket) continue;
      handler.readTicket = null;
      this.sync(handler, committed);
    }
  }

  /** Call when our own log is durable up to this zxid. */
  flushed(zxid: Zxid, step: StepContext): void {
    this.proposals.ackUpTo(this.ports.identity.sid, zxid);
    this.commitWhatStands(step);
  }

  /** Sends our proposal to all followers, in parallel with the write to our own disk. */
  propose(entry: LoggedEntry, step: StepContext): void {
    this.lastProposed = entry.zxid;
    this.proposals.add(entry, step.at.monotonicMs);
    const proposal = packet(PacketType.proposal, entry.zxid, entry.entry);
    for (const handler of this.handlers.values()) {
      handler.proposed(proposal);
      if (handler.heldBytes > HELD_BYTES_MAX) this.drop(handler, { code: 'learnerTooFarBehind' });
    }
  }

  /** True if a quorum of a new configuration is connected and in sync. */
  isInSync(next: Membership): boolean {
    return isInSync(next, this.ports.identity.sid, this.handlers.values());
  }

  /** Calls back once everything proposed so far is committed and a quorum still follows us. */
  confirm(reached: () => void): void {
    const upTo = this.proposals.size === 0 ? this.lastCommitted : this.lastProposed;
    this.barriers.add(this.handlers.values(), upTo, this.lastProposed, reached);
    this.considerBarriers();
  }

  /** Cancels all snapshot transfers to learners. */
  end(): void {
    for (const handler of this.handlers.values()) handler.end();
  }

  tick(step: StepContext): void {
    const { tickTimeMs, initLimitTicks } = this.ports.identity.times;
    const nowMs = step.at.monotonicMs;
    this.handOver.tick(step);
    if (this.phase !== 'broadcast') {
      if (nowMs - this.startedMs > initLimitTicks * tickTimeMs)
        this.giveUp({ code: 'noQuorumInSync', ticks: initLimitTicks, phase: this.phase });
      return;
    }
    if (nowMs < this.pingAtMs) return;
    this.pingAtMs = nowMs + tickTimeMs / 2;
    const inTouch = [this.ports.identity.sid];
    for (const handler of [...this.handlers.values()]) {
      const waitingMs = nowMs - (this.proposals.oldestWithout(handler.sid) ?? nowMs);
      const lapse = handler.lapseAt(nowMs, waitingMs);
      if (lapse !== null) this.drop(handler, lapse);
      else if (handler.phase === 'active') {
        if (handler.acknowledges) inTouch.push(handler.sid);
        handler.ping(this.lastProposed);
      }
    }
    const { verifier } = this.ports.identity;
    if (!verifier.isQuorum(inTouch))
      this.giveUp({ code: 'tooFewVoters', inTouch: inTouch.length, voters: verifier.voters.size });
  }

  private greeted(handler: LearnerHandler, each: QuorumPacket): void {
    const isObserver = each.type === PacketType.observerInfo;
    if ((!isObserver && each.type !== PacketType.followerInfo) || each.data === null) {
      this.drop(handler, { code: 'wrongPacket', packet: packetName(each.type), expected: 'greeting' });
      return;
    }
    const info = readLearnerInfo(each.data);
    const { ports, handlers } = this;
    const refusal = refusalOf(ports.identity, info, epochOf(each.zxid), isObserver, handlers.values());
    if (refusal !== null) {
      this.drop(handler, refusal);
      return;
    }
    handler.sid = info.sid;
    handler.isObserver = isObserver;
    handler.acceptsHandOver = info.protocolVersion >= LEARNER_VERSION;
    handler.phase = 'greeted';
    if (this.phase === 'discovery') {
      this.acceptedEpochs.set(handler.sid, epochOf(each.zxid));
      this.considerEpoch();
    } else this.inform(handler);
  }

  /** Once a quorum has reported its accepted epochs, proposes a new epoch: the highest reported epoch plus 1. */
  private considerEpoch(): void {
    const { verifier } = this.ports.identity;
    if (!verifier.isQuorum(this.acceptedEpochs.keys())) return;
    this.epoch = Math.max(...this.acceptedEpochs.values()) + 1;
    this.phase = 'accepting';
    this.ports.note({ type: 'epochProposed', epoch: this.epoch, by: [...this.acceptedEpochs.keys()] });
    this.ticket = this.ports.storeEpoch('accepted', this.epoch);
    for (const handler of this.handlers.values()) if (handler.phase === 'greeted') this.inform(handler);
  }

  private inform(handler: LearnerHandler): void {
    const version = new ByteWriter(4);
    version.i32(PROTOCOL_VERSION);
    handler.send(packet(PacketType.leaderInfo, makeZxid(this.epoch, 0), version.copy()));
    handler.phase = 'informed';
  }

  private acknowledgedEpoch(handler: LearnerHandler, each: QuorumPacket, step: StepContext): void {
    if (each.type !== PacketType.ackEpoch || each.data === null) {
      this.drop(handler, { code: 'wrongPacket', packet: packetName(each.type), expected: 'ACKEPOCH' });
      return;
    }
    const currentEpoch = new ByteReader(each.data).i32();
    handler.lastZxid = each.zxid;
    handler.phase = 'ready';
    const isBefore = this.phase === 'accepting' || this.phase === 'acknowledging';
    // A currentEpoch of -1 means that the learner accepted this epoch before; do not count it a second time.
    if (isBefore && currentEpoch !== -1) {
      const own = this.ports.epochs.current;
      if (currentEpoch > own || (currentEpoch === own && each.zxid > this.replica.lastLogged)) {
        this.giveUp({ code: 'learnerAhead', server: handler.sid, epoch: currentEpoch, zxid: each.zxid });
        return;
      }
      this.epochAcks.add(handler.sid);
      this.considerEpochAcks(step);
    } else if (!isBefore) this.synchronize(handler);
  }

  /** Once a quorum has accepted the epoch, our whole log counts as committed. */
  private considerEpochAcks(step: StepContext): void {
    if (this.phase !== 'acknowledging' || !this.ports.identity.verifier.isQuorum(this.epochAcks)) return;
    this.phase = 'storing';
    commitAll(this.replica, this.history, step);
    this.lastCommitted = this.replica.lastLogged;
    this.lastProposed = makeZxid(this.epoch, 0);
    this.ports.reconfiguration?.establish(this.epoch);
    this.ticket = this.ports.storeEpoch('current', this.epoch);
    for (const handler of this.handlers.values()) if (handler.phase === 'ready') this.synchronize(handler);
  }

  private newLeader(): QuorumPacket {
    const { identity, reconfiguration } = this.ports;
    const text = new TextEncoder().encode(reconfiguration?.newLeaderText() ?? identity.configText);
    return packet(PacketType.newLeader, makeZxid(this.epoch, 0), text);
  }

  private synchronize(handler: LearnerHandler): void {
    const oldest = this.history.zxids()[0] ?? this.lastCommitted;
    if (handler.lastZxid < oldest) {
      handler.phase = 'reading';
      handler.readTicket = this.ports.readLog(handler.lastZxid);
    } else this.sync(handler, EMPTY);
  }

  private sync(handler: LearnerHandler, onDisk: readonly LoggedEntry[]): void {
    const zxids = onDisk.map((each) => each.zxid);
    this.ackers.set(handler.sid, handler);
    this.proposals.revoke(handler.sid);
    const plan = planSync(handler.lastZxid, this.lastCommitted, { zxids: this.history.zxids() }, { zxids });
    handler.hold(this.proposals.all());
    if (plan.type === 'snap') {
      this.ports.note({ type: 'learnerSyncing', learner: handler.sid, how: 'snap', txns: 0 });
      handler.startSnapshot(this.ports.streamSnapshot());
      handler.pumpSnapshot(SNAPSHOT_END, this.newLeader());
      return;
    }
    const recent = this.history.after(plan.from);
    const firstRecent = recent[0]?.zxid ?? Number.POSITIVE_INFINITY;
    const older = onDisk.filter((each) => each.zxid > plan.from && each.zxid < firstRecent);
    const entries = [...older, ...recent];
    this.ports.note({ type: 'learnerSyncing', learner: handler.sid, how: plan.type, txns: entries.length });
    handler.sendHistory(plan.type, plan.zxid, entries, this.newLeader());
  }

  private acknowledgedSync(handler: LearnerHandler, each: QuorumPacket, step: StepContext): void {
    if (each.type === PacketType.ping) return;
    if (each.type !== PacketType.ack) {
      this.drop(handler, { code: 'wrongPacket', packet: packetName(each.type), expected: 'newLeaderAck' });
      return;
    }
    // Wait for the ACK of NEWLEADER. Followers older than 3.9.3 may first ACK proposals sent during synchronization.
    if (each.zxid !== makeZxid(this.epoch, 0)) return;
    handler.phase = 'synced';
    // Close the learner's older links only after this ACK. Otherwise anyone could disconnect it by claiming its sid.
    for (const other of [...this.handlers.values()])
      if (other !== handler && other.sid === handler.sid) this.drop(other, { code: 'learnerReturned' });
    this.ports.note({ type: 'learnerSynced', learner: handler.sid });
    this.newLeaderAcks.add(handler.sid);
    if (this.phase === 'broadcast') this.activate(handler);
    else this.considerServing(step);
  }

  private considerServing(step: StepContext): void {
    if (this.phase !== 'synchronization' || !this.ports.identity.verifier.isQuorum(this.newLeaderAcks))
      return;
    this.phase = 'broadcast';
    this.servingSinceMs = step.at.monotonicMs;
    this.pingAtMs = step.at.monotonicMs;
    this.replica.startEpoch(makeZxid(this.epoch, 0));
    this.ports.note({ type: 'epochEstablished', epoch: this.epoch });
    for (const handler of this.handlers.values()) if (handler.phase === 'synced') this.activate(handler);
    // Do this last, because activating the latest configuration can make this member step down.
    this.ports.reconfiguration?.activateLatest();
  }

  private activate(handler: LearnerHandler): void {
    handler.activate(UP_TO_DATE);
    this.barriers.joined(handler, this.lastProposed);
  }

  private stream(handler: LearnerHandler, each: QuorumPacket, step: StepContext): void {
    switch (each.type) {
      case PacketType.ack:
        if (handler.isObserver || this.ackers.get(handler.sid) !== handler) return;
        handler.acknowledged(each.zxid);
        this.proposals.ack(handler.sid, each.zxid);
        this.commitWhatStands(step);
        return;
      case PacketType.ping:
        this.pinged(handler, each.data, step);
        return;
      case PacketType.request:
        // Drop a learner that forwards a request before UPTODATE: the epoch may not be established yet.
        if (handler.phase !== 'active') break;
        this.requests.take(handler, each, step);
        if (handler.waitingBytes > HELD_BYTES_MAX) this.drop(handler, { code: 'syncBacklog' });
        return;
      case PacketType.revalidate:
        this.requests.revalidate(handler, each.data, step);
        return;
    }
    this.drop(handler, { code: 'packetFromLearner', packet: packetName(each.type), phase: handler.phase });
  }

  private pinged(handler: LearnerHandler, data: Uint8Array | null, step: StepContext): void {
    // Do not count a ping reply that we did not ask for; it would be mistaken for the reply to a later ping.
    if (handler.pingsAnswered < handler.pingsSent) handler.pingsAnswered++;
    this.requests.touched(data, step);
    this.considerBarriers();
    this.requests.takeWaiting(step);
    this.handOver.consider();
  }

  private commitWhatStands(step: StepContext): void {
    const { proposals } = this;
    for (let next = proposals.takeCommittable(); next !== null; next = proposals.takeCommittable()) {
      const { zxid, entry } = next;
      this.lastCommitted = zxid;
      this.history.add(zxid, entry);
      const configuration = reconfigurationIn(entry);
      const leader =
        configuration === null
          ? null
          : successorIn(configuration, this.ports.identity.sid, this.handlers.values());
      const { commit, inform } = commitPackets(next, leader);
      for (const handler of this.handlers.values()) {
        handler.committed(commit, inform);
        if (handler.heldBytes > HELD_BYTES_MAX) this.drop(handler, { code: 'learnerTooFarBehind' });
      }
      this.replica.commit(zxid, step);
      if (configuration !== null) {
        noteLeaving(this.handlers.values(), this.ports.identity.voters, configuration);
        this.ports.reconfiguration?.activate(configuration, leader);
      }
      // Stop committing if the new configuration has another leader. That leader decides on the remaining proposals.
      if (leader !== null && leader !== this.ports.identity.sid) return;
    }
    this.considerBarriers();
    this.requests.takeWaiting(step);
    this.handOver.consider();
  }

  private considerBarriers(): void {
    if (this.barriers.size === 0) return;
    const { sid, verifier } = this.ports.identity;
    this.barriers.consider(sid, verifier, this.lastCommitted);
  }

  private drop(handler: LearnerHandler, reason: Reason): void {
    this.ports.close(handler.link, reason);
    this.linkClosed(handler.link, reason);
  }

  /** Ends leadership. The peer then starts a new election. */
  giveUp(reason: Reason): void {
    if (this.over !== null) return;
    this.over = reason;
    this.ports.note({ type: 'roleEnded', reason });
  }
}
