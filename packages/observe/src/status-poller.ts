// Polls each member with `srvr` and `mntr`, and emits the responses as events. Polls must be rare enough not to burden
// the members, yet frequent enough to time an election.
//
// The `busyIntervalMs` option is the short poll interval to use during an election. It also selects one of two modes:
// - Without it, the poller runs at a fixed rate. Each poll sends `srvr`, followed by `mntr` if that command is due.
// - With it, the poller minimizes the load on the members (`isSpared` in the code) and speeds up only when something
//   changes. A normal poll then usually sends a single command. Other modules can queue their own four-letter commands
//   with `inTurn`, and the poller sends each of them in place of a `srvr`.
//
// Terms:
// - A turn is one poll of a member at the normal rate. Busy polls are the additional, fast polls (see `PollPace`).
// - `last` is the outcome of a member's latest `srvr`. The value `'text'` means a normal response. Other values, such
//   as `'timeout'` and `'not-serving'`, name a failure.
// - The monitoring session is a session that Vivarium keeps open on each member (see `MemberLinks`). It reveals
//   failures between polls.
// - `shake` is called when there is a sign that a member's state has changed. It starts fast polling of all members.
//
// For example, the dashboard polls a connected ensemble every 6 seconds by default, and sets `busyIntervalMs` to 50.
// When the leader is killed, its monitoring connection closes and `silent` is called. The members are then polled every
// 50 ms until the election is over, or less often if the outage is long. The outage's start time is the time at which
// the connection closed, not the time of the poll that confirmed the outage.

import type { DataSourceState } from '@vivarium/timeline';
import type { PollResult, SessionSign } from './address-survey.ts';
import { between, type EstimatedStart } from './estimated-start.ts';
import type { Answer, Ask } from './four-letter-word.ts';
import { PollPace } from './poll-pace.ts';
import { isAbsent, StatusEvents } from './status-events.ts';
import type { StatusPollerOptions } from './status-poller-options.ts';
import { addressOf, type PolledMember, type PollState, watch } from './watched-member.ts';

export type { PolledMember, StatusPollerOptions };

/** If `mntr` is not whitelisted, retry after this many poll rounds: an operator may have allowed it meanwhile. */
const ROUNDS_BETWEEN_REFUSED_ASKS = 60;
const SPARED_ROUNDS_BETWEEN_REFUSED_ASKS = 5;
/**
 * If `busyIntervalMs` is set, one in this many polls sends `mntr` instead of `srvr`. `mntr` is sent less often to a
 * member that has refused it.
 */
const TURNS_BETWEEN_MNTR = 4;
/** Maximum time for which a running member is polled fast after it loses its session or stops serving, ms. */
const UNSETTLED_MS = 5_000;
/** Apache's servers publish the durations of an election a moment after they begin to serve, ms. */
const PUBLISHED_MS = 200;
/** Retry intervals for a closed port and for a member that is not serving, ms. The latter logs every request. */
const [CLOSED_RETRY_MS, JOINING_RETRY_MS] = [500, 1_000];
/** After `RECENT_MS`, a closed port is retried every `LATE_RETRY_MS`, and a non-serving member at the normal rate. */
const [RECENT_MS, LATE_RETRY_MS] = [300_000, 3_000];
/** A restart changes a member's response up to this many times. Further changes (a crash loop) are not polled fast. */
const CHANGES_MAX = 4;
/** Docker's port accepts and drops connections while the server behind it starts, for up to this time, ms. */
const STARTING_MS = 30_000;
/** A standalone server that may be starting is asked again after these times without an answer, ms. */
const ASK_AGAIN_MS = [1_000, 2_000];
/** Answers to commands that were sent within this time describe the same moment, ms. */
const SAME_MOMENT_MS = 150;

/**
 * Polls the members independently: one that hangs does not delay the others, and gets no new command until its previous
 * one has ended. The one exception is `askStarting`.
 */
export class StatusPoller {
  private readonly options: StatusPollerOptions;
  private watched: readonly PollState[];
  private readonly pace: PollPace;
  private sourceState: DataSourceState = { name: 'off' };
  private readonly events: StatusEvents;

