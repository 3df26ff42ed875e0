import { ErrorCode, type QuorumPacket } from '@vivarium/jute';
import type { EnsembleEventBody, Reason } from '@vivarium/timeline';
import type { Instant, LinkId, MemberInput, MemberPortName, QuorumInput, Ticket } from '../ports/input.ts';
import type { LoggedEntry } from '../ports/logged-entry.ts';
import type { ForwardedRequest, ZabReplica } from '../ports/replica.ts';
import type { StepContext } from '../ports/step-context.ts';
import { QuorumConfiguration } from './configuration.ts';
import { DissentTracker } from './election/dissent-tracker.ts';
import { type Candidate, Election, type ElectionOutcome } from './election/election.ts';
import type { Notification, PeerState } from './election/notification.ts';
import { PersistentFaults } from './faults/persistent-faults.ts';
import { HistoryChange } from './history-change.ts';
import { LeaderDialler } from './leader-dialler.ts';
import { ElectionLinks } from './links/election-links.ts';
import { LinkOrders } from './links/link-orders.ts';
import { PacketLinks } from './links/packet-links.ts';
import { PeerCounts } from './peer-counts.ts';
import { candidateOf, identityOf, type PeerConfig, type PeerOwner } from './peer-owner.ts';
import { portsOf } from './peer-ports.ts';
import { QuorumDisk } from './quorum-disk.ts';
import { type QuorumView, quorumViewOf } from './quorum-view.ts';
import { MEMBERS_CHANGED, Reconfigurator } from './reconfiguration.ts';
import { Succession } from './succession.ts';
import { CommittedLog } from './zab/committed-log.ts';
import { Leader } from './zab/leader.ts';
import { Learner, type LearnerPorts } from './zab/learner.ts';
import type { LearnerTraffic } from './zab/learner-handler.ts';
import type { Epochs, QuorumIdentity } from './zab/role-ports.ts';

/** Connect timeout of the election port. Kept short: after a partition, redialling is faster than TCP's retries. */
const ELECTION_DIAL_TIMEOUT_MS = 1500;

/** Runs a member's part in its ensemble: it joins an election, then leads or follows until the next election. */
export class Peer {
  readonly identity: QuorumIdentity;
  private readonly configuration: QuorumConfiguration;
  readonly reconfiguration: Reconfigurator;
  private readonly succession: Succession;
  private readonly config: PeerConfig;
  private readonly replica: ZabReplica;
  private readonly owner: PeerOwner;
  private readonly links: ElectionLinks;
  private readonly election: Election;
  private readonly dissent: DissentTracker;
  private readonly faults: PersistentFaults;
  private readonly history = new CommittedLog();
  private readonly packets: PacketLinks;
  private readonly disk: QuorumDisk;
  private leader: Leader | null = null;
  private learner: Learner | null = null;
  private serving = false;
  private readonly dialler = new LeaderDialler((host, port) => this.orders.dial('quorum', host, port));
  private following: number | null = null;
  private readonly change: HistoryChange;
  private reason: Reason | null = null;
  readonly counts = new PeerCounts();
  private readonly orders = new LinkOrders(() => this.running().outbox.linkOrders);
  private stopped = false;
  private turn: StepContext | null = null;

  constructor(config: PeerConfig, epochs: Epochs, replica: ZabReplica, owner: PeerOwner) {
    this.config = config;
    this.disk = new QuorumDisk(epochs, () => this.running().outbox.diskOrders);
    this.change = new HistoryChange(this.disk);
    this.replica = replica;
    this.owner = owner;
    const { sid, membership } = config;
    this.configuration = new QuorumConfiguration(sid, membership, config.proposed ?? null, (order) =>
      this.running().outbox.diskOrders.push(order),
    );
    const { configuration } = this;
    this.identity = identityOf(config, configuration);
    this.succession = new Succession(owner, config.times);
    this.reconfiguration = new Reconfigurator(config, configuration, {
      role: () => ({ state: this.state, serving: this.serving, leader: this.leading }),
      changed: () => this.faults.reconfigured(configuration.current),
      isInSync: (next) => this.leader?.isInSync(next) ?? false,
      leave: (leader) => this.leave(this.succession.appoint(leader, MEMBERS_CHANGED)),
    });
    this.faults = new PersistentFaults(sid, membership, (faults) =>
      owner.note({ type: 'faultsChanged', faults }),
    );
    this.links = new ElectionLinks(sid, configuration, {
      nowMs: () => this.running().at.monotonicMs,
      dial: (host, port) => this.orders.dial('election', host, port, ELECTION_DIAL_TIMEOUT_MS),
      send: (link, bytes) => this.running().outbox.sendTo(link).raw(bytes),
      close: (link, reason) => this.orders.close(link, reason),
      claimed: (who, address) => this.faults.claimed(who, address, this.running().at.monotonicMs),
      received: (from, notification) => this.notified(from, notification),
    });
    this.packets = new PacketLinks(config.packetBytesMax, {
      takes: (link) => this.takes(link),
      packet: (link, packet) => this.dispatch(link, packet),
      raw: (bytes) => this.learner?.receivedRaw(bytes, this.running()) ?? null,
      breach: (link, reason) => this.breach(link, reason),
    });
    this.election = new Election(this.candidate(), {
      send: (to, notification) => this.notify(to, notification),
      haveDelivered: () => this.links.haveDelivered(),
      dialAll: () => this.links.dialAll(),
      renew: (sid) => this.links.renew(sid),
      seek: (sid) => this.links.seek(sid),
      isUnreachable: (sid) => this.links.isUnreachable(sid),
    });
    this.dissent = new DissentTracker(sid, this.identity.verifier, this.links, this.election);
  }

