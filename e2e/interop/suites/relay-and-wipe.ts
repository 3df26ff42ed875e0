import { ok, deepStrictEqual as same } from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { expect } from '@playwright/test';
import { ZooKeeper } from '@vivarium/client';
import type { ConnectionView, EnsembleView, GuardView } from '@vivarium/contract';
import { stopSafetyOf } from '@vivarium/timeline';
import { installApacheVersion } from '../../harness/apache-versions.ts';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import { type Ensemble, type RunningServer, startEnsemble, startServer } from '../../harness/index.ts';
import { type Relay, startRelay } from '../../harness/relay.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import type { Suite, SuiteReport } from '../report.ts';

const VERSION = '3.9.6';
const kind = `apache-${VERSION}` as const;
/** Longer than the poll interval, so that each dashboard polls at rest. */
const REST_MS = 7_000;
const WRITE_TRIES = 300;

/** Dashboards on load balancers and on the members themselves, over a killed leader and the loss of all data. */
export const relayAndWipeSuite: Suite = {
  name: 'relay and wipe',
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
      const ports = ensemble.members.map(({ server }) => server.port);
      const roundRobin = await startRelay((n) => ports[n % 3]!);
      const sticky = await startRelay(
        () => ensemble.members.findLast(({ server }) => server.pid)!.server.port,
      );
      const alone = await startServer({ kind });
      stops.push(roundRobin.close, sticky.close, () => alone.kill());
      await Promise.all([fill(ensemble.address), fill(alone.address)]);
      const dashboards = {
        'round robin': await open(roundRobin.address),
        sticky: await open(sticky.address),
        'all members': await open(ensemble.address),
      };
      const standalone = await open(alone.address);
      await Promise.all([atRest(report, dashboards, roundRobin), wiped(report, { standalone }, [alone])]);
      await leaderKilled(report, dashboards, ensemble);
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
type Relayed = Readonly<Record<'round robin' | 'sticky', DashboardClient>>;

async function fill(address: string): Promise<void> {
  const client = new ZooKeeper(address);
  await client.connect();
  await client.create('/catalog', '');
  await Promise.all(Array.from({ length: 200 }, (_, at) => client.create(`/catalog/${at}`, '')));
  await client.close();
}

/** Creates a znode through the dashboard, as soon as it has a session and has checked the tree. */
async function edit(dashboard: DashboardClient): Promise<void> {
  const body = { path: '/edit-', data: '', kind: 'persistent-sequential', guard: { reviewed: true } };
  for (let tries = 1; ; tries += 1) {
    try {
      await dashboard.post('/api/tree/create', body);
      return;
    } catch (error) {
      if (tries === WRITE_TRIES || !String(error).includes('CONNECTIONLOSS')) throw error;
      await delay(200);
    }
  }
}

const isShared = ({ members }: EnsembleView): boolean => members.some((member) => member.isShared);
const quorumOf = async (dashboard: DashboardClient): Promise<string | undefined> =>
  /^vivarium_quorum\S* (\d)$/m.exec(await dashboard.text('/metrics'))?.[1];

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

/** Checks what a dashboard may say of a serving ensemble that it sees only through a load balancer. */
async function expectShared(dashboard: DashboardClient): Promise<EnsembleView> {
  const view = await dashboard.until(
    'a shared address that serves',
    (now) =>
      isShared(now) &&
      now.members.some((member) => member.server === null) &&
      now.standing.verdict.kind === 'leaderUnseen' &&
      now.failovers.at(-1)?.state !== 'running',
  );
  const { members, standing } = view;
  const shared = members.find((member) => member.isShared)!;
  same([shared.connections, shared.received, shared.latencyMs, shared.uptimeMs], [null, null, null, null]);
  same(await quorumOf(dashboard), '1');
  const seen = { members, cuts: standing.cuts, leader: standing.leader, isLeaderUnseen: true };
  same(stopSafetyOf(seen, shared.id)?.outcome, 'unknown');
  same(standing.gapSinceMs, null);
  await edit(dashboard);
  return view;
}

async function atRest(report: SuiteReport, dashboards: Relayed, relay: Relay): Promise<void> {
  await each(report, dashboards, 'edits the tree', edit);
  await report.check('round robin: is noticed, polled calmly, and invents no failover', async () => {
    await expectShared(dashboards['round robin']);
    // A late answer speeds up the polls for a while, so one calm period is enough.
    await expect(async () => {
      const [before, sinceMs] = [relay.connections, performance.now()];
      await delay(REST_MS);
      const perSecond = (1_000 * (relay.connections - before)) / (performance.now() - sinceMs);
      report.note(`round robin at rest: ${perSecond.toFixed(2)} connections per second`);
      ok(perSecond < 2);
    }).toPass({ timeout: 10 * REST_MS });
    same((await expectShared(dashboards['round robin'])).failovers, []);
  });
  await report.check('sticky: looks like one server while it stays with it', async () => {
    const view = await dashboards.sticky.until('a mode', ({ members }) =>
      members.some(({ mode }) => mode !== null),
    );
    same(isShared(view), false);
  });
}

async function leaderKilled(report: SuiteReport, dashboards: Relayed, ensemble: Ensemble): Promise<void> {
  await (await ensemble.untilLed()).server.kill();
  const status = await (await ensemble.untilLed()).server.status();
  const epoch = Number(BigInt(/^Zxid: (\S+)/m.exec(status)![1]!) >> 32n);
  const relayed = { 'round robin': dashboards['round robin'], sticky: dashboards.sticky };
  await each(
    report,
    relayed,
    'records the killed leader once, with the epoch of the servers',
    async (dashboard) => {
      await dashboard.until('the new epoch', ({ standing }) => standing.epoch === epoch);
      await expectShared(dashboard);
      await delay(REST_MS);
      const { failovers } = await expectShared(dashboard);
      same(
        failovers.map(({ toEpoch }) => toEpoch),
        [epoch],
      );
    },
  );
}

async function oneMemberWiped(
  report: SuiteReport,
  dashboards: Dashboards,
  ensemble: Ensemble,
): Promise<void> {
  const dead = ensemble.members.find(({ server }) => server.pid === undefined)!;
  dead.wipe();
  await dead.server.start();
  await each(report, dashboards, 'takes one wiped member that syncs again for no loss', expectSameTree);
}

async function expectSameTree(dashboard: DashboardClient): Promise<void> {
  await edit(dashboard);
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

async function untilSource(dashboard: DashboardClient, means: string, state: string): Promise<void> {
  let found: unknown;
  for (let tries = 0; tries < 300; tries += 1) {
    const { means: sources } = await dashboard.get<ConnectionView>('/api/connections');
    found = sources;
    if (sources.some((source) => source.name === means && source.state === state)) return;
    await delay(200);
  }
  throw new Error(`${means} is not ${state}: ${JSON.stringify(found)}`);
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