  constructor(options: StatusPollerOptions) {
    this.options = options;
    this.events = new StatusEvents(options);
    this.watched = options.members.map(watch);
    const { clock, intervalMs, busyIntervalMs } = options;
    this.pace = new PollPace({
      clock,
      intervalMs,
      busyIntervalMs,
      isUnsettled: () =>
        options.isFailingOver?.() === true || this.watched.some((each) => this.isUnsettled(each)),
      turn: (isBusy, isLate) => {
        if (isLate) for (const each of this.watched) each.mntr.dropBaseline();
        for (const each of this.watched) void this.poll(each, isBusy);
      },
    });
  }

  start(): void {
    if (this.pace.isRunning) return;
    for (const { member } of this.watched) {
      const { name, role } = member;
      const part = role === undefined ? {} : { role };
      this.events.emit(member.id, { type: 'memberListed', name, address: addressOf(member), ...part });
    }
    this.reportState({ name: 'on' });
    this.pace.start();
  }

  /** Stops; pending answers are dropped. */
  stop(): void {
    this.pace.stop();
    for (const each of this.watched) {
      each.cancelRetry?.();
      this.dropWaiting(each);
    }
    this.reportState({ name: 'off' });
  }

  /** Replaces the members and polls them now. Those that keep their id and address keep their state. */
  relist(members: readonly PolledMember[]): void {
    const old = this.watched;
    this.watched = members.map((member) => {
      const retained = old.find(
        (each) => each.member.id === member.id && addressOf(each.member) === addressOf(member),
      );
      return retained === undefined ? watch(member) : Object.assign(retained, { member });
    });
    for (const each of old) if (!this.watched.includes(each)) this.dropWaiting(each);
    this.pace.stop();
    this.start();
  }

  /** Drops all answers, including those on their way. Call after this process was suspended. */
  forget(): void {
    this.watched = this.watched.map(({ member, isShared, faults, waiting, askedAtMs }) => ({
      ...watch(member),
      ...{ isShared, faults, waiting, askedAtMs },
    }));
    this.pace.restart();
  }

  /** Polls all members now, then at the fast rate for half a second. Does nothing without `busyIntervalMs`. */
  hurry(): void {
    this.pace.hurry();
  }

  /** Sends one additional `srvr` to each member that has no command pending. */
  pollOnce(): void {
    if (this.pace.isRunning) for (const each of this.watched) void this.poll(each, true);
  }

  /**
   * Records when a member closed our monitoring connection or stopped answering reads on it. If `srvr` later confirms
   * an outage, this time is used as the start of the outage.
   */
  silent(id: number, silence: EstimatedStart): void {
    const each = this.watched.find(({ member }) => member.id === id);
    if (each === undefined) return;
    each.session.silent(silence, this.options.clock.nowMs());
    this.shake(each);
  }

  /** Records that a member answered a read request on our monitoring session. */
  heard(id: number, askedAtMs: number = this.options.clock.nowMs()): void {
    const each = this.watched.find(({ member }) => member.id === id);
    const isBack = each?.last === 'timeout' && each.session.silence !== null;
    each?.session.heard(this.options.clock.nowMs(), askedAtMs);
    // The end of a pause shows here first.
    if (isBack) this.shake(each);
  }

  /** Queues a four-letter command for a member. It replaces a `srvr` poll, so it adds no load. */
  inTurn(id: number, word: string, ask: Ask = this.options.ask): Promise<Answer> {
    const each = this.watched.find(({ member }) => member.id === id);
    if (each === undefined || !this.pace.isRunning) return Promise.resolve(notAsked(word));
    return new Promise((answered) => each.waiting.push({ word, ask, answered }));
  }

  /** Last answer of a member to `mntr`, or why there is none; null before the first. */
  mntr(id: number): Answer | null {
    return this.watched.find(({ member }) => member.id === id)?.mntr.answer ?? null;
  }

  private shake(each: PollState): void {
    each.backOff.reset();
    each.shakenAtMs = this.options.clock.nowMs();
    this.pace.restart();
  }

  private isUnsettled(each: PollState): boolean {
    if (each.absentAtMs !== null || each.mntrDueAtMs !== null) return true;
    const isChanging =
      each.last === 'not-serving' || (each.last === 'text' && this.sessionSign(each) === 'broken');
    return isChanging && this.options.clock.nowMs() - each.shakenAtMs < UNSETTLED_MS;
  }

  private isWatching(each: PollState): boolean {
    return this.pace.isRunning && this.watched.includes(each);
  }

