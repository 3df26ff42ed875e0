// No single source shows the whole state of an ensemble. The observer merges the events of all data sources into one
// sequence, and applies them to one `EnsembleView` with `foldEvent`. It runs the status poll itself. Embedded members,
// the election probe and the observer tap pass their events to `accept`.
//
// - A link is a monitoring session at one member. It reveals a failure between two polls.
// - A survey detects several servers behind one address, such as a load balancer.
// - A census counts each member's client connections, excluding those of this process.
// - A suspension is a period in which this process did not run, as when a laptop sleeps. Responses to requests from
//   before it are dropped, because they cannot be dated.
//
// For example, when the leader is killed, its link closes. The observer records a `sessionSilent` event and speeds up
// the poll. The polls then produce `statusUnavailable` for the old leader and `statusPolled` for the new one.
// Subscribers get each event together with the updated view.

import { epochOf, type Zxid } from '@vivarium/jute';
import {
  answersOf,
  type EarlierRecords,
  EMPTY_VIEW,
  type EnsembleView,
  foldEvent,
  History,
  type HistoryEntry,
  hasWitness,
  isFailingOver,
  isPodName,
  isSilent,
  lacksWrites,
  type TimelineEvent,
  WITNESS_MS,
} from '@vivarium/timeline';
import { AddressSurvey } from './address-survey.ts';
import { areClientsMoving, ClientCensus, type OwnConnection } from './client-census.ts';
import { type Clock, systemClock } from './clock.ts';
import { type Answer, type Ask, askFourLetterWord, type Where } from './four-letter-word.ts';
import { MemberLinks, type MemberLinksOptions } from './member-links.ts';
import { isAbsent } from './status-events.ts';
import { type PolledMember, StatusPoller } from './status-poller.ts';
import { SuspensionWatch } from './suspension-watch.ts';
import { addressOf } from './watched-member.ts';

export interface EnsembleObserverOptions {
  readonly members: readonly PolledMember[];
  /** Default: 1 s. */
  readonly pollIntervalMs?: number;
  /** Poll interval during an election; see StatusPollerOptions. */
  readonly busyIntervalMs?: number;
  /** Minimum time between two `mntr` commands to a member; see StatusPollerOptions. */
  readonly mntrIntervalMs?: number;
  /**
   * Creates the client for the monitoring session that is kept open at each member; see MemberLinks. If omitted, no
   * such sessions are opened.
   */
  readonly openLink?: MemberLinksOptions['open'];
  /** Returns the connections of all sessions that this process has at the ensemble. Without it, no clients are counted. */
  readonly ownConnections?: () => readonly OwnConnection[];
  /** Whether to notice addresses at which several servers answer; see AddressSurvey. Default: false. */
  readonly findsSharedAddresses?: boolean;
  /** Number of events kept for readers that reconnect. Default: 10,000. */
  readonly historyCapacity?: number;
  readonly clock?: Clock;
  readonly ask?: Ask;
  /** Whether to emit the configuration problems that members list in `srvr`; see StatusPollerOptions. */
  readonly tellsFaults?: boolean;
  readonly earlier?: EarlierRecords;
  /**
   * If set, receives the status poller's events and must pass them to `accept` later. By default they go to `accept`
   * immediately.
   */
  readonly onPolled?: (event: TimelineEvent) => void;
}

/** Updates for a reader that is catching up: the events it missed, or the whole view if they are no longer kept. */
export type Updates =
  | { readonly type: 'events'; readonly seq: number; readonly entries: readonly HistoryEntry[] }
  | { readonly type: 'reset'; readonly seq: number; readonly view: EnsembleView };

export type EnsembleListener = (entry: HistoryEntry, view: EnsembleView) => void;

/** Monitors one ensemble from outside. */
export class EnsembleObserver {
  private readonly options: EnsembleObserverOptions;
  private readonly given: readonly string[];
  private members: readonly PolledMember[];
  private readonly poller: StatusPoller;
  private readonly links: MemberLinks | null;
  private linkSeq = 0;
  /** By address, so that a survey outlasts `relist`. */
  private readonly surveys = new Map<string, AddressSurvey>();
  private readonly history: History;
  private readonly listeners = new Set<EnsembleListener>();
  private current: EnsembleView;
  private suspensions: SuspensionWatch | null = null;
  readonly #connectionErrors = new Map<string, string>();
  /**
   * If set, a server's answer waits until this resolves. It may call `relist` if another member has taken over the
   * address, and the answer is then dropped.
   */
  confirmMember: ((where: Where) => Promise<void>) | null = null;

