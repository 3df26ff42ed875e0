// Releases up to 0.8 logged the start and the end of an outage as separate notices, and a member that only stopped
// serving as changes of state. This module pairs them into outage records, so that no other code knows that format.

import type { NoticeFacts } from '@vivarium/contract';
import {
  ELECTION_MS,
  type Outage,
  type OutageDraft,
  type OutageEnding,
  outageState,
  outageTime,
  withEnd,
} from '@vivarium/timeline';

/** The fields of a line of `events.jsonl` that the conversion reads. */
interface StoredLine {
  readonly atMs: number;
  readonly kind: string;
  readonly v?: number;
  readonly facts?: NoticeFacts;
  readonly name?: string;
  readonly state?: string;
  readonly reason?: string;
}

type Facts<What> = Extract<NoticeFacts, { what: What }>;
type OutageLine = { readonly atMs: number; readonly kind: 'outage'; readonly outage: Outage };

/** Replaces the notices of outages by records with the revision 0. The same lines always give the same IDs. */
export function upgradeOutages<Line extends StoredLine>(lines: readonly Line[]): (Line | OutageLine)[] {
  const pairing = new NoticePairing();
  const lastCounts = new Map(lines.map((line) => [countedSinceMs(line), line]));
  return lines.flatMap((line): (Line | OutageLine)[] => {
    // Version 0.7 logged several client counts for one outage.
    if (countedSinceMs(line) !== null && lastCounts.get(countedSinceMs(line)) !== line) return [];
    const isReplaced = pairing.add(line);
    const records = pairing.changed
      .splice(0)
      .map((outage): OutageLine => ({ atMs: line.atMs, kind: 'outage', outage }));
    return isReplaced ? records : [line, ...records];
  });
}

function countedSinceMs({ facts }: StoredLine): number | null {
  return facts?.what === 'clientsCounted' ? facts.recovery.sinceMs : null;
}

class NoticePairing {
  /** The records that the last line has begun or changed. */
  readonly changed: Outage[] = [];
  /** By kind and member. */
  readonly #open = new Map<string, OutageDraft>();
  readonly #serving = new Set<string>();
  readonly #notServing = new Map<string, OutageDraft>();

  /** Returns whether the records replace the line. */
  add(line: StoredLine): boolean {
    const { kind, facts, atMs } = line;
    if (kind === 'statesEnd' || (kind === 'state' && (line.v ?? 1) < 2)) this.#addState(line);
    // A later release may have logged a notice without facts.
    if (kind !== 'notice' || !facts) return false;
    switch (facts.what) {
      case 'memberDown':
        this.#addDown(facts, atMs);
        return true;
      case 'memberBack':
        this.#addBack(facts, atMs);
        return true;
      case 'memberBehind':
        this.#begin(draftOf('behind', facts.name, atMs));
        return true;
      case 'memberCaughtUp':
        this.#end('behind', facts.name, atMs, facts.isUnobserved ? 'unobserved' : 'recovered');
        return true;
      case 'memberRemoved':
        for (const each of ['member', 'behind'] as const) this.#end(each, facts.name, atMs, 'removed');
        return true;
      case 'quorumLost':
        this.#begin({ ...draftOf('ensemble', '', atMs), isQuorumLost: true });
        return true;
      case 'quorumBack':
        this.#end('ensemble', '', atMs, facts.isUnobserved ? 'unobserved' : 'recovered');
        return true;
      case 'elected':
        // The first releases ended a lost quorum only with its election.
        if ((line.v ?? 1) < 2) this.#end('ensemble', '', atMs, 'recovered');
        return false;
      default:
        return false;
    }
  }

  #addDown({ name, condition, reason, isUnobserved }: Facts<'memberDown'>, atMs: number): void {
    const judgement = condition ?? (isUnobserved ? { state: 'unreachable', reason: 'noWitness' } : undefined);
    const outage = {
      ...draftOf('member', name, atMs),
      condition: judgement && { state: judgement.state, reason: judgement.reason },
      reason: reason ?? undefined,
    } as OutageDraft;
    const open = this.#open.get(`member ${name}`);
    // A notice with the same time corrects the earlier one.
    if (open?.start.atMs === outage.start.atMs) this.#open.delete(`member ${name}`);
    else if (open?.condition !== undefined && outageState(open) !== 'unreachable') {
      if (!isUnobserved) this.#emit(withEnd({ ...outage, isRepeat: true }, outage.start, 'changed'));
      return;
    }
    this.#begin(outage);
  }

  #addBack(facts: Facts<'memberBack'>, atMs: number): void {
    const { name, awayMs, isNotServing, isUnobserved, wasOutAtStart } = facts;
    const open = this.#open.get(`member ${name}`);
    // The releases that logged no condition ended an outage with the member's first response.
    if (isNotServing) {
      if (open?.condition !== undefined) this.#emit({ ...open, respondedMs: open.respondedMs ?? atMs });
      else this.#end('member', name, atMs, 'recovered');
      return;
    }
    if (open === undefined && wasOutAtStart)
      this.#begin({ ...draftOf('member', name, atMs - awayMs), wasOutAtStart });
    this.#end('member', name, atMs, isUnobserved ? 'unobserved' : 'recovered');
  }

  #addState({ kind, atMs, name = '', state, reason }: StoredLine): void {
    for (const [member, outage] of this.#notServing) {
      if (kind === 'state' && (member !== name || state === 'notServing')) continue;
      this.#notServing.delete(member);
      if (atMs - outage.start.atMs >= ELECTION_MS)
        this.#emit(withEnd(outage, outageTime(atMs), state === 'serving' ? 'recovered' : 'changed'));
    }
    if (kind === 'statesEnd') this.#serving.clear();
    if (state === 'notServing' && this.#serving.has(name) && reason !== undefined)
      this.#notServing.set(name, {
        ...draftOf('member', name, atMs),
        condition: { state, reason },
      } as OutageDraft);
    if (state === 'serving') this.#serving.add(name);
    else this.#serving.delete(name);
  }

  #begin(outage: OutageDraft): void {
    this.#end(outage.kind, outage.member, outage.start.atMs, 'changed');
    this.#emit(outage);
  }

  #end(kind: Outage['kind'], member: string, atMs: number, ending: OutageEnding): void {
    const open = this.#open.get(`${kind} ${member}`);
    if (open === undefined) return;
    this.#open.delete(`${kind} ${member}`);
    this.#emit(withEnd(open, outageTime(atMs, ending === 'recovered' ? atMs : open.start.atMs), ending));
  }

  #emit(outage: OutageDraft): void {
    const { kind, member, start, end } = outage;
    if (end === null) this.#open.set(`${kind} ${member}`, outage);
    this.changed.push({ ...outage, id: `${start.atMs.toString(36)}-${kind}-${member}`, revision: 0 });
  }
}

function draftOf(kind: Outage['kind'], member: string, atMs: number): OutageDraft {
  return { kind, member, start: outageTime(atMs), end: null, lengthMs: null, electionId: null };
}