  private async poll(each: PollState, isBusy: boolean): Promise<void> {
    if (each.busy || !each.backOff.isDue(this.options.clock.nowMs())) return;
    const isSpared = this.options.busyIntervalMs !== undefined;
    if (!isBusy) each.turns += 1;
    const isAtRest = each.last === 'text' && this.sessionSign(each) !== 'broken';
    const maySkip = isSpared && !isBusy && isAtRest && this.options.areClientsObserved?.() !== true;
    if (maySkip && each.turns % each.linesPerCommand !== 0) return;
    each.busy = true;
    try {
      if (isSpared && !isBusy && (await this.tookTurn(each))) return;
      if (each.mntrDueAtMs !== null && each.mntrDueAtMs <= this.options.clock.nowMs())
        await this.monitor(each);
      const survey = this.options.surveyOf?.(each.member);
      const ask = (): Promise<PollResult> =>
        isSpared && isStoppedStandalone(each) ? this.askStarting(each) : this.askStatus(each);
      const polled = await (survey?.poll(ask, () => this.sessionSign(each)) ?? ask());
      if (polled.answer.outcome === 'text' && this.isMntrDue(each)) await this.monitor(each);
      if (!this.isWatching(each)) return;
      this.reportShared(each, survey?.isShared === true);
      this.take(each, polled);
    } finally {
      each.busy = false;
      if (isSpared) this.askAgainSoon(each);
    }
  }

  /** Schedules an extra poll for changes that no session reveals: a returning member or reconnecting clients. */
  private askAgainSoon(each: PollState): void {
    each.cancelRetry?.();
    const { clock } = this.options;
    const isStopped = each.closedAtMs !== null && clock.nowMs() - each.closedAtMs < STARTING_MS;
    // A broken tunnel refuses at once, so asking it costs nothing.
    const isTunnelDown = tunnelFaultOf(this.sourceState) !== undefined;
    const isRecent = isTunnelDown || clock.nowMs() - each.shakenAtMs < RECENT_MS;
    const isJoining =
      each.last === 'text'
        ? this.options.areClientsMoving?.() === true
        : isRecent && each.last === 'not-serving';
    const retryMs = isJoining ? JOINING_RETRY_MS : isRecent ? CLOSED_RETRY_MS : LATE_RETRY_MS;
    each.cancelRetry =
      (isStopped || isJoining || isTunnelDown) && this.isWatching(each)
        ? clock.after(retryMs, () => void (this.isWatching(each) && this.poll(each, true)))
        : null;
  }

  private async askStatus({ member }: PollState): Promise<PollResult> {
    const { ask, clock, stalledMs = () => 0 } = this.options;
    const askedAtMs = clock.nowMs();
    const stalledBeforeMs = stalledMs();
    const given = await ask(member, 'srvr');
    // `ssh -D` does not say whether a port was closed or a name unknown.
    const isOfTunnel =
      given.outcome === 'refused' && (member.isForwarded === true || given.reason.code === 'notForwarded');
    const answer: Answer = isOfTunnel ? { ...given, outcome: 'unreachable' } : given;
    return { answer, askedAtMs, answeredAtMs: clock.nowMs(), stalledMs: stalledMs() - stalledBeforeMs };
  }

  /** Retries a hanging `srvr`. Apache's standalone server may never respond to a request sent during its startup. */
  private askStarting(each: PollState): Promise<PollResult> {
    return new Promise((resolve) => {
      const timers = ASK_AGAIN_MS.map((ms) =>
        this.options.clock.after(ms, () => {
          if (this.isWatching(each))
            void this.askStatus(each).then((next) => isMissed(next.answer) || end(next));
        }),
      );
      const end = (polled: PollResult): void => {
        for (const cancel of timers) cancel();
        resolve(polled);
      };
      void this.askStatus(each).then(end);
    });
  }

  private sessionSign({ session }: PollState): SessionSign {
    return session.signAt(this.options.clock.nowMs());
  }

  private reportShared(each: PollState, isShared: boolean): void {
    if (each.isShared === isShared) return;
    each.isShared = isShared;
    each.mntr.forget();
    this.events.emit(each.member.id, { type: 'addressShared', isShared });
  }

  /** Whether to send `mntr` right after a `srvr` that the member has answered. */
  private isMntrDue({ mntr, last }: PollState): boolean {
    const { busyIntervalMs, mntrIntervalMs = 0, clock } = this.options;
    if (busyIntervalMs !== undefined) return mntr.answer === null;
    return (
      last !== 'text' || mntr.answer?.outcome !== 'text' || clock.nowMs() - mntr.readAtMs >= mntrIntervalMs
    );
  }

