import { ok } from 'node:assert/strict';
import { setTimeout as delay } from 'node:timers/promises';
import { ZooKeeper } from '@vivarium/client';
import type { ApplicationDetails, NodeView } from '@vivarium/contract';
import { installApacheVersion, NEWEST_APACHE } from '../../harness/apache-versions.ts';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import { startServer } from '../../harness/index.ts';
import { Relay } from '../../harness/relay.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import type { Suite } from '../report.ts';

const VERSION = NEWEST_APACHE;
const BYTES_PER_SECOND = 30_000;
const TOPICS = 1_000;
/** Takes longer over the link than the deadline of a request, and than the timeout of the first session. */
const LARGE_BYTES = 700_000;
const EDIT_MAX_MS = 3_000;
const READ_MAX_MS = 300_000;
const EDITED = '/edited';

/** A user edits a znode while the index reads a Kafka cluster over a slow link. */
export const slowIndexSuite: Suite = {
  name: 'first read over a narrow link',
  tag: 'release',
  timeoutMinutes: 30,
  async run(report) {
    await installApacheVersion(VERSION);
    const server = await startServer({ kind: `apache-${VERSION}`, config: { forceSync: 'no' } });
    const client = new ZooKeeper(server.address);
    const stops: (() => Promise<unknown>)[] = [() => server.kill(), () => client.close()];
    try {
      await fill(client);
      const link = await Relay.before(server.port, { bytesPerSecond: BYTES_PER_SECOND });
      stops.push(() => link.close());
      const vivarium = await Vivarium.connectedTo(link.address);
      stops.push(() => vivarium.discard());
      const api = await DashboardClient.enter(vivarium);
      await api.until('a session', (view) => view.client.state === 'connected');
      await report.check('the read ends, and no edit waits for it', async () => {
        const startedMs = performance.now();
        const times: number[] = [];
        const details = () =>
          api.get<ApplicationDetails>('/api/applications/details', { id: 'kafka:/kafka' });
        while ((await details()).unread !== null) {
          ok(performance.now() - startedMs < READ_MAX_MS, 'the read does not end');
          times.push(await timeEdit(api));
          await delay(500);
        }
        const [seconds, slowestMs] = [(performance.now() - startedMs) / 1_000, Math.max(...times)];
        report.note(
          `read in ${seconds.toFixed(0)} s; ${times.length} edits, the slowest in ${slowestMs.toFixed(0)} ms`,
        );
        ok(times.length > 0 && slowestMs < EDIT_MAX_MS, 'an edit took too long');
      });
    } finally {
      for (const stop of stops.reverse()) await stop();
    }
  },
};

async function fill(client: ZooKeeper): Promise<void> {
  for (const path of [EDITED, '/kafka', '/kafka/brokers', '/kafka/brokers/ids', '/kafka/brokers/topics'])
    await client.create(path);
  await client.create('/kafka/controller_epoch', '1');
  await client.create('/kafka/brokers/ids/1', '{}', { mode: 'ephemeral' });
  await client.create('/kafka/controller', '{"version":1,"brokerid":1}', { mode: 'ephemeral' });
  for (let at = 0; at < TOPICS; at += 1) {
    const topic = `/kafka/brokers/topics/t${at}`;
    await client
      .multi()
      .create(topic, '{"version":2,"partitions":{"0":[1]}}'.padEnd(at === TOPICS / 2 ? LARGE_BYTES : 0))
      .create(`${topic}/partitions`)
      .create(`${topic}/partitions/0`)
      .create(`${topic}/partitions/0/state`, '{"version":1,"leader":1,"isr":[1],"leader_epoch":0}')
      .commit();
  }
}

/** Opens a znode and saves it. Returns how long both took, ms. */
async function timeEdit(api: DashboardClient): Promise<number> {
  const startedMs = performance.now();
  const { version, czxid } = (await api.get<NodeView>('/api/tree/node', { path: EDITED })).stat;
  const data = Buffer.from(`edit ${version}`).toString('base64');
  await api.post('/api/tree/set', { path: EDITED, version, czxid, data, guard: { reviewed: true } });
  return performance.now() - startedMs;
}
