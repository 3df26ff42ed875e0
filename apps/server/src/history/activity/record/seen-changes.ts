import type { EventLevel, ZnodeEntry } from '@vivarium/contract';
import { parentOrNull } from '@vivarium/jute';
import { isConfigPath, levelOfChange, sequenceParentOf, topOf } from '../store/change-levels.ts';
import type { EventLog, JobAuthor, LoggedZnode } from '../store/event-log.ts';

/** Repeats within one window share a line, ms. */
export const WINDOW_MS = 60_000;
/**
 * Maximum number of single-znode lines per window. Configuration znodes and ephemeral znodes with a known owner each
 * have a separate allowance of the same size.
 */
const ZNODES_MAX = 200;
/**
 * The last of those lines are reserved, so that a flood cannot hide a rare change: first for parents with fewer than
 * `QUIET_LINES` lines, then for such top-level znodes.
 */
const QUIET_PARENTS_FROM = 140;
const QUIET_TOPS_FROM = 170;
const QUIET_LINES = 10;
/** Further changes are counted below their parent, then their grandparent, then their top-level znode, up to these totals. */
const PARENTS_MAX = 70;
const GRANDPARENTS_MAX = 90;
const FOLDERS_MAX = 100;
/** A znode changes constantly if it changes this often in one window, or in this many of the windows that are kept. */
const [BUSY_CHANGES, BUSY_WINDOWS, WINDOWS_KEPT] = [10, 4, 10];

/** Beyond `ZNODES_MAX`, the deletes of ephemeral znodes are counted by owner, in one line per folder and slot, ms. */
const SLOT_MS = 1_000;
/** Maximum number of owners in the lines of a window, and how much of that the further znodes of a session may take. */
const OWNERS_MAX = 10_000;
const REPEATED_OWNERS_MAX = 2_000;

/** A line with `owners` counts the deleted ephemeral znodes below its path by their sessions. */
export type OwnersLine = LoggedZnode & { readonly owners?: Readonly<Record<string, number>> };

type Op = NonNullable<ZnodeEntry['op']>;
type Line = { -readonly [Key in keyof LoggedZnode as Exclude<Key, 'level'>]: LoggedZnode[Key] } & {
  owners?: Record<string, number>;
};

/** Writes the changes that the watch has seen to the event log, in a bounded number of lines for each window. */
export class SeenChanges {
  /** Number of changes that were ever added. */
  revision = 0;
  readonly #log: EventLog;
  readonly #isOfApplication: (path: string) => boolean;
  readonly #job: JobAuthor | undefined;
  readonly #lines = new Map<string, Line>();
  /** Number of lines in this window, by the limit that they count against. */
  readonly #used = new Map<string, number>();
  /** The sessions that have a line in this window. */
  readonly #owners = new Set<string>();
  /** The sessions that are counted in a line with `owners` in this window. */
  readonly #countedOwners = new Set<string>();
  /** The keys of the lines of the latest windows. */
  #earlier: ReadonlySet<string>[] = [];

  /** @param job set if all changes are the writes of this job */
  constructor(log: EventLog, isOfApplication: (path: string) => boolean, job?: JobAuthor) {
    this.#job = job;
    this.#log = log;
    this.#isOfApplication = isOfApplication;
  }

