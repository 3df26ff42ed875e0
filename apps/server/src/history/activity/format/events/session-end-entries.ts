import { grouped } from '@vivarium/base';
import { hostOf, type SessionEndEntry } from '@vivarium/contract';
import { hex64, parentOrNull } from '@vivarium/jute';
import { describeEnsembleAt, ensembleAt } from '../../../../source/ensemble/past/ensemble-at.ts';
import { topOf } from '../../store/change-levels.ts';
import type { LoggedEvent, LoggedZnode } from '../../store/event-log.ts';
import type { ActivitySources } from './activity-sources.ts';
import { chainsOf } from './chains.ts';
import { isLineWithin } from './count-changes.ts';
import { type ChangeLine, STEADY_GAP_MS } from './group-changes.ts';
import type { TimedEntry } from './list-parts.ts';
import { SAME_MS } from './seen-entries.ts';

export const PATHS_MAX = 20;
/** The end of a session deletes its znodes in one transaction, so their events arrive within this time, ms. */
const TOGETHER_MS = 1_000;
/** Polling can notice that a client has gone this long before or after the removal of its znodes, ms. */
const NOTICED_MS = 300_000;
/** The leader's count of expiries is polled less often, so the cause of a known end can follow this late, ms. */
export const CAUSE_MS = 900_000;
/** A reply that arrives this long after a removal may still show the state before it, ms. */
const SLOW_REPLY_MS = 2_000;
/** The shortest session timeout that servers grant by default, ms. */
const TIMEOUT_MIN_MS = 4_000;
/** Length of the counter at the end of a sequential znode's name. */
const SEQUENCE_DIGITS = 10;
/** An application's model shows the consequences of one change within this time, ms. */
const CONSEQUENCE_MS = 2_000;
/** This many similar removals in a row are churn, and do not get a row each. */
const CHURN_MIN = 10;
/**
 * Sessions have ended together if no pause between them is longer, ms. The expiries of one failure are spread over a
 * heartbeat interval, which is a third of the timeout, and a tick.
 */
const END_GAP_MS = 12_000;
/** Similar removals that go on for longer than this are churn, however close they are, ms. */
const BURST_MAX_MS = 30_000;
/** Fewer removals than this keep their own rows if nothing shows that their sessions have ended. */
const UNEXPLAINED_MIN = 3;
/** If a row has more sessions than this, their effects are listed in the applications' own rows instead. */
const EFFECT_SESSIONS_MAX = 100;

/** Ephemeral znodes of one session that were deleted together. */
export interface Removal {
  readonly session: bigint;
  readonly firstAtMs: number;
  readonly atMs: number;
  readonly zxid: number | null;
  how: SessionEndEntry['how'];
  /** Set once it is certain that the removal was part of the session's end, and not a delete shortly before it. */
  isPartOfEnd: boolean;
  count: number;
  /** Some of the znodes, beginning with one that matches the filters. */
  readonly paths: string[];
  isMatch: boolean;
  /** The lines of the watch that report the same deletes. */
  readonly lines: readonly LoggedZnode[];
}

/**
 * Returns the removals that the watch saw. Only the last removal of a session can belong to its end, and only if the
 * session was not seen alive afterward.
 */
export function watchedRemovals(events: readonly LoggedEvent[], path: string | undefined): Removal[] {
  const isAtOnce = ({ isBelow, count, firstAtMs, atMs }: LoggedZnode): boolean =>
    isBelow ? atMs - firstAtMs <= END_GAP_MS : count === 1;
  const owned = events.flatMap((event) =>
    event.kind === 'znode' && event.owner && isAtOnce(event) ? event : [],
  );
  const chains = chainsOf(
    owned,
    ({ owner = '' }) => owner,
    () => TOGETHER_MS,
  ).filter((lines) => lines.some(({ isBelow }) => !isBelow));
  const removals = chains.map((lines): Removal => {
    const { owner = '', firstAtMs: atMs } = lines[0] as LoggedZnode;
    const matching = lines.filter((line) => isLineWithin(line, path));
    const paths = [
      ...new Set([...matching, ...lines].flatMap((line) => (line.isBelow ? [] : (line.path ?? [])))),
    ];
    const isMatch = matching.length > 0;
    return {
      session: BigInt(owner),
      firstAtMs: atMs,
      atMs,
      zxid: null,
      how: null,
      isPartOfEnd: lines.length > 1,
      count: lines.reduce((sum, { count }) => sum + count, 0),
      paths,
      isMatch,
      lines,
    };
  });
  const last = new Map(removals.map((removal) => [removal.session, removal]));
  for (const event of events) {
    if (event.kind !== 'sessionEnded' && event.kind !== 'sessionCause') continue;
    const removal = last.get(BigInt(event.session));
    if (removal === undefined || (event.seenAtMs ?? 0) > removal.atMs + SLOW_REPLY_MS) continue;
    if (Math.abs(event.atMs - removal.atMs) > (removal.how === null ? NOTICED_MS : CAUSE_MS)) continue;
    if (event.kind === 'sessionCause' || event.how === 'expired') removal.how = event.how;
    else removal.how ??= 'disconnected';
    // A delete renews the session, so it cannot come after a disconnect, or less than a timeout before the expiry.
    const quietMs = event.how === 'expired' ? (event.timeoutMs ?? TIMEOUT_MIN_MS) : 0;
    removal.isPartOfEnd ||= event.atMs < removal.atMs + quietMs;
  }
  return removals;
}

