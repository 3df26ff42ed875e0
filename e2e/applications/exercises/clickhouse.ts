import type { Exercises } from '../driver.ts';
import { ask, type Site } from '../site.ts';

/** A replica that is this far behind fails `/replicas_status`, ms. */
const STALE_MS = 300_000;

interface Cluster {
  urlOf(server: string): string;
  sql(server: string, statement: string): Promise<string>;
  start(server: string): Promise<unknown>;
  insert(): Promise<unknown>;
}

export const tableAt = (path: string): string =>
  `(id UInt32) ENGINE = ReplicatedMergeTree('/clickhouse/${path}', '{replica}') ORDER BY id`;

/** The servers r1 and r2 form the cluster main, and replicate the table orders. */
export function clickhouseExercises(site: Site, { urlOf, sql, start, insert }: Cluster): Exercises {
  return {
    async complaint() {
      for (const server of ['r1', 'r2']) {
        const status = (await ask(`${urlOf(server)}/replicas_status`))?.replace(/\s+/g, ' ').trim();
        if (status !== 'Ok.') return `/replicas_status of ${server}: ${status ?? 'fails'}`;
      }
      return null;
    },
    routines: {
      'inserts and a merge': () => insert().then(() => sql('r1', 'OPTIMIZE TABLE orders FINAL')),
      'a column is added': () => sql('r1', 'ALTER TABLE orders ADD COLUMN paid UInt8'),
      'a mutation': () => sql('r1', 'ALTER TABLE orders UPDATE paid = 1 WHERE id < 50'),
      async 'a table is created and dropped'() {
        await sql('r1', `CREATE TABLE default.staging ON CLUSTER main ${tableAt('tables/s1/staging')}`);
        for (const server of ['r1', 'r2']) await sql(server, 'DROP TABLE staging');
      },
      async 'a server is restarted'() {
        await site.stop('r2', 'SIGTERM');
        await insert();
        await start('r2');
      },
    },
    faults: {
      'the only server of a table at a custom path is killed': {
        async cause() {
          await sql('r2', `CREATE TABLE events ${tableAt('main/s1/events')}`);
          await site.stop('r2', 'SIGKILL');
          return { rule: 'application-unit-down', names: ['events', 'r2'] };
        },
        repair: () => start('r2'),
      },
      'a replica stops fetching': {
        async cause() {
          await sql('r2', 'SYSTEM STOP FETCHES default.orders');
          await insert();
          return { rule: 'replication-queue', names: ['r2', 'orders'], toleratedMs: STALE_MS };
        },
        repair: () => sql('r2', 'SYSTEM START FETCHES default.orders'),
      },
    },
  };
}