  get state(): PeerState {
    return this.election.state;
  }

  get isServing(): boolean {
    return this.serving;
  }

  view(): QuorumView {
    const { election, leader, learner, serving, reason, counts, configuration, faults } = this;
    const { epochs } = this.disk;
    const parts = { election, leader, learner, serving, reason, counts, configuration, faults, epochs };
    return quorumViewOf({ ...parts, leading: this.leading });
  }

  /** Server id of the current leader (may be this server); null during an election. */
  private get leading(): number | null {
    return this.state === 'leading' ? this.config.sid : this.following;
  }

  /** Starts the first election. */
  start(step: StepContext): void {
    this.turn = step;
    this.faults.begin();
    this.look({ code: 'started' }, step.at);
  }

  step(input: QuorumInput | Extract<MemberInput, { type: 'tick' | 'flushed' }>, step: StepContext): void {
    this.turn = step;
    if (this.stopped) return;
    switch (input.type) {
      case 'tick':
        this.tick(input.at);
        break;
      case 'flushed':
        this.leader?.flushed(input.zxid, step);
        this.learner?.flushed(input.zxid);
        break;
      case 'linkAccepted':
        this.linkAccepted(input.link, input.port);
        break;
      case 'linkOpened':
        this.linkOpened(input.link);
        break;
      case 'linkClosed':
        this.linkClosed(input.link, input.reason, input.refused);
        break;
      case 'linkBytes':
        this.linkBytes(input.link, input.bytes);
        break;
      case 'linkDrained':
        this.leader?.linkDrained(input.link, input.at.monotonicMs);
        break;
      case 'memberChecked':
        this.faults.checked(input.remote, input.reason, input.at.monotonicMs);
        break;
      case 'epochStored':
        this.disk.epochStored(input.ticket);
        this.diskDone(input.ticket);
        break;
      case 'logTruncated':
        this.owner.recovered(input.recovered);
        this.changed();
        break;
      case 'logRead':
        this.leader?.logRead(input.ticket, input.entries);
        break;
    }
    this.settle();
  }

  /** Call when the received snapshot is on disk. */
  snapshotInstalled(step: StepContext): void {
    this.turn = step;
    if (this.change.installed()) this.changed();
    this.settle();
  }

  /** Broadcasts a proposal that this leader has appended to its own log. Only for the leader. */
  propose(entry: LoggedEntry, step: StepContext): void {
    if (this.leader === null) throw new Error('a proposal of a member that does not lead');
    this.counts.proposals++;
    this.leader.propose(entry, step);
  }

  /** Sends a client's request to the leader. Only for learners. */
  forward(request: ForwardedRequest): void {
    if (this.learner === null) throw new Error('a request to forward, and no leader to take it');
    this.learner.forward(request);
  }

  revalidate(...[sessionId, timeoutMs]: Parameters<Learner['revalidate']>): void {
    this.learner?.revalidate(sessionId, timeoutMs);
  }

  /** Calls back once a quorum has confirmed that we still lead. */
  confirm(reached: () => void): void {
    this.leader?.confirm(reached);
  }

  /** Sends a `sync` to the leader, which replies after it has sent us all earlier commits. */
  forwardSync(): void {
    this.learner?.forwardSync();
  }

  /** Starts a leader hand-over to server `to` (null: any voter). Returns an error code if that is not possible. */
  handOver(to: number | null, step: StepContext): ErrorCode {
    return this.leader?.handOver.begin(to, step) ?? ErrorCode.newConfigNoQuorum;
  }

