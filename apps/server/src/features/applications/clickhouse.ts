import { joinPath } from '@vivarium/jute';
import type { TreeSample } from '../../tree/tree-sample.ts';
import { type Visit, walk } from '../../tree/walk.ts';
import type { NamedClient, Recogniser } from './recogniser.ts';

/** Limits of the search for tables. */
export interface TableLimits {
  readonly tables: number;
  /** Maximum number of znodes whose children are listed to find the tables. */
  readonly lists: number;
}

/** Search limits that keep the load low. With three ClickHouse replicas per table, a search costs about 100 reads. */
const FEW: TableLimits = { tables: 20, lists: 60 };
const REPLICAS_MAX = 20;
/** Maximum depth of a table below /clickhouse/tables. Usual layouts there are SHARD/DATABASE/TABLE and UUID/SHARD. */
const DEPTH_MAX = 4;

/** Children that every replicated table has, from createTableIfNotExists in StorageReplicatedMergeTree.cpp. */
const TABLE_PARTS = ['metadata', 'columns', 'log', 'blocks', 'block_numbers', 'replicas'];

/**
 * Recognises ClickHouse with replicated tables. Each replica of a table is a persistent node below `replicas`. The
 * replica's server owns its ephemeral child `is_active`. Source: ReplicatedMergeTreeRestartingThread.cpp.
 */
export const clickhouse: Recogniser<'clickhouse', 'replica'> = {
  parts: ['tables', 'task_queue'],
  async recognise(root, names, tree) {
    if (!names.has('tables')) return null;
    const { tables, isPartial } = await replicatedTables(root, tree, FEW);
    if (tables.length === 0) return null;
    const clients = new Map<bigint, NamedClient<'replica'>>();
    let replicas = 0;
    let inactive: number | null = 0;
    let isCut = isPartial;
    for (const table of tables) {
      const replicasPath = joinPath(table, 'replicas');
      const found = await tree.names(replicasPath);
      if (typeof found === 'string') {
        inactive = null;
        continue;
      }
      if (found.length > REPLICAS_MAX) isCut = true;
      const read = found.slice(0, REPLICAS_MAX);
      replicas += read.length;
      const marks = await Promise.all(
        read.map((name) => tree.node(`${joinPath(replicasPath, name)}/is_active`)),
      );
      for (const [at, mark] of marks.entries()) {
        const name = read[at] as string;
        if (mark === 'unknown') inactive = null;
        else if (mark === 'absent') inactive = inactive === null ? null : inactive + 1;
        else if (mark.session !== null && !clients.has(mark.session))
          clients.set(mark.session, {
            session: mark.session,
            role: 'replica',
            name,
            path: joinPath(replicasPath, name),
          });
      }
    }
    return {
      certainty: 'certain',
      facts: {
        kind: 'clickhouse',
        servers: inactive === null ? null : clients.size,
        tables: tables.length,
        replicas,
        inactive,
        isPartial: isCut,
      },
      clients: [...clients.values()],
    };
  },
};

/**
 * Returns the paths of a ClickHouse cluster's replicated tables. Searches level by level, because the depth depends on
 * the paths that the user chose for the tables.
 */
export async function replicatedTables(
  root: string,
  tree: TreeSample,
  limits: TableLimits,
): Promise<{ readonly tables: readonly string[]; readonly isPartial: boolean }> {
  const top = joinPath(root, 'tables');
  const tables: string[] = [];
  let isPartial = false;
  let listed = 0;
  const visit: Visit<string> = async (path) => {
    const names = await tree.names(path);
    isPartial ||= names === 'unknown';
    if (typeof names === 'string') return null;
    const isTable = TABLE_PARTS.every((part) => names.includes(part));
    if (isTable) tables.push(path);
    const isDeepest = path.slice(top.length).split('/').length > DEPTH_MAX;
    return { found: path, next: isTable || isDeepest ? [] : names.map((name) => joinPath(path, name)) };
  };
  for await (const { queued } of walk(top, visit, { inFlight: 1, batchSize: 1 })) {
    listed += 1;
    if (queued > 0 && (listed >= limits.lists || tables.length >= limits.tables))
      return { tables, isPartial: true };
  }
  return { tables, isPartial };
}
