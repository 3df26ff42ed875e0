import { joinPath } from '@vivarium/jute';
import type { TreeSample } from '../../tree/tree-sample.ts';
import { TableSearch } from './clickhouse-tables.ts';
import type { NamedClient, Recogniser } from './recogniser.ts';

/** Limits that keep the load low, whatever the size of the cluster: it costs at most 260 reads, usually about 100. */
const TABLES_MAX = 20;
const LISTS_MAX = 60;
const REPLICAS_MAX = 100;
/** Dropped tables can leave many empty parents behind. Search longer for the first table if there is a DDL queue. */
const FIRST_TABLE_LISTS_MAX = 140;

/**
 * Recognises ClickHouse with replicated tables. Each replica of a table is a persistent node below `replicas`. The
 * replica's server owns its ephemeral child `is_active`. Source: ReplicatedMergeTreeRestartingThread.cpp.
 */
export const clickhouse: Recogniser<'clickhouse', 'replica'> = {
  parts: ['tables', 'task_queue'],
  async recognise(root, names, tree) {
    if (!names.has('tables')) return null;
    const search = new TableSearch(root);
    const tables = await firstTables(search, tree, names.has('task_queue'));
    if (tables.length === 0) return null;
    const clients = new Map<bigint, NamedClient<'replica'>>();
    let replicas = 0;
    let inactive: number | null = 0;
    let isCut = !search.isComplete;
    let examined = 0;
    for (const table of tables) {
      if (replicas >= REPLICAS_MAX) break;
      examined += 1;
      const replicasPath = joinPath(table, 'replicas');
      const found = await tree.names(replicasPath);
      if (typeof found === 'string') {
        inactive = null;
        continue;
      }
      const read = found.slice(0, REPLICAS_MAX - replicas);
      isCut ||= read.length < found.length;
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
    const isSample = examined < tables.length || !search.isDone;
    return {
      certainty: 'certain',
      facts: {
        kind: 'clickhouse',
        servers: inactive === null ? null : clients.size,
        tables: examined,
        tablesEstimate: isSample ? search.estimate : null,
        replicas,
        inactive,
        isPartial: isCut || isSample,
      },
      clients: [...clients.values()],
    };
  },
};

async function firstTables(search: TableSearch, tree: TreeSample, isLikely: boolean): Promise<string[]> {
  const tables: string[] = [];
  for (let lists = 0; !search.isDone && tables.length < TABLES_MAX; lists += 1) {
    if (lists >= (isLikely && tables.length === 0 ? FIRST_TABLE_LISTS_MAX : LISTS_MAX)) break;
    const table = await search.step(tree);
    if (table !== null) tables.push(table);
  }
  return tables;
}