  /** Gives up leadership, which starts a new election. */
  stepDown(reason: Reason): void {
    this.leader?.giveUp(reason);
  }

  /** Leaves the ensemble for good. Later messages are ignored. */
  stop(reason: Reason, step: StepContext): void {
    this.turn = step;
    this.endRole(reason, step);
    this.stopped = true;
  }

  /** Returns the message counts of each learner; empty unless we lead. */
  traffic(): LearnerTraffic[] {
    return this.leader?.traffic() ?? [];
  }

  private note(event: EnsembleEventBody): void {
    this.counts.note(event);
    this.owner.note(event);
  }

  private tick(at: Instant): void {
    this.elected(this.election.tick(at.monotonicMs));
    this.leader?.tick(this.running());
    if (this.leader !== null) this.dissent.judge(this.leader, at.monotonicMs);
    this.learner?.tick(this.running());
    this.dialler.tick(at.monotonicMs);
    this.succession.tick(this.running());
    this.faults.tick(at.monotonicMs);
  }

  private linkAccepted(link: LinkId, port: MemberPortName): void {
    if (port === 'election') this.links.accepted(link);
    else if (this.leader === null) this.orders.close(link, { code: 'notLeading' });
    else {
      this.packets.open(link);
      this.leader.linkAccepted(link, this.running());
    }
  }

  private linkOpened(link: LinkId): void {
    if (link !== this.dialler.link) {
      this.links.opened(link);
      return;
    }
    this.packets.open(link);
    const isObserver = this.election.state === 'observing';
    this.learner = new Learner(link, isObserver, this.ports(), this.replica, this.history, this.running());
  }

  private linkClosed(link: LinkId, reason: Reason, refused: boolean): void {
    this.packets.close(link);
    if (this.links.has(link)) {
      const sid = this.links.closed(link, refused);
      if (sid !== null) this.lostVoter(sid);
      if (refused) this.refusedBy(this.running().at);
    } else if (link === this.dialler.link) {
      const again = this.learner === null && this.dialler.closed(this.running().at.monotonicMs);
      if (this.learner !== null) this.learner.over ??= { code: 'leaderLinkClosed', why: reason };
      else if (!again) this.look({ code: 'leaderUnreachable', why: reason }, this.running().at);
    } else {
      this.leader?.linkClosed(link, reason);
    }
  }

  /**
   * Reconnects to a voter whose link closed, because a vote may have been lost. Does so at most once per round. If the
   * voter refuses the connection, it is down, and we stop waiting for it (see `refusedBy`).
   */
  private lostVoter(sid: number): void {
    const { state, round } = this.election;
    const matters = state === 'looking' || (this.following === sid && this.learner === null);
    if (matters && this.identity.verifier.voters.has(sid)) this.links.redial(sid, round);
  }

  /** Called when a member refuses a connection. Stops waiting for it, or starts an election if it is our leader. */
  private refusedBy(at: Instant): void {
    const { following } = this;
    if (following === null || this.learner !== null) this.elected(this.election.tick(at.monotonicMs));
    else if (this.links.isUnreachable(following)) this.look({ code: 'leaderGone', leader: following }, at);
  }

  private linkBytes(link: LinkId, bytes: Uint8Array): void {
    if (this.links.has(link)) this.links.received(link, bytes);
    else this.packets.received(link, bytes);
  }

  /** Closes a link whose other end violated the protocol. */
  private breach(link: LinkId, reason: Reason): void {
    this.orders.close(link, { code: 'quorumPortError', why: reason });
    this.linkClosed(link, reason, false);
  }

  private takes(link: LinkId): 'packets' | 'raw' | 'nothing' {
    const { learner } = this;
    if (learner?.link !== link) return 'packets';
    if (learner.isLoading) return 'raw';
    return learner.isBusy || learner.over !== null ? 'nothing' : 'packets';
  }

  private dispatch(link: LinkId, packet: QuorumPacket): void {
    if (this.learner?.link === link) {
      this.learner.received(packet, this.running());
      if (this.learner.phase === 'serving') this.serve(this.learner.epoch);
    } else this.leader?.received(link, packet, this.running());
  }

  private notified(sid: number, notification: Notification): void {
    const { round, state, leader, zxid, peerEpoch } = notification;
    this.owner.note({ type: 'voteReceived', from: sid, round, state, vote: { leader, zxid, peerEpoch } });
    if (this.state === 'looking' && this.reconfiguration.learn(notification.config))
      this.look(MEMBERS_CHANGED, this.running().at);
    this.faults.listed(sid, notification.config);
    this.dissent.heard(sid, notification, this.election.round);
    this.elected(this.election.receive(sid, notification, this.running().at.monotonicMs));
  }

