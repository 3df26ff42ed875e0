import type { Change, EventView, FailoverSummary, NoticeFacts, StandingView } from '@vivarium/contract';
import {
  changesOf,
  type EnsembleView,
  estimateOutage,
  hasQuorum,
  isVague,
  LATE_MS,
  type Suspension,
  startBoundsOf,
  stateName,
} from '@vivarium/timeline';
import { LifeCycle, type ProblemState } from '../../base/life-cycle.ts';
import type { EnsembleViewModel } from '../../source/ensemble/views/view-model.ts';
import type { StreamHub } from '../../stream/hub.ts';
import { ClientNotices } from './client-notices.ts';
import {
  absenceAtStart,
  endOf,
  type FaultNotice,
  hasCaughtUp,
  isRemoved,
  keyOfFault,
  keysEndedBy,
  type OpenFault,
  openFaultsOf,
  type TimedNotice,
} from './open-faults.ts';

const QUORUM = keyOfFault({ what: 'quorumLost' });
/** Minimum duration of a reported outage, ms. Filters out quick restarts and single late answers. */
const SHORT_MS = 1_000;
/** An outage counts as over only after this long without a failure, ms. An overloaded member answers intermittently. */
const STEADY_MS = 3_000;

const leastMsOf = ({ what }: FaultNotice): number => (what === 'memberBehind' ? LATE_MS : SHORT_MS);

/** Callback for a member event. `failover` identifies the recorded election that belongs to it, if any. */
export type MemberListener = (facts: NoticeFacts, atMs: number, failover: number | null) => void;

