import type { Fold, ListedWrite, ListItem } from './list-parts.ts';

/** Writes that one session makes within this many ms are merged into one activity entry. */
const TOGETHER_MS = 5_000;
/** Similar entries that follow each other within this time are merged into one, ms. */
const REPEAT_MS = 600_000;
/**
 * A `Fold` is an activity entry that collapses a run of writes. If a fold between two events lasts less than this many
 * ms, it is merged into the next fold.
 */
const MOMENT_MS = 2_000;
/** Minimum number of similar entries that are merged into one. */
const REPEATS_MIN = 4;

/** Returns the role of a client in its application, such as "broker"; null if it is unknown. */
export type RoleOf = (session: bigint) => string | null;

/**
 * Shortens the activity list. If a session has several writes close together, keeps the most important one. Merges
 * repeated similar writes into one entry with a count. Also merges adjacent `Fold` entries (collapsed runs of writes).
 */
export function joinEntries(entries: readonly ListItem[], roleOf: RoleOf): ListItem[] {
  return joinFolds(moveShortFolds(joinRepeats(joinSessions(entries), roleOf)));
}

/** Returns the importance of a write, for choosing which entry to keep; 0 is the most important. */
function rankOf({ op, note, reason }: ListedWrite): number {
  if (reason === 'person') return 0;
  if (op === 'delete' && note > 0) return 1;
  if (op === 'closeSession') return 2;
  return reason === 'serious' ? 3 : 4;
}

function joinSessions(entries: readonly ListItem[]): ListItem[] {
  const last = new Map<bigint, ListedWrite>();
  const dropped = new Set<ListItem>();
  for (const entry of entries) {
    if (entry.kind !== 'write') continue;
    const before = last.get(entry.session);
    last.set(entry.session, entry);
    // Always keep the entry of a write that a user made in Vivarium.
    if (before === undefined || entry.atMs - before.atMs > TOGETHER_MS || entry.reason === 'person') continue;
    const difference = rankOf(entry) - rankOf(before);
    if (difference > 0) {
      dropped.add(entry);
      last.set(entry.session, before);
    } else if (difference < 0 && before.reason !== 'person') dropped.add(before);
  }
  return entries.filter((entry) => !dropped.has(entry));
}

/** Merges repeated similar writes into the first of them, which gets their count. */
export function joinRepeats(entries: readonly ListItem[], roleOf: RoleOf): ListItem[] {
  const runs = new Map<string, ListedWrite[]>();
  const all: ListedWrite[][] = [];
  for (const entry of entries) {
    if (entry.kind !== 'write') continue;
    const key = similarityOf(entry, roleOf);
    const run = runs.get(key);
    const last = run?.at(-1);
    if (run !== undefined && last !== undefined && entry.atMs - last.atMs <= REPEAT_MS) run.push(entry);
    else {
      const begun = [entry];
      runs.set(key, begun);
      all.push(begun);
    }
  }
  const shown = new Map<ListItem, ListItem | null>();
  for (const run of all.filter(({ length }) => length >= REPEATS_MIN)) {
    for (const entry of run) shown.set(entry, null);
    const [first, last] = [run[0] as ListedWrite, run.at(-1) as ListedWrite];
    shown.set(first, { ...first, more: run.length - 1, lastAtMs: last.atMs });
  }
  return entries.flatMap((entry) => shown.get(entry) ?? (shown.has(entry) ? [] : [entry]));
}

/**
 * Returns the key by which similar entries are merged. Writes are grouped by operation and parent path. Ended sessions
 * are grouped by the client's role, so that the end of a Kafka broker's session is not merged with those of other
 * clients.
 */
function similarityOf({ op, path, reason, who, job, note, session }: ListedWrite, roleOf: RoleOf): string {
  if (job !== null) return `job ${job}`;
  if (op === 'closeSession') return [op, reason, roleOf(session)].join(' ');
  const parent = path === null ? '' : path.slice(0, path.lastIndexOf('/'));
  return [op, op === 'delete' && note > 0, reason, who, parent].join(' ');
}

/**
 * Moves each short `Fold` (a collapsed run of writes) later in the list, so that it can merge with the next fold. A
 * fold may skip only over events, alerts, changes of applications and session ends. These are not znode writes, so the
 * fold's write count stays correct.
 */
function moveShortFolds(entries: readonly ListItem[]): ListItem[] {
  const moved = [...entries];
  for (let index = 1; index < moved.length - 1; index++) {
    const [before, fold, next] = moved.slice(index - 1, index + 2) as [ListItem, ListItem, ListItem];
    if (fold.kind !== 'fold' || fold.toMs - fold.fromMs >= MOMENT_MS) continue;
    if (isNoWrite(before) && isNoWrite(next)) moved.splice(index, 2, next, fold);
  }
  return moved;
}

function isNoWrite(entry: ListItem): boolean {
  return (
    entry.kind === 'event' ||
    entry.kind === 'alert' ||
    entry.kind === 'application' ||
    (entry.kind === 'write' && entry.op === 'closeSession')
  );
}

function joinFolds(entries: readonly ListItem[]): ListItem[] {
  const joined: ListItem[] = [];
  for (const entry of entries) {
    const last = joined.at(-1);
    if (entry.kind === 'fold' && last?.kind === 'fold') joined[joined.length - 1] = sum(last, entry);
    else joined.push(entry);
  }
  return joined;
}

function sum(a: Fold, b: Fold): Fold {
  const bars = new Map(a.bars);
  for (const [at, writes] of b.bars) bars.set(at, (bars.get(at) ?? 0) + writes);
  return {
    kind: 'fold',
    fromMs: Math.min(a.fromMs, b.fromMs),
    toMs: Math.max(a.toMs, b.toMs),
    from: a.from,
    to: b.to,
    writes: a.writes + b.writes,
    clients: [...new Set([...a.clients, ...b.clients])],
    bars,
  };
}
