import { counterOf, type SessionId, type Zxid } from '@vivarium/jute';
import type { EnsembleEventBody, Mode, Reason } from '@vivarium/timeline';
import { SnapshotReader } from '../log/snapshot-reader.ts';
import { SnapshotWriter } from '../log/snapshot-writer.ts';
import type { MemberConfig } from '../ports/config.ts';
import type { MemberInput } from '../ports/input.ts';
import type { LoggedEntry } from '../ports/logged-entry.ts';
import type { Outbox } from '../ports/outbox.ts';
import { Prng } from '../ports/prng.ts';
import type { RecoveredState } from '../ports/recovered-state.ts';
import type { ForwardedRequest, ZabReplica } from '../ports/replica.ts';
import { Statistics } from '../ports/statistics.ts';
import type { StepContext } from '../ports/step-context.ts';
import type { MemberView } from '../ports/view.ts';
import type { PeerState } from '../quorum/election/notification.ts';
import { Peer } from '../quorum/peer.ts';
import type { PeerConfig, PeerOwner } from '../quorum/peer-owner.ts';
import type { QuorumView } from '../quorum/quorum-view.ts';
import type { SnapshotSink } from '../quorum/zab/learner.ts';
import type { LearnerTraffic } from '../quorum/zab/learner-handler.ts';
import type { Epochs, SnapshotStream } from '../quorum/zab/role-ports.ts';
import { SnapshotIntake } from '../quorum/zab/snapshot-intake.ts';
import { DataTree } from '../tree/data-tree.ts';
import { readOnlyAfterMs } from './read-only.ts';
import { ServedMember } from './served-member.ts';
import { Service } from './service.ts';

/**
 * The leader steps down when the counter (the low 32 bits of the zxid) reaches this value, so that it cannot overflow
 * into the epoch. The next leader counts from 1 again.
 */
const COUNTER_LIMIT = 0xffff_ff00;
const SEED_LIMIT = 2 ** 31;
/** Retry delay after a received snapshot could not be written to disk, ms. */
const INSTALL_AGAIN_MS = 1000;

const MODES: Readonly<Record<PeerState, Mode>> = {
  looking: 'looking',
  following: 'follower',
  leading: 'leader',
  observing: 'observer',
};

/**
 * An ensemble member as a state machine: `Peer` runs elections and Zab, `Service` serves clients and applies the
 * committed transactions. `step` runs to completion and throws only when an assertion fails.
 */
export class EnsembleMember extends ServedMember implements ZabReplica, PeerOwner {
  private readonly config: MemberConfig;
  private readonly peer: Peer;
  private readonly prng: Prng;
  private readonly statistics: Statistics;
  protected service: Service;
  private turn: StepContext | null = null;
  /** A tree that was received as a snapshot and is not in use yet. */
  private received: RecoveredState | null = null;
  /** When the leader was lost, monotonic ms; null while there is one. */
  private leaderlessSinceMs: number | null = null;
  private mayTurnReadOnly: boolean;
  /** Set while the leader's snapshot is loaded in memory but not yet written to disk; otherwise null. */
  private installing: { readonly zxid: Zxid; readonly inPlaceOf?: Zxid } | null = null;
  /** When to retry writing the leader's snapshot to disk, monotonic ms; null unless the write failed. */
  private installAgainMs: number | null = null;
  private readonly counterLimit: number;

  constructor(
    config: MemberConfig,
    peer: PeerConfig,
    epochs: Epochs,
    recovered: RecoveredState,
    seed: number,
  ) {
    super();
    this.statistics = new Statistics(config.hasHistograms);
    this.config = config;
    this.mayTurnReadOnly = config.readOnlyEnabled;
    this.counterLimit = peer.counterLimit ?? COUNTER_LIMIT;
    this.prng = new Prng(seed);
    this.service = this.serviceOver(recovered);
    this.peer = new Peer(peer, epochs, this, this);
  }

  step(input: MemberInput, outbox: Outbox): void {
    const turn = { at: input.at, outbox };
    if (this.turn === null) {
      this.turn = turn;
      this.peer.start(turn);
    }
    this.turn = turn;
    switch (input.type) {
      case 'tick':
        this.service.step(input, outbox);
        this.peer.step(input, turn);
        this.installAgain(turn);
        break;
      case 'flushed':
      case 'linkAccepted':
      case 'linkOpened':
      case 'linkClosed':
      case 'linkBytes':
      case 'linkDrained':
      case 'memberChecked':
      case 'epochStored':
      case 'logRead':
      case 'logTruncated':
        this.peer.step(input, turn);
        break;
      case 'snapshotStored':
        this.service.step(input, outbox);
        this.noteInstalled(input.zxid, turn);
        break;
      case 'snapshotFailed':
        this.service.step(input, outbox);
        if (this.installing !== null) this.installAgainMs = input.at.monotonicMs + INSTALL_AGAIN_MS;
        break;
      case 'diskFailed':
        this.peer.stop({ code: 'diskFailed' }, turn);
        // The order matters: stopping the peer first makes the event log show the disk failure, not the mode change.
        this.service.step(input, outbox);
        this.mayTurnReadOnly = false;
        break;
      case 'handOverWanted':
        this.peer.handOver(input.to, turn);
        break;
      default:
        this.service.step(input, outbox);
    }
    if (this.mayTurnReadOnly) this.updateReadOnly(turn);
  }

