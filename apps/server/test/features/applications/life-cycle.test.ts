// @module-tag ci
import { readdirSync } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate as pause } from 'node:timers/promises';
import { isSecret, MANY_NAMES } from '@vivarium/applications';
import { DAY_MS } from '@vivarium/timeline';
import { describe, expect, it, onTestFinished } from 'vitest';
import { BROKEN, HEALTHY } from '../../../../../packages/applications/test/exports/expected.ts';
import { RecordedTree } from '../../../../../packages/applications/test/recorded-tree.ts';
import type { Author } from '../../../src/base/author.ts';
import { messageFor } from '../../../src/health/alerts/message-forms.ts';
import { Notifier } from '../../../src/health/alerts/notifier.ts';
import { MuteStore } from '../../../src/health/engine/mutes.ts';
import { seeded } from '../../seeded.ts';
import { ApplicationBench } from './application-bench.ts';
import { Kafka } from './kafka-cluster.ts';

/** A scheduled stage sets a seed. It then also hides each znode alone, and adds the large trees. */
const IS_LONG = process.env.VIVARIUM_HEALTH_SEED !== undefined;
const SEEDS = (IS_LONG ? [0, 1, 2] : [0]).map((at) => Number(process.env.VIVARIUM_HEALTH_SEED ?? 1) + at);
/** Shortly after the trees were exported. */
const startMs = 1_798_352_000_000;
const BEST_FIRST = ['healthy', 'checking', 'soon', 'now'];
const UNIT_DOWN = 'application-unit-down /kafka kafka';

const TREES = [
  ...HEALTHY,
  ...Object.keys(BROKEN),
  ...readdirSync(new URL('../../../../../packages/applications/test/trees', import.meta.url), {
    recursive: true,
    encoding: 'utf8',
  }).filter((name) => name.endsWith('.json')),
];
/** This cluster has no jobs, so the end of its last session is a shutdown, not an outage. */
const WITHOUT_WORK = 'flink.json';
const BREAKABLE = TREES.filter((name) => name !== WITHOUT_WORK && (IS_LONG || !HEALTHY.includes(name)));

function treeOf(name: string): RecordedTree {
  if (!name.endsWith('.json')) return RecordedTree.exported(name);
  return RecordedTree.read(name.slice(0, -'.json'.length), name.startsWith('cases') ? '' : '/app');
}

/** Returns a tree that has a finding, for which it ends as many sessions as it takes. */
async function brokenTree(name: string, seed: number): Promise<RecordedTree> {
  const tree = treeOf(name);
  for (const paths of [[], ...shuffled(await sessionsOf(tree), seed)]) {
    for (const path of paths) tree.delete(path);
    const bench = new ApplicationBench(tree, { startMs });
    await bench.run(420, 60);
    if (/now|soon/.test(bench.verdict)) return tree;
  }
  throw new Error(`${name} has no finding without its sessions`);
}

function shuffled<T>(all: readonly T[], seed: number): T[] {
  const [random, rest] = [seeded(seed), [...all]];
  return all.flatMap(() => rest.splice(random(rest.length), 1));
}

/** Returns the ephemeral nodes of each session. Consumers are left out, because their end can mend a service. */
async function sessionsOf(tree: RecordedTree): Promise<string[][]> {
  const owned = new Map<bigint, string[]>();
  for (const path of tree.paths) {
    const node = await tree.node(path);
    if (typeof node !== 'string' && node.session !== null)
      owned.set(node.session, [...(owned.get(node.session) ?? []), path]);
  }
  return [...owned.values()].filter((paths) => !paths.some((path) => path.includes('/consumers/')));
}

async function folder(): Promise<string> {
  const dir = await mkdtemp(join(tmpdir(), 'vivarium-life-cycle-'));
  onTestFinished(() => rm(dir, { recursive: true }));
  return dir;
}

function mutesIn(dir: string): Promise<MuteStore> {
  const audit = { beginControl: async () => 1, end: async () => undefined };
  return MuteStore.open({ dir, audit, connection: () => 'test', wallMs: () => 0 });
}

async function muteAll({ findings }: ApplicationBench, mutes: MuteStore): Promise<void> {
  for (const finding of findings) {
    const { id, units = [] } = finding;
    await mutes.mute(finding, { id, units, reason: 'known', forMs: DAY_MS }, { who: 'ann' } as Author);
  }
}

