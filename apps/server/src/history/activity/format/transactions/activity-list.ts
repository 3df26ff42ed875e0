import type { ActivityKind, ActivityReason } from '@vivarium/contract';
import { CANARY_PATH, INDEXED_OPS, NO_PATH, RowFlag, type TxnSegment } from '@vivarium/observe';
import type { PersonAction } from '../../store/person-actions.ts';
import { type ListItem, listedWrite, type TimedEntry } from '../events/list-parts.ts';
import { type FilterDeps, type Filters, RowFilter } from '../events/row-filter.ts';
import { ActionFinder, QUOTAS } from './find-action.ts';
import { FoldMaker } from './fold-maker.ts';
import type { WriteTally } from './write-tally.ts';

const SET_ACL = INDEXED_OPS.indexOf('setACL');
const DELETE = INDEXED_OPS.indexOf('delete');
const RECONFIG = INDEXED_OPS.indexOf('reconfig');
const CREATE_SESSION = INDEXED_OPS.indexOf('createSession');
const CLOSE_SESSION = INDEXED_OPS.indexOf('closeSession');
const UNSEEN = INDEXED_OPS.indexOf('unseen');
/** Flags of a row that deletes an ephemeral znode because its session ended. */
const WITH_SESSION = RowFlag.unasked | RowFlag.continues;

export interface ActivityListQuery extends Filters {
  readonly fromMs: number;
  readonly toMs: number;
  readonly kind?: ActivityKind | undefined;
  /** Whether to keep the newest entries rather than the oldest when the list is truncated. */
  readonly isNewest: boolean;
  /** Number of entries that the caller will show. More are collected, because similar entries are merged later. */
  readonly most: number;
}

export interface ActivityListDeps extends FilterDeps {
  /** Events in the order of their times. */
  readonly events: readonly TimedEntry[];
  readonly actions: readonly PersonAction[];
  /**
   * Writes by a client that had not written to the same subtree for 24 hours, as positions in the transaction index.
   */
  readonly firsts: ReadonlySet<number>;
  /** Takes the ordinary writes, and the znodes that ended with a session, instead of the list. */
  readonly tally?: WriteTally;
}

/**
 * A transaction that gets its own entry in the activity list. Its path is looked up later, and only if the entry is not
 * dropped when the list is truncated.
 */
interface ListedTxn {
  readonly kind: 'row';
  readonly filter: RowFilter;
  readonly row: number;
  readonly base: number;
  readonly reason: ActivityReason;
  readonly action: PersonAction | null;
}

/**
 * Builds the activity list of a time range. Each notable transaction gets its own entry. Runs of ordinary transactions
 * are collapsed into summary entries (folds).
 */
export class ActivityList {
  readonly #query: ActivityListQuery;
  readonly #deps: ActivityListDeps;
  readonly #actions: ActionFinder;
  readonly #folds: FoldMaker;
  /** Whether ordinary writes are listed one by one instead of being collapsed into summary entries. */
  readonly #isUnfolded: boolean;
  /** Number of writes per job id. A job is listed as one entry instead of write by write. */
  readonly #jobs = new Map<string, number>();
  #event = 0;
  #lastMs: number;
  #entries: (ListedTxn | ListItem)[] = [];
  /** Whether entries were left out because there are too many. */
  isCut = false;
  /** Whether the tap missed transactions in the time range. */
  hasUnseen = false;
  writes = 0;
  sessions = 0;

  constructor(query: ActivityListQuery, deps: ActivityListDeps) {
    this.#query = query;
    this.#deps = deps;
    const { path, session, client, who, kind, fromMs, toMs } = query;
    this.#isUnfolded =
      kind === 'sessions' || [path, session, client, who].some((filter) => filter !== undefined);
    this.#actions = new ActionFinder(deps.actions);
    this.#folds = new FoldMaker(fromMs, toMs);
    this.#lastMs = fromMs;
  }