  // Methods of `ZabReplica`: they give `Peer`, which runs Zab, access to the log, the tree and the sessions.

  get lastLogged(): Zxid {
    return this.service.pipeline.lastProposed;
  }

  get lastApplied(): Zxid {
    return this.service.tree.lastProcessedZxid;
  }

  log(proposal: LoggedEntry, { at, outbox }: StepContext): void {
    this.peer.counts.learnerProposals++;
    this.service.pipeline.accept(proposal, at, outbox);
  }

  uncommitted(): Iterable<LoggedEntry> {
    return this.service.pipeline.uncommitted();
  }

  commit(upTo: Zxid, { at, outbox }: StepContext): void {
    if (this.peer.state === 'leading') this.peer.counts.commits++;
    else this.peer.counts.learnerCommits++;
    this.service.commit(upTo, at, outbox);
  }

  forgetAfter(zxid: Zxid): void {
    this.service.pipeline.forgetAfter(zxid);
  }

  propose(request: ForwardedRequest, { at, outbox }: StepContext): void {
    this.service.pipeline.proposeFor(request, at, outbox);
  }

  startEpoch(newLeaderZxid: Zxid): void {
    this.service.pipeline.lastProposed = newLeaderZxid;
    this.service.tree.lastProcessedZxid = newLeaderZxid;
  }

  touch(id: SessionId, timeoutMs: number, { at }: StepContext): boolean {
    const session = this.service.sessions.find(id);
    if (session === undefined || session.closing) return false;
    // Clamp the timeout that a learner reported. A negative one would put the session in a past expiry bucket, where it
    // would never expire. Without an upper limit, a learner could create any number of buckets.
    const longestMs = Math.max(this.config.maxSessionTimeoutMs, session.timeoutMs);
    const lifeMs = Math.min(Math.max(timeoutMs, 0), longestMs);
    this.service.sessions.touch(session, at.monotonicMs, lifeMs);
    return true;
  }

  *takeTouched(): Generator<{ readonly sessionId: SessionId; readonly timeoutMs: number }> {
    for (const [{ id }, timeoutMs] of this.service.sessions.takeTouched()) yield { sessionId: id, timeoutMs };
  }

  revalidated(session: SessionId, valid: boolean, { at, outbox }: StepContext): void {
    this.service.revalidated(session, valid, at, outbox);
  }

  synced({ at, outbox }: StepContext): void {
    this.service.pipeline.synced(at, outbox);
  }

  // Methods of `PeerOwner`: callbacks from `Peer`, which runs elections and Zab.

  startServing(as: Exclude<PeerState, 'looking'>, { at, outbox }: StepContext): void {
    const { configText, configVersion } = this.peer.identity;
    const config = new TextEncoder().encode(configText);
    this.service.tree.setConfig(config, configVersion as Zxid, at.wallMs);
    const { epoch } = this.peer.view();
    this.service.become(MODES[as], { code: 'epochEstablished', epoch }, at, outbox);
  }

  stopServing(reason: Reason, { at, outbox }: StepContext): void {
    this.service.become('looking', reason, at, outbox);
  }

  awaitLeader(reason: Reason, { at, outbox }: StepContext): void {
    this.service.awaitLeader(reason, at, outbox);
  }

  holdWrites(isHeld: boolean, { at, outbox }: StepContext): void {
    this.service.holdWrites(isHeld, at, outbox);
  }

  streamSnapshot(): SnapshotStream {
    const { tree, sessions } = this.service;
    const zxid = tree.lastProcessedZxid;
    const live = [...sessions.all()].filter((each) => each.committed);
    const listed = live.map(({ id, timeoutMs }) => ({ sessionId: id, timeoutMs }));
    const writer = new SnapshotWriter(tree, listed, zxid, { framing: 'stream' });
    return { zxid, next: (maxBytes) => writer.next(maxBytes), cancel: () => writer.cancel() };
  }

  receiveSnapshot(zxid: Zxid): SnapshotSink {
    const tree = new DataTree(this.prng.below(SEED_LIMIT));
    const reader = new SnapshotReader(tree, 'stream');
    return new SnapshotIntake(reader, (sessions) => {
      tree.lastProcessedZxid = zxid;
      this.received = { tree, sessions, lastZxid: zxid };
    });
  }

