// @module-tag ci
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay, setImmediate as nextTurn } from 'node:timers/promises';
import { describe, expect, it, onTestFinished } from 'vitest';
import { clickhouseTree, LAYOUTS } from '../../../../../packages/applications/test/large-trees.ts';
import { RecordedTree } from '../../../../../packages/applications/test/recorded-tree.ts';
import { isUpToDate } from '../../../src/features/applications/tracker/state.ts';
import { detailsOf } from '../../../src/features/applications/views/details.ts';
import { ApplicationBench } from './application-bench.ts';
import { Kafka } from './kafka-cluster.ts';

describe('with no page open', () => {
  it.each([true, false])(
    'an outage is a finding within a minute and ends (recursive watch: %s)',
    async (isFollowed) => {
      const kafka = new Kafka();
      const bench = new ApplicationBench(kafka.tree, { isFollowed });
      expect(await bench.run(40)).toEqual([]);
      kafka.stop(1);
      kafka.stop(2);
      expect(await bench.run(60)).toEqual(['application-unit-down']);
      expect(bench.findings[0]).toMatchObject({
        id: 'application-unit-down /kafka kafka',
        subject: { application: 'kafka:/kafka' },
      });
      kafka.start(1);
      kafka.start(2);
      expect(await bench.run(21)).toEqual([]);
    },
  );

  it('a group stays listed while its members come and go', async () => {
    const tree = new RecordedTree({});
    for (const id of [1, 2, 3]) tree.add(`/search/node-${id}`, { session: String(id) });
    const bench = new ApplicationBench(tree);
    const listed = async (): Promise<string[]> => {
      await bench.run(40);
      return bench.registry.states.map(({ id }) => id);
    };
    for (const id of [1, 2, 3]) {
      expect(await listed()).toEqual(['group:/search']);
      tree.delete(`/search/node-${id}`);
    }
    expect(await listed()).toEqual(['group:/search']);
    tree.add('/search/settings');
    expect(await listed()).toEqual([]);
  });

  it('nothing is read or judged if background reads are off', async () => {
    const bench = new ApplicationBench(new Kafka().tree, { readsInBackground: false });
    expect(await bench.run(60, 10)).toEqual([]);
    expect(bench.reads).toBe(0);
    expect(bench.unchecked[0]?.reason.en).toMatch(/Background reads/);
  });

  it('a rolling restart with a failover at each step raises nothing', async () => {
    const kafka = new Kafka();
    const bench = new ApplicationBench(kafka.tree);
    await bench.run(5);
    for (const [id, other] of [
      [1, 2],
      [2, 1],
      [1, 2],
      [2, 1],
    ] as const) {
      kafka.stop(id);
      kafka.tree.delete('/kafka/controller');
      await bench.run(20, 5);
      kafka.state(0, other, [other]);
      kafka.elect(other);
      await bench.run(220, 10);
      kafka.start(id);
    }
    expect([...bench.everFound]).toEqual([]);
    expect(bench.changes.slice(0, 6)).toEqual([
      'broker 1 left',
      'the controller is gone',
      '1 partition became unavailable',
      'broker 2 became the controller',
      '1 partition is available again',
      'broker 2 left',
    ]);
  });

  it('reports a leader that fills a vacancy, and one that replaces another', async () => {
    const kafka = new Kafka();
    const bench = new ApplicationBench(kafka.tree);
    await bench.run(5);
    for (const [next, vacantS] of [
      [2, 0],
      [1, 5],
    ] as const) {
      kafka.tree.delete('/kafka/controller');
      if (vacantS > 0) await bench.run(vacantS);
      kafka.elect(next);
      await bench.run(5);
    }
    expect(bench.changes).toContain('broker 2 became the controller');
    expect(bench.changes).toContain('broker 1 became the controller');
  });

  it('a leader that alternates between two processes is reported', async () => {
    const kafka = new Kafka();
    const bench = new ApplicationBench(kafka.tree);
    await bench.run(1);
    for (const id of [1, 2, 1, 2, 1]) {
      kafka.elect(id);
      await bench.run(20, 10);
    }
    expect(bench.findings).toMatchObject([{ rule: 'application-leader-changes', value: 5 }]);
    expect(await bench.run(600, 60)).toEqual([]);
  });

  it('a replica that stays out of sync is reported after five minutes, or at once if its znode is that old', async () => {
    const kafka = new Kafka();
    kafka.state(0, 1, [1]);
    const bench = new ApplicationBench(kafka.tree);
    expect(await bench.run(290, 10)).toEqual([]);
    await bench.run(20, 10);
    expect(bench.findings).toMatchObject([
      {
        rule: 'shrunk-isr',
        subject: { name: '/kafka' },
        value: 1,
        units: [expect.stringContaining('t0')],
        sinceMs: 10_000,
      },
    ]);
    const doctor = () => new ApplicationBench(kafka.tree, { doctorS: 15, startMs: 3_600_000 }).run(15);
    kafka.state(0, 1, [1], 3_590_000);
    expect(await doctor()).toEqual([]);
    kafka.state(0, 1, [1], 3_000_000);
    expect(await doctor()).toEqual(['shrunk-isr']);
  });
});

