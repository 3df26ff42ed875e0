import type { AlertView, NoticeFacts } from '@vivarium/contract';
import { stateName } from '@vivarium/timeline';
import type { TimedEntry } from './list-parts.ts';

/** If a member is down for at most this many ms, its `memberDown` and `memberBack` events become one entry. */
const ONE_ENTRY_MS = 60_000;
/** If a member goes down within this many ms after a user stopped it, the outage gets no activity entry of its own. */
const CAUSED_MS = 5_000;
/** Members share one entry if its time and its length are this close to their own, ms. */
const TOGETHER_MS = 1_000;
/** One failure of Vivarium's own network can be detected at different members up to this far apart, ms. */
const ONE_LINK_MS = 5_000;
/** A later event corrects an earlier one if their times for a member's failure are this close, ms. */
const CORRECTED_MS = 2_000;
const STOPPING = ['kill', 'restart', 'pause'];

type MemberDownFacts = Extract<NoticeFacts, { readonly what: 'memberDown' }>;
type MemberBackFacts = Extract<NoticeFacts, { readonly what: 'memberBack' }>;

/**
 * Merges the activity entries of one outage: the user's action in Vivarium, members going down and coming back, and the
 * alerts about it.
 */
export function joinOutages(events: readonly TimedEntry[]): TimedEntry[] {
  const joined: (TimedEntry | null)[] = [];
  /** Position of the entry which says that a member answers without serving. */
  const starting = new Map<string, number>();
  /** Time at which a user last killed, restarted or paused each member. */
  const touched = new Map<string, number>();
  const outages = new Map<
    string,
    { readonly at: number; readonly event: TimedEntry; readonly facts: MemberDownFacts }
  >();
  const wasTouched = (name: string, atMs: number, withinMs: number): boolean =>
    atMs - (touched.get(name) ?? Number.NEGATIVE_INFINITY) <= withinMs;
  for (const event of withoutReplacedCounts(withoutCompleted(events))) {
    const { told, atMs } = event;
    const facts = told.kind === 'event' ? told.facts : null;
    if (facts?.what === 'controlled' && STOPPING.includes(facts.op))
      for (const name of facts.about.split(', ')) touched.set(name, atMs);
    if (facts?.what === 'memberDown') {
      if (wasTouched(facts.name, atMs, CAUSED_MS)) continue;
      const open = outages.get(facts.name);
      if (open !== undefined && atMs - open.event.atMs <= CORRECTED_MS) joined[open.at] = null;
      starting.delete(facts.name);
      outages.set(facts.name, { at: joined.length, event, facts });
    }
    if (facts?.what === 'memberBack') {
      const down = outages.get(facts.name);
      if (facts.isNotServing) starting.set(facts.name, joined.length);
      else outages.delete(facts.name);
      if (down !== undefined && isShortOutage(down.event, facts, atMs)) {
        joined[down.at] = withFacts(down.event, { ...down.facts, awayMs: facts.awayMs });
        const step = starting.get(facts.name);
        if (step !== undefined) joined[step] = null;
        continue;
      }
      if (down === undefined && wasTouched(facts.name, atMs, ONE_ENTRY_MS)) continue;
    }
    joined.push(event);
  }
  return joinMembers(joinAlerts(joined.filter((each) => each !== null)));
}

/** The event of an election is logged again, with the same time, when its winner becomes known. */
function withoutCompleted(events: readonly TimedEntry[]): TimedEntry[] {
  const winnerOf = ({ told }: TimedEntry): string | null =>
    told.kind === 'event' && told.facts.what === 'elected' ? told.facts.name : null;
  const completed = new Set(events.filter(winnerOf).map(({ atMs }) => atMs));
  return events.filter((event) => winnerOf(event) !== '' || !completed.has(event.atMs));
}

/** Version 0.7 logged several client counts for one outage. Keeps the last. */
function withoutReplacedCounts(events: readonly TimedEntry[]): TimedEntry[] {
  const startOf = ({ told }: TimedEntry): number | null =>
    told.kind === 'event' && told.facts.what === 'clientsCounted' ? told.facts.recovery.sinceMs : null;
  const last = new Map(events.map((event) => [startOf(event), event]));
  return events.filter((event) => startOf(event) === null || last.get(startOf(event)) === event);
}

/** Whether a member served again soon after `down`, which was the first event of its outage. */
function isShortOutage(down: TimedEntry, back: MemberBackFacts, atMs: number): boolean {
  const { awayMs, isNotServing, isUnobserved } = back;
  return (
    !isNotServing && !isUnobserved && awayMs <= ONE_ENTRY_MS && down.atMs - (atMs - awayMs) <= CORRECTED_MS
  );
}

/** Lists a resolved alert once, at the time at which it ended. */
function joinAlerts(events: readonly TimedEntry[]): TimedEntry[] {
  const keyOf = ({ rule, about, sinceMs }: AlertView): string => `${rule} ${about} ${sinceMs}`;
  const resolved = new Set(
    events.flatMap(({ told }) =>
      told.kind === 'alert' && told.alert.endedMs !== null ? keyOf(told.alert) : [],
    ),
  );
  const joined = events.flatMap((event): TimedEntry[] => {
    const { told } = event;
    if (told.kind !== 'alert') return [event];
    const atMs = told.alert.endedMs;
    if (atMs !== null) return [{ ...event, atMs, told: { ...told, atMs } }];
    return resolved.has(keyOf(told.alert)) ? [] : [event];
  });
  return joined.sort((a, b) => a.atMs - b.atMs);
}

/** Merges the entries of members that go down or come back together, for example because their machine is overloaded. */
function joinMembers(events: readonly TimedEntry[]): TimedEntry[] {
  const joined: TimedEntry[] = [];
  for (const event of events) {
    const last = joined.at(-1);
    const facts = last === undefined ? null : sumOf(last, event);
    if (last === undefined || facts === null) joined.push(event);
    else joined[joined.length - 1] = withFacts(last, facts);
  }
  return joined;
}

/** Adds the member of `next` to an entry that says the same of other members; null if it does not. */
function sumOf(entry: TimedEntry, next: TimedEntry): NoticeFacts | null {
  const [one, other] = [outageOf(entry), outageOf(next)];
  if (one === null || other === null || wordsOf(one) !== wordsOf(other)) return null;
  const limitMs = one.isUnobserved ? ONE_LINK_MS : TOGETHER_MS;
  const apartMs = Math.max(next.atMs - entry.atMs, Math.abs((one.awayMs ?? 0) - (other.awayMs ?? 0)));
  return apartMs > limitMs ? null : { ...one, name: `${one.name}, ${other.name}` };
}

function outageOf({ told }: TimedEntry): MemberDownFacts | MemberBackFacts | null {
  const facts = told.kind === 'event' ? told.facts : null;
  return facts?.what === 'memberDown' || facts?.what === 'memberBack' ? facts : null;
}

/** Returns a key that two events share if they differ only in the member, its failure and their times. */
function wordsOf(facts: MemberDownFacts | MemberBackFacts): string {
  const state =
    facts.what === 'memberBack'
      ? [facts.isNotServing, facts.wasUnreachable]
      : facts.condition && stateName(facts.condition);
  return [facts.what, state, facts.isUnobserved, facts.awayMs === undefined].join();
}

function withFacts(event: TimedEntry, facts: NoticeFacts): TimedEntry {
  return event.told.kind === 'event' ? { ...event, told: { ...event.told, facts } } : event;
}
