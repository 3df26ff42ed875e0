import type { NoticeFacts } from '@vivarium/contract';
import { hex64 } from '@vivarium/jute';
import type { EnsembleView, FailoverRecord } from '@vivarium/timeline';
import { ClientNotices } from '../../notices/client-notices.ts';
import { electedFacts, missedElections } from '../../notices/election-notices.ts';
import type { EventLog } from '../store/event-log.ts';
import { StateLog } from './state-log.ts';

/** A smaller correction of the clock is not worth an event, ms. */
const CLOCK_NOTICE_MS = 1_500;

/** Called with each event that is logged, and without arguments when an outage record has changed. */
export type EnsembleListener = (notice?: { readonly facts: NoticeFacts; readonly atMs: number }) => void;

/** Copies what the view has recorded to the event log: states, leaders, outages, elections and periods without monitoring. */
export class EnsembleRecorder {
  readonly #log: EventLog;
  readonly #states: StateLog;
  readonly #clients = new ClientNotices();
  readonly #listeners = new Set<EnsembleListener>();
  /** The epochs whose leader has been logged. */
  readonly #epochs = new Set<number>();
  /** The logged event of each election record. */
  readonly #elections = new Map<number, { readonly firstLoggedMs: number; readonly text: string }>();
  #view: EnsembleView | undefined;
  /** End of the latest period without monitoring that was logged. */
  #unobservedMs: number | undefined;
  #hasSoughtMissed = false;

  constructor(log: EventLog) {
    this.#log = log;
    this.#states = new StateLog(log);
    for (const event of log.events) {
      if (event.kind === 'leader') this.#epochs.add(event.epoch);
      else if (event.kind === 'notice' && event.failover !== undefined)
        this.#elections.set(event.failover, { firstLoggedMs: event.atMs, text: '' });
    }
  }

  /** Returns a function that unsubscribes. */
  listen(listener: EnsembleListener): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  update(view: EnsembleView): void {
    const before = this.#view;
    if (view === before) return;
    this.#view = view;
    this.#states.update(view);
    const hasLoggedOutage = view.outages !== before?.outages && this.#recordOutages(view);
    this.#recordBreaks(before, view);
    if (view.failovers !== before?.failovers)
      for (const record of view.failovers.filter((each) => !before?.failovers.includes(each)))
        if (record.state === 'ended') this.#recordElection(record, view);
    this.#recordLeader(view);
    for (const { facts, atMs } of this.#clients.update(view.clients?.recoveries ?? []))
      this.#add(facts, atMs);
    // An election's record is stored without delay, and must not survive a crash without the outages that it names.
    if (hasLoggedOutage) this.#log.flush();
  }

  /** Also logs an election that has a leader but is not over, because its record is stored too. */
  close(): void {
    const view = this.#view;
    const last = view?.failovers.at(-1);
    if (view !== undefined && last?.state === 'running' && last.toEpoch !== null)
      this.#recordElection(last, view);
    this.#states.close();
  }

  /** Returns whether any record was new or revised. */
  #recordOutages({ outages = [] }: EnsembleView): boolean {
    const revised = outages.filter(
      ({ id, revision }) => revision > (this.#log.outages.get(id)?.revision ?? 0),
    );
    for (const outage of revised) this.#log.add({ kind: 'outage', outage });
    if (revised.length > 0) for (const listener of this.#listeners) listener();
    return revised.length > 0;
  }

  /** Logs the times at which the observation was interrupted, or its clock or the tree was replaced. */
  #recordBreaks(before: EnsembleView | undefined, view: EnsembleView): void {
    const { suspension, clockChange, unobserved, otherTree } = view;
    if (suspension !== undefined && suspension.untilAtMs !== before?.suspension?.untilAtMs) {
      const { sinceMs, forMs, hasSlept } = suspension;
      this.#add({ what: 'suspended', forMs, hasSlept }, sinceMs + forMs);
    }
    if (clockChange !== undefined && clockChange.wallMs !== before?.clockChange?.wallMs) {
      const { byMs, wallMs } = clockChange;
      this.#clients.setClockBack(byMs);
      if (byMs >= CLOCK_NOTICE_MS) this.#add({ what: 'clockSetBack', byMs: Math.round(byMs) }, wallMs);
    }
    // A period in which a leader was elected has the event of that election.
    const span = unobserved?.at(-1);
    if (span?.hadElection === false && span.untilMs !== null && span.untilMs !== this.#unobservedMs) {
      this.#unobservedMs = span.untilMs;
      this.#add(
        { what: 'unobserved', forMs: span.untilMs - span.sinceMs, hadWrites: span.hadWrites },
        span.untilMs,
      );
    }
    if (otherTree !== undefined && otherTree.sinceMs !== before?.otherTree?.sinceMs) {
      const zxids = { expectedZxid: hex64(otherTree.expected), foundZxid: hex64(otherTree.found) };
      this.#add({ what: 'treeLost', ...zxids }, otherTree.sinceMs);
    }
  }

  /** Logs the event of an election, and logs it again whenever its record is corrected. */
  #recordElection(record: FailoverRecord, { members }: EnsembleView): void {
    const { id, gapSinceMs, gapMs, startedMs, endedMs, isKept } = record;
    const logged = this.#elections.get(id);
    if (isKept && logged !== undefined) return;
    const facts = electedFacts(
      record,
      (member) => members.find((each) => each.id === member)?.name ?? String(member),
    );
    // A record waits for stragglers, and so ends later than its outage.
    const atMs = Math.round(gapSinceMs && gapMs ? gapSinceMs + gapMs : (endedMs ?? startedMs));
    const text = JSON.stringify([facts, atMs]);
    if (facts === null || text === logged?.text) return;
    // The event of a stored record may have been dropped for its age.
    if (isKept && this.#log.events.every((each) => each.atMs > atMs)) return;
    const { firstLoggedMs = atMs } = logged ?? {};
    this.#elections.set(id, { firstLoggedMs, text });
    this.#add(facts, atMs, logged === undefined ? { failover: id } : { failover: id, firstLoggedMs });
  }

  #recordLeader({ verdict, members, failovers }: EnsembleView): void {
    const leader = verdict.kind === 'led' ? members.find(({ id }) => id === verdict.leader) : undefined;
    if (leader === undefined || leader.epoch === null) return;
    if (!this.#epochs.has(leader.epoch))
      this.#log.add({ kind: 'leader', name: leader.name, epoch: leader.epoch });
    this.#epochs.add(leader.epoch);
    if (this.#hasSoughtMissed || failovers.at(-1)?.state === 'running') return;
    this.#hasSoughtMissed = true;
    for (const { facts, atMs } of missedElections(this.#log.events)) this.#add(facts, atMs);
  }

  #add(facts: NoticeFacts, atMs: number, election: { failover?: number; firstLoggedMs?: number } = {}): void {
    this.#log.add({ kind: 'notice', facts, ...election }, atMs);
    for (const listener of this.#listeners) listener({ facts, atMs });
  }
}