describe('a large application', () => {
  const isOfLastTopic = (path: string) => path.includes('t2/partitions');
  /** Lets time pass without waiting for an update that is held up. */
  const pass = async (bench: ApplicationBench, seconds: number) => {
    await Promise.race([bench.run(seconds, seconds), delay(50)]);
    bench.judge();
    return bench.verdict;
  };
  const readWholly = (bench: ApplicationBench) =>
    expect
      .poll(() => bench.run(0.1, 0.1).then(() => bench.registry.states.map(isUpToDate)), { timeout: 30_000 })
      .toEqual([true]);

  it('says so while it is unread, and while it catches up after a lost connection', async () => {
    const bench = new ApplicationBench(new Kafka(3).tree, { maxWaitMs: 1 });
    const unread = async () => {
      await bench.run(1);
      return bench.registry.states.map((state) => detailsOf(state).unread?.en ?? 'nothing').join();
    };
    const gaps = () => bench.unchecked.find(({ rule }) => rule === 'shrunk-isr')?.gaps;
    let release = bench.hold(isOfLastTopic);
    expect(await unread()).toMatch(/^Only \d of \d subtrees/);
    expect(gaps()).toMatchObject([{ code: 'partlyRead', setting: '--tap' }]);
    release();
    await expect.poll(unread, { timeout: 30_000 }).toBe('nothing');

    release = bench.hold(isOfLastTopic);
    bench.connection = {};
    expect(await unread()).toMatch(/Changes from the last \d+ s may be missing/);
    await pass(bench, 28);
    expect(gaps()).toBeUndefined();
    await pass(bench, 2);
    await pass(bench, 1);
    expect(gaps()).toMatchObject([
      { code: 'behind', reason: { en: expect.stringContaining('Kafka') }, setting: '--tap' },
    ]);
    expect(bench.verdict).toBe('checking');
    release();
    await expect.poll(unread, { timeout: 30_000 }).toBe('nothing');
    expect(bench.verdict).toBe('healthy');
  });

  it.each([
    { isFollowed: true, verdict: 'healthy', denied: [] },
    { isFollowed: false, verdict: 'healthy', denied: [] },
    { isFollowed: true, verdict: 'checking', denied: ['/kafka/brokers/topics/t0/partitions/0/state'] },
  ])(
    'stays $verdict while it catches up for 25 s (recursive watch: $isFollowed)',
    async ({ isFollowed, verdict, denied }) => {
      const bench = new ApplicationBench(new Kafka(3).tree, { maxWaitMs: 1, isFollowed });
      for (const path of denied) bench.denied.add(path);
      await readWholly(bench);
      await bench.run(18);
      onTestFinished(bench.hold(isOfLastTopic));
      bench.connection = {};
      const verdicts = new Set([bench.verdict]);
      for (let second = 0; second < 25; second += 1) verdicts.add(await pass(bench, 1));
      expect([...verdicts]).toEqual([verdict]);
    },
  );

  it('is polled at once for "Check now" if changes are not reported', async () => {
    const kafka = new Kafka(3);
    const bench = new ApplicationBench(kafka.tree, { isFollowed: false });
    await bench.run(1);
    kafka.state(2, -1, []);
    await bench.run(1);
    const failed = () => bench.registry.states.flatMap(({ failedChecks }) => failedChecks);
    expect(failed()).toEqual([]);
    await bench.registry.updateNow();
    expect(failed()).toMatchObject([{ kind: 'unitsDown' }]);
  });

  it('costs 120 reads in ten minutes at rest, and one read for a change', async () => {
    const kafka = new Kafka(2_000);
    const bench = new ApplicationBench(kafka.tree);
    await bench.run(1);
    expect(bench.unchecked).toEqual([]);
    bench.reads = 0;
    for (let step = 0; step < 120; step += 1) await bench.run(5, 5).then(() => nextTurn());
    expect(bench.reads).toBe(120);
    kafka.state(1_999, -1, []);
    await bench.run(1);
    expect(bench.reads).toBe(121);
    expect(await bench.run(30, 10)).toEqual(['application-unit-down']);
  });

  it.each([
    { isFollowed: true, withinS: 35 },
    { isFollowed: false, withinS: 100 },
  ])('has a unit found that broke without an event: %o', async ({ isFollowed, withinS }) => {
    const kafka = new Kafka(3_000);
    const bench = new ApplicationBench(kafka.tree, { isFollowed });
    await bench.run(1);
    bench.connection = null;
    kafka.state(2_999, -1, []);
    bench.connection = {};
    expect(await bench.run(withinS, 5)).toEqual(['application-unit-down']);
  });

  it('has the long queue of its last table found while all tables take inserts', async () => {
    const layout = LAYOUTS['{uuid}/{shard}'];
    const tree = clickhouseTree('/clickhouse', 200, layout);
    const bench = new ApplicationBench(tree);
    const queueOf = (at: number): string => `/clickhouse/tables/${layout(at)}/replicas/ch-2/queue`;
    await bench.run(1);
    for (let entry = 0; entry < 2_000; entry += 1) tree.add(`${queueOf(199)}/queue-${entry}`);
    for (let step = 0; step < 6; step += 1) {
      for (let index = 0; index < 200; index += 1)
        tree.add(`${queueOf(index)}/queue-x`).delete(`${queueOf(index)}/queue-x`);
      await bench.run(10, 5);
    }
    expect(bench.findings).toMatchObject([{ rule: 'replication-queue', value: 2_000 }]);
  });

  it('is not called broken for a state that changed while the connection was lost', async () => {
    const kafka = new Kafka(2_000);
    const bench = new ApplicationBench(kafka.tree);
    await bench.run(30, 5);
    bench.connection = null;
    kafka.stop(1);
    for (let index = 0; index < 2_000; index += 1) kafka.state(index, 2, [2]);
    await bench.run(10);
    expect(detailsOf(await bench.registry.state('kafka:/kafka')).unread?.en).toMatch(/last known/);
    bench.connection = {};
    await bench.run(120, 5);
    expect([...bench.everFound]).toEqual([]);
  });

  it("has the long queue of ClickHouse's last table found, and one that does not shrink", async () => {
    const layout = LAYOUTS['{uuid}/{shard}'];
    const tree = clickhouseTree('/clickhouse', 500, layout);
    const fill = (at: number, entries: number): string => {
      const path = `/clickhouse/tables/${layout(at)}/replicas/ch-2/queue`;
      for (let entry = 0; entry < entries; entry += 1) tree.add(`${path}/queue-${entry}`);
      return path;
    };
    const long = fill(499, 1_200);
    fill(3, 150);
    const bench = new ApplicationBench(tree);
    await bench.run(20, 5);
    expect(bench.findings).toMatchObject([
      { rule: 'replication-queue', units: [expect.stringContaining('ch-2')], value: 1_200 },
    ]);
    tree.delete(long).add(long);
    await bench.run(60, 20);
    expect(bench.findings).toEqual([]);
    await bench.run(300, 20);
    expect(bench.findings).toMatchObject([{ rule: 'replication-queue', value: 150 }]);
  });
});