  /** If a queued command or `mntr` is due, sends it in place of `srvr`. Returns true if the member answered it. */
  private async tookTurn(each: PollState): Promise<boolean> {
    if (each.last !== 'text') {
      if (each.last !== null) this.dropWaiting(each);
      return false;
    }
    if (this.sessionSign(each) === 'broken') return false;
    // Queued commands get every second turn, so that they displace neither `mntr` nor all of `srvr`.
    const next = (each.turns / each.linesPerCommand) % 2 === 1 ? each.waiting.shift() : undefined;
    if (next !== undefined) {
      const answer = await next.ask(each.member, next.word);
      next.answered(answer);
      return hasAnswered(answer);
    }
    if (each.isShared || (each.turns / each.linesPerCommand) % TURNS_BETWEEN_MNTR !== 0) return false;
    const before = each.mntr.answer;
    await this.monitor(each);
    return each.mntr.answer !== before && hasAnswered(each.mntr.answer);
  }

  private take(each: PollState, { answer, askedAtMs, answeredAtMs, stalledMs = 0 }: PollResult): void {
    if (this.awaitsOthers(each, answer, askedAtMs)) return;
    // A server that stops serving closes our session. If the session is alive, "not serving" came from another server.
    const isOfAnother = answer.outcome === 'not-serving' && this.options.surveyOf !== undefined;
    if ((isMissed(answer) || isOfAnother) && this.sessionSign(each) === 'held') return;
    if ('reason' in answer && answer.reason.code === 'proxyFailed') {
      // The member was not asked, so this is a failure of the data source.
      each.last = answer.outcome;
      this.reportState({ name: 'failed', reason: answer.reason });
      return;
    }
    if (this.mayBeLeaving(each, answer)) return;
    // A status change must have happened between the previous answered request and this answer. A member that
    // lets a request time out was already silent when it was sent.
    const latestAtMs = answer.outcome === 'timeout' ? askedAtMs : answeredAtMs;
    const seen = { ...between(each.askedAtMs ?? askedAtMs, latestAtMs), askedAtMs };
    const hasChanged = each.last !== null && each.last !== answer.outcome;
    if ('reason' in answer && answer.reason.code === 'nothingListens') each.closedAtMs = askedAtMs;
    else if (!isMissed(answer)) each.closedAtMs = null;
    if (!isMissed(answer)) each.askedAtMs = askedAtMs;
    this.space(each, answer, askedAtMs);
    this.planMntr(each, answer);
    this.events.tell(each, answer, Math.max(0, answeredAtMs - askedAtMs - stalledMs), seen);
    each.changes = answer.outcome === 'text' ? 0 : each.changes + Number(hasChanged);
    if (answer.outcome === 'text') each.session.served(askedAtMs);
    // Poll the other members now, because their responses show what the change means for the quorum.
    else if (hasChanged && each.changes <= CHANGES_MAX) this.shake(each);
    this.updateState(answer);
  }

  /** Backs off from a member whose handshake has failed. When one member serves again, the others may do so too. */
  private space(each: PollState, answer: Answer, askedAtMs: number): void {
    const isStarting = each.closedAtMs !== null && askedAtMs - each.closedAtMs < STARTING_MS;
    if (isMissed(answer) && !isStarting) each.backOff.failed(askedAtMs);
    else if (answer.outcome !== 'text' || each.last === 'text') each.backOff.reset();
    else for (const { backOff } of this.watched) backOff.reset();
  }

  /** A member that changes mode drops pending commands, so poll once more before reporting it as unresponsive. */
  private mayBeLeaving(each: PollState, { outcome, ...answer }: Answer): boolean {
    const isDropped =
      outcome === 'unreachable' && 'reason' in answer && answer.reason.code !== 'nothingListens';
    each.wasDropped =
      isDropped && each.last === 'text' && !each.wasDropped && this.options.busyIntervalMs !== undefined;
    if (each.wasDropped) this.shake(each);
    return each.wasDropped;
  }

  /**
   * Delays reporting a member as absent until the other absent members have been polled again. In a rolling restart
   * they may be back, and their outdated responses together with the new one would look like a lost quorum.
   */
  private awaitsOthers(each: PollState, { outcome }: Answer, askedAtMs: number): boolean {
    const hasChanged = isAbsent(outcome) && !isAbsent(each.last) && this.options.busyIntervalMs !== undefined;
    const sinceAtMs = each.absentAtMs ?? askedAtMs;
    const isOutdated = (other: PollState): boolean =>
      isAbsent(other.last) && (other.askedAtMs ?? 0) < sinceAtMs - SAME_MOMENT_MS;
    const isWaiting = hasChanged && this.watched.some(isOutdated);
    each.absentAtMs = isWaiting ? sinceAtMs : null;
    if (isWaiting) this.pace.restart();
    return isWaiting;
  }