  constructor(options: EnsembleObserverOptions) {
    this.options = options;
    this.given = options.members.map(addressOf);
    this.current = { ...EMPTY_VIEW, ...options.earlier };
    this.history = new History(options.historyCapacity ?? 10_000);
    this.members = options.members;
    this.poller = this.pollerOf(options.members);
    const { openLink: open, clock = systemClock } = options;
    this.links = open === undefined ? null : this.linksBy(open, clock);
  }

  private pollerOf(members: readonly PolledMember[]): StatusPoller {
    const { pollIntervalMs = 1_000, clock = systemClock, ask = askFourLetterWord } = this.options;
    const { tellsFaults = true, busyIntervalMs, mntrIntervalMs = 0, onPolled, ownConnections } = this.options;
    const census = ownConnections && new ClientCensus(ownConnections);
    return new StatusPoller({
      members,
      intervalMs: pollIntervalMs,
      mntrIntervalMs,
      ...(busyIntervalMs === undefined ? {} : { busyIntervalMs }),
      clock,
      stalledMs: () => this.suspensions?.stalledMs ?? 0,
      ask: (where, word) => {
        if (word === 'srvr') census?.asking(addressOf(where));
        // Check for a suspension first, so that a response from before it is not treated as current.
        return this.confirmed(where, ask(where, word)).then((answer) => {
          this.suspensions?.check();
          if ('reason' in answer && answer.reason.code === 'connectionFailed')
            this.#connectionErrors.set(addressOf(where), answer.reason.error);
          else this.#connectionErrors.delete(addressOf(where));
          return answer;
        });
      },
      areClientsMoving: () => census !== undefined && areClientsMoving(this.current, clock.wallMs()),
      areClientsObserved: () => this.current.clients?.observation !== undefined,
      isFailingOver: () =>
        isFailingOver(this.current) ||
        lacksWitness(this.current, clock.wallMs()) ||
        lacksAnswerInEpoch(this.current, clock.wallMs()),
      tellsFaults,
      ...(this.options.findsSharedAddresses === true
        ? { surveyOf: (member) => (this.isOneServer(member) ? undefined : this.surveyOf(member)) }
        : {}),
      onEvent: (polled) => {
        const event = census?.counted(polled, this.current) ?? polled;
        if (onPolled === undefined) this.accept(event);
        else onPolled(event);
        const member = this.members.find(({ id }) => id === event.member);
        if (event.type === 'statusUnavailable' && member !== undefined)
          this.surveyOf(member).failed(event.reason);
        if (event.type === 'statusPolled' && member !== undefined)
          this.links?.serves(member, event.status.zxid);
        // Only a session can show that a ClickHouse Keeper that rejects `srvr` is still running.
        if (
          event.type === 'statusUnavailable' &&
          event.reason.code === 'notInAllowList' &&
          member !== undefined
        )
          this.links?.serves(member);
      },
    });
  }

  private confirmed(where: Where, asked: Promise<Answer>): Promise<Answer> {
    const { confirmMember } = this;
    if (confirmMember === null) return asked;
    return asked.then(async (answer) => {
      if (answer.outcome === 'text') await confirmMember(where);
      return answer;
    });
  }

  private surveyOf(where: Where): AddressSurvey {
    const address = addressOf(where);
    return this.surveys.getOrInsertComputed(address, () => new AddressSurvey(this.isAlone(where)));
  }

  /** Whether an address is known to be a single server: every server ID has its own address, and the survey agrees. */
  private isOneServer(where: Where): boolean {
    const { members } = this.current;
    // ZooKeeper 3.4 does not list its members, so assume that each given address is one member.
    const isComplete =
      members.some(({ version }) => version?.startsWith('3.4.')) ||
      members.every(({ server, isPolled }) => server != null && isPolled !== false);
    return isComplete && !this.isAlone(where) && !this.surveyOf(where).isShared;
  }

  /** Whether this is the only address that was given for the ensemble. */
  private isAlone(where: Where): boolean {
    return this.options.findsSharedAddresses === true && this.given.join() === addressOf(where);
  }

