import { type Dialled, dial, type Route } from '@vivarium/client';
import { type Notification, ProbeDialogue } from '@vivarium/engine';
import { JuteError } from '@vivarium/jute';
import type { DataSourceState, EventBody, Reason, TimelineEvent, VoteFacts } from '@vivarium/timeline';
import { HandshakeBackOff } from '../back-off.ts';
import { type Clock, systemClock } from '../clock.ts';
import { between, type EstimatedStart } from '../estimated-start.ts';
import { isRefused, proxyReason } from '../four-letter-word.ts';
import { isItself } from '../is-itself.ts';
import { isSameState } from '../is-same-state.ts';
import { addressOf } from '../watched-member.ts';

/** Poll intervals: `PROBE_BUSY_MS` during an election, `PROBE_IDLE_MS` at other times. */
export const PROBE_BUSY_MS = 20;
export const PROBE_IDLE_MS = 500;
/** Reconnect to a member that has not answered for this long. */
const TIMEOUT_MS = 2_000;
/** Minimum delay before connecting again to a member that refused the connection. */
const REDIAL_MS = 100;
/** Time for which the probe keeps polling at the fast rate after all members have found a leader. */
const AFTERWARDS_MS = 2_000;

export interface ProbedMember {
  readonly id: number;
  readonly host: string;
  readonly electionPort: number;
}

export interface ElectionProbeOptions {
  /**
   * Server id that the probe uses. It is chosen once per installation and ensemble and then reused, because members
   * remember every server id that has ever contacted them.
   */
  readonly sid: number;
  readonly members: readonly ProbedMember[];
  readonly onEvent: (event: TimelineEvent) => void;
  readonly route?: Route | undefined;
  readonly clock?: Clock;
  /** Opens a connection. Default: TCP, by `route`. */
  readonly dial?: typeof dial;
}

type ReceivedVote = Pick<Notification, 'state' | 'leader' | 'zxid' | 'round' | 'peerEpoch'>;

interface ProbeState {
  readonly member: ProbedMember;
  socket: Dialled | null;
  dialogue: ProbeDialogue | null;
  isOpen: boolean;
  askedAtMs: number;
  /** Send time of the last request that the member answered; null until the first answer. */
  heardAtMs: number | null;
  isAnswered: boolean;
  /** Whether the next answer is the first one on a connection that replaces another. */
  isRedialled: boolean;
  dialledAtMs: number;
  readonly backOff: HandshakeBackOff;
  heard: ReceivedVote | null;
  sourceState: DataSourceState;
}

/**
 * Asks every member for its vote over the election port, and emits changes as events. The probe does not vote and does
 * not affect any member's vote.
 */
export class ElectionProbe {
  private readonly options: ElectionProbeOptions;
  private readonly clock: Clock;
  private readonly probed: readonly ProbeState[];
  /** Cancels the timer of the next poll round; null while the probe is stopped. */
  private cancel: (() => void) | null = null;
  private sourceState: DataSourceState = { name: 'off' };
  private busyUntilMs = 0;
  private seq = 0;

  constructor(options: ElectionProbeOptions) {
    this.options = options;
    this.clock = options.clock ?? systemClock;
    this.probed = options.members.map((member) => ({
      member,
      socket: null,
      dialogue: null,
      isOpen: false,
      askedAtMs: 0,
      heardAtMs: null,
      isAnswered: true,
      isRedialled: false,
      dialledAtMs: Number.NEGATIVE_INFINITY,
      backOff: new HandshakeBackOff(),
      heard: null,
      sourceState: { name: 'off' },
    }));
  }

  start(): void {
    if (this.cancel !== null) return;
    this.hurry();
    this.turn();
  }

  /** Closes all connections. */
  stop(): void {
    if (this.cancel === null) return;
    this.cancel();
    this.cancel = null;
    for (const each of this.probed) {
      each.socket?.destroy();
      each.socket = null;
    }
    this.reportState({ name: 'off' });
  }

  /** Polls at the fast rate for `AFTERWARDS_MS`. */
  hurry(): void {
    const wasIdle = this.clock.nowMs() >= this.busyUntilMs;
    this.busyUntilMs = this.clock.nowMs() + AFTERWARDS_MS;
    if (wasIdle && this.cancel !== null) this.turn();
  }

  /** Last answer of a member; null before the first. */
  heard(id: number): ReceivedVote | null {
    return this.probed.find(({ member }) => member.id === id)?.heard ?? null;
  }

  /**
   * Polls all members once. Schedules the next round first, because an answer may call `hurry` or `stop` immediately,
   * and those calls must be able to cancel the next round's timer.
   */
  private turn(): void {
    this.cancel?.();
    const isBusy = this.clock.nowMs() < this.busyUntilMs;
    this.cancel = this.clock.after(isBusy ? PROBE_BUSY_MS : PROBE_IDLE_MS, () => this.turn());
    for (const each of this.probed) if (this.cancel !== null) this.ask(each);
  }

  private ask(each: ProbeState): void {
    const nowMs = this.clock.nowMs();
    if (each.socket === null) {
      if (nowMs - each.dialledAtMs >= REDIAL_MS && each.backOff.isDue(nowMs)) this.dial(each);
      return;
    }
    if (!each.isAnswered) {
      if (nowMs - each.askedAtMs < TIMEOUT_MS) return;
      each.socket.destroy();
      this.fail(each, { code: each.isOpen ? 'electionPortSilent' : 'electionPortBusy', at: whereOf(each) });
      return;
    }
    if (!each.isOpen || each.dialogue === null) return;
    each.isAnswered = false;
    each.askedAtMs = nowMs;
    each.socket.write(each.dialogue.question);
  }

