import { NO_PATH, RowFlag, type TxnSegment } from '@vivarium/observe';
import type { SessionAliases } from '../../../../storage/session-aliases.ts';
import { type ClientRegistry, isAt } from '../../store/client-registry.ts';

export interface Filters {
  readonly path?: string | undefined;
  readonly session?: string | undefined;
  readonly client?: string | undefined;
  readonly who?: string | undefined;
  /**
   * Whether to include znodes that were deleted together with an ancestor. By default they are included only if that
   * ancestor is outside the filter's path.
   */
  readonly hasJoined?: boolean;
}

export interface FilterDeps {
  readonly aliases: Pick<SessionAliases, 'of'>;
  readonly clients: Pick<ClientRegistry, 'addressOf' | 'isOwn'>;
  /** Whether the dashboard's identity may see a path. */
  readonly maySee: (path: string) => boolean;
}

/** Decides which rows of a transaction index segment match a filter, and which of their paths may be shown. */
export class RowFilter {
  readonly rows: TxnSegment;
  readonly #deps: FilterDeps;
  /** Lookup table by path id: 1 if the path is at or below the filter's path. Null if all paths match. */
  readonly #paths: Uint8Array | null;
  /** Id of the filter's path in the segment's path table. */
  readonly #top: number;
  readonly #hasJoined: boolean;
  /** Lookup table over the segment's sessions: 1 if the session matches the filter. Null if all match. */
  readonly #sessions: Uint8Array | null;
  /**
   * Caches whether paths may be shown: 0 unknown, 1 visible, 2 hidden. Indexed by the parent's path id, because only a
   * znode's ancestors decide whether it is visible.
   */
  readonly #visibility: Uint8Array;

  constructor(rows: TxnSegment, filters: Filters, deps: FilterDeps) {
    const { path, session, client, hasJoined = false } = filters;
    this.#hasJoined = hasJoined;
    this.rows = rows;
    this.#deps = deps;
    this.#paths = path === undefined || path === '/' ? null : rows.table.below(path);
    this.#top = this.#paths?.indexOf(1) ?? -1;
    this.#sessions =
      session === undefined && client === undefined
        ? null
        : Uint8Array.from(rows.sessionIds, (id) => (this.#isWanted(id, session, client) ? 1 : 0));
    this.#visibility = new Uint8Array(rows.table.count);
  }

  /** Whether it is certain that no row of the segment matches the filter. */
  get isEmpty(): boolean {
    return (this.#paths !== null && this.#top === -1) || this.#sessions?.includes(1) === false;
  }

  get hasPath(): boolean {
    return this.#paths !== null;
  }

  /** Whether a row matches the filter's path, session and client. */
  fits(row: number): boolean {
    const { paths, sessions, flags } = this.rows;
    if (this.#sessions !== null && this.#sessions[sessions[row] as number] === 0) return false;
    if (this.#paths === null) return true;
    const path = paths[row] as number;
    if (path === NO_PATH || this.#paths[path] === 0) return false;
    // Skip a znode deleted together with an ancestor, unless that ancestor is outside the filter's path.
    return this.#hasJoined || path === this.#top || ((flags[row] as number) & RowFlag.joined) === 0;
  }

  /** Returns the path of a row; null if it has none or it may not be shown. */
  pathOf(row: number): string | null {
    const { paths, flags, table } = this.rows;
    const path = paths[row] as number;
    if (path === NO_PATH || ((flags[row] as number) & RowFlag.hidden) !== 0) return null;
    const parent = table.parentOf(path);
    const text = table.pathOf(path);
    if (this.#visibility[parent] === 0) this.#visibility[parent] = this.#deps.maySee(text) ? 1 : 2;
    return this.#visibility[parent] === 1 ? text : null;
  }

  #isWanted(id: bigint, session: string | undefined, client: string | undefined): boolean {
    const { aliases, clients } = this.#deps;
    if (session !== undefined && aliases.of(id) !== session) return false;
    return client === undefined || isAt(clients.addressOf(id), client);
  }
}

/** Returns the filters of a query, with its path normalized. */
export function filtersOf({ path, session, client, who }: Filters): Filters {
  return { path: path === '/' ? undefined : path?.replace(/\/+$/, ''), session, client, who };
}