/** Returns the bodies that a webhook has got since the last call. */
function posted({ alerts }: ApplicationBench): string {
  const sender = { ensemble: 'prod', title: 'prod', pageUrl: '' };
  return JSON.stringify(alerts.splice(0).map((alert) => messageFor({ kind: 'webhook' }, alert, sender, 0)));
}

/** Adds a Patroni cluster without members. */
function addPatroni(tree: RecordedTree, root: string): RecordedTree {
  return tree
    .add(`${root}/config`, { text: '{"ttl":30,"loop_wait":10}' })
    .add(`${root}/initialize`, { text: '7723840387052894120' })
    .add(`${root}/members`);
}

/** Registers a Dubbo process for a service, and returns the path. */
function register(tree: RecordedTree, service: string, role: 'providers' | 'consumers', host = 1): string {
  const scheme = role === 'providers' ? 'dubbo' : 'consumer';
  const url = `${scheme}://10.0.0.${host}:20880/${service}?application=shop&interface=${service}`;
  const path = `/dubbo/${service}/${role}/${encodeURIComponent(url)}`;
  tree.add(path, { session: `${host}` });
  return path;
}

/** Applies the rules once the reads that are not held have ended. */
async function judgeWhileHeld(bench: ApplicationBench): Promise<void> {
  let before: number;
  do {
    before = bench.reads;
    await pause().then(pause);
  } while (bench.reads > before);
  bench.judge();
}

/** Returns the verdict of a dashboard that has never been able to read these paths. */
async function firstVerdict(tree: RecordedTree, way: string, paths: readonly string[]): Promise<string> {
  const bench = new ApplicationBench(tree, { startMs, walks: way === 'denied' });
  if (way === 'denied') for (const path of paths) bench.denied.add(path);
  if (way === 'masked') for (const path of paths) tree.mask(path);
  if (way === 'delayed') bench.hold((path) => paths.includes(path));
  const read = bench.run(420, 420);
  await (way === 'delayed' ? judgeWhileHeld(bench) : read);
  // An application whose root ACLs hide is a private subtree, which is only named.
  const isNamed = bench.unchecked.some(({ gaps = [] }) => gaps.some(({ code }) => code === 'private'));
  if (!isNamed) return bench.verdict;
  const seen = await rootsOf(bench);
  const all = await rootsOf(new ApplicationBench(tree));
  return all.every((root) => seen.includes(root)) ? bench.verdict : 'private';
}

async function rootsOf({ registry }: ApplicationBench): Promise<string[]> {
  return (await registry.instances()).map(({ root }) => root);
}

const member = (role: string, timeline = 1) => ({
  session: '1',
  text: JSON.stringify({ conn_url: 'postgres://db/postgres', state: 'running', role, timeline }),
});

describe('breaking more never improves the verdict', () => {
  it.each(TREES)('when the sessions of %s end one by one', async (name) => {
    for (const seed of SEEDS) {
      const tree = treeOf(name);
      const bench = new ApplicationBench(tree, { startMs });
      const ranks: number[] = [];
      const sessions = shuffled(await sessionsOf(tree), seed);
      for (const paths of [[], ...(name === WITHOUT_WORK ? sessions.slice(0, -1) : sessions)]) {
        for (const path of paths) tree.delete(path);
        for (const seconds of [1, 360]) {
          await bench.run(seconds, Math.min(seconds, 60));
          ranks.push(BEST_FIRST.indexOf(bench.verdict));
        }
      }
      expect(ranks, `seed ${seed}`).toEqual(ranks.toSorted());
    }
  });

  it.each([1_000, 1_001])('with %i old entries in a queue', async (size) => {
    const tree = RecordedTree.exported('solr');
    for (let index = 0; index < size; index += 1)
      tree.add(`/solr/overseer/queue/qn-${String(index).padStart(10, '0')}`, { stat: { createdMs: 1 } });
    expect(await new ApplicationBench(tree, { startMs }).run(60, 30)).toEqual(['application-backlog']);
  });

  it.each(SEEDS)('when a member without a leader also keeps crashing, seed %i', async (seed) => {
    const random = seeded(seed);
    const tree = addPatroni(new RecordedTree({}), '/service/pg');
    const bench = new ApplicationBench(tree);
    while (bench.nowMs < 150_000) {
      tree.add('/service/pg/members/pg1', member('replica'));
      await bench.run(2 + random(25));
      tree.delete('/service/pg/members/pg1');
      await bench.run(6 + random(20));
      expect(bench.verdict).toMatch(bench.nowMs > 60_000 ? 'now' : /now|checking/);
    }
  });
});

