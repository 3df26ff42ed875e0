import type { NoticeFacts } from '@vivarium/contract';
import { isWithin, parentOrNull } from '@vivarium/jute';
import { isNamedByData } from '../../../notices/notice-list.ts';
import { WINDOW_MS } from '../../record/seen-changes.ts';
import type { LoggedEvent, LoggedZnode } from '../../store/event-log.ts';
import type { PersonAction } from '../../store/person-actions.ts';
import { isLineWithin, mayInclude } from './count-changes.ts';
import type { TimedEntry } from './list-parts.ts';

/** Two lines about one path describe the same change if they are this close, ms. Recipes are read with a delay. */
export const SAME_MS = WINDOW_MS + 15_000;
const OF_OTHERS: readonly unknown[] = [
  'configured',
  'subtreeDeleted',
  'roleTaken',
  'lockTaken',
  'joined',
  'left',
];

export interface SeenRequest {
  /** The events of the time range. */
  readonly events: readonly LoggedEvent[];
  readonly actions: readonly PersonAction[];
  readonly path: string | undefined;
  /** Whether the subtree at a path can contain a masked value. */
  readonly masksBelow: (path: string) => boolean;
  /** Whether the dashboard's identity may see a path. Default: it may. */
  readonly maySee?: (path: string) => boolean;
  /** False for a line whose changes have another row. Default: true. */
  readonly isListed?: (line: LoggedZnode) => boolean;
}

type Highlight = Extract<LoggedEvent, { kind: 'highlight' }> & {
  facts: Extract<NoticeFacts, { path: string }>;
};

/** Returns the entries for other clients' changes to the tree. Each change appears once, in its most specific form. */
export function seenEntries(request: SeenRequest): TimedEntry[] {
  const { events, actions, path = '/', masksBelow, maySee = () => true, isListed = () => true } = request;
  const lines = events.filter((event) => event.kind === 'znode');
  const highlights = events
    .filter(isOfOthers)
    .filter(({ facts }) => isWithin(facts.path, path) && maySee(facts.path));
  const highlighted = new Set<string | null>(highlights.map(({ facts }) => facts.path));
  const timesAtHighlights = (all: readonly { path: string | null; atMs: number }[]) =>
    timesBy(all.flatMap((each) => (highlighted.has(each.path) ? [[each.path, each.atMs]] : [])));
  const own = timesAtHighlights([...actions, ...lines.filter((line) => !isListed(line))]);
  const seen = timesAtHighlights(lines);
  const ofApplications = timesBy(
    events.flatMap((each) => (each.kind === 'application' ? [[each.root, each.atMs]] : [])),
  );
  const isReportedElsewhere = ({ facts, atMs }: Highlight): boolean => {
    if (facts.what === 'subtreeDeleted') return isNear(own.get(facts.path), atMs);
    if (facts.what === 'configured')
      return isNear(own.get(facts.path), atMs) || isNear(seen.get(facts.path), atMs);
    return isNearAtOrAbove(ofApplications, facts.path, atMs);
  };
  const reported = highlights.filter((each) => !isReportedElsewhere(each));
  const subtrees = timesBy(
    reported.flatMap(({ facts, atMs }) => (facts.what === 'subtreeDeleted' ? [[facts.path, atMs]] : [])),
  );
  /** The number of changes whose paths may not be shown, by time. */
  const hidden = new Map<number, number>();
  const znodes = lines.flatMap((line): TimedEntry[] => {
    const { kind, op, path: at, isBelow, count, firstAtMs, atMs, level } = line;
    if (!isListed(line) || (!isLineWithin(line, path) && !mayInclude(line, path))) return [];
    if (at !== null && !maySee(at)) {
      if (path === '/') hidden.set(atMs, (hidden.get(atMs) ?? 0) + count);
      return [];
    }
    if (op === 'delete' && at !== null && isNearAtOrAbove(subtrees, at, atMs)) return [];
    // A stored line has further fields, which the API does not allow.
    return [
      { atMs, about: 'writes', level, line, told: { kind, op, path: at, isBelow, count, firstAtMs, atMs } },
    ];
  });
  const unnamed = [...hidden].map(
    ([atMs, count]): TimedEntry => ({
      ...{ atMs, about: 'writes', level: 'routine' },
      told: { kind: 'znode', op: null, path: null, isBelow: true, count, firstAtMs: atMs, atMs },
    }),
  );
  return [...znodes, ...unnamed, ...reported.map((each) => highlightOf(each, masksBelow))];
}

/** A later release may have logged events that this one cannot describe. */
function isOfOthers(event: LoggedEvent): event is Highlight {
  return event.kind === 'highlight' && OF_OTHERS.includes(event.facts?.what);
}

function highlightOf(
  { facts: stored, atMs, count = 1, firstAtMs = atMs }: Highlight,
  masksBelow: SeenRequest['masksBelow'],
): TimedEntry {
  // The name may have been stored before the mask was set.
  const isHidden = isNamedByData(stored) && masksBelow(stored.path);
  const facts = isHidden ? { ...stored, name: '', isMasked: true as const } : stored;
  const isCalm = facts.what === 'joined' || (facts.what === 'left' && facts.how === 'closed');
  const about = facts.what === 'configured' || facts.what === 'subtreeDeleted' ? 'writes' : 'applications';
  const nobody = { who: null, failover: null, job: null, writes: null };
  const repeats = count > 1 ? { count, firstAtMs } : {};
  return {
    ...{ atMs, about, level: isCalm ? 'notable' : 'important' },
    told: { kind: 'event', atMs, about, facts, ...nobody, ...repeats },
  };
}

type TimesByPath = ReadonlyMap<string | null, readonly number[]>;

/** Returns the sorted times of each path. */
function timesBy(pairs: readonly (readonly [string | null, number])[]): TimesByPath {
  const times = new Map<string | null, number[]>();
  for (const [path, atMs] of pairs) times.get(path)?.push(atMs) ?? times.set(path, [atMs]);
  for (const list of times.values()) list.sort((a, b) => a - b);
  return times;
}

function isNearAtOrAbove(times: TimesByPath, path: string, atMs: number): boolean {
  if (times.size === 0) return false;
  for (let at: string | null = path; at !== null; at = parentOrNull(at))
    if (isNear(times.get(at), atMs)) return true;
  return false;
}

/** Whether sorted `times` has one within `SAME_MS` of `atMs`. */
function isNear(times: readonly number[] | undefined, atMs: number): boolean {
  if (times === undefined) return false;
  let low = 0;
  let high = times.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((times[middle] as number) < atMs - SAME_MS) low = middle + 1;
    else high = middle;
  }
  return (times[low] ?? Number.POSITIVE_INFINITY) <= atMs + SAME_MS;
}
