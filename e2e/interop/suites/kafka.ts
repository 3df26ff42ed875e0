import { setTimeout as delay } from 'node:timers/promises';
import type { Browser, Page } from '@playwright/test';
import type { ZooKeeper } from '@vivarium/client';
import { startChromium } from '../../harness/chromium.ts';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import { type DescribedPartition, KafkaCluster } from '../../harness/kafka-cluster.ts';
import { expect, newPage, PATIENCE_MS } from '../../harness/page.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import type { Suite, SuiteReport } from '../report.ts';

const BROKERS = [1, 2, 3];
const TOPIC = 'orders';
const PARTITIONS = 6;
const PER_SECOND = 250;
const PHASE_MS = 12_000;

/**
 * Runs three Kafka brokers on the embedded ensemble. No record may be lost when the controller and the ZooKeeper
 * leader are killed.
 */
export const kafkaSuite: Suite = {
  name: 'kafka',
  tag: 'release',
  async run(report) {
    const vivarium = await Vivarium.start('--members', '3');
    const zookeeper = await vivarium.client();
    const kafka = await KafkaCluster.start(vivarium.members.join(','), BROKERS);
    const browser = await startChromium();
    try {
      await untilBrokers(zookeeper, BROKERS.length);
      await tryKafka(report, { vivarium, zookeeper, kafka, browser });
    } catch (error) {
      report.fail('the brokers', `${String(error)}\n${kafka.logs().slice(-4_000)}`);
    } finally {
      await browser.close();
      await kafka.end();
      await zookeeper.close();
      await vivarium.discard();
    }
  },
};

interface Trial {
  readonly vivarium: Vivarium;
  readonly zookeeper: ZooKeeper;
  readonly kafka: KafkaCluster;
  readonly browser: Browser;
}

async function tryKafka(report: SuiteReport, { vivarium, zookeeper, kafka, browser }: Trial): Promise<void> {
  const layout = ['--partitions', `${PARTITIONS}`, '--replication-factor', '3'];
  await kafka.tool('TopicCommand', '--create', '--topic', TOPIC, ...layout);
  const page = await newPage(browser, { viewport: { width: 1440, height: 900 } });
  await vivarium.open(page, `/c/local/kafka?topic=${TOPIC}`);
  const same = (when: string): Promise<void> =>
    report.check(`the page shows what Kafka's tool describes ${when}`, () => samePartitions(page, kafka));

  await same('at first');
  const producer = kafka.produce(TOPIC, PER_SECOND);
  await delay(PHASE_MS);
  const controller = await controllerOf(zookeeper);
  await kafka.killBroker(controller);
  await untilBrokers(zookeeper, BROKERS.length - 1);
  await same('without the killed controller');
  const dashboard = DashboardClient.beside(vivarium);
  const { members } = await dashboard.view();
  const leader = members.find(({ mode }) => mode === 'leader');
  if (leader === undefined) throw new Error('nobody leads');
  await dashboard.post('/api/ensemble/control', { action: 'kill', member: leader.id });
  await delay(PHASE_MS);
  await dashboard.post('/api/ensemble/control', { action: 'restart', member: leader.id });
  kafka.startBroker(controller);
  await untilBrokers(zookeeper, BROKERS.length);
  await delay(PHASE_MS);
  const acknowledged = await producer.stop();
  await same('after both are back');

  await report.check('every acknowledged record is read', async () => {
    // The topic also holds records whose acknowledgement was lost, some of them twice. Ask Kafka for the total.
    const offsets = await kafka.tool('GetOffsetShell', '--topic', TOPIC);
    const total = [...offsets.matchAll(/:(\d+)$/gm)].reduce((sum, [, offset]) => sum + Number(offset), 0);
    const args = ['--topic', TOPIC, '--group-id', 'readers', '--reset-policy', 'earliest', '--verbose'];
    const text = await kafka.tool('VerifiableConsumer', ...args, '--max-messages', `${total}`);
    const read = new Set([...text.matchAll(/"value":"(\d+)"/g)].map(([, value]) => value));
    const lost = [...acknowledged].filter((value) => !read.has(value));
    report.note(`${acknowledged.size} records acknowledged, ${lost.length} lost`);
    if (acknowledged.size < PER_SECOND || lost.length > 0) throw new Error(`lost: ${lost.slice(0, 20)}`);
  });
}

async function controllerOf(zookeeper: ZooKeeper): Promise<number> {
  const { data } = await zookeeper.getData('/controller');
  return (JSON.parse(Buffer.from(data ?? []).toString()) as { readonly brokerid: number }).brokerid;
}

async function untilBrokers(zookeeper: ZooKeeper, count: number): Promise<void> {
  const deadline = performance.now() + PATIENCE_MS;
  for (;;) {
    const there = (await zookeeper.exists('/brokers/ids'))?.numChildren;
    const isLed = (await zookeeper.exists('/controller')) !== null;
    if (there === count && isLed) return;
    if (performance.now() > deadline) throw new Error(`${there} brokers, not ${count}; controller: ${isLed}`);
    await delay(200);
  }
}

/**
 * Compares the partitions on the page with those that Kafka reports. Repeats this until they match, because replicas
 * need time to get back in sync.
 */
async function samePartitions(page: Page, kafka: KafkaCluster): Promise<void> {
  await expect(async () => {
    const described = await kafka.describe(TOPIC);
    expect(described).not.toEqual([]);
    expect(await shownPartitions(page)).toEqual(described);
  }).toPass({ timeout: PATIENCE_MS });
}

async function shownPartitions(page: Page): Promise<DescribedPartition[]> {
  const rows = await page.locator('section[aria-label="Partitions"] tr[data-status]').evaluateAll((found) =>
    found.map((row) => ({
      spans: [...row.querySelectorAll('span')].map(({ textContent }) => textContent ?? ''),
      cells: ['Partition', 'Assigned replicas', 'ISR'].map(
        (head) => row.querySelector(`[data-head="${head}"]`)?.textContent ?? '',
      ),
    })),
  );
  const ids = (list = ''): number[] => list.match(/\d+/g)?.map(Number) ?? [];
  return rows
    .map(({ spans, cells: [partition, replicas, isr] }) => ({
      partition: Number(partition),
      leader: Number.parseInt(spans.find((text) => /^\d+ \(leader\)$/.test(text)) ?? '', 10),
      replicas: ids(replicas),
      isr: ids(isr),
    }))
    .sort((a, b) => a.partition - b.partition);
}
