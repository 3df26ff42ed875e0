import { setTimeout as delay } from 'node:timers/promises';
import type { ZooKeeper } from '@vivarium/client';
import type { Processes } from '../../bench/watching/processes.ts';
import type { LargeApplication, Znode } from '../../harness/large-applications.ts';
import { numbered } from '../shop.ts';

const CUSTOMERS = 500;
const ORDERS = 95_000;
/** Each round has ten writes. */
const ROUNDS_PER_SECOND = 25;
const TOPIC_SECONDS = 20;

const orderAt = (at: number): string => `/shop/customers/c${at % CUSTOMERS}/order${at}x`;

/** Yields Kafka's znodes, and those of a shop with orders, a queue and a lock. */
export function* busyTree(kafka: LargeApplication): Iterable<Znode> {
  yield* kafka.nodes(kafka.root, kafka.count);
  for (let at = 0; at < ORDERS; at += 1) yield [orderAt(at), 'open'];
  for (const name of ['jobs', 'lock', 'workers']) yield [`/shop/${name}`];
}

/**
 * Makes 250 writes a second until the signal, and returns their number. The tree keeps its size, but paths and sessions
 * never repeat, so whatever a dashboard remembers about them adds up.
 */
export async function keepBusy(
  processes: Processes,
  kafka: LargeApplication,
  signal: AbortSignal,
): Promise<number> {
  const client = processes.client();
  const states = [...kafka.nodes(kafka.root, kafka.count)].filter(([path]) => path.endsWith('/state'));
  const round = async (at: number): Promise<void> => {
    for (const nth of [2 * at, 2 * at + 1]) {
      const [path, text = ''] = states[(nth * 7_919) % states.length] as Znode;
      await client.setData(path, text.replace(/"leader_epoch":\d+/, `"leader_epoch":${at}`));
    }
    await client.create(orderAt(ORDERS + at), 'open');
    for (const state of ['paid', 'sent']) await client.setData(orderAt(at), state);
    await client.delete(orderAt(at));
    const job = await client.create('/shop/jobs/qn-', '', { mode: 'persistentSequential' });
    const lock = await client.create('/shop/lock/lock-', '', { mode: 'ephemeralSequential' });
    for (const { path } of [job, lock]) await client.delete(path);
  };
  const startedMs = performance.now();
  let second = 0;
  for (; !signal.aborted; second += 1) {
    await Promise.all(numbered(ROUNDS_PER_SECOND, (at) => round(second * ROUNDS_PER_SECOND + at)));
    if (second % TOPIC_SECONDS === 0) {
      const nth = second / TOPIC_SECONDS;
      await replaceTopic(client, kafka.root, nth);
      await processes.client(`w${nth}`).create(`/shop/workers/w${nth}`, '', { mode: 'ephemeral' });
      await processes.stop([`w${nth - 3}`]);
    }
    await delay(Math.max(0, startedMs + 1_000 * (second + 1) - performance.now()));
  }
  return 10 * ROUNDS_PER_SECOND * second;
}

async function replaceTopic(client: ZooKeeper, root: string, nth: number): Promise<void> {
  const topic = (number: number): Znode[] => {
    const path = `${root}/brokers/topics/brief-${number}`;
    const state = { version: 1, controller_epoch: 1, leader: 0, leader_epoch: 0, isr: [0, 1, 2] };
    return [
      [path, JSON.stringify({ version: 3, partitions: { 0: state.isr } })],
      [`${path}/partitions`],
      [`${path}/partitions/0`],
      [`${path}/partitions/0/state`, JSON.stringify(state)],
    ];
  };
  const writes = client.multi();
  for (const [path, text = ''] of topic(nth)) writes.create(path, text);
  if (nth > 0) for (const [path] of topic(nth - 1).reverse()) writes.delete(path);
  await writes.commit();
}
