import {
  because,
  type DataSourceState,
  type EventBody,
  type MemberStatus,
  type Mode,
  type TimelineEvent,
} from '@vivarium/timeline';
import type { AddressSurvey, Polled, SessionSign } from './address-survey.ts';
import type { Clock } from './clock.ts';
import type { Answer, Ask, Where } from './four-letter-word.ts';
import { monitorFigures } from './monitor-figures.ts';
import { parseFaults, parseFullDisk } from './parse-faults.ts';
import { parseMntr, readNumber, wholeNumber } from './parse-key-values.ts';
import { parseSrvr } from './parse-srvr.ts';
import { PollPace } from './poll-pace.ts';
import { between, type Since } from './since.ts';

export interface PolledMember extends Where {
  readonly id: number;
  readonly name: string;
  /** The member's role; absent if the ensemble's configuration is unknown. */
  readonly role?: 'voter' | 'observer';
}

export interface StatusPollerOptions {
  readonly members: readonly PolledMember[];
  readonly intervalMs: number;
  /**
   * Poll interval during an election. Setting it also reduces the load on members: each poll sends only one command
   * (`srvr`, `mntr`, or a command queued by `inTurn`). If it is not set, every poll sends both `srvr` and `mntr`.
   */
  readonly busyIntervalMs?: number;
  /**
   * Minimum time between two `mntr` commands to a member that keeps serving. `mntr` costs both sides much more than
   * `srvr`. Has no effect with `busyIntervalMs`. Default: 0.
   */
  readonly mntrIntervalMs?: number;
  readonly clock: Clock;
  readonly ask: Ask;
  readonly onEvent: (event: TimelineEvent) => void;
  /**
   * Whether to emit an event for the configuration problems that Vivarium's members list in their `srvr` answer. Set to
   * false for embedded members, which emit this event themselves. Default: true.
   */
  readonly tellsFaults?: boolean;
  /** Returns the survey that notices several servers at a member's address. By default, an address is one server. */
  readonly surveyOf?: (member: PolledMember) => AddressSurvey;
}

/** If `mntr` is not whitelisted, retry after this many poll rounds: an operator may have allowed it meanwhile. */
const ROUNDS_BETWEEN_REFUSED_ASKS = 60;
/**
 * If `busyIntervalMs` is set, one in this many polls sends `mntr` instead of `srvr`. `mntr` is sent less often to a
 * member that has refused it.
 */
const TURNS_BETWEEN_MNTR = 4;
const SPARED_ROUNDS_BETWEEN_REFUSED_ASKS = 5;
/** If a member answered a read within this time, assume that it serves clients even if `srvr` gets no answer. */
const HEARD_MS = 2_000;
/**
 * Number of lines that a 3.4 server logs per four-letter command; later versions log one. To compensate, the poll
 * interval of a 3.4 server is multiplied by this number. That applies only if `busyIntervalMs` is set, and not during
 * fast polling.
 */
const LINES_OF_3_4 = 3;
/**
 * Minimum time between updates of the `mntr` metrics. It limits memory use, because the event history retains each
 * distinct reading.
 */
const FIGURES_KEPT_MS = 4_000;

/** Parts of a member's status that `srvr` does not contain. */
type Beside = Pick<MemberStatus, 'sessions' | 'uptimeMs' | 'answerMs' | 'figures'>;

/** A four-letter command queued by `inTurn`, to be sent in place of a `srvr` poll. */
interface Waiting {
  readonly word: string;
  readonly ask: Ask;
  readonly answered: (answer: Answer) => void;
}

interface Watched {
  readonly member: PolledMember;
  busy: boolean;
  mode: Mode | null;
  /** Whether the address was last reported as shared by several servers. */
  isShared: boolean;
  /** Outcome of the last `srvr`. */
  last: Answer['outcome'] | null;
  mntr: Answer | null;
  beside: Beside;
  /** When the values in `beside` were read from `mntr`. */
  besideAtMs: number;
  /** Configuration problems that the member reported last, as text. */
  faults: string;
  /** Whether the member's last answer reported a full disk. */
  isDiskFull: boolean;
  roundsUntilMntr: number;
  /** Send time of the last `srvr` that the member answered; null until the member has answered once. */
  askedAtMs: number | null;
  /** When the member's client connection closed or it stopped answering reads; null while it answers. */
  silence: Since | null;
  /** When the member last answered a read on the monitoring session (see MemberLinks). */
  heardAtMs: number;
  linesPerCommand: number;
  turns: number;
  waiting: Waiting[];
}

