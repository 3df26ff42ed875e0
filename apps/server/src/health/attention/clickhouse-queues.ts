import type { AttentionItem } from '@vivarium/contract';
import { joinPath, nameOf } from '@vivarium/jute';
import { replicatedTables } from '../../features/applications/clickhouse.ts';
import type { Check } from './check.ts';
import { GrowthWatch } from './growth.ts';
import type { ApplicationReads } from './kafka-isr.ts';

/**
 * A queue of at least `LONG` entries is reported at once. A queue of at least `NOT_SHORT` entries is reported if it has
 * not shrunk for several minutes.
 */
const LONG = 1_000;
const NOT_SHORT = 100;
const LIMITS = { tables: 200, lists: 200 };

/** Finds replicas of ClickHouse tables that do not keep up with their replication queue. */
export function clickhouseQueueCheck({ applications, sample, isFree }: ApplicationReads): Check {
  const growth = new GrowthWatch();
  return {
    everyMs: 30_000,
    needsPage: () => !isFree(),
    async run(nowMs) {
      const items: AttentionItem[] = [];
      const tree = sample();
      for (const { root, facts } of await applications()) {
        if (facts.kind !== 'clickhouse') continue;
        const { tables } = await replicatedTables(root, tree, LIMITS);
        for (const table of tables) {
          const replicas = await tree.names(`${table}/replicas`);
          for (const replica of typeof replicas === 'string' ? [] : replicas) {
            const path = `${table}/replicas/${replica}/queue`;
            const queue = await tree.node(path);
            if (typeof queue === 'string') continue;
            const entries = queue.childCount;
            const grows = growth.note(path, entries, nowMs);
            if (entries < LONG && (grows === null || entries < NOT_SHORT)) continue;
            const { perSecond, sinceMs } = grows ?? { perSecond: 0, sinceMs: nowMs };
            const name = tableName(table, root);
            items.push({ code: 'replicationQueue', path, table: name, replica, entries, perSecond, sinceMs });
          }
        }
      }
      return items;
    },
  };
}

/** Returns the table name from a table's znode path: the last component that is not a shard number. */
function tableName(table: string, root: string): string {
  const parts = table.slice(joinPath(root, 'tables').length + 1).split('/');
  return parts.findLast((part) => !/^\d+$/.test(part)) ?? nameOf(table);
}