/** Finds the changes of applications and recipes that each removal explains. */
export function effectsOf(
  removals: readonly Removal[],
  changes: readonly TimedEntry[],
  lines: readonly ChangeLine[],
  aliasOf: (session: bigint) => string,
): Map<Removal, TimedEntry[]> {
  const effects = new Map<Removal, TimedEntry[]>();
  if (changes.length === 0) return effects;
  const sorted = removals.toSorted((a, b) => a.atMs - b.atMs);
  const bySession = grouped(sorted, ({ session }) => aliasOf(session));
  const owned = sorted.flatMap((removal) => removal.paths.map((path) => ({ removal, path })));
  const byParent = grouped(owned, ({ path }) => parentOrNull(path));
  const formerLeaderOf = formerLeaders(owned, lines);
  const candidatesOf = ({ told, atMs }: TimedEntry): readonly Removal[] => {
    if (told.kind === 'application')
      return told.what === 'joined' || told.more > 0 ? [] : (bySession.get(told.session ?? '') ?? []);
    if (told.kind === 'event' && told.facts.what === 'lockTaken') {
      const { path, formerPath } = told.facts;
      return (byParent.get(path) ?? []).flatMap((each) => (each.path === formerPath ? each.removal : []));
    }
    if (told.kind !== 'event' || (told.facts.what !== 'left' && told.facts.what !== 'roleTaken')) return [];
    const { what, path, name } = told.facts;
    if (what === 'roleTaken') return formerLeaderOf(path, atMs);
    const inRecipe = byParent.get(path) ?? [];
    return inRecipe.flatMap((each) => (each.path.endsWith(`/${name}`) ? each.removal : []));
  };
  const add = (removal: Removal, change: TimedEntry) =>
    effects.set(removal, [...(effects.get(removal) ?? []), change]);
  const explained: { readonly removal: Removal; readonly application: string; readonly atMs: number }[] = [];
  for (const change of changes) {
    const { told, atMs } = change;
    const removal = candidatesOf(change).findLast((each) => each.atMs <= atMs + CONSEQUENCE_MS);
    if (removal === undefined || atMs - removal.atMs > SAME_MS) continue;
    add(removal, change);
    if (told.kind === 'application') explained.push({ removal, application: told.application, atMs });
  }
  // A change of units names no session. It belongs to a removal only if no other one explains it as well.
  for (const change of changes) {
    const { told, atMs } = change;
    if (told.kind !== 'application' || (told.what !== 'unitsDown' && told.what !== 'unitsMoved')) continue;
    const near = explained.filter(
      (each) =>
        each.application === told.application && atMs >= each.atMs && atMs - each.atMs <= CONSEQUENCE_MS,
    );
    const [only, other] = new Set(near.map(({ removal }) => removal));
    if (only !== undefined && other === undefined) add(only, change);
  }
  return effects;
}

/**
 * Returns a lookup of the removal, if any, that made way for an election's new leader. The former leader had the lowest
 * sequence number among the deleted candidates. A candidate that was gone by then explains no later change.
 */