  private notify(to: number, notification: Notification): void {
    const { round, leader, zxid, peerEpoch } = notification;
    this.owner.note({ type: 'voteSent', to, round, vote: { leader, zxid, peerEpoch } });
    this.links.send(to, notification);
  }

  private changed(): void {
    const { ticket, lookReason } = this.change.end();
    if (lookReason !== null) this.look(lookReason, this.running().at);
    else if (ticket !== null) this.diskDone(ticket);
  }

  private diskDone(ticket: Ticket): void {
    this.leader?.diskDone(ticket, this.running());
    this.learner?.diskDone(ticket, this.running());
    if (this.learner !== null) this.packets.pump(this.learner.link);
  }

  /** Runs after each input. Starts an election if our role has ended, or starts serving once we lead a quorum. */
  private settle(): void {
    const over = this.leader?.over ?? this.learner?.over ?? null;
    if (over !== null) this.look(over, this.running().at);
    else if (this.leader?.phase === 'broadcast') this.serve(this.leader.epoch);
  }

  private serve(epoch: number): void {
    if (this.serving) return;
    this.serving = true;
    this.succession.established();
    this.election.establish(epoch);
    this.owner.startServing(this.election.state as Exclude<PeerState, 'looking'>, this.running());
  }

  private look(reason: Reason, at: Instant): void {
    this.endRole(reason, this.running());
    this.reason = reason;
    if (this.change.defers(reason)) return;
    this.counts.startLooking(at.monotonicMs);
    // Emit this event first, so that it precedes the events for the votes that `election.start` sends.
    this.owner.note({ type: 'electionStarted', round: this.election.round + 1, reason });
    this.dissent.clear();
    const { appointed, favourite } = this.succession.take();
    const candidate = this.candidate();
    if (appointed === null) this.elected(this.election.start(candidate, at.monotonicMs, favourite));
    else this.elected(this.election.appoint(candidate, appointed));
  }

  /** Stops leading or following, so that this member can assume its next role. */
  private leave(reason: Reason): void {
    this.leader?.giveUp(reason);
    this.learner?.giveUp(reason);
  }

  private endRole(reason: Reason, step: StepContext): void {
    for (const link of this.packets.all()) this.orders.close(link, reason);
    this.packets.clear();
    if (this.dialler.link !== null) this.orders.close(this.dialler.link, reason);
    this.dialler.stop();
    if (this.leader !== null) this.orders.listen(false);
    if (this.following !== null) this.election.leftLeader(this.learner !== null);
    this.leader?.end();
    this.leader = null;
    this.learner = null;
    this.following = null;
    this.succession.roleEnded(this.serving, reason, step);
    this.serving = false;
  }

  private elected(outcome: ElectionOutcome | null): void {
    if (outcome === null) return;
    const step = this.running();
    const { round, leader: elected, zxid, peerEpoch, by } = outcome;
    this.counts.elected(step.at.monotonicMs);
    this.owner.note({ type: 'elected', round, vote: { leader: elected, zxid, peerEpoch }, by });
    if (outcome.state === 'leading') {
      this.orders.listen(true);
      this.leader = new Leader(this.ports(), this.replica, this.history, step);
      return;
    }
    this.following = outcome.leader;
    const leader = this.configuration.members.get(outcome.leader);
    if (leader === undefined) {
      this.look({ code: 'leaderUnknown', leader: outcome.leader }, step.at);
      return;
    }
    const { initLimitTicks, tickTimeMs } = this.identity.times;
    this.dialler.start(leader, step.at.monotonicMs + initLimitTicks * tickTimeMs);
  }

  private candidate(): Candidate {
    const isObserver = this.configuration.members.get(this.config.sid)?.role === 'observer';
    return candidateOf(this.identity, isObserver, this.replica.lastLogged, this.disk.epochs.current);
  }

  private running(): StepContext {
    if (this.turn === null) throw new Error('a peer was used outside a step');
    return this.turn;
  }

  private ports(): LearnerPorts {
    const { identity, reconfiguration, disk, change, replica, owner } = this;
    return portsOf({
      ...{ identity, reconfiguration, disk, change, replica, owner },
      turn: () => this.running(),
      close: (link, reason) => {
        this.packets.close(link);
        this.orders.close(link, reason);
      },
      succeededBy: (leader, isTold) => this.leave(this.succession.handOver(leader, isTold)),
      note: (event) => this.note(event),
    });
  }
}