  /** The lines of the current window, which the log does not have yet. */
  get open(): LoggedZnode[] {
    const job = this.#job && { job: this.#job };
    return [...this.#lines].map(([key, line]) => ({ ...line, ...job, level: this.#levelOf(key, line) }));
  }

  /** @param owner the session that owned a deleted ephemeral znode */
  add(op: Op, path: string, atMs: number, owner?: string): void {
    const line = this.#lineOf(op, path, atMs, owner);
    this.revision += 1;
    line.count += 1;
    line.atMs = atMs;
    if (line.op !== op) line.op = null;
    if (!line.isBelow) return;
    line.created = (line.created ?? 0) + Number(op === 'create');
    line.deleted = (line.deleted ?? 0) + Number(op === 'delete');
    line.isSequential =
      line.isSequential !== false && line.path !== null && line.path === sequenceParentOf(path);
  }

  /** Ends the current window. */
  flush(): void {
    for (const line of this.open.sort((a, b) => a.atMs - b.atMs)) this.#log.add(line, line.atMs);
    this.#earlier = [...this.#earlier, new Set(this.#lines.keys())].slice(-WINDOWS_KEPT);
    this.#lines.clear();
    this.#used.clear();
    this.#owners.clear();
    this.#countedOwners.clear();
  }

  #lineOf(op: Op, path: string, atMs: number, owner: string | undefined): Line {
    const open = (key: string, at: string | null, isBelow: boolean): Line => {
      return this.#lines.getOrInsertComputed(key, () => ({
        kind: 'znode',
        op,
        path: at,
        isBelow,
        atMs,
        firstAtMs: atMs,
        count: 0,
      }));
    };
    if (owner !== undefined && this.#take('owned', ZNODES_MAX)) {
      this.#owners.add(owner);
      return Object.assign(open(`${op} ${path} ${owner}`, path, false), { owner });
    }
    // The further znodes of a session are counted without their names.
    if (owner !== undefined && this.#owners.has(owner)) {
      const top = topOf(parentOrNull(path) ?? '/');
      for (const [folder, limit] of [
        [parentOrNull(path) ?? '/', PARENTS_MAX],
        [top, FOLDERS_MAX],
      ] as const) {
        const ownerKey = `below ${folder} ${owner}`;
        if (this.#lines.has(ownerKey) || this.#take('owned folders', limit))
          return Object.assign(open(ownerKey, folder, true), { owner });
      }
    }
    if (owner !== undefined) {
      const { key, folder } = this.#slotOf(path, atMs);
      const known = this.#lines.get(key)?.owners?.[owner];
      const limit = this.#countedOwners.has(owner) ? REPEATED_OWNERS_MAX : OWNERS_MAX;
      if (known !== undefined || this.#take('owners', limit)) {
        const line = open(key, folder, true);
        line.owners ??= {};
        line.owners[owner] = (known ?? 0) + 1;
        this.#countedOwners.add(owner);
        return line;
      }
    }
    const queue = sequenceParentOf(path);
    const key = `${op} ${path}`;
    if (queue === null && (this.#lines.has(key) || this.#takeZnodeLine(path))) return open(key, path, false);
    const parent = queue ?? parentOrNull(path) ?? '/';
    const top = topOf(parent);
    const folders = [
      [parent, PARENTS_MAX],
      [parent === top ? top : (parentOrNull(parent) ?? top), GRANDPARENTS_MAX],
      [top, FOLDERS_MAX],
    ] as const;
    for (const [folder, limit] of folders) {
      const folderKey = `below ${folder}`;
      const line = this.#lines.get(folderKey);
      if (line !== undefined || this.#take('folders', limit)) return line ?? open(folderKey, folder, true);
    }
    return open('rest', null, true);
  }

  /** Chooses the line that dates a delete of an ephemeral znode. Once there are many, their folders are less exact. */
  #slotOf(path: string, atMs: number): { readonly key: string; readonly folder: string } {
    const keyOf = (folder: string): string => `slot ${Math.floor(atMs / SLOT_MS)} ${folder}`;
    const parent = parentOrNull(path) ?? '/';
    const hasRoom = (folder: string, limit: number): boolean =>
      this.#lines.has(keyOf(folder)) || this.#take('slots', limit);
    let folder = parent;
    if (!hasRoom(parent, PARENTS_MAX)) folder = hasRoom(topOf(parent), ZNODES_MAX) ? topOf(parent) : '/';
    return { key: keyOf(folder), folder };
  }

  /** Reserves a line for a single znode. Returns false if the limit has been reached. */
  #takeZnodeLine(path: string): boolean {
    const kind = isConfigPath(path) ? 'config' : 'plain';
    const used = this.#used.get(kind) ?? 0;
    const topScope = `${kind} below ${topOf(path)}`;
    // Nearly all changes of a flood end here.
    if (used >= QUIET_TOPS_FROM && (this.#used.get(topScope) ?? 0) >= QUIET_LINES) return false;
    const scopes = [`${kind} in ${parentOrNull(path)}`, topScope];
    const [isQuietParent, isQuietTop] = scopes.map((scope) => (this.#used.get(scope) ?? 0) < QUIET_LINES);
    let limit = QUIET_PARENTS_FROM;
    if (isQuietParent) limit = isQuietTop ? ZNODES_MAX : QUIET_TOPS_FROM;
    if (!this.#take(kind, limit)) return false;
    for (const scope of scopes) this.#take(scope, ZNODES_MAX);
    return true;
  }

  #take(name: string, limit: number): boolean {
    const used = this.#used.get(name) ?? 0;
    if (used < limit) this.#used.set(name, used + 1);
    return used < limit;
  }

  #levelOf(key: string, { op, path, isBelow, count }: Line): EventLevel {
    if (isBelow || op === null || path === null) return 'routine';
    const isBusy =
      count >= BUSY_CHANGES || this.#earlier.filter((keys) => keys.has(key)).length >= BUSY_WINDOWS;
    const isFleeting =
      this.#lines.has(`create ${path}`) && this.#lines.has(`delete ${path}`) && !isConfigPath(path);
    return isBusy || isFleeting ? 'routine' : levelOfChange(op, path, this.#isOfApplication(path));
  }
}