describe('a read that is missing never turns broken into healthy', () => {
  describe.each(['denied', 'masked', 'delayed'])('if it is %s', (way) => {
    it.each(BREAKABLE)('in %s', async (name) => {
      for (const seed of SEEDS) {
        const tree = await brokenTree(name, seed);
        const bench = new ApplicationBench(tree, { startMs });
        await bench.run(420, 60);
        const paths = shuffled(tree.paths, seed);
        while (paths.length > 0) {
          const some = paths.splice(0, Math.ceil(tree.paths.length / 8));
          if (way === 'delayed') bench.connection = bench.connection === null ? {} : null;
          for (const path of some) {
            if (way === 'denied') bench.denied.add(path);
            if (way === 'masked') tree.mask(path);
            tree.touch(path);
          }
          await bench.run(80, 40);
          expect(bench.verdict, `seed ${seed}: ${some}`).toMatch(
            way === 'masked' ? /now|soon|checking/ : /now|soon/,
          );
        }
      }
    });

    it.each(BREAKABLE)('from the start in %s', async (name) => {
      const missed: string[][] = [];
      for (const seed of SEEDS) {
        const whole = await brokenTree(name, seed);
        const paths = shuffled(whole.paths, seed);
        const singles = IS_LONG && seed === SEEDS[0] ? paths.map((path) => [path]) : [];
        for (const some of [...singles, paths.slice(0, Math.ceil(paths.length / 4))])
          if ((await firstVerdict(whole.copy(), way, some)) === 'healthy') missed.push(some);
      }
      expect(missed).toEqual([]);
    });
  });

  it.each([0.1, 0.5, 0.8, 1, 2])(
    'if the index has %d times the memory that the tree needs',
    async (share) => {
      for (const seed of SEEDS) {
        const kafka = new Kafka(60);
        kafka.state(seeded(seed)(60), -1, []);
        const unlimited = new ApplicationBench(kafka.tree, { walks: true });
        await unlimited.run(1);
        const memoryBytesMax = share * unlimited.index.size.bytes;
        const bench = new ApplicationBench(kafka.tree, { walks: true, memoryBytesMax });
        await bench.run(300, 60);
        expect(bench.verdict).toMatch(share > 1 ? 'now' : /now|checking/);
      }
    },
  );

  // The index reads 16 to 256 parts at a time and 512 znodes in a round. Lists end at 1,000 or 50,000 names.
  it.each([16, 17, 257, ...(IS_LONG ? [256, 512, 513, 1_000, 1_001, 50_000, 50_001] : [])])(
    'if one of %i topics breaks while the connection is lost',
    async (size) => {
      const kafka = new Kafka(size);
      const bench = new ApplicationBench(kafka.tree);
      await bench.run(1);
      bench.connection = null;
      kafka.state(seeded(SEEDS[0] ?? 0)(size), -1, []);
      await bench.run(1);
      bench.connection = {};
      for (const expected of [/now|checking/, size > MANY_NAMES ? 'checking' : 'now']) {
        await bench.run(60, 60);
        expect(bench.verdict).toMatch(expected);
      }
    },
    300_000,
  );

  // The search takes 300 children of a znode, and 600 reads.
  it.each([299, 300, 601])('if %i other roots appear before a broken application', async (size) => {
    const tree = RecordedTree.exported('solr-shard-without-leader');
    const bench = new ApplicationBench(tree, { startMs });
    await bench.run(120, 60);
    for (let index = 0; index < size; index += 1) tree.add(`/a${index}/b`);
    expect(await bench.run(120, 60)).toContain('application-unit-down');
  });
});

