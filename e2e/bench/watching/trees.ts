import { setTimeout as delay } from 'node:timers/promises';
import type { ZooKeeper } from '@vivarium/client';
import { LARGE_APPLICATIONS, type LargeApplication, tableAt } from '../../harness/large-applications.ts';

/** Each ClickHouse table gets an insert once in this many seconds. */
const INSERT_SECONDS = 15;
const LOG_ENTRIES = 10;
const STUCK_ENTRIES = 2_000;

interface Behaviour {
  readonly count: number;
  /** Breaks the unit at a place from 0 to `count - 1`. Every process stays alive, so only the unit's znodes show it. */
  breakUnit(client: ZooKeeper, root: string, at: number): Promise<unknown>;
  /** Writes as the healthy application does, until the signal. */
  work?(client: ZooKeeper, tree: LargeApplication, signal: AbortSignal): Promise<void>;
}

export type WatchedTree = LargeApplication & Behaviour;

const numbered = (prefix: string, number: number): string => prefix + String(number).padStart(10, '0');

async function replaceIn(client: ZooKeeper, path: string, old: RegExp, text: string): Promise<void> {
  const { data } = await client.getData(path);
  await client.setData(
    path,
    Buffer.from(data ?? [])
      .toString()
      .replace(old, text),
  );
}

const BEHAVIOURS: Readonly<Record<string, Behaviour>> = {
  solr: {
    count: 2_000,
    async breakUnit(client, root, at) {
      await client.delete(`${root}/collections/c${at}/leaders/shard1/leader`);
      await replaceIn(client, `${root}/collections/c${at}/state.json`, /"active","leader":"true"/, '"down"');
    },
  },
  kafka: {
    count: 50_000,
    breakUnit(client, root, at) {
      const path = `${root}/brokers/topics/topic-${Math.floor(at / 20)}/partitions/${at % 20}/state`;
      return replaceIn(client, path, /"leader":\d+/, '"leader":-1');
    },
  },
  clickhouse: {
    count: 2_000,
    breakUnit(client, root, at) {
      const { path, servers } = tableAt(root, at);
      const writes = client.multi();
      for (let entry = 0; entry < STUCK_ENTRIES; entry += 1)
        writes.create(numbered(`${path}/replicas/${servers[0]}/queue/queue-`, entry));
      return writes.commit();
    },
    async work(client, { root, count }, signal) {
      for (let second = 0; !signal.aborted; second += 1) {
        const oldest = Math.floor(second / INSERT_SECONDS);
        const writes = client.multi();
        for (let at = second % INSERT_SECONDS; at < count; at += INSERT_SECONDS) {
          const { path, servers } = tableAt(root, at);
          writes.create(numbered(`${path}/log/log-`, oldest + LOG_ENTRIES));
          writes.delete(numbered(`${path}/log/log-`, oldest));
          for (const server of servers)
            writes.setData(`${path}/replicas/${server}/log_pointer`, `${oldest + LOG_ENTRIES + 1}`);
        }
        await Promise.all([writes.commit(), delay(1_000)]);
      }
    },
  },
  dubbo: {
    count: 10_000,
    async breakUnit(client, root, at) {
      const path = `${root}/com.shop.Service${at}/providers`;
      for (const name of (await client.getChildren(path)).children) await client.delete(`${path}/${name}`);
    },
  },
};

/** Returns the four trees, at a share of their full size. */
export function watchedTrees(share: number): WatchedTree[] {
  return LARGE_APPLICATIONS.flatMap((application) => {
    const behaviour = BEHAVIOURS[application.kind];
    return behaviour === undefined ? [] : { ...application, ...behaviour, count: behaviour.count * share };
  });
}