  private linksBy(open: MemberLinksOptions['open'], clock: Clock): MemberLinks {
    const stamp = (member: number) => ({
      seq: ++this.linkSeq,
      atMs: clock.nowMs(),
      wallMs: clock.wallMs(),
      member,
    });
    return new MemberLinks({
      open,
      clock,
      stalledMs: () => this.suspensions?.stalledMs ?? 0,
      onAnswer: (id, zxid, askedAtMs) => {
        this.suspensions?.check();
        this.poller.heard(id, askedAtMs);
        const member = this.current.members.find((each) => each.id === id);
        // An unchanged zxid matters only if the leader is ahead.
        if (zxid === null || (member?.zxid === zxid && !lacksWrites(member, this.current))) return;
        this.accept({ ...stamp(id), askedAtMs, type: 'zxidSeen', zxid });
      },
      onSilent: (id, since, isClosed) => {
        const event: TimelineEvent = {
          ...stamp(id),
          ...since,
          type: 'sessionSilent',
          ...(isClosed ? { isClosed } : {}),
        };
        this.accept(event);
        if (predatesSuspension(this.current, event)) this.poller.hurry();
        else this.poller.silent(id, since);
      },
      mayBeShared: (member) => this.isAlone(member),
      onCreated: (member, serverId) => {
        const survey = this.surveyOf(member);
        const wasShared = survey.isShared;
        survey.sessionFrom(serverId);
        if (survey.isShared !== wasShared) this.poller.hurry();
      },
    });
  }

  get view(): EnsembleView {
    return this.current;
  }

  /** Sequence number of the newest event. */
  get seq(): number {
    return this.history.lastSeq;
  }

  start(): void {
    this.suspensions ??= new SuspensionWatch(this.options.clock ?? systemClock, (event) => {
      if (event.type === 'suspended') this.poller.forget();
      this.accept(event);
    });
    this.poller.start();
  }

  stop(): void {
    void this.close();
  }

  /** Like `stop`, but resolves once the sessions held at members have ended. */
  async close(): Promise<void> {
    this.suspensions?.stop();
    this.suspensions = null;
    this.poller.stop();
    await this.links?.stop();
  }

  /** Reports a change of the wall clock, or a suspension, now instead of with the next event or tick. */
  checkClock(): void {
    this.suspensions?.check();
  }

  /** Polls all members now, then at the fast rate for half a second. Call when something may be wrong. */
  hurry(): void {
    this.poller.hurry();
  }

  /** See `StatusPoller.pollOnce`. */
  pollOnce(): void {
    this.poller.pollOnce();
  }

  /** Sends a four-letter command to a member in place of its next `srvr` poll, so that it adds no load. */
  inTurn(id: number, word: string, ask?: Ask): Promise<Answer> {
    return this.poller.inTurn(id, word, ask);
  }

  /** Ids ("0x…") of the monitoring sessions that this observer keeps open, one per member. */
  get sessions(): readonly string[] {
    return this.links?.sessions ?? [];
  }

  /**
   * Replaces the list of members to poll. Call when new members or server ids are discovered. Members that are not in
   * `members` are removed from the view.
   */
  relist(members: readonly PolledMember[]): void {
    const { clock = systemClock } = this.options;
    this.members = members;
    for (const { id, name, address } of this.current.members) {
      const next = members.find((member) => member.id === id);
      // A forward keeps its address, and possibly its id, when it leads to another pod.
      const isOtherPod =
        isPodName(name) && next !== undefined && addressOf(next) === address && next.name !== name;
      if (next !== undefined && !isOtherPod) continue;
      const stamp = { seq: 0, atMs: clock.nowMs(), wallMs: clock.wallMs(), member: id };
      this.accept({ ...stamp, type: 'memberUnlisted', reason: { code: 'serverIdKnown' } });
    }
    this.links?.relist(members);
    this.poller.relist(members);
  }