it.each(SEEDS)(
  'keeps the outage of a service while its consumers restart one by one, seed %i',
  async (seed) => {
    const tree = new RecordedTree({});
    const services = Array.from({ length: IS_LONG ? 1_000 : 20 }, (_, index) => `shop.S${index}`);
    const [unserved, ...served] = shuffled(services, seed);
    const consume = (host: number) => services.map((each) => register(tree, each, 'consumers', host));
    tree.add(`/dubbo/${unserved}/providers`);
    for (const service of served) register(tree, service, 'providers');
    const consumers = [2, 3, 4].map(consume);
    const bench = new ApplicationBench(tree);
    expect(await bench.run(60, 30)).toEqual(['application-no-provider']);
    for (const [index, paths] of consumers.entries()) {
      const release = bench.hold((path) => path.endsWith('/consumers'));
      for (const path of paths) tree.delete(path);
      consume(10 + index);
      const reading = bench.run(90, 90);
      await judgeWhileHeld(bench);
      expect(bench.verdict).toBe('now');
      release();
      await reading;
      expect(await bench.run(30, 30)).toEqual(['application-no-provider']);
    }
    expect(bench.alerts).toMatchObject([{ endedMs: null }]);
  },
);

it.each(TREES)('keeps the verdict of %s if its secrets are masked', async (name) => {
  const tree = treeOf(name);
  const unmasked = await firstVerdict(tree.copy(), 'masked', []);
  expect(await firstVerdict(tree, 'masked', tree.paths.filter(isSecret))).toBe(unmasked);
});

it.each(
  ['denied', 'masked'].flatMap((way) =>
    [2, 3].flatMap((minimum) => ['topics/t0', 'brokers/<default>'].map((place) => ({ way, minimum, place }))),
  ),
)(
  'keeps the outage of a partition while the settings of $place are $way, until the ISR has $minimum replicas',
  async ({ way, minimum, place }) => {
    const [kafka, settings] = [new Kafka(), `/kafka/config/${place}`];
    kafka.tree.add('/kafka/brokers/topics/t0', { text: '{"version":2,"partitions":{"0":[1,2,3]}}' });
    kafka.tree.add('/kafka/config/brokers/<default>', { text: '{"version":1,"config":{}}' });
    // An earlier mask must not matter.
    if (place === 'topics/t0') kafka.tree.mask('/kafka/config/brokers/<default>');
    kafka.tree.add(settings, { text: `{"version":1,"config":{"min.insync.replicas":"${minimum}"}}` });
    kafka.state(0, 1, [1]);
    const bench = new ApplicationBench(kafka.tree);
    await bench.run(60, 30);
    if (way === 'denied') bench.denied.add(settings);
    else kafka.tree.mask(settings);
    kafka.tree.touch(settings);
    expect(await bench.run(120, 30)).toContain('application-unit-down');
    for (const inSync of [2, 3]) {
      kafka.state(0, 1, [1, 2, 3].slice(0, inSync));
      expect((await bench.run(120, 30)).includes('application-unit-down')).toBe(inSync < minimum);
    }
  },
);

it("ends the outage of a partition when its topic's minimum is removed, although the default is masked", async () => {
  const [kafka, settings] = [new Kafka(), '/kafka/config/topics/t0'];
  kafka.tree.add('/kafka/config/brokers/<default>', { text: '{"version":1,"config":{}}' });
  kafka.tree.mask('/kafka/config/brokers/<default>');
  kafka.tree.add(settings, { text: '{"version":1,"config":{"min.insync.replicas":"2"}}' });
  kafka.state(0, 1, [1]);
  const bench = new ApplicationBench(kafka.tree);
  expect(await bench.run(120, 30)).toContain('application-unit-down');
  kafka.tree.add(settings, { text: '{"version":1,"config":{}}' });
  kafka.tree.touch(settings);
  expect(await bench.run(120, 30)).not.toContain('application-unit-down');
});

it('alerts once if the only provider of a service keeps crashing', async () => {
  const tree = new RecordedTree({});
  register(tree, 'shop.A', 'consumers');
  let provider = register(tree, 'shop.A', 'providers');
  const bench = new ApplicationBench(tree, { readsFromMemory: true });
  await bench.run(40);
  for (let crash = 0; crash < 6; crash += 1) {
    tree.delete(provider);
    await bench.run(7);
    provider = register(tree, 'shop.A', 'providers');
    const rules = await bench.run(4);
    // Once it has fired, the finding stays listed while the provider is briefly back.
    if (crash >= 4) expect(rules).toEqual(['application-no-provider']);
  }
  expect(bench.alerts).toMatchObject([{ rule: 'application-no-provider', endedMs: null }]);
  expect(await bench.run(70)).toEqual([]);
  expect(bench.alerts.map(({ endedMs }) => endedMs === null)).toEqual([true, false]);
});