function formerLeaders(
  owned: readonly { readonly removal: Removal; readonly path: string }[],
  lines: readonly ChangeLine[],
): (election: string, atMs: number) => Removal[] {
  const deletes = [
    ...owned.map(({ removal, path }) => ({ path, atMs: removal.atMs, removals: [removal] })),
    ...lines.flatMap(({ op, path, atMs }) =>
      op === 'delete' && path !== null ? { path, atMs, removals: [] } : [],
    ),
  ];
  const byParent = grouped(deletes, ({ path }) => parentOrNull(path));
  const unnamed = grouped(
    lines.filter(({ isBelow, deleted = 0 }) => isBelow && deleted > 0),
    ({ path }) => path,
  );
  const used = new Set<string>();
  return (election, atMs) => {
    const candidates = (byParent.get(election) ?? [])
      .filter(
        (each) => !used.has(each.path) && each.atMs >= atMs - SAME_MS && each.atMs <= atMs + CONSEQUENCE_MS,
      )
      .sort((a, b) => a.path.slice(-SEQUENCE_DIGITS).localeCompare(b.path.slice(-SEQUENCE_DIGITS)));
    const [former] = candidates;
    for (const each of candidates) if (each === former || each.atMs <= atMs) used.add(each.path);
    // A delete whose path was not recorded may have been the leader's.
    const isAmbiguous = unnamed
      .get(election)
      ?.some((line) => line.atMs >= atMs - SAME_MS && line.firstAtMs <= atMs + CONSEQUENCE_MS);
    return isAmbiguous ? [] : (former?.removals ?? []);
  };
}

/**
 * Returns the removals of each row. Sessions that end together share a row, and so does churn in one folder. If nothing
 * shows that the sessions of churn have ended, it gets no row, and its deletes are listed as ordinary changes.
 */
export function removalRows(removals: readonly Removal[]): Removal[][] {
  // An expiry is often confirmed for only some of the sessions of one failure.
  const kindOf = ({ how }: Removal): string => (how === 'expired' ? 'disconnected' : String(how));
  const keyOf = (removal: Removal): string => `${kindOf(removal)} ${parentOrNull(removal.paths[0] ?? '/')}`;
  const chains = chainsOf(removals, keyOf, () => STEADY_GAP_MS);
  // Without a known end, a removal elsewhere in the tree is more likely unrelated, such as the release of a lock.
  const scopeOf = (removal: Removal): string =>
    removal.how === null ? topOf(removal.paths[0] ?? '/') : kindOf(removal);
  const together = chainsOf(chains.filter((chain) => !isChurn(chain)).flat(), scopeOf, () => END_GAP_MS);
  return [
    ...chains.filter((chain) => isChurn(chain) && chain[0]?.how !== null),
    ...together.flatMap((row) =>
      row[0]?.how === null && row.length < UNEXPLAINED_MIN ? row.map((removal) => [removal]) : [row],
    ),
  ];
}

/** Whether removals keep coming, as opposed to those of a few failures that each ended many sessions. */
function isChurn(removals: readonly Removal[]): boolean {
  if (removals.length < CHURN_MIN) return false;
  const bursts = chainsOf(
    removals,
    () => '',
    () => END_GAP_MS,
  );
  const isLong = (burst: readonly Removal[]): boolean =>
    (burst.at(-1) as Removal).atMs - (burst[0] as Removal).atMs > BURST_MAX_MS;
  return bursts.length >= CHURN_MIN || bursts.some(isLong);
}

/** Whether a row includes the effects of its removals. */
export function hasEffects(row: readonly Removal[]): boolean {
  return row.length <= EFFECT_SESSIONS_MAX && !isChurn(row);
}

export function sessionEndEntry(
  row: readonly Removal[],
  changes: readonly TimedEntry[],
  { clients, past }: Pick<ActivitySources, 'clients' | 'past'>,
): SessionEndEntry {
  const { session, atMs, zxid, how: last } = row.at(-1) as Removal;
  const how = row.every((each) => each.how === last) ? last : 'disconnected';
  const effects = changes.flatMap(({ told }) =>
    told.kind === 'application' || told.kind === 'event' ? told : [],
  );
  const recorded = past?.();
  const observed =
    recorded && recorded.fromMs <= atMs ? describeEnsembleAt(ensembleAt(recorded, atMs)) : null;
  const entry: SessionEndEntry = {
    kind: 'sessionEnd',
    atMs,
    zxid: zxid === null ? null : hex64(zxid),
    client: clients.view(session),
    how,
    removed: row.reduce((sum, { count }) => sum + count, 0),
    paths: row
      .slice(-PATHS_MAX)
      .reverse()
      .flatMap(({ paths }) => paths)
      .slice(0, PATHS_MAX),
    effects,
    zookeeper: effects.find((effect) => effect.kind === 'application')?.zookeeper ?? observed,
  };
  if (how === 'expired' && !row.every(({ isPartOfEnd }) => isPartOfEnd)) entry.mayPrecedeEnd = true;
  if (row.length === 1) return entry;
  const [host, ...others] = new Set(row.map((each) => hostOf(clients.addressOf(each.session) ?? '')));
  if (host && others.length === 0) entry.host = host;
  const expired = row.filter((each) => each.how === 'expired').length;
  return { ...entry, expired, count: row.length, firstAtMs: (row[0] as Removal).atMs };
}