describe('an application whose processes are all gone', () => {
  async function stopped() {
    const dir = await mkdtemp(join(tmpdir(), 'vivarium-applications-'));
    onTestFinished(() => rm(dir, { recursive: true }));
    const kafka = new Kafka();
    for (const id of [1, 2, 3]) kafka.stop(id);
    kafka.tree.delete('/kafka/controller');
    const bench = new ApplicationBench(kafka.tree, { dir });
    expect(await bench.run(40, 10)).toEqual(['application-gone']);
    return { dir, kafka, bench };
  }

  it('is only advice after a week, also if the dashboard was restarted', async () => {
    const { dir, kafka, bench } = await stopped();
    await bench.registry.close();
    const later = new ApplicationBench(kafka.tree, { dir, startMs: 8 * 86_400_000 });
    await later.run(1);
    expect(later.findings).toMatchObject([{ rule: 'application-gone', level: 'advice' }]);
  });

  it('stays forgotten over a restart, until one of its processes is live again', async () => {
    const { dir, kafka, bench } = await stopped();
    await bench.registry.forget('kafka:/kafka', undefined);
    expect(await bench.run(1)).toEqual([]);
    const later = new ApplicationBench(kafka.tree, { dir });
    expect(await later.run(60, 10)).toEqual([]);
    kafka.start(3);
    expect(await later.run(40, 10)).toEqual(['application-no-leader', 'application-unit-down']);
    await later.registry.close();
  });
});

it('keeps reporting a service whose znode vanished with its last instance, until that is forgotten', async () => {
  const tree = RecordedTree.exported('discovery');
  const bench = new ApplicationBench(tree);
  await bench.run(2);
  tree.delete('/services/billing');
  expect(await bench.run(120, 10)).toEqual(['application-unit-down']);
  const gone = bench.registry.states[0]?.model.processes?.find(({ state }) => state === 'gone');
  await bench.registry.forget('discovery:/services', gone?.name);
  expect(await bench.run(1)).toEqual([]);
});