/**
 * Sends `srvr` to every member, and `mntr` if it is allowed, and emits the answers as events. Members are polled
 * independently: one that hangs does not delay the others, and gets no new command until its previous one has ended.
 */
export class StatusPoller {
  private readonly options: StatusPollerOptions;
  private readonly watched: readonly Watched[];
  private readonly pace: PollPace;
  private sourceState: DataSourceState = { name: 'off' };
  private seq = 0;

  constructor(options: StatusPollerOptions) {
    this.options = options;
    this.watched = options.members.map(watch);
    const { clock, intervalMs, busyIntervalMs } = options;
    this.pace = new PollPace({
      clock,
      intervalMs,
      ...(busyIntervalMs === undefined ? {} : { busyIntervalMs }),
      turn: (isBusy) => {
        for (const each of this.watched) void this.poll(each, isBusy);
      },
    });
  }

  start(): void {
    if (this.pace.isRunning) return;
    for (const { member } of this.watched) {
      const { name, role } = member;
      const part = role === undefined ? {} : { role };
      this.emit(member.id, { type: 'memberListed', name, address: addressOf(member), ...part });
    }
    this.reportState({ name: 'on' });
    this.pace.start();
  }

  /** Stops; pending answers are dropped. */
  stop(): void {
    this.pace.stop();
    for (const each of this.watched) this.dropWaiting(each);
    this.reportState({ name: 'off' });
  }

  /** Polls all members now, then at the fast rate for half a second. Does nothing without `busyIntervalMs`. */
  hurry(): void {
    this.pace.hurry();
  }

  /**
   * Records when a member closed our monitoring connection or stopped answering reads on it. If `srvr` later confirms
   * an outage, this time is used as the start of the outage.
   */
  silent(id: number, silence: Since): void {
    const each = this.watched.find(({ member }) => member.id === id);
    if (each !== undefined) each.silence ??= silence;
    this.hurry();
  }

  /** Records that a member answered a read request on our monitoring session. */
  heard(id: number): void {
    const each = this.watched.find(({ member }) => member.id === id);
    if (each !== undefined) Object.assign(each, { silence: null, heardAtMs: this.options.clock.nowMs() });
  }

  /** Queues a four-letter command for a member. It replaces a `srvr` poll, so it adds no load. */
  inTurn(id: number, word: string, ask: Ask = this.options.ask): Promise<Answer> {
    const each = this.watched.find(({ member }) => member.id === id);
    if (each === undefined || !this.pace.isRunning) return Promise.resolve(notAsked(word));
    return new Promise((answered) => each.waiting.push({ word, ask, answered }));
  }

  /** Last answer of a member to `mntr`, or why there is none; null before the first. */
  mntr(id: number): Answer | null {
    return this.watched.find(({ member }) => member.id === id)?.mntr ?? null;
  }

  private async poll(each: Watched, isBusy: boolean): Promise<void> {
    if (each.busy) return;
    const isSpared = this.options.busyIntervalMs !== undefined;
    if (!isBusy) each.turns += 1;
    if (isSpared && !isBusy && each.turns % each.linesPerCommand !== 0) return;
    each.busy = true;
    try {
      if (isSpared && !isBusy && (await this.tookTurn(each))) return;
      const survey = this.options.surveyOf?.(each.member);
      const ask = (): Promise<Polled> => this.askStatus(each);
      const { answer, askedAtMs, answeredAtMs } = await (survey?.poll(ask, this.sessionSign(each)) ?? ask());
      if (answer.outcome === 'text' && this.isMntrDue(each)) await this.monitor(each);
      if (!this.pace.isRunning) return;
      this.tellShared(each, survey?.isShared === true);
      this.take(each, answer, askedAtMs, answeredAtMs);
    } finally {
      each.busy = false;
    }
  }

  private async askStatus({ member }: Watched): Promise<Polled> {
    const { ask, clock } = this.options;
    const askedAtMs = clock.nowMs();
    const answer = await ask(member, 'srvr');
    return { answer, askedAtMs, answeredAtMs: clock.nowMs() };
  }

  private sessionSign({ silence, heardAtMs }: Watched): SessionSign {
    if (silence !== null) return 'broken';
    return this.options.clock.nowMs() - heardAtMs < HEARD_MS ? 'held' : 'none';
  }

  private tellShared(each: Watched, isShared: boolean): void {
    if (each.isShared === isShared) return;
    Object.assign(each, { isShared, beside: {} });
    this.emit(each.member.id, { type: 'addressShared', isShared });
  }