  addRows(rows: TxnSegment, base: number): void {
    const { fromMs, toMs, kind, who } = this.#query;
    const filter = new RowFilter(rows, this.#query, this.#deps);
    const { tally } = this.#deps;
    if (filter.isEmpty) {
      this.hasUnseen ||= hasUnseenRows(rows, fromMs, toMs);
      return;
    }
    const quotas = rows.table.below(QUOTAS);
    const canary = rows.table.below(CANARY_PATH);
    const own = Uint8Array.from(rows.sessionIds, (id) => (this.#deps.clients.isOwn(id) ? 1 : 0));
    const clients = rows.sessionIds.map((id) => this.#folds.clientOf(id));
    for (let row = 0; row < rows.rows; row++) {
      const timeMs = rows.times[row] as number;
      if (timeMs < fromMs || timeMs > toMs) continue;
      const op = rows.ops[row] as number;
      if (op === UNSEEN) this.#appendUnseen(timeMs, rows.notes[row] as number);
      this.#lastMs = timeMs;
      if (op === UNSEEN) continue;
      const flags = rows.flags[row] as number;
      const isWithSession = (flags & WITH_SESSION) === WITH_SESSION;
      if (op === CLOSE_SESSION) tally?.addSessionEnd(rows, row);
      if (isWithSession && tally !== undefined) {
        if (who === undefined) tally.addRemoval(filter, row);
        continue;
      }
      if (!filter.fits(row)) continue;
      const path = rows.paths[row] as number;
      const session = rows.sessions[row] as number;
      const isOwn = own[session] === 1;
      const isSession = path === NO_PATH;
      // Skip the dashboard's own session events and its canary writes, which only measure latency.
      if (isSession ? isOwn : canary[path] === 1) continue;
      if (isSession) this.sessions += Number(who === undefined);
      else if (!isWithSession && who === undefined) this.writes += 1;
      const isListed = kind === undefined || kind === (isSession ? 'sessions' : 'writes');
      if (!isListed && who === undefined) continue;
      const action = isSession ? null : this.#actionOf(filter, row, op, timeMs, isOwn);
      if (who !== undefined && action?.who !== who) continue;
      if (who !== undefined) this.writes += 1;
      // Skip the descendants in a recursive delete. Only the delete of the topmost znode is listed.
      const isDescendant = this.#query.path === undefined && (flags & RowFlag.joined) !== 0;
      if (!isListed || (this.#isUnfolded && isDescendant)) continue;
      if (action !== null && action.job !== null && !this.#isUnfolded) {
        this.#jobs.set(action.job, (this.#jobs.get(action.job) ?? 0) + 1);
        continue;
      }
      this.#appendUntil(timeMs);
      const reason = this.#reasonOf(
        op,
        flags,
        rows.notes[row] as number,
        quotas[path] === 1,
        action,
        base + row,
      );
      const isOrdinary =
        !isSession && (reason === null ? (flags & RowFlag.joined) === 0 : reason === 'filter');
      if (isOrdinary && tally !== undefined) tally.addWrite(filter, row, base);
      else if (reason !== null) this.#append({ kind: 'row', filter, row, base, reason, action });
      else if (isOrdinary) this.#folds.add(timeMs, base + row, clients[session] as number);
    }
  }

  /** Returns all entries, oldest first. */
  end(): ListItem[] {
    this.#appendUntil(Number.POSITIVE_INFINITY);
    this.#close();
    return this.#entries.flatMap((entry): ListItem[] => {
      if (entry.kind === 'event' && entry.job !== null)
        return [{ ...entry, writes: this.#jobs.get(entry.job) ?? null }];
      if (entry.kind !== 'row') return [entry];
      const { filter, row, base, reason, action } = entry;
      const path = filter.pathOf(row);
      // When filtering by path, omit transactions whose path is hidden from the user.
      if (path === null && this.#query.path !== undefined) return [];
      return [listedWrite(filter.rows, row, base, path, reason, action)];
    });
  }

  /** Returns why a transaction gets its own entry in the activity list; null for an ordinary write. */
  #reasonOf(
    op: number,
    flags: number,
    note: number,
    isQuota: boolean,
    action: PersonAction | null,
    position: number,
  ): ActivityReason | null {
    const otherwise = this.#isUnfolded ? 'filter' : null;
    const isUnasked = (flags & RowFlag.unasked) !== 0;
    // A session expiry is serious only if it deleted ephemeral znodes (`note` is their number). This rule excludes
    // sessions that are left over from abandoned connection attempts.
    if (op === CLOSE_SESSION) return isUnasked && note > 0 ? 'serious' : otherwise;
    if (op === CREATE_SESSION || isUnasked || (flags & RowFlag.joined) !== 0) return otherwise;
    if (action !== null) return 'person';
    if (op === SET_ACL || op === RECONFIG || isQuota || (op === DELETE && note > 0)) return 'serious';
    return this.#deps.firsts.has(position) ? 'first' : otherwise;
  }

  #actionOf(filter: RowFilter, row: number, op: number, timeMs: number, isOwn: boolean): PersonAction | null {
    if (!this.#actions.isNear(timeMs)) return null;
    const path = filter.pathOf(row);
    return path === null ? null : this.#actions.claim(path, INDEXED_OPS[op] as string, timeMs, isOwn);
  }

  #appendUnseen(timeMs: number, writes: number): void {
    const { kind } = this.#query;
    this.hasUnseen = true;
    if (this.#isUnfolded || (kind !== undefined && kind !== 'writes')) return;
    this.#appendUntil(timeMs);
    this.#append({ kind: 'unseen', fromMs: this.#lastMs, toMs: timeMs, writes });
  }

  /** Appends all pending events up to `timeMs` to the activity list. */
  #appendUntil(timeMs: number): void {
    const { events } = this.#deps;
    for (
      let next = events[this.#event];
      next !== undefined && next.atMs <= timeMs;
      next = events[this.#event]
    ) {
      this.#event += 1;
      this.#append(next.told);
    }
  }

  #append(entry: ListedTxn | ListItem): void {
    this.#close();
    this.#push(entry);
  }

  #close(): void {
    const fold = this.#folds.end();
    if (fold !== null) this.#push(fold);
  }

  #push(entry: ListedTxn | ListItem): void {
    const { isNewest, most } = this.#query;
    // Similar entries are merged later, so collect more entries than the list will show.
    const limit = 10 * most;
    const isFull = this.#entries.length >= (isNewest ? 2 * limit : limit);
    if (isFull) this.isCut = true;
    if (isFull && !isNewest) return;
    if (isFull) this.#entries = this.#entries.slice(-limit);
    this.#entries.push(entry);
  }
}

function hasUnseenRows({ ops, times, rows }: TxnSegment, fromMs: number, toMs: number): boolean {
  for (let row = ops.indexOf(UNSEEN); row >= 0 && row < rows; row = ops.indexOf(UNSEEN, row + 1))
    if ((times[row] as number) >= fromMs && (times[row] as number) <= toMs) return true;
  return false;
}
