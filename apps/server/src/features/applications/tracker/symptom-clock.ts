import {
  backlogSign,
  CHANGES_WINDOW_MS,
  drainsFrom,
  GROWS_FOR_MS,
  type Leadership,
  type Model,
  reasonOf,
  type Sign,
  type Symptom,
} from '@vivarium/applications';
import { Trends } from '@vivarium/base';

/** A holder that keeps its role for less than this does not end a vacancy, ms. */
const SETTLE_MS = 5_000;
/**
 * A leader keeps changing if there were this many more terms than holders. In a rolling restart nearly every term has
 * another holder.
 */
const REPEATED_TERMS = 3;

interface Term {
  readonly atMs: number;
  readonly by: string | null;
  readonly count: number;
}

interface Reign {
  last: Leadership;
  terms: Term[];
}

/** Adds the time to what a model shows: how long each sign has lasted, leaders that keep changing, growing backlogs. */
export class SymptomClock {
  #since = new Map<string, number>();
  /** Vacancies that have ended less than `SETTLE_MS` ago. */
  readonly #lingering = new Map<string, { readonly sinceMs: number; readonly endMs: number }>();
  readonly #reigns = new Map<string, Reign>();
  readonly #trends = new Trends(GROWS_FOR_MS);

  /** Returns the signs that depend on the time or on earlier models. */
  timed({ leaders = [], backlogs = [] }: Model, nowMs: number): Sign[] {
    const signs = leaders.flatMap((leader) => this.#changes(leader, nowMs));
    this.#trends.nextRound();
    for (const backlog of backlogs) {
      const { name, waiting } = backlog;
      if (waiting === null) this.#trends.skip(name);
      const isLong = waiting !== null && waiting >= drainsFrom(backlog);
      const trend = isLong ? this.#trends.note(name, waiting, nowMs) : null;
      const reason = reasonOf(backlog, trend, nowMs);
      if (reason !== null) signs.push(backlogSign(backlog, reason, trend?.perSecond));
    }
    return signs;
  }

  /** Returns each sign with the time since which it has been seen. */
  date(signs: readonly Sign[], nowMs: number): Symptom[] {
    const since = new Map<string, number>();
    const symptoms = signs.map((sign): Symptom => {
      const sinceMs = this.#since.get(sign.key) ?? this.#resumed(sign.key, nowMs) ?? nowMs;
      since.set(sign.key, sinceMs);
      const datedMs = sign.kind === 'copiesMissing' ? sign.unit.degradedMs : undefined;
      return { ...sign, sinceMs: Math.min(sinceMs, datedMs || sinceMs) };
    });
    for (const role of this.#reigns.keys()) {
      const key = `noLeader ${role}`;
      const sinceMs = this.#since.get(key);
      if (sinceMs !== undefined && !since.has(key)) this.#lingering.set(key, { sinceMs, endMs: nowMs });
    }
    this.#since = since;
    return symptoms;
  }

  #resumed(key: string, nowMs: number): number | undefined {
    const ended = this.#lingering.get(key);
    return ended !== undefined && nowMs - ended.endMs < SETTLE_MS ? ended.sinceMs : undefined;
  }

  #changes(leader: Leadership, nowMs: number): Sign[] {
    const reign = this.#reigns.get(leader.role) ?? { last: leader, terms: [] };
    this.#reigns.set(leader.role, reign);
    const count = newTerms(reign.last, leader);
    if (count > 0) reign.terms.push({ atMs: nowMs, by: holderOf(leader), count });
    reign.terms = reign.terms.filter(({ atMs }) => nowMs - atMs < CHANGES_WINDOW_MS);
    if (leader.holder.is !== 'unknown' || leader.term !== undefined) reign.last = leader;
    const changes = reign.terms.reduce((sum, term) => sum + term.count, 0);
    const holders = new Set(reign.terms.map(({ by }) => by)).size;
    if (changes - holders < REPEATED_TERMS) return [];
    return [{ kind: 'leaderChanges', key: `leaderChanges ${leader.role}`, holdMs: 0, leader, changes }];
  }
}

const holderOf = ({ holder }: Leadership): string | null => (holder.is === 'held' ? holder.by : null);

function newTerms(then: Leadership, now: Leadership): number {
  if (then.term !== undefined && now.term !== undefined) return Math.max(0, Math.floor(now.term - then.term));
  const isNew = holderOf(now) !== holderOf(then) || now.sinceMs !== then.sinceMs;
  return now.holder.is === 'held' && then.holder.is !== 'unknown' && isNew ? 1 : 0;
}
