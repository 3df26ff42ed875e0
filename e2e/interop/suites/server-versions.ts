import { ok } from 'node:assert/strict';
import { setTimeout as delay } from 'node:timers/promises';
import { ZooKeeper } from '@vivarium/client';
import { APACHE_VERSIONS, NEWEST_APACHE, NEWEST_KIND } from '../../harness/apache-versions.ts';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import {
  type Ensemble,
  installApacheVersion,
  type RunningServer,
  startEnsemble,
} from '../../harness/index.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import type { Suite, SuiteReport } from '../report.ts';
import { bulk, edit, listsSessions, plannedImport } from './dashboard-edits.ts';

const IDLE_MS = 30_000;
/** Most connections that an idle dashboard may open during `IDLE_MS`: twelve per minute. */
const NEW_CONNECTIONS_MAX = (12 * IDLE_MS) / 60_000;

/** One line in 5 s. */
const LINES_MAX = 12;
const COUNTED_MINUTES = 2;
/** Time for the commands that follow the start of the dashboard, or the opening of a page. */
const SETTLE_MS = 40_000;

/** Connects the dashboard to a three-member ensemble of each minor version of Apache ZooKeeper. */
export const serverVersionsSuite: Suite = {
  name: 'server versions',
  tag: 'release',
  timeoutMinutes: 30,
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
  await installApacheVersion(NEWEST_APACHE);
  const kind = NEWEST_KIND;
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
    const added = await loggedWithin(ensemble, COUNTED_MINUTES * 60_000);
    const lines = added.map((text) => (text.split('\n').length - 1) / COUNTED_MINUTES);
    const words = added[0]?.match(/(?<=Processing )\w+(?= command)/g) ?? [];
    report.note(`${state}: ${lines} lines of log a minute; the first member got ${words.join(' ')}`);
    ok(Math.max(...lines) <= LINES_MAX, `${state}: too many lines`);
    // Without a command of the health rules, the count would prove nothing.
    ok(
      words.some((word) => word !== 'srvr' && word !== 'mntr'),
      `${state}: no command of the health rules`,
    );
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
  } finally {
    await other.close();
    await vivarium.discard();
    await ensemble.end();
  }
}

/** Returns what each member logs from now on, for `ms`. */
async function loggedWithin({ members }: Ensemble, ms: number): Promise<string[]> {
  const before = members.map(({ server }) => server.logs().length);
  await delay(ms);
  return members.map(({ server }, at) => server.logs().slice(before[at]));
}

async function idle(report: SuiteReport, version: string, ensemble: Ensemble): Promise<void> {
  await delay(SETTLE_MS);
  const added = await loggedWithin(ensemble, IDLE_MS);
  const opened = ensemble.members.map(({ server }, at) => clientPortsIn(added[at]!, server));
  report.note(`Apache ${version}, ${IDLE_MS / 1_000} s idle: ${opened} new connections`);
  ok(Math.max(...opened) <= NEW_CONNECTIONS_MAX, `${opened} new connections`);
}

/** Counts the connections in a part of a server's log. Each distinct source port counts once. */
function clientPortsIn(log: string, server: RunningServer): number {
  const ports = log.matchAll(/\/127\.0\.0\.1:(\d+)/g);
  return new Set([...ports].map((match) => match[1]).filter((port) => Number(port) !== server.port)).size;
}
