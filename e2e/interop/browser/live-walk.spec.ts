import { ZooKeeper } from '@vivarium/client';
import { SheetWalk } from '../../browser/live-walk/sheet-walk.ts';
import { createWalkTree, exposeSocket, Walk, type WalkSite } from '../../browser/live-walk/walk.ts';
import { LAPTOP } from '../../browser/page-checks.ts';
import { keepMessages } from '../../browser/vivarium.ts';
import { startChromium } from '../../harness/chromium.ts';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import {
  freshDirectory,
  installApacheVersion,
  NEWEST_APACHE,
  startEnsemble,
  startServer,
} from '../../harness/index.ts';
import { useQuickJava } from '../../harness/quick-java.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import { isRelease } from '../form.ts';
import { expect, test } from './test.ts';

/** A walk mostly waits for the page, so several run at once, each below its own root. */
const LANES = [0, 1, 2, 3];
/** The first seed, or a list of all. */
const GIVEN = (process.env.VIVARIUM_WALK_SEED ?? '1').split(',').map(Number);

test.use({ trace: 'off', viewport: LAPTOP });

test('typing reaches the clicked control, and only listed changes are written to Apache, in random walks @release', async ({
  browser,
  page: firstPage,
}) => {
  const seeds =
    GIVEN.length > 1 ? [...GIVEN] : Array.from({ length: isRelease ? 50 : 4 }, (_, at) => GIVEN[0]! + at);
  test.setTimeout(300_000 + 60_000 * seeds.length);
  await installApacheVersion(NEWEST_APACHE);
  useQuickJava();
  const server = await startServer({ kind: `apache-${NEWEST_APACHE}`, config: { tickTime: '2000' } });
  const client = new ZooKeeper(server.address);
  const flags = ['--connect', server.address, '--admin-port', '0'];
  const vivarium = await Vivarium.ofCheckout(
    freshDirectory('sheet'),
    process.env.VIVARIUM_WALK_CHECKOUT,
    ...flags,
  );
  const site: WalkSite = {
    ensembles: [{ url: await vivarium.pageUrl('/c/local'), client }],
    tally: new Map(),
  };
  const failed: number[] = [];
  const runLane = async (): Promise<void> => {
    const context = await browser.newContext();
    const page = await context.newPage();
    await keepMessages(page);
    for (let seed = seeds.shift(); seed !== undefined; seed = seeds.shift()) {
      await vivarium.open(page, '/favicon.svg');
      await page.evaluate(() => {
        localStorage.clear();
        sessionStorage.clear();
      });
      const error = await new SheetWalk(page, site, seed).run().catch((cause: Error) => cause);
      console.log(`seed ${seed}: ${error?.message ?? 'passed'}`);
      if (error !== undefined) {
        failed.push(seed);
        await page.screenshot({ path: test.info().outputPath(`seed-${seed}.png`) });
      }
    }
    await context.close();
  };
  try {
    // The sign-in link works once, so use it before the lanes start.
    await vivarium.open(firstPage, '/favicon.svg');
    await Promise.all([runLane(), runLane()]);
    expect(failed).toEqual([]);
    console.log([...site.tally].map(([what, n]) => `${what}: ${n}`).join(', '));
  } finally {
    await client.close();
    await vivarium.discard();
    await server.kill();
  }
});

for (const [version, inRelease] of [
  [NEWEST_APACHE, 100],
  ['3.4.14', 20],
] as const) {
  const seeds = GIVEN.length > 1 ? GIVEN.length : isRelease ? inRelease : 2 * LANES.length;
  test(`what the page shows is what Apache ${version} stores, after ${seeds} random walks @release`, async () => {
    test.setTimeout(600_000 + 30_000 * seeds);
    await installApacheVersion(version);
    useQuickJava();
    const kind = `apache-${version}` as const;
    const ensemble = await startEnsemble({ members: [kind, kind, kind], tickTimeMs: 2_000 });
    const second = await startServer({ kind, config: { tickTime: '2000' } });
    const clients = [ensemble, second].map(({ address }) => new ZooKeeper(address));
    for (const client of clients) for (const lane of LANES) await createWalkTree(client, `/w${lane}`);
    const flags = ['--connect', ensemble.address, '--admin-port', '0'];
    const vivarium = await Vivarium.ofCheckout(
      freshDirectory('walk'),
      process.env.VIVARIUM_WALK_CHECKOUT,
      ...flags,
    );
    const pages = await Promise.all(LANES.map(async () => (await startChromium()).newPage()));
    for (const page of pages) {
      await exposeSocket(page);
      await vivarium.open(page, '/favicon.svg');
    }
    await DashboardClient.beside(vivarium).post('/api/server/ensembles/add', {
      servers: second.address,
      title: 'second',
      tag: null,
      login: null,
      tls: null,
      options: { adminPort: 0 },
    });
    const urls = [await vivarium.pageUrl('/c/local'), `${vivarium.origin}/c/second`];
    const site: WalkSite = {
      ensembles: urls.map((url, at) => ({ url, client: clients[at]! })),
      async killLeader() {
        const { server } = await ensemble.untilLed();
        await server.kill();
        await server.start();
        await ensemble.untilServing();
      },
      tally: new Map(),
    };
    const left = Array.from({ length: seeds }, (_, at) => GIVEN[at] ?? GIVEN[0]! + at);
    const failed: number[] = [];
    await Promise.all(
      pages.map(async (page, lane) => {
        for (let seed = left.shift(); seed !== undefined; seed = left.shift()) {
          const error = await new Walk(page, site, `/w${lane}`, seed).run().catch((cause: Error) => cause);
          console.log(`seed ${seed}: ${error?.message ?? 'passed'}`);
          if (error === undefined) continue;
          failed.push(seed);
          await page.screenshot({ path: test.info().outputPath(`seed-${seed}.png`) });
        }
        await page.context().browser()?.close();
      }),
    );
    console.log(
      [...site.tally]
        .map(([what, n]) => `${what}: ${n}`)
        .sort()
        .join(', '),
    );
    await Promise.all([vivarium.discard(), ...clients.map((client) => client.close())]);
    await Promise.all([ensemble.end(), second.kill()]);
    expect(failed).toEqual([]);
  });
}
