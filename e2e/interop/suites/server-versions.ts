import { setTimeout as delay } from 'node:timers/promises';
import { ZooKeeper } from '@vivarium/client';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import {
  type Ensemble,
  installApacheVersion,
  type RunningServer,
  startEnsemble,
} from '../../harness/index.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import type { Suite, SuiteReport } from '../report.ts';
import { bulk, creation, edit, listsSessions, plannedImport } from './dashboard-edits.ts';
import { killLeader } from './killed-leader.ts';

/** The latest patch release of each minor version of Apache ZooKeeper on Maven Central. */
export const APACHE_VERSIONS = ['3.4.14', '3.5.10', '3.6.4', '3.7.2', '3.8.6', '3.9.6'] as const;

const IDLE_MS = 30_000;
/** Most connections that an idle dashboard may open during `IDLE_MS`: twelve per minute. */
const NEW_CONNECTIONS_MAX = (12 * IDLE_MS) / 60_000;
/**
 * Maximum number of idle periods to measure. The check passes if any period stays within `NEW_CONNECTIONS_MAX`, because
 * a busy machine can cause extra reconnects in the other periods.
 */
const PERIODS_MAX = 5;

/** One line in 5 s. */
const LINES_MAX = 12;
/** Time for the commands that follow the start of the dashboard, or the opening of a page. */
const SETTLE_MS = 40_000;

/** Connects the dashboard to a three-member ensemble of each minor version of Apache ZooKeeper. */
export const serverVersionsSuite: Suite = {
  name: 'server versions',
  async run(report) {
    const quiet = report.check(
      `with all commands allowed, at most ${LINES_MAX} lines of log a minute, with and without an open Overview`,
      () => withFullWhitelist(report),
    );
    for (const version of APACHE_VERSIONS) {
      await report.check(`Apache ${version} starts`, async () => {
        await installApacheVersion(version);
        await withVersion(report, version);
      });
    }
    await quiet;
  },
};

async function withFullWhitelist(report: SuiteReport): Promise<void> {
  await installApacheVersion('3.9.6');
  const kind = 'apache-3.9.6';
  const config = { '4lw.commands.whitelist': '*' };
  const ensemble = await startEnsemble({
    members: [kind, kind, kind],
    tickTimeMs: 2_000,
    label: 'quiet',
    config,
  });
  const vivarium = await Vivarium.start('--connect', ensemble.address);
  const count = async (state: string): Promise<void> => {
    await delay(SETTLE_MS);
    for (let period = 0; period < PERIODS_MAX; period += 1) {
      const before = ensemble.members.map(({ server }) => server.logs().length);
      await delay(60_000);
      const added = ensemble.members.map(({ server }, at) => server.logs().slice(before[at]));
      const lines = added.map((text) => text.split('\n').length - 1);
      const words = added[0]?.match(/(?<=Processing )\w+(?= command)/g) ?? [];
      report.note(`${state}, 60 s: ${lines} lines of log; the first member got ${words.join(' ')}`);
      // Without a command of the health rules, the count would prove nothing.
      if (Math.max(...lines) <= LINES_MAX && words.some((word) => word !== 'srvr' && word !== 'mntr')) return;
    }
    throw new Error(`${state}: too many lines, or no command of the health rules, in each period`);
  };
  try {
    await count('no page');
    await (await DashboardClient.enter(vivarium)).withOverview(() => count('Overview open'));
  } finally {
    await vivarium.discard();
    await ensemble.end();
  }
}

async function withVersion(report: SuiteReport, version: string): Promise<void> {
  const kind = `apache-${version}` as const;
  const ensemble = await startEnsemble({
    members: [kind, kind, kind],
    tickTimeMs: 1_000,
    label: 'versions',
    // This whitelist is Apache's default. ZooKeeper 3.4 does not know the key and answers all four-letter commands.
    config: { '4lw.commands.whitelist': 'srvr' },
  });
  const vivarium = await Vivarium.start('--connect', ensemble.address);
  const other = new ZooKeeper(ensemble.address);
  const check = (what: string, body: () => Promise<void>): Promise<void> =>
    report.check(`Apache ${version}: ${what}`, body);
  try {
    await other.connect();
    const dashboard = await DashboardClient.enter(vivarium);
    await check('modes are those of srvr', () => sameModes(dashboard, ensemble));
    await dashboard.until('a session', ({ client }) => client.state === 'connected');
    await check('browse, create, set, delete and undo', () => edit(dashboard, other));
    await check('copy, delete with its undo, export and import of a subtree', () => bulk(dashboard, other));
    await check('an import writes what its plan showed, and keeps a later write', () =>
      plannedImport(dashboard, other),
    );
    await check("another client's session is listed", () => listsSessions(dashboard));
    await check(
      `at most ${NEW_CONNECTIONS_MAX} new connections per member in ${IDLE_MS / 1_000} s of idling`,
      () => idle(report, version, ensemble),
    );
    await check('the failover page names the killed leader', () => killLeader(report, dashboard, ensemble));
    await check('modes are those of srvr after it', () => sameModes(dashboard, ensemble));
    await check('a node is written under the new leader', async () => {
      await dashboard.until('a session again', ({ client }) => client.state === 'connected');
      await dashboard.post('/api/tree/create', creation('/after', 'new leader'));
    });
  } finally {
    await other.close();
    await vivarium.discard();
    await ensemble.end();
  }
}

async function sameModes(dashboard: DashboardClient, ensemble: Ensemble): Promise<void> {
  const modes = await Promise.all(
    ensemble.members.map((member) => (member.server.pid === undefined ? undefined : member.untilServing())),
  );
  await dashboard.until('modes equal to those of srvr', ({ members }) =>
    ensemble.members.every(({ server }, at) => {
      const shown = members.find(({ address }) => address === server.address);
      const mode = modes[at];
      return mode === undefined ? shown?.state === 'down' : shown?.mode === mode && shown.state === 'up';
    }),
  );
}

async function idle(report: SuiteReport, version: string, ensemble: Ensemble): Promise<void> {
  // Wait until the dashboard has finished the work caused by its startup and by the earlier checks.
  await delay(3_000);
  const seen: number[][] = [];
  while (seen.length < PERIODS_MAX) {
    const before = ensemble.members.map(({ server }) => server.logs().length);
    await delay(IDLE_MS);
    const opened = ensemble.members.map(({ server }, at) => clientPortsIn(server, before[at] ?? 0));
    const lines = ensemble.members.map(
      ({ server }, at) => server.logs().slice(before[at]).split('\n').length - 1,
    );
    report.note(
      `Apache ${version}, ${IDLE_MS / 1_000} s idle: ${opened} new connections, ${lines} lines of log`,
    );
    if (opened.every((count) => count <= NEW_CONNECTIONS_MAX)) return;
    seen.push(opened);
  }
  throw new Error(`new connections in each period: ${seen.join('; ')}`);
}

/** Counts the connections that a server logged after log offset `from`. Each distinct source port counts once. */
function clientPortsIn(server: RunningServer, from: number): number {
  const ports = server
    .logs()
    .slice(from)
    .matchAll(/\/127\.0\.0\.1:(\d+)/g);
  return new Set([...ports].map((match) => match[1]).filter((port) => Number(port) !== server.port)).size;
}