  /** Whether to send `mntr` right after a `srvr` that the member has answered. */
  private isMntrDue({ mntr, last, besideAtMs }: Watched): boolean {
    const { busyIntervalMs, mntrIntervalMs = 0, clock } = this.options;
    if (busyIntervalMs !== undefined) return mntr === null;
    return last !== 'text' || mntr?.outcome !== 'text' || clock.nowMs() - besideAtMs >= mntrIntervalMs;
  }

  /** If a queued command or `mntr` is due, sends it in place of `srvr`. Returns true if the member answered it. */
  private async tookTurn(each: Watched): Promise<boolean> {
    if (each.last !== 'text') {
      if (each.last !== null) this.dropWaiting(each);
      return false;
    }
    // Queued commands get every second turn, so that they displace neither `mntr` nor all of `srvr`.
    const next = (each.turns / each.linesPerCommand) % 2 === 1 ? each.waiting.shift() : undefined;
    if (next !== undefined) {
      const answer = await next.ask(each.member, next.word);
      next.answered(answer);
      return hasAnswered(answer);
    }
    if (each.isShared || (each.turns / each.linesPerCommand) % TURNS_BETWEEN_MNTR !== 0) return false;
    const before = each.mntr;
    await this.monitor(each);
    return each.mntr !== before && hasAnswered(each.mntr);
  }

  private take(each: Watched, answer: Answer, askedAtMs: number, answeredAtMs: number): void {
    // A server that stops serving closes our session, so "not serving" beside a live session came from another server.
    const isOfAnother = answer.outcome === 'not-serving' && this.options.surveyOf !== undefined;
    if ((isMissed(answer) || isOfAnother) && this.sessionSign(each) === 'held') return;
    if ('reason' in answer && answer.reason.code === 'proxyFailed') {
      // The member was not asked, so this is a failure of the data source.
      each.last = answer.outcome;
      this.reportState({ name: 'failed', ...because(answer.reason) });
      return;
    }
    // A status change must have happened between the previous request and this answer.
    const seen = between(each.askedAtMs ?? askedAtMs, answeredAtMs);
    each.askedAtMs = askedAtMs;
    this.tell(each, answer, answeredAtMs - askedAtMs, seen);
    if (answer.outcome === 'text' && (each.silence?.sinceAtMs ?? 0) <= askedAtMs) each.silence = null;
    this.updateState();
  }

  /** Reads the values that only `mntr` contains. */
  private async monitor(each: Watched): Promise<void> {
    if (each.roundsUntilMntr > 0) {
      each.roundsUntilMntr -= 1;
      return;
    }
    each.mntr = await this.options.ask(each.member, 'mntr');
    const { figures: before } = each.beside;
    each.beside = {};
    if (each.mntr.outcome !== 'text') {
      // Back off only if `mntr` is not whitelisted; a member that is starting or busy will answer soon.
      if (each.mntr.outcome !== 'not-whitelisted') return;
      const isSpared = this.options.busyIntervalMs !== undefined;
      each.roundsUntilMntr = isSpared ? SPARED_ROUNDS_BETWEEN_REFUSED_ASKS : ROUNDS_BETWEEN_REFUSED_ASKS;
      return;
    }
    const values = parseMntr(each.mntr.text);
    const global = wholeNumber(values, 'zk_global_sessions');
    const uptimeMs = Math.floor(readNumber(values.get('zk_uptime')) ?? Number.NaN);
    each.besideAtMs = this.options.clock.nowMs();
    const isFresh = before !== undefined && each.besideAtMs - before.atMs < FIGURES_KEPT_MS;
    each.beside = {
      figures: isFresh ? before : monitorFigures(values, each.besideAtMs),
      ...(global === null ? {} : { sessions: global + (wholeNumber(values, 'zk_local_sessions') ?? 0) }),
      ...(uptimeMs >= 0 ? { uptimeMs } : {}),
    };
  }