it('ends the outage of a service that is mended while another service is denied', async () => {
  const tree = new RecordedTree({});
  for (const service of ['shop.A', 'shop.B']) register(tree, service, 'consumers');
  tree.add('/dubbo/shop.A/providers');
  register(tree, 'shop.B', 'providers');
  const bench = new ApplicationBench(tree);
  expect(await bench.run(120, 30)).toEqual(['application-no-provider']);
  bench.denied.add('/dubbo/shop.B/providers');
  tree.touch('/dubbo/shop.B/providers');
  register(tree, 'shop.A', 'providers');
  expect(await bench.run(120, 30)).toEqual([]);
});

describe('each newly broken unit reaches the webhook', () => {
  it.each(SEEDS.flatMap((seed) => [1, 100, 101].map((known) => [known, seed])))(
    'beside %i known partitions, with mutes and restarts, seed %i',
    async (known, seed) => {
      const [random, kafka, dir] = [seeded(seed), new Kafka(known + 4), await folder()];
      for (let index = 0; index < known; index += 1) kafka.state(index, -1, []);
      let mutes = await mutesIn(dir);
      let bench = new ApplicationBench(kafka.tree, { mutes });
      await bench.run(60, 30);
      for (const at of shuffled([0, 1, 2, 3], seed)) {
        if (random(2) === 0) await muteAll(bench, mutes);
        if (random(3) === 0) {
          const { nowMs, notifier } = bench;
          mutes = await mutesIn(dir);
          bench = new ApplicationBench(kafka.tree, { mutes, startMs: nowMs });
          bench.notifier = new Notifier(notifier.firing);
        }
        kafka.state(known + at, -1, []);
        await bench.run(90, 30);
        expect(bench.alerts.at(-1)).toMatchObject({ newUnits: { count: 1 } });
        expect(posted(bench)).toContain(`"t${known + at} 0"`);
        expect(bench.verdict).toBe('now');
      }
    },
  );

  it.each([19, 20, 50])('while %i other applications are down', async (known) => {
    const tree = new RecordedTree({});
    const roots = shuffled(
      Array.from({ length: known + 2 }, (_, index) => `/service/pg${index}`),
      known,
    );
    for (const root of roots)
      addPatroni(tree, root)
        .add(`${root}/members/a`, member('primary'))
        .add(`${root}/leader`, { text: 'a', session: '1' });
    const bench = new ApplicationBench(tree);
    await bench.run(1);
    for (const some of [roots.slice(2), roots.slice(1, 2), roots.slice(0, 1)]) {
      for (const root of some) tree.delete(`${root}/leader`);
      await bench.run(90, 30);
      expect(bench.alerts.length).toBeLessThanOrEqual(21);
      const bodies = posted(bench);
      for (const root of some) expect(bodies).toContain(`${root} patroni`);
    }
  });

  it.each(TREES)('in %s, while all earlier findings are muted', async (name) => {
    for (const seed of SEEDS) {
      const [tree, mutes] = [treeOf(name), await mutesIn(await folder())];
      const bench = new ApplicationBench(tree, { startMs, mutes });
      let bodies = '';
      for (const paths of [[], ...shuffled(await sessionsOf(tree), seed)]) {
        for (const path of paths) tree.delete(path);
        await bench.run(600, 60);
        bodies += posted(bench);
        for (const each of bench.registry.states.flatMap(({ failedChecks }) => failedChecks))
          if ('unit' in each) expect(bodies).toContain(`${each.unit.name} ${each.unit.part ?? ''}`.trim());
        await muteAll(bench, mutes);
      }
      await mutes.close();
    }
  });
});

