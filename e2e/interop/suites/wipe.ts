import { ok, deepStrictEqual as same } from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import type { GuardView } from '@vivarium/contract';
import { installApacheVersion, NEWEST_APACHE } from '../../harness/apache-versions.ts';
import { startBalancer } from '../../harness/balancer.ts';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import { type Ensemble, type RunningServer, startEnsemble, startServer } from '../../harness/index.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import type { Suite, SuiteReport } from '../report.ts';
import { untilSource, untilWritable } from './dashboard-waits.ts';

const VERSION = NEWEST_APACHE;
const kind = `apache-${VERSION}` as const;

/** Dashboards on load balancers and on the members themselves, over restarts and the loss of all data. */
export const wipeSuite: Suite = {
  name: 'wipe',
  tag: 'release',
  async run(report) {
    await installApacheVersion(VERSION);
    const config = { '4lw.commands.whitelist': 'srvr,mntr,conf' };
    const ensemble = await startEnsemble({ members: [kind, kind, kind], label: 'relay', config });
    const stops: (() => Promise<unknown>)[] = [() => ensemble.end()];
    const open: Open = async (address, ...flags) => {
      const vivarium = await Vivarium.connectedTo(address, ...flags);
      stops.push(() => vivarium.discard());
      return DashboardClient.enter(vivarium);
    };
    try {
      const roundRobin = await startBalancer('round robin', ensemble.members);
      const sticky = await startBalancer('sticky', ensemble.members);
      const alone = await startServer({ kind });
      stops.push(...[roundRobin, sticky].map((balancer) => () => balancer.close()));
      stops.push(() => alone.kill());
      await Promise.all([fill(ensemble.address), fill(alone.address)]);
      const dashboards = {
        'round robin': await open(roundRobin.address),
        sticky: await open(sticky.address),
        'all members': await open(ensemble.address),
      };
      const standalone = await open(alone.address);
      await each(report, dashboards, 'edits the tree', untilWritable);
      await wiped(report, { standalone }, [alone]);
      await oneMemberWiped(report, dashboards, ensemble);
      const tapped = await startedInOutage(report, ensemble, open);
      await wiped(
        report,
        { ...dashboards, 'with the tap': tapped },
        ensemble.members.map(({ server }) => server),
      );
    } finally {
      for (const stop of stops.reverse()) await stop();
    }
  },
};

type Open = (address: string, ...flags: string[]) => Promise<DashboardClient>;
type Dashboards = Readonly<Record<string, DashboardClient>>;

async function fill(address: string): Promise<void> {
  const client = new ZooKeeper(address);
  await client.connect();
  await client.create('/catalog', '');
  await Promise.all(Array.from({ length: 200 }, (_, at) => client.create(`/catalog/${at}`, '')));
  await client.close();
}

function each(
  report: SuiteReport,
  dashboards: Dashboards,
  title: string,
  check: (dashboard: DashboardClient) => Promise<void>,
): Promise<unknown> {
  return Promise.all(
    Object.entries(dashboards).map(([name, dashboard]) =>
      report.check(`${name}: ${title}`, () => check(dashboard)),
    ),
  );
}

async function oneMemberWiped(
  report: SuiteReport,
  dashboards: Dashboards,
  ensemble: Ensemble,
): Promise<void> {
  const member = ensemble.member(3);
  await member.server.kill();
  await ensemble.untilLed();
  member.wipe();
  await member.server.start();
  await each(report, dashboards, 'takes one wiped member that syncs again for no loss', expectSameTree);
}

async function expectSameTree(dashboard: DashboardClient): Promise<void> {
  await untilWritable(dashboard);
  same((await dashboard.view()).standing.otherTree, undefined);
  same(
    (await dashboard.notices()).filter(({ facts }) => facts.what === 'treeLost'),
    [],
  );
}

/** Starts a dashboard with probe and tap while only one member runs, and then brings the others back one by one. */
async function startedInOutage(
  report: SuiteReport,
  ensemble: Ensemble,
  open: Open,
): Promise<DashboardClient> {
  const [first, second] = [ensemble.member(1).server, ensemble.member(2).server];
  await Promise.all([first.kill(), second.kill()]);
  const dashboard = await open(ensemble.address, '--probe', '--tap');
  await report.check('the probe says why it waits in an outage, and starts afterwards', async () => {
    await untilSource(dashboard, 'election-probe', 'waiting');
    await first.start();
    await untilSource(dashboard, 'observer-tap', 'on');
    await second.start();
    await untilSource(dashboard, 'election-probe', 'on');
  });
  return dashboard;
}

async function wiped(
  report: SuiteReport,
  dashboards: Dashboards,
  servers: readonly RunningServer[],
): Promise<void> {
  await each(report, dashboards, 'takes restarts and new epochs for no loss', expectSameTree);
  await Promise.all(servers.map((server) => server.kill()));
  for (const { dataDir } of servers) rmSync(join(dataDir, 'version-2'), { recursive: true });
  const starts = servers.map((server) => server.start());
  await Promise.race(starts);
  const servedMs = Date.now();
  await each(report, dashboards, 'notices the loss of all data', async (dashboard) => {
    // Without the zxid of `srvr`, the session would be replaced only after 60 s.
    const { standing, client } = await dashboard.until(
      'the lost tree',
      (view) => 'otherTree' in view.standing,
      45_000,
    );
    const { sinceMs, expectedZxid, foundZxid } = standing.otherTree!;
    report.note(
      `wipe noticed ${sinceMs - servedMs} ms after a server served: ${expectedZxid} to ${foundZxid}`,
    );
    ok(BigInt(foundZxid) < BigInt(expectedZxid));
    same(client.state, 'connected');
    ok((await dashboard.get<GuardView>('/api/guard')).doubt !== undefined);
    ok((await dashboard.notices()).some(({ facts }) => facts.what === 'treeLost'));
    const read = await dashboard.get('/api/tree/node', { path: '/catalog' }).then(JSON.stringify, String);
    ok(read.includes('NONODE'), read);
  });
  await Promise.all(starts);
}