  private dial(each: ProbeState): void {
    const { host, electionPort: port } = each.member;
    const socket = (this.options.dial ?? dial)({ host, port }, this.options.route);
    each.socket = socket;
    each.isRedialled = each.heardAtMs !== null;
    each.isOpen = false;
    each.isAnswered = false;
    each.dialledAtMs = this.clock.nowMs();
    each.askedAtMs = each.dialledAtMs;
    socket.once('connect', () => {
      const { localAddress: own = '127.0.0.1', localPort = 0 } = socket;
      if (isItself(socket)) {
        socket.destroy();
        return;
      }
      const dialogue = new ProbeDialogue(this.options.sid, addressOf({ host: own, port: localPort }));
      each.dialogue = dialogue;
      each.isOpen = true;
      each.isAnswered = true;
      socket.write(dialogue.greeting);
      this.ask(each);
    });
    socket.on('data', (chunk) => this.take(each, socket, chunk));
    socket.on('error', (error: NodeJS.ErrnoException) => {
      const at = whereOf(each);
      if (isRefused(error)) this.fail(each, { code: 'electionPortRefused', at });
      else this.fail(each, proxyReason(error) ?? { code: 'electionPortFailed', at, error: error.message });
    });
    socket.once('close', () => {
      if (each.socket === socket) each.socket = null;
      if (this.cancel === null) return;
      if (each.isOpen && each.heard === null) each.backOff.failed(each.dialledAtMs);
      else each.backOff.reset();
      const code = each.heard === null ? 'electionPortClosedFirst' : 'electionPortClosed';
      this.fail(each, { code, at: whereOf(each) });
      // Poll faster: the member that closed the connection may have been the leader.
      if (each.heard !== null) this.hurry();
      each.heard = null;
    });
  }

  private take(each: ProbeState, socket: Dialled, chunk: Uint8Array): void {
    try {
      for (const notification of each.dialogue?.received(chunk) ?? []) {
        each.isAnswered = true;
        this.reportMemberState(each, { name: 'on' });
        // A member first sends what it had queued for our previous connection, which may be of a past election.
        if (each.isRedialled && notification.state === 'looking') this.hurry();
        else this.compare(each, notification);
        each.isRedialled = false;
      }
    } catch (error) {
      if (!(error instanceof JuteError)) throw error;
      this.fail(each, { code: 'electionPortGarbled', at: whereOf(each), error: error.message });
      socket.destroy();
    }
  }

  private compare(each: ProbeState, now: ReceivedVote): void {
    const { id } = each.member;
    const before = each.heard;
    const since = between(each.heardAtMs ?? each.askedAtMs, this.clock.nowMs());
    each.heard = now;
    each.heardAtMs = each.askedAtMs;
    const { state, round } = now;
    const vote = voteOf(now);
    const isNew =
      before === null ||
      before.state !== state ||
      before.round !== round ||
      before.leader !== now.leader ||
      before.peerEpoch !== now.peerEpoch ||
      before.zxid !== now.zxid;
    if (state === 'looking') this.hurry();
    if (!isNew) return;
    this.hurry();
    this.emit(id, { type: 'voteSeen', state, round, vote }, since);
  }

  private fail(each: ProbeState, reason: Reason): void {
    // Do not overwrite an earlier failure reason with "connection closed", which is only its consequence.
    const isConsequence = reason.code === 'electionPortClosed' || reason.code === 'electionPortClosedFirst';
    if (each.sourceState.name === 'failed' && (each.socket === null || isConsequence)) return;
    this.reportMemberState(each, { name: 'failed', reason });
  }

  private reportMemberState(each: ProbeState, state: DataSourceState): void {
    const before = each.sourceState;
    if (isSameState(before, state)) return;
    each.sourceState = state;
    this.emit(each.member.id, { type: 'dataSourceChanged', dataSource: 'election-probe', state });
    this.updateOverallState();
  }

  /** Updates the probe's overall state: `on` if any member answers, `failed` if probing fails for every member. */
  private updateOverallState(): void {
    const failed = this.probed.filter(({ sourceState }) => sourceState.name === 'failed');
    const [first] = failed;
    if (this.probed.some(({ sourceState }) => sourceState.name === 'on')) this.reportState({ name: 'on' });
    else if (first !== undefined && failed.length === this.probed.length) this.reportState(first.sourceState);
  }

  private reportState(state: DataSourceState): void {
    if (state.name === this.sourceState.name) return;
    this.sourceState = state;
    this.emit(0, { type: 'dataSourceChanged', dataSource: 'election-probe', state });
  }

  private emit(member: number, body: EventBody, since: Partial<EstimatedStart> = {}): void {
    const { clock } = this;
    this.seq += 1;
    const stamp = { seq: this.seq, atMs: clock.nowMs(), wallMs: clock.wallMs(), member };
    this.options.onEvent({ ...stamp, dataSource: 'election-probe', ...since, ...body });
  }
}

function voteOf({ leader, zxid, peerEpoch }: ReceivedVote): VoteFacts {
  return { leader, zxid, peerEpoch };
}

function whereOf({ member }: ProbeState): string {
  return addressOf({ host: member.host, port: member.electionPort });
}