  /** Applies an event from any data source to the view and notifies the subscribers. */
  accept(event: TimelineEvent): void {
    this.suspensions?.check();
    if (showsChange(this.current, event)) this.suspensions?.reportStall();
    // The member is asked again after a suspension.
    if (predatesSuspension(this.current, event)) return;
    const entry = this.history.append(event);
    const isLeaderInDoubt = breaksLinkToLeader(this.current, event);
    const { epoch } = this.current;
    this.current = foldEvent(this.current, event);
    const { verdict } = this.current;
    this.links?.led(verdict.kind === 'led' ? verdict.leader : null);
    // After an epoch change, poll again: earlier responses do not show which members have joined the new leader.
    const isEpochNew = epoch !== null && epoch !== this.current.epoch;
    if (isLeaderInDoubt || isEpochNew || isFailingOver(this.current)) this.poller.hurry();
    for (const listener of [...this.listeners]) listener(entry, this.current);
  }

  /** Calls back on every event from now on. Returns a function that unsubscribes. */
  subscribe(listener: EnsembleListener): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  /** Returns the events after `seq`, or the whole view if `seq` is null or those events are no longer kept. */
  updates(seq: number | null): Updates {
    const entries = seq === null ? 'reset' : this.history.since(seq);
    if (entries === 'reset') return { type: 'reset', seq: this.seq, view: this.current };
    return { type: 'events', seq: this.seq, entries };
  }

  /**
   * Returns the error, such as a failed TLS handshake, with which the last poll of an address could not connect. The view
   * does not show it while a session at that member works.
   */
  connectionError(where: Where): string | null {
    return this.#connectionErrors.get(addressOf(where)) ?? null;
  }

  /** Last answer of a member to `mntr`; null before the first. */
  mntr(id: number): Answer | null {
    return this.poller.mntr(id);
  }
}

/** Whether an event shows that an external member has left the state in which the view has it. */
function showsChange({ members, epoch }: EnsembleView, event: TimelineEvent): boolean {
  const member = members.find(({ id }) => id === event.member);
  if (member === undefined || member.thread !== null || member.condition.state === 'unknown') return false;
  switch (event.type) {
    case 'statusUnavailable':
      return isAbsent(event.kind) && event.kind !== member.failure?.kind;
    case 'statusPolled':
      if (member.failure !== null || member.condition.state === 'silent') return true;
      return epoch !== null && epochOf(event.status.zxid as Zxid) > epoch;
    case 'voteSeen':
      return member.stance !== null && (event.state === 'looking' || event.round !== member.stance.round);
    default:
      return event.type === 'modeChanged' || event.type === 'sessionSilent';
  }
}

/** Whether an event comes from a request that was sent before the latest suspension ended, and so cannot be dated. */
function predatesSuspension({ suspension }: EnsembleView, event: TimelineEvent): boolean {
  const { type, atMs, askedAtMs, sinceAtMs = atMs, resolutionMs = 0 } = event;
  // A vote can have waited in its socket until the election is over.
  const isUnasked = type === 'sessionSilent' || (type === 'voteSeen' && event.state === 'looking');
  const sentAtMs = isUnasked ? sinceAtMs - resolutionMs : askedAtMs;
  return suspension !== undefined && sentAtMs !== undefined && sentAtMs < suspension.untilAtMs;
}

/** Whether the tap or the probe has lost its connection to the leader. That may be the first sign of an election. */
function breaksLinkToLeader({ verdict, members, dataSources }: EnsembleView, event: TimelineEvent): boolean {
  if (event.type !== 'dataSourceChanged' || event.state.name !== 'failed' || verdict.kind !== 'led')
    return false;
  if (event.dataSource === 'observer-tap') return dataSources[event.dataSource].name === 'on';
  const leader = members.find(({ id }) => id === verdict.leader);
  return event.member === leader?.id && leader.dataSources[event.dataSource]?.name === 'on';
}

/** Whether a member has just fallen silent, and no other has answered since. On a slow link that takes two requests. */
function lacksWitness(view: EnsembleView, nowMs: number): boolean {
  return view.members.some(
    (each) =>
      isSilent(each) && nowMs - each.failure.sinceMs < WITNESS_MS && !hasWitness(each, answersOf(view)),
  );
}

/** Whether the epoch has just risen, and a member was last asked before that. On a slow link, its request was under way. */
function lacksAnswerInEpoch({ members, round }: EnsembleView, nowMs: number): boolean {
  if (round === undefined || nowMs - round.epochRoseMs >= WITNESS_MS) return false;
  return members.some(
    ({ id, condition }) =>
      condition.reason === 'earlierEpoch' && (round.contacts[id]?.askedMs ?? 0) < round.epochRoseMs,
  );
}