  /** Schedules a reading of `mntr` for a member that serves again, so that its figures reach the failover's record. */
  private planMntr(each: PollState, { outcome }: Answer): void {
    if (outcome !== 'text') {
      each.mntrDueAtMs = null;
      if (outcome !== 'not-serving') each.mntr.forget();
      // The next process may have another whitelist.
      if (outcome === 'refused' && each.mntr.answer?.outcome === 'not-whitelisted') {
        each.mntr.answer = null;
        each.roundsUntilMntr = 0;
      }
      return;
    }
    const { busyIntervalMs, clock } = this.options;
    const isBack = each.last !== null && (each.last !== 'text' || this.sessionSign(each) === 'broken');
    const isAllowed = each.mntr.answer?.outcome !== 'not-whitelisted' && each.last !== 'not-zookeeper';
    if (isBack && isAllowed && !each.isShared && busyIntervalMs !== undefined)
      each.mntrDueAtMs = clock.nowMs() + PUBLISHED_MS;
  }

  /** Reads the values that only `mntr` contains. */
  private async monitor(each: PollState): Promise<void> {
    const { ask, clock, busyIntervalMs } = this.options;
    const isAfterElection = each.mntrDueAtMs !== null;
    each.mntrDueAtMs = null;
    if (each.roundsUntilMntr > 0) {
      each.roundsUntilMntr -= 1;
      return;
    }
    const askedAtMs = clock.nowMs();
    const answer = await ask(each.member, 'mntr');
    const figures = each.mntr.accept(answer, askedAtMs, clock);
    if (figures !== null && isAfterElection && this.isWatching(each))
      this.events.emit(each.member.id, { type: 'electionMeasured', figures });
    // Back off only if `mntr` is not whitelisted; a member that is starting or busy will answer soon.
    if (answer.outcome !== 'not-whitelisted') return;
    each.roundsUntilMntr =
      busyIntervalMs === undefined ? ROUNDS_BETWEEN_REFUSED_ASKS : SPARED_ROUNDS_BETWEEN_REFUSED_ASKS;
  }

  private dropWaiting(each: PollState): void {
    for (const { word, answered } of each.waiting.splice(0)) answered(notAsked(word));
  }

  /** Updates the state of this data source: `failed` if every member blocks `srvr` or is not ZooKeeper, else `on`. */
  private updateState(latest: Answer): void {
    const useless = this.watched.every(({ last }) => last === 'not-whitelisted' || last === 'not-zookeeper');
    if (!useless) this.reportState({ name: 'on' });
    else if ('reason' in latest && latest.reason.code === 'notInAllowList') {
      this.reportState({ name: 'failed', reason: latest.reason });
    } else if (this.watched.some(({ last }) => last === 'not-whitelisted')) {
      this.reportState({ name: 'failed', reason: { code: 'statusBlocked' } });
    } else this.reportState({ name: 'failed', reason: { code: 'notZooKeeper' } });
  }

  private reportState(state: DataSourceState): void {
    const before = this.sourceState;
    if (state.name === before.name && tunnelFaultOf(state) === tunnelFaultOf(before)) return;
    this.sourceState = state;
    this.events.emit(0, { type: 'dataSourceChanged', dataSource: 'status-poll', state });
  }
}

function isStoppedStandalone({ mode, closedAtMs, last }: PollState): boolean {
  return mode === 'standalone' && closedAtMs !== null && last !== 'timeout';
}

function tunnelFaultOf(state: DataSourceState): string | undefined {
  return state.name === 'failed' && state.reason.code === 'proxyFailed' ? state.reason.tunnel : undefined;
}

function hasAnswered(answer: Answer | null): boolean {
  return answer?.outcome === 'text' || answer?.outcome === 'not-whitelisted';
}

/** Whether the command got no answer at all, for example because the member's connection limit is reached. */
function isMissed({ outcome }: Answer): boolean {
  return outcome === 'unreachable' || outcome === 'timeout';
}

function notAsked(word: string): Answer {
  return { outcome: 'unreachable', reason: { code: 'notAsked', command: word } };
}
