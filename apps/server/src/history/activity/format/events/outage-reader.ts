import {
  FAILOVERS_KEPT,
  type MemberOutage,
  type MissedElection,
  type NoticeFacts,
  type OutageList,
} from '@vivarium/contract';
import type { EventLog, LoggedEvent } from '../../store/event-log.ts';
import { NotServingReader } from './not-serving-reader.ts';

/** The outages that caused the recorded elections are among these, so more are kept than there are records. */
const OUTAGES_KEPT = 3 * FAILOVERS_KEPT;
/** After Vivarium starts, it logs the existing leader's epoch within this time of the first member state, ms. */
const FIRST_LEADER_MS = 30_000;

/** Builds the list of outages from the event log. After the first call it reads only the events that were added. */
export class OutageReader {
  #members: MemberOutage[] = [];
  #notServing = new NotServingReader(OUTAGES_KEPT);
  #missed: MissedElection[] = [];
  /** The epoch of the last leader that was seen. */
  #epoch: number | null = null;
  /** When the current run first saw a leader; null until then. */
  #ledSinceMs: number | null = null;
  /** When the last run that saw a leader stopped; null once a new epoch has been seen since. */
  #stoppedMs: number | null = null;
  #position = 0;
  #compactions = 0;

  read({ events, compactions }: Pick<EventLog, 'events' | 'compactions'>): OutageList {
    if (compactions !== this.#compactions) {
      this.#compactions = compactions;
      this.#position = 0;
      this.#members = [];
      this.#notServing = new NotServingReader(OUTAGES_KEPT);
      this.#missed = [];
      this.#epoch = null;
      this.#ledSinceMs = null;
      this.#stoppedMs = null;
    }
    for (const event of events.slice(this.#position)) this.#add(event);
    this.#position = events.length;
    const members = [...this.#members, ...this.#notServing.outages].sort((a, b) => a.sinceMs - b.sinceMs);
    return { members, missedElections: this.#missed };
  }

  #add(event: LoggedEvent): void {
    const { atMs } = event;
    this.#notServing.add(event);
    // A later release may have logged a notice without facts.
    if (event.kind === 'notice' && event.facts) this.#addNotice(event.facts, atMs);
    else if (event.kind === 'state' && event.mode === 'leader') this.#ledSinceMs ??= atMs;
    else if (event.kind === 'statesEnd') {
      if (this.#ledSinceMs !== null) this.#stoppedMs = atMs;
      this.#ledSinceMs = null;
    } else if (event.kind === 'leader') {
      const { name: leader, epoch } = event;
      this.#ledSinceMs ??= atMs;
      const isFirst = atMs - this.#ledSinceMs < FIRST_LEADER_MS;
      if (isFirst && this.#stoppedMs !== null && this.#epoch !== null && epoch > this.#epoch) {
        const missed = { leader, epoch, sinceMs: this.#stoppedMs, untilMs: atMs };
        this.#missed = [...this.#missed, missed].slice(-FAILOVERS_KEPT);
      }
      this.#epoch = epoch;
      this.#stoppedMs = null;
    }
  }

  #addNotice(facts: NoticeFacts, atMs: number): void {
    // An election that has an event was recorded, even if Vivarium saw its leader first.
    if (facts.what === 'elected') {
      this.#missed = this.#missed.filter(({ epoch }) => epoch !== facts.epoch);
      this.#epoch = facts.epoch ?? this.#epoch;
    }
    if (facts.what !== 'memberDown' && facts.what !== 'memberBack' && facts.what !== 'memberRemoved') return;
    const { name } = facts;
    const open = this.#members.find((each) => each.name === name && each.untilMs === null);
    const others = this.#members.filter((each) => each !== open);
    let outage = open;
    if (facts.what === 'memberDown') {
      // A member that is only unreachable may be serving. An event with the same time corrects the earlier one.
      const { condition } = facts;
      const isCorrected = open === undefined || open.sinceMs === atMs;
      if (isCorrected && facts.isUnobserved) outage = undefined;
      else if (isCorrected)
        outage = { name, sinceMs: atMs, ...(condition && { condition }), untilMs: null, awayMs: null };
    } else if (open !== undefined && (!('isNotServing' in facts) || open.condition === undefined)) {
      // Earlier releases, whose events have no `condition`, ended an outage with the member's first answer.
      const isObserved = facts.what === 'memberBack' && !facts.isUnobserved && !facts.wasUnreachable;
      outage = { ...open, untilMs: atMs, awayMs: isObserved ? atMs - open.sinceMs : null };
    } else if (open === undefined && facts.what === 'memberBack' && facts.wasOutAtStart)
      outage = {
        name,
        sinceMs: atMs - facts.awayMs,
        untilMs: atMs,
        awayMs: facts.awayMs,
        wasOutAtStart: true,
      };

    this.#members = others
      .concat(outage ?? [])
      .sort((a, b) => a.sinceMs - b.sinceMs)
      .slice(-OUTAGES_KEPT);
  }
}