/** Follows the ensemble's state and reports elections, lost quorums, suspensions, and the faults of members with their ends. */
export class MemberNotices {
  readonly #viewModel: EnsembleViewModel;
  readonly #listeners = new Set<MemberListener>();
  /** Members that have answered at least once. The others count as starting, not as down. */
  readonly #seen = new Set<string>();
  /** The latest failure of all that is down. A process that ends may reset a connection before it refuses the next. */
  readonly #failures = new Map<string, FaultNotice>();
  /** Start of the state in which each fault of a member was last seen. */
  readonly #sinceMs = new Map<string, number>();
  /** The reported faults that wait only for their member, or the ensemble, to recover. */
  readonly #unended = new Map<string, OpenFault>();
  /** The server id that each name has had. */
  readonly #servers = new Map<string, number>();
  /** The events of elections, by the id of their record. */
  readonly #elections = new Map<number, { readonly atMs: number; readonly hasWinner: boolean }>();
  /** The latest election, or null once it has finished (members have joined and a write has been acknowledged). */
  #running: FailoverSummary | null = null;
  /** Whether the ensemble has had a leader yet. Until it has, a missing leader is not reported as a lost quorum. */
  #wasLed: boolean;
  /** Start of the present write outage. That the quorum is lost may show much later. */
  #gapSinceMs: number | null = null;
  /** The latest suspension that was reported. */
  #suspension: Suspension | undefined;
  /** Since when the servers have held the other tree that was last reported. */
  #otherTreeMs: number | undefined;
  /** Start of the latest time without sight that was reported. */
  #unobservedMs: number | undefined;
  readonly #outages = new LifeCycle<FaultNotice>(({ value, phase, sinceMs }) => ({
    forMs: leastMsOf(value),
    resolveAfterMs: phase === 'firing' ? STEADY_MS : 0,
    datedMs: this.#sinceMs.get(keyOfFault(value)) ?? sinceMs,
  }));
  readonly #clients = new ClientNotices();
  readonly #timers = new Set<ReturnType<typeof setTimeout>>();
  readonly #unfollow: () => void;

  constructor({ hub, viewModel }: { readonly hub: StreamHub; readonly viewModel: EnsembleViewModel }) {
    this.#viewModel = viewModel;
    this.#wasLed = hasQuorum(viewModel.current.verdict) === true;
    this.#unfollow = hub.follow((changes) => {
      this.#suspended(viewModel.current.suspension);
      this.#sightReturned(viewModel.current);
      if (viewModel.current.otherTree?.sinceMs !== this.#otherTreeMs) this.#treeLost(viewModel.standing());
      for (const change of changes) this.#apply(change, hub.nowMs);
      this.#behind(viewModel.current, hub.nowMs);
      this.#endRemoved(viewModel.current, hub.nowMs);
      this.#endServed(hub.nowMs);
      for (const { facts, atMs } of this.#clients.update(viewModel.current.clients?.recoveries ?? []))
        this.#notify(facts, atMs);
    });
  }

  /** Calls a listener for each event from now on. Returns a function that unsubscribes. */
  listen(listener: MemberListener): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Takes over the faults that the events of earlier runs, oldest first, have left without an end. */
  resume(events: readonly TimedNotice[]): void {
    for (const [key, open] of openFaultsOf(events)) this.#unended.set(key, open);
  }

  close(): void {
    this.#unfollow();
    this.flush();
  }

  /** Immediately reports an unfinished election, and any outage whose end is not yet reported. */
  flush(): void {
    for (const timer of this.#timers) clearTimeout(timer);
    this.#timers.clear();
    this.#failures.clear();
    for (const [key, outage] of this.#outages.courses) {
      if (outage.reading === 'fine') this.#ended(outage);
      this.#outages.forget(key);
    }
    if (this.#running !== null) this.#elected(this.#running, this.#running.startedAtMs);
  }

  #apply(change: Change, nowMs: number): void {
    if (change.kind === 'event') this.#member(change.event);
    else if (change.kind === 'failover') this.#election(change.failover, nowMs);
    else if (change.kind === 'standing') this.#quorum(change.standing, nowMs);
  }

  #suspended(suspension: Suspension | undefined): void {
    if (suspension === undefined || suspension === this.#suspension) return;
    this.#suspension = suspension;
    const { sinceMs, forMs, hasSlept } = suspension;
    this.#notify({ what: 'suspended', forMs, hasSlept }, sinceMs + forMs);
  }

  /** Reports a time without sight in which nobody was elected. An election has an event of its own. */
  #sightReturned({ unobserved }: EnsembleView): void {
    const span = unobserved?.at(-1);
    if (span?.hadElection !== false || span.untilMs === null || span.sinceMs === this.#unobservedMs) return;
    const { sinceMs, untilMs, hadWrites } = span;
    this.#unobservedMs = sinceMs;
    this.#notify({ what: 'unobserved', forMs: untilMs - sinceMs, hadWrites }, untilMs);
  }

  #treeLost({ otherTree }: StandingView): void {
    this.#otherTreeMs = otherTree?.sinceMs;
    if (otherTree === undefined) return;
    const { sinceMs, ...zxids } = otherTree;
    this.#notify({ what: 'treeLost', ...zxids }, sinceMs);
  }

  #quorum({ verdict, gapSinceMs }: StandingView, nowMs: number): void {
    if (verdict.kind === 'led' || verdict.kind === 'leaderUnseen') this.#wasLed = true;
    // Ports that are all closed may be those of a tunnel, so they only continue a loss that members have shown.
    const isLost = verdict.kind === 'noQuorum' || this.#isFiring(QUORUM);
    if (!isLost || hasQuorum(verdict) !== false) this.#note(QUORUM, null, nowMs);
    else if (this.#wasLed) this.#note(QUORUM, { what: 'quorumLost' }, nowMs);
    this.#gapSinceMs = gapSinceMs;
    // A loss that an earlier run has reported still lasts, so this run will see its end.
    const earlier = this.#unended.get(QUORUM);
    if (earlier?.isUnobserved && verdict.kind === 'noQuorum' && hasQuorum(verdict) === false)
      this.#unended.set(QUORUM, { fault: earlier.fault, sinceMs: earlier.sinceMs });
  }

  #member({ what, member, condition, reason, atMs, sinceMs = atMs }: EventView): void {
    if (member === null) return;
    const key = keyOfFault({ what: 'memberDown', name: member });
    if (what === 'memberUp') {
      if (!this.#seen.has(member)) this.#firstAnswer(member, atMs);
      this.#seen.add(member);
      this.#note(key, null, atMs);
    } else if (condition !== undefined && this.#seen.has(member)) {
      // The doubt whether a pod is back does not take back its end.
      if (condition.reason === 'mayBeReplaced') return;
      this.#sinceMs.set(key, sinceMs);
      const unseen = stateName(condition) === 'unreachable' ? ({ isUnobserved: true } as const) : {};
      const facts = {
        what: 'memberDown',
        name: member,
        condition,
        reason: reason ?? null,
        ...unseen,
      } as const;
      const isBooting = stateName(condition) === 'down' && this.#followsLostHost(member, sinceMs);
      if (this.#corrects(key, facts) && !isBooting) this.#notify(facts, sinceMs);
      this.#note(key, facts, atMs);
    }
  }

  /** Opens a fault for a member that was out from the start, so that its return gets an event. */
  #firstAnswer(name: string, atMs: number): void {
    const view = this.#viewModel.current;
    const member = view.members.find((each) => each.name === name);
    if (member === undefined || member.thread !== null) return;
    const absence = absenceAtStart(member, view);
    const isKnown = [name, member.address].some(
      (each) => this.#seen.has(each) || this.#unended.has(keyOfFault({ what: 'memberDown', name: each })),
    );
    if (absence === undefined || isKnown || atMs - absence.sinceMs < STEADY_MS) return;
    const fault = { what: 'memberDown', name, reason: null } as const;
    this.#unended.set(keyOfFault(fault), { fault, sinceMs: absence.sinceMs, wasOutAtStart: true });
  }

  #behind(view: EnsembleView, nowMs: number): void {
    for (const member of view.members) {
      const fault = { what: 'memberBehind', name: member.name } as const;
      const key = keyOfFault(fault);
      if (member.server === null || this.#unended.has(key)) continue;
      if (stateName(member.condition) === 'behind') {
        this.#sinceMs.set(key, changesOf(view, member.id).at(-1)?.sinceMs ?? nowMs);
        this.#note(key, fault, nowMs);
      } else if (hasCaughtUp(member) || !this.#isFiring(key)) this.#note(key, null, nowMs);
    }
  }

  #isFiring(key: string): boolean {
    return this.#outages.courses.get(key)?.phase === 'firing';
  }

  /** Whether a fault was reported in other words. Witnesses may show only later what a silence meant. */
  #corrects(key: string, { condition }: FaultNotice & { readonly what: 'memberDown' }): boolean {
    const reported = this.#failures.get(key);
    if (reported?.what !== 'memberDown' || !this.#isFiring(key)) return false;
    if (reported.condition === undefined || condition === undefined || condition.reason === 'noWitness')
      return false;
    return stateName(reported.condition) !== stateName(condition);
  }

  /**
   * Whether the state that began at `sinceMs` follows a time in which the member's host took no connection. A host that
   * boots refuses them before its server starts, and nothing goes down at that moment.
   */
  #followsLostHost(name: string, sinceMs: number): boolean {
    const view = this.#viewModel.current;
    const changes = changesOf(view, view.members.find((each) => each.name === name)?.id ?? 0);
    const before = changes.findLast((each) => each.sinceMs < sinceMs);
    return (
      before !== undefined && stateName(before) === 'silent' && before.failure?.reason.code !== 'noAnswer'
    );
  }

  /** Records a failure or a recovery, and judges it again when it may have lasted. */
  #note(key: string, failure: FaultNotice | null, atMs: number): void {
    const hasChanged = this.#failures.has(key) !== (failure !== null);
    if (hasChanged) this.#evaluate(atMs);
    if (failure === null) this.#failures.delete(key);
    else this.#failures.set(key, failure);
    if (!hasChanged) return;
    this.#evaluate(atMs);
    const waitMs = failure === null ? STEADY_MS : leastMsOf(failure);
    const timer = setTimeout(() => {
      this.#timers.delete(timer);
      this.#evaluate(atMs + waitMs);
    }, waitMs);
    this.#timers.add(timer);
  }

  #evaluate(nowMs: number): void {
    for (const [key, failure] of this.#failures) {
      const before = this.#outages.courses.get(key)?.phase;
      const { phase, sinceMs } = this.#outages.broken(key, failure, nowMs);
      if (phase === 'firing' && before !== phase)
        this.#notify(failure, (key === QUORUM ? this.#gapSinceMs : null) ?? sinceMs);
    }
    for (const outage of this.#outages.settle(nowMs)) this.#ended(outage);
  }

  #ended({ value: fault, phase, sinceMs, readingSinceMs: endMs }: ProblemState<FaultNotice>): void {
    if (phase !== 'firing') return;
    const open = {
      fault,
      sinceMs,
      ...(fault.what === 'memberDown' && { answeredMs: this.#answeredMs(fault.name, sinceMs, endMs) }),
    };
    this.#unended.set(keyOfFault(fault), open);
    if (!this.#end(open, endMs) && fault.what === 'memberDown')
      this.#notify(
        { what: 'memberBack', name: fault.name, awayMs: endMs - sinceMs, isNotServing: true },
        endMs,
      );
  }

  /** Dates a member's return as its lane does, which is a moment before it was seen. */
  #answeredMs(name: string, sinceMs: number, seenMs: number): number {
    const changedMs =
      this.#viewModel.current.members.find((each) => each.name === name)?.condition.sinceMs ?? 0;
    return changedMs > sinceMs ? Math.min(changedMs, seenMs) : seenMs;
  }

  #endServed(nowMs: number): void {
    for (const [key, open] of this.#unended) if (!this.#outages.courses.has(key)) this.#end(open, nowMs);
  }

  /** Reports the end of a fault if it is over, and returns whether it is. */
  #end(open: OpenFault, earliestMs: number): boolean {
    const end = endOf(open, this.#viewModel.current, earliestMs);
    if (end === null) return false;
    this.#unended.delete(keyOfFault(open.fault));
    this.#notify(end.facts, end.atMs);
    return true;
  }

  #endRemoved(view: EnsembleView, nowMs: number): void {
    for (const { name, server } of view.members) if (server != null) this.#servers.set(name, server);
    const waiting = [...this.#unended.values()].map(({ fault }) => fault);
    for (const fault of [...this.#failures.values(), ...waiting]) {
      if (fault.what === 'quorumLost' || !isRemoved(fault.name, this.#servers.get(fault.name), view))
        continue;
      const facts = { what: 'memberRemoved', name: fault.name } as const;
      const keys = keysEndedBy(facts);
      if (keys.some((key) => this.#isFiring(key) || this.#unended.has(key))) this.#notify(facts, nowMs);
      for (const key of keys) {
        this.#failures.delete(key);
        this.#outages.forget(key);
        this.#unended.delete(key);
      }
    }
  }

  #election(failover: FailoverSummary, nowMs: number): void {
    const isRunning = failover.state === 'running';
    // An earlier record can still be completed.
    if (failover.id >= (this.#running?.id ?? 0)) this.#running = isRunning ? failover : null;
    if (isRunning) return;
    // A record waits for stragglers, and so ends later than its outage.
    const { gapSinceMs, gapMs } = failover;
    this.#elected(failover, gapSinceMs && gapMs ? Math.min(nowMs, Math.round(gapSinceMs + gapMs)) : nowMs);
  }

  #elected(failover: FailoverSummary, nowMs: number): void {
    const { id, toLeader, toEpoch, fromLeader, isUnobserved } = failover;
    // Followers show a later epoch, but not who leads.
    if (toLeader === null && toEpoch === null) return;
    const reported = this.#elections.get(id);
    if (reported !== undefined && (reported.hasWinner || toLeader === null)) return;
    // If the epoch and the leader are unchanged, the leader was only briefly unresponsive. Do not report an election.
    if (toEpoch === null && toLeader === fromLeader) return;
    const atMs = reported?.atMs ?? nowMs;
    this.#elections.set(id, { atMs, hasWinner: toLeader !== null });
    const { nameOf } = this.#viewModel;
    const from = fromLeader === null ? null : nameOf(fromLeader);
    const name = toLeader === null ? '' : nameOf(toLeader);
    const { gapMs, gapBoundsMs } = failover;
    const isRange = gapMs !== null && gapBoundsMs !== undefined && isVague(gapBoundsMs);
    const length = estimateOutage(failover);
    // Bounds without an estimate only measure a suspension.
    const outage = isRange ? { gapMs: null, ...(length && { gapBoundsMs }) } : { gapMs };
    const { kind = 'exact', ms = 0 } = length ?? {};
    const estimate = kind === 'exact' ? {} : { gapEstimate: { kind, ms } };
    const startBoundsMs = startBoundsOf(failover);
    const facts = {
      what: 'elected',
      name,
      epoch: toEpoch,
      from,
      ...outage,
      ...estimate,
      ...(startBoundsMs && { startBoundsMs }),
    } as const;
    this.#notify(isUnobserved ? { ...facts, isUnobserved } : facts, atMs, id);
  }

  #notify(facts: NoticeFacts, atMs: number, failover: number | null = null): void {
    for (const listener of this.#listeners) listener(facts, atMs, failover);
  }
}
