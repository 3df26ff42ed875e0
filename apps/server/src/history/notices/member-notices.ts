import type { Change, EventView, FailoverSummary, NoticeFacts, StandingView } from '@vivarium/contract';
import {
  type EnsembleView,
  estimateOutage,
  hasQuorum,
  isVague,
  type Suspension,
  stateName,
} from '@vivarium/timeline';
import { type Course, LifeCycle } from '../../base/life-cycle.ts';
import type { EnsembleViewModel } from '../../source/ensemble/views/view-model.ts';
import type { Hub } from '../../stream/hub.ts';

/** Key of a lost quorum. All other keys are member names. */
const QUORUM = '';
/** Minimum duration of a reported outage, ms. Filters out quick restarts and single late answers. */
const SHORT_MS = 1_000;
/** An outage counts as over only after this long without a failure, ms. An overloaded member answers intermittently. */
const STEADY_MS = 3_000;

/** Callback for a member event. `failover` identifies the recorded election that belongs to it, if any. */
export type MemberListener = (facts: NoticeFacts, atMs: number, failover: number | null) => void;

/** Follows the ensemble's state and reports elections, lost quorums, suspensions, and members that go down or come back. */
export class MemberNotices {
  readonly #viewModel: EnsembleViewModel;
  readonly #listeners = new Set<MemberListener>();
  /** Members that have answered at least once. The others count as starting, not as down. */
  readonly #seen = new Set<string>();
  /** The latest failure of all that is down. A process that ends may reset a connection before it refuses the next. */
  readonly #failures = new Map<string, NoticeFacts>();
  /** Since when each member has been in the state that it was last reported down or out of reach with. */
  readonly #sinceMs = new Map<string, number>();
  /** The reported faults that no event has ended yet, with their start. A member's lasts until it serves. */
  readonly #unended = new Map<string, { readonly sinceMs: number; readonly isUnobserved?: true }>();
  readonly #elections = new Set<number>();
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
  readonly #outages = new LifeCycle<NoticeFacts>(({ value, phase, sinceMs }) => ({
    forMs: SHORT_MS,
    calmMs: phase === 'firing' ? STEADY_MS : 0,
    datedMs: (value.what === 'memberDown' ? this.#sinceMs.get(value.name) : undefined) ?? sinceMs,
  }));
  readonly #timers = new Set<ReturnType<typeof setTimeout>>();
  readonly #unfollow: () => void;

  constructor({ hub, viewModel }: { readonly hub: Hub; readonly viewModel: EnsembleViewModel }) {
    this.#viewModel = viewModel;
    this.#wasLed = hasQuorum(viewModel.current.verdict) === true;
    this.#unfollow = hub.follow((changes) => {
      this.#suspended(viewModel.current.suspension);
      this.#sightReturned(viewModel.current);
      if (viewModel.current.otherTree?.sinceMs !== this.#otherTreeMs) this.#treeLost(viewModel.standing());
      for (const change of changes ?? []) this.#apply(change, hub.nowMs);
      this.#endServed(hub.nowMs);
    });
  }

  /** Calls a listener for each event from now on. Returns a function that unsubscribes. */
  listen(listener: MemberListener): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Takes over the faults that the events of earlier runs, oldest first, have left without an end. */
  resume(events: readonly { readonly facts: NoticeFacts; readonly atMs: number }[]): void {
    for (const { facts, atMs } of events) {
      const key = facts.what === 'memberDown' || facts.what === 'memberBack' ? facts.name : QUORUM;
      // Earlier releases, whose events have no `condition`, did not report when a member served.
      if (facts.what === 'memberDown' ? facts.condition !== undefined : facts.what === 'quorumLost')
        this.#unended.set(key, { sinceMs: atMs, isUnobserved: true });
      // Earlier releases ended a lost quorum only with its election.
      else if (
        facts.what === 'memberBack'
          ? !facts.isNotServing
          : facts.what === 'quorumBack' || facts.what === 'elected'
      )
        this.#unended.delete(key);
    }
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
    const isLost = verdict.kind === 'noQuorum' || this.#outages.courses.get(QUORUM)?.phase === 'firing';
    if (!isLost || hasQuorum(verdict) !== false) this.#note(QUORUM, null, nowMs);
    else if (this.#wasLed) this.#note(QUORUM, { what: 'quorumLost' }, nowMs);
    this.#gapSinceMs = gapSinceMs;
  }

  #member({ what, member, condition, detail, reason, atMs, sinceMs = atMs }: EventView): void {
    if (member === null) return;
    if (what === 'memberUp') {
      this.#seen.add(member);
      this.#note(member, null, atMs);
    } else if (condition !== undefined && this.#seen.has(member)) {
      this.#sinceMs.set(member, sinceMs);
      const unseen = stateName(condition) === 'unreachable' ? ({ isUnobserved: true } as const) : {};
      const facts = {
        what: 'memberDown',
        name: member,
        condition,
        cause: detail,
        reason: reason ?? null,
        ...unseen,
      } as const;
      if (this.#corrects(facts)) this.#notify(facts, sinceMs);
      this.#note(member, facts, atMs);
    }
  }

  /** Whether a fault was reported in other words. Witnesses may show only later what a silence meant. */
  #corrects({ name, condition }: NoticeFacts & { readonly what: 'memberDown' }): boolean {
    const told = this.#failures.get(name);
    if (told?.what !== 'memberDown' || this.#outages.courses.get(name)?.phase !== 'firing') return false;
    if (told.condition === undefined || condition === undefined || condition.reason === 'noWitness')
      return false;
    return stateName(told.condition) !== stateName(condition);
  }

  /** Records a failure or a recovery, and judges it again when it may have lasted. */
  #note(key: string, failure: NoticeFacts | null, atMs: number): void {
    const hasChanged = this.#failures.has(key) !== (failure !== null);
    if (hasChanged) this.#judge(atMs);
    if (failure === null) this.#failures.delete(key);
    else this.#failures.set(key, failure);
    if (!hasChanged) return;
    this.#judge(atMs);
    const waitMs = failure === null ? STEADY_MS : SHORT_MS;
    const timer = setTimeout(() => {
      this.#timers.delete(timer);
      this.#judge(atMs + waitMs);
    }, waitMs);
    this.#timers.add(timer);
  }

  #judge(nowMs: number): void {
    for (const [key, failure] of this.#failures) {
      const before = this.#outages.courses.get(key)?.phase;
      const { phase, sinceMs } = this.#outages.broken(key, failure, nowMs);
      if (phase === 'firing' && before !== phase)
        this.#notify(failure, (key === QUORUM ? this.#gapSinceMs : null) ?? sinceMs);
    }
    for (const outage of this.#outages.settle(nowMs)) this.#ended(outage);
  }

  #ended({ value, phase, sinceMs, readingSinceMs: endMs }: Course<NoticeFacts>): void {
    if (phase !== 'firing') return;
    const key = value.what === 'memberDown' ? value.name : QUORUM;
    this.#unended.set(key, { sinceMs });
    if (key !== QUORUM && this.#servingSinceMs(key) === null)
      this.#notify({ what: 'memberBack', name: key, awayMs: endMs - sinceMs, isNotServing: true }, endMs);
    else this.#end(key, endMs);
  }

  #endServed(nowMs: number): void {
    for (const key of this.#unended.keys()) if (!this.#outages.courses.has(key)) this.#end(key, nowMs);
  }

  /** Reports the end of a fault if its member, or the ensemble, serves. */
  #end(key: string, earliestMs: number): void {
    const [fault, servingMs] = [this.#unended.get(key), this.#servingSinceMs(key)];
    if (fault === undefined || servingMs === null) return;
    this.#unended.delete(key);
    const { sinceMs, ...unseen } = fault;
    const atMs = Math.max(earliestMs, servingMs);
    this.#notify(
      key === QUORUM
        ? { what: 'quorumBack', ...unseen }
        : { what: 'memberBack', name: key, awayMs: atMs - sinceMs, isServing: true, ...unseen },
      atMs,
    );
  }

  /** Returns null while the member or the ensemble is not seen to serve, and 0 if it does since an unknown time. */
  #servingSinceMs(key: string): number | null {
    const { members, verdict } = this.#viewModel.current;
    if (key === QUORUM) return hasQuorum(verdict) === true ? 0 : null;
    const { state, sinceMs } = members.find(({ name }) => name === key)?.condition ?? {};
    return state === 'serving' || state === 'standalone' ? (sinceMs ?? 0) : null;
  }

  #election(failover: FailoverSummary, nowMs: number): void {
    const isRunning = failover.state === 'running';
    this.#running = isRunning ? failover : null;
    if (isRunning) return;
    // A record waits for stragglers, and so ends later than its outage.
    const { gapSinceMs, gapMs } = failover;
    this.#elected(failover, gapSinceMs && gapMs ? Math.min(nowMs, Math.round(gapSinceMs + gapMs)) : nowMs);
  }

  #elected(failover: FailoverSummary, nowMs: number): void {
    const { id, toLeader, toEpoch, fromLeader, isUnobserved } = failover;
    // Followers show a later epoch, but not who leads.
    if ((toLeader === null && toEpoch === null) || this.#elections.has(id)) return;
    // If the epoch and the leader are unchanged, the leader was only briefly unresponsive. Do not report an election.
    if (toEpoch === null && toLeader === fromLeader) return;
    this.#elections.add(id);
    const { nameOf } = this.#viewModel;
    const from = fromLeader === null ? null : nameOf(fromLeader);
    const name = toLeader === null ? '' : nameOf(toLeader);
    const { gapMs, gapBoundsMs } = failover;
    const isRange = gapMs !== null && gapBoundsMs !== undefined && isVague(gapBoundsMs);
    const outage = isRange ? { gapMs: null, gapBoundsMs } : { gapMs };
    const { kind = 'exact', ms = 0 } = estimateOutage(failover) ?? {};
    const estimate = kind === 'exact' ? {} : { gapEstimate: { kind, ms } };
    const facts = { what: 'elected', name, epoch: toEpoch, from, ...outage, ...estimate } as const;
    this.#notify(isUnobserved ? { ...facts, isUnobserved } : facts, nowMs, id);
  }

  #notify(facts: NoticeFacts, atMs: number, failover: number | null = null): void {
    for (const listener of this.#listeners) listener(facts, atMs, failover);
  }
}
