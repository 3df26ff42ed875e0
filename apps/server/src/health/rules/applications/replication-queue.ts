import { defineRule, type Found } from '../../engine/rule.ts';
import { aboutZnode } from '../../engine/subjects.ts';
import { replicationQueues } from '../../facts/clickhouse-queues.ts';
import { say } from './say.ts';

export const replicationQueue = defineRule({
  id: 'replication-queue',
  level: 'now',
  title: say((t) => t.replicationQueue.title),
  when: 'a ClickHouse replica has as many entries in a replication queue as the limit, or 100 that do not shrink for 5 min',
  limit: 1_000,
  needs: { replicationQueues },
  check({ replicationQueues }, { limit }) {
    if (replicationQueues === null) return { isUnused: true };
    const found = replicationQueues
      .filter(({ entries, grows }) => entries >= limit || grows !== null)
      .sort((a, b) => b.entries - a.entries || (a.queue.path < b.queue.path ? -1 : 1))
      .map(({ queue: { path, table, replica }, entries, grows }): Found => {
        const perSecond = grows?.perSecond ?? 0;
        return {
          ...aboutZnode(path),
          value: entries,
          ...(grows === null ? {} : { sinceMs: grows.sinceMs }),
          words: say((t) => t.replicationQueue.found({ table, replica, entries })),
          copy: 'SELECT table, type, num_tries, last_exception FROM system.replication_queue',
          item: (sinceMs) => ({
            code: 'replicationQueue',
            path,
            table,
            replica,
            entries,
            perSecond,
            sinceMs,
          }),
        };
      });
    return { found };
  },
});