  private tell(each: Watched, answer: Answer, answerMs: number, seen: Since): void {
    const { id } = each.member;
    each.last = answer.outcome;
    this.tellFaults(each, answer);
    if (answer.outcome !== 'text') {
      const since = each.silence ?? seen;
      if (answer.outcome === 'not-serving') this.changeMode(each, 'looking', since);
      if (this.tellFullDisk(each, answer.rest ?? '', since)) return;
      const { outcome: kind, cause, reason } = answer;
      this.emit(id, { type: 'statusUnavailable', kind, cause, reason }, since);
      return;
    }
    each.isDiskFull = false;
    const parsed = parseSrvr(answer.text);
    if (!parsed.ok) {
      each.last = 'not-zookeeper';
      const { cause, reason } = parsed;
      this.emit(id, { type: 'statusUnavailable', kind: 'not-zookeeper', cause, reason });
      return;
    }
    // A shared address stands for "a member that serves", whichever role the server that answered has.
    const isAnyMember = each.isShared && (parsed.value.mode === 'leader' || parsed.value.mode === 'observer');
    const mode = isAnyMember ? 'follower' : parsed.value.mode;
    const status = { ...parsed.value, ...this.besideNow(each), mode, answerMs };
    each.linesPerCommand = parsed.value.version.startsWith('3.4.') ? LINES_OF_3_4 : 1;
    this.changeMode(each, mode, seen);
    this.emit(id, { type: 'statusPolled', status }, seen);
  }

  private besideNow({ beside, besideAtMs }: Watched): Beside {
    const { uptimeMs } = beside;
    if (uptimeMs === undefined) return beside;
    return { ...beside, uptimeMs: Math.floor(uptimeMs + this.options.clock.nowMs() - besideAtMs) };
  }

  /** Emits the member's configuration problems if they changed. If it did not answer, the previous list stays valid. */
  private tellFaults(each: Watched, answer: Answer): void {
    const text = answer.outcome === 'text' ? answer.text : answer.rest;
    if (this.options.tellsFaults === false || text === undefined) return;
    const faults = parseFaults(text);
    const told = JSON.stringify(faults);
    if (told === each.faults) return;
    each.faults = told;
    this.emit(each.member.id, { type: 'faultsChanged', faults });
  }

  /** Reports a full disk once. Returns true while a full disk keeps the member from serving. */
  private tellFullDisk(each: Watched, rest: string, since: Since): boolean {
    const reason = this.options.tellsFaults === false ? null : parseFullDisk(rest);
    if (reason !== null && !each.isDiskFull)
      this.emit(each.member.id, { type: 'diskFailed', ...because(reason) }, since);
    each.isDiskFull = reason !== null;
    return each.isDiskFull;
  }

  private changeMode(each: Watched, mode: Mode, since: Since): void {
    if (each.mode === mode) return;
    each.mode = mode;
    this.emit(each.member.id, { type: 'modeChanged', mode, ...because({ code: 'statusPoll' }) }, since);
  }

  private dropWaiting(each: Watched): void {
    for (const { word, answered } of each.waiting.splice(0)) answered(notAsked(word));
  }

  /** Updates the state of this data source: `failed` if every member blocks `srvr` or is not ZooKeeper, else `on`. */
  private updateState(): void {
    const useless = this.watched.every(({ last }) => last === 'not-whitelisted' || last === 'not-zookeeper');
    if (!useless) this.reportState({ name: 'on' });
    else if (this.watched.some(({ last }) => last === 'not-whitelisted')) {
      this.reportState({ name: 'failed', ...because({ code: 'statusBlocked' }) });
    } else this.reportState({ name: 'failed', ...because({ code: 'notZooKeeper' }) });
  }

  private reportState(state: DataSourceState): void {
    if (state.name === this.sourceState.name) return;
    this.sourceState = state;
    this.emit(0, { type: 'meansChanged', means: 'status-poll', state });
  }

  private emit(member: number, body: EventBody, since?: Since): void {
    const { clock, onEvent } = this.options;
    this.seq += 1;
    onEvent({ seq: this.seq, atMs: clock.nowMs(), wallMs: clock.wallMs(), member, ...since, ...body });
  }
}

function watch(member: PolledMember): Watched {
  return {
    member,
    busy: false,
    mode: null,
    isShared: false,
    last: null,
    mntr: null,
    beside: {},
    besideAtMs: 0,
    faults: '[]',
    isDiskFull: false,
    roundsUntilMntr: 0,
    askedAtMs: null,
    silence: null,
    heardAtMs: Number.NEGATIVE_INFINITY,
    linesPerCommand: 1,
    turns: 0,
    waiting: [],
  };
}

function hasAnswered(answer: Answer | null): boolean {
  return answer?.outcome === 'text' || answer?.outcome === 'not-whitelisted';
}

/** Whether the command got no answer at all, for example because the member's connection limit is reached. */
function isMissed({ outcome }: Answer): boolean {
  return outcome === 'unreachable' || outcome === 'timeout';
}

function notAsked(word: string): Answer {
  return { outcome: 'unreachable', ...because({ code: 'notAsked', command: word }) };
}

export function addressOf({ host, port }: { readonly host: string; readonly port: number }): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}