  installSnapshot(step: StepContext): void {
    if (this.received === null) throw new Error('no snapshot was received');
    const held = this.lastLogged;
    const { lastZxid: zxid } = this.received;
    this.replaceService(this.received);
    this.installing = held > zxid ? { zxid, inPlaceOf: held } : { zxid };
    this.received = null;
    // Start a new log file: the snapshot leaves a gap in the logged zxids, and gaps are allowed only between files.
    step.outbox.diskOrders.push({ type: 'roll' });
    this.storeTree(step);
  }

  recovered(state: RecoveredState): void {
    this.replaceService(state);
  }

  note(event: EnsembleEventBody): void {
    const { outbox } = this.running();
    if (outbox.eventsWanted) outbox.events.push(event);
  }

  // Methods that report this member's state to the server that runs it. They change nothing.

  traffic(): LearnerTraffic[] {
    return this.peer.traffic();
  }

  view(): MemberView {
    const { service, peer } = this;
    if (service.isReadOnly) return service.views.view('read-only', true);
    return service.views.view(MODES[peer.state], peer.isServing && service.isServing);
  }

  quorumView(): QuorumView {
    return this.peer.view();
  }

  /**
   * Enters read-only mode after a grace period without a leader. When a leader is elected, leaves that mode and
   * disconnects the read-only clients.
   */
  private updateReadOnly({ at, outbox }: StepContext): void {
    const { service } = this;
    if (this.peer.state !== 'looking') {
      this.leaderlessSinceMs = null;
      if (service.isReadOnly) service.become('looking', { code: 'leaderElected' }, at, outbox);
      return;
    }
    this.leaderlessSinceMs ??= at.monotonicMs;
    const isDue = at.monotonicMs - this.leaderlessSinceMs >= readOnlyAfterMs(this.config.tickTimeMs);
    if (isDue && service.shownMode === 'looking')
      service.become('read-only', { code: 'noLeaderFound' }, at, outbox);
  }

  /**
   * Retries writing the leader's snapshot to disk. Until that succeeds, this member can neither follow nor take part in
   * an election.
   */
  private installAgain({ at, outbox }: StepContext): void {
    if (this.installAgainMs === null || at.monotonicMs < this.installAgainMs) return;
    this.installAgainMs = null;
    this.storeTree({ at, outbox });
  }

  private storeTree({ at, outbox }: StepContext): void {
    const wanted = { type: 'snapshotWanted', at } as const;
    const inPlaceOf = this.installing?.inPlaceOf;
    this.service.step(inPlaceOf === undefined ? wanted : { ...wanted, inPlaceOf }, outbox);
  }

  private noteInstalled(zxid: Zxid, step: StepContext): void {
    // React only when the leader's snapshot is stored. An older snapshot of our previous tree may finish late.
    if (this.installing?.zxid !== zxid) return;
    this.installing = null;
    this.installAgainMs = null;
    this.peer.snapshotInstalled(step);
  }

  /** Replaces the tree. Clients of the old one have to reconnect. */
  private replaceService(state: RecoveredState): void {
    const { at, outbox } = this.running();
    this.service.dismiss({ code: 'treeReplaced' }, at, outbox);
    this.service = this.serviceOver(state);
    this.installing = null;
    this.installAgainMs = null;
  }

  private serviceOver(state: RecoveredState): Service {
    const seed = this.prng.below(SEED_LIMIT);
    const service = new Service(this.config, state, seed, 'looking', this.statistics);
    service.askLeader = (id, timeoutMs) => this.askLeader(id, timeoutMs);
    const member = this;
    service.pipeline.ensemble = {
      get leads() {
        return member.peer.state === 'leading';
      },
      forward: (request) => this.peer.forward(request),
      proposed: (entry) => this.proposed(entry),
      planReconfiguration: (request, zxid) => this.peer.reconfiguration.plan(request, zxid),
      proposeConfiguration: (next) => this.peer.reconfiguration.propose(next),
      get configuration() {
        return member.peer.identity.configText;
      },
      handOver: (to) => this.peer.handOver(to, this.running()),
      sync: () => this.sync(),
    };
    return service;
  }

  private proposed(entry: LoggedEntry): void {
    const step = this.running();
    this.peer.propose(entry, step);
    if (counterOf(entry.zxid) >= this.counterLimit) this.peer.stepDown({ code: 'epochUsedUp' });
  }

  private askLeader(id: SessionId, timeoutMs: number): void {
    const step = this.running();
    if (this.peer.state === 'leading') this.revalidated(id, this.touch(id, timeoutMs, step), step);
    else this.peer.revalidate(id, timeoutMs);
  }

  private sync(): void {
    if (this.peer.state === 'leading') this.peer.confirm(() => this.synced(this.running()));
    else this.peer.forwardSync();
  }

  private running(): StepContext {
    if (this.turn === null) throw new Error('orders outside a step');
    return this.turn;
  }
}