describe('a mute of a fault that sums up several units does not cover a later one', () => {
  async function expectEscape(tree: RecordedTree, breakUnit: (at: number) => void, later: string) {
    const mutes = await mutesIn(await folder());
    breakUnit(0);
    const bench = new ApplicationBench(tree, { startMs, mutes });
    expect(await bench.run(120, 30)).toEqual(['application-fault']);
    await muteAll(bench, mutes);
    await bench.run(120, 30);
    expect(bench.verdict).toBe('healthy');
    breakUnit(1);
    await bench.run(120, 30);
    expect(bench.findings).toMatchObject([{ mute: null, units: [later] }]);
    expect(bench.alerts.at(-1)?.newUnits?.names).toEqual([later]);
    await mutes.close();
  }

  it('for offline partitions during a migration to KRaft', async () => {
    const kafka = new Kafka(2);
    for (const id of [1, 2, 3]) kafka.stop(id);
    kafka.tree.add('/kafka/controller', { text: '{"version":2,"brokerid":3000,"kraftControllerEpoch":1}' });
    await expectEscape(kafka.tree, (at) => kafka.state(at, -1, []), 't1 0');
  });

  it('for persistent providers of Dubbo', async () => {
    const tree = new RecordedTree({});
    const persist = (at: number) => tree.add(register(tree, 'a.Orders', 'providers', at), {});
    await expectEscape(tree, persist, '10.0.0.1:20880');
  });
});

it('limits a mute that was stored without units to those that are broken, and ends the alert of a later one', async () => {
  const [kafka, dir] = [new Kafka(2), await folder()];
  const mute = { reason: 'known', who: 'ann', atMs: 0, untilMs: DAY_MS };
  await writeFile(
    join(dir, 'mutes.json'),
    JSON.stringify({ version: 1, mutes: [{ id: UNIT_DOWN, level: 'now', mute }] }),
  );
  const mutes = await mutesIn(dir);
  const bench = new ApplicationBench(kafka.tree, { mutes });
  kafka.state(0, -1, []);
  await bench.run(60, 30);
  expect(bench.findings).toMatchObject([{ mute }]);
  kafka.state(1, -1, []);
  await bench.run(60, 30);
  expect(bench.findings).toMatchObject([
    { mute: null, units: ['t1 0'], partialMutes: [{ mute, units: ['t0 0'] }] },
  ]);
  kafka.state(1, 1, [1, 2]);
  await bench.run(90, 30);
  expect([bench.verdict, ...bench.alerts.map(({ endedMs }) => endedMs)]).toEqual(['healthy', null, 150_000]);
  await mutes.close();
});

it('reports the roots of one kind that were never seen alive as one finding', async () => {
  const tree = RecordedTree.exported('hbase');
  for (let index = 0; index < 22; index += 1) addPatroni(tree, `/service/pg${index}`);
  const bench = new ApplicationBench(tree, { startMs });
  await bench.run(60, 30);
  for (const path of (await sessionsOf(tree)).flat()) tree.delete(path);
  await bench.run(60, 30);
  expect(bench.alerts.map(({ text }) => text?.en)).toEqual([
    'Patroni: no processes are running under 22 root paths',
    'HBase: no server is running',
  ]);
});

it('reports an offline partition at once if its znode is old enough', async () => {
  const kafka = new Kafka();
  kafka.state(0, -1, [1], startMs - 60_000);
  expect(await new ApplicationBench(kafka.tree, { startMs }).run(1)).toEqual(['application-unit-down']);
});

it('does not call an application retired that ran while nobody watched', async () => {
  const [tree, dir] = [addPatroni(new RecordedTree({}), '/service/pg'), await folder()];
  for (const day of [0, 8]) {
    const bench = new ApplicationBench(tree, { dir, startMs: day * DAY_MS });
    await bench.run(60, 30);
    await bench.registry.close();
    expect(bench.verdict).toBe('now');
    tree.add('/service/pg/members/pg1', member('primary')).delete('/service/pg/members/pg1');
  }
});

it('counts a switchover once, although its timeline rises after its leader has changed', async () => {
  const tree = RecordedTree.exported('patroni');
  const bench = new ApplicationBench(tree, { startMs });
  await bench.run(1);
  for (const [index, name] of ['pg2', 'pg1', 'pg2'].entries()) {
    tree.delete('/service/pg/leader');
    await bench.run(2);
    tree.add('/service/pg/leader', { text: name, session: '1' });
    for (const timeline of [index + 1, index + 2]) {
      tree.add(`/service/pg/members/${name}`, member('primary', timeline));
      await bench.run(2);
    }
  }
  expect([...bench.everFound]).toEqual([]);
});
