import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { setTimeout as delay } from 'node:timers/promises';
import type { NodeView } from '@vivarium/contract';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import {
  freePort,
  freshDirectory,
  type RunningServer,
  run,
  spawnGroup,
  vivariumCommand,
} from '../../harness/index.ts';
import { startServe, terminate, Vivarium } from '../../harness/vivarium-up.ts';
import type { Kdc } from '../kdc.ts';
import type { SuiteReport } from '../report.ts';
import { expectProblem } from './connection-checks.ts';

/** A znode that only `sasl:hbase` may read, and its data. */
export const PATH = '/replication';
export const SECRET = 'only for hbase';
/** Lifetime of the tickets that have to expire during the suite. */
export const SHORT_LIFE_S = 6;

export interface Setting {
  readonly report: SuiteReport;
  readonly kdc: Kdc;
  readonly server: RunningServer;
  /** Environment of a process whose clock is off. */
  readonly fastClock: Readonly<Record<string, string>>;
}

/**
 * Tests `vivarium up` and `vivarium serve`. `meanwhile` runs while they are logged in; it calls `restart`, which stops
 * the server until the short tickets have expired.
 */
export async function dashboardsOf(
  setting: Setting,
  meanwhile: (restart: () => Promise<void>) => Promise<void>,
): Promise<void> {
  const { report, kdc, server, fastClock } = setting;
  const ends: (() => Promise<void>)[] = [];
  const up = async (flags: readonly string[], env = {}): Promise<DashboardClient> => {
    const args = ['--connect', server.address, ...flags];
    const vivarium = await Vivarium.on(0, freshDirectory('kerberos-up'), args, { ...kdc.env, ...env });
    ends.push(() => vivarium.stop());
    return DashboardClient.enter(vivarium);
  };
  try {
    const byKeytab = await up(['--keytab', kdc.keytab('hbase/dashboard')]);
    const ahead = await up(['--ticket-cache', await kdc.kinit('hbase', 'ahead.cache')], fastClock);
    const team = await serve(setting, ends);
    await report.check('vivarium up logs in with a keytab', () => reads(byKeytab));
    await report.check('the page names a clock that is off', () => expectProblem(ahead, 'kerberosClock'));
    await report.check('the terminal names a wrong principal', async () => {
      const flags = ['--connect', server.address, '--keytab', kdc.keytab('hbase'), '--principal', 'hbsae'];
      assert.match(await firstWarningOf(flags, kdc), /no valid key.*hbsae@/);
    });
    await report.check('the page names a wrong principal', () =>
      expectProblem(team.at('wrong'), 'kerberosKeytab'),
    );
    await report.check('the page names a missing ticket, and logs in after kinit', async () => {
      await expectProblem(team.at('cache'), 'kerberosNoTicket');
      await kdc.kinit('hbase', 'serve.cache');
      await reads(team.at('cache'));
    });
    await report.check('vivarium serve has one identity for each ensemble', async () => {
      await reads(team.at('hbase'));
      await assert.rejects(reads(team.at('kafka')), /NOAUTH/);
    });
    let before = Number.POSITIVE_INFINITY;
    await meanwhile(async () => {
      await server.kill();
      await byKeytab.until('no session', ({ client }) => client.state !== 'connected');
      // Wait while the server is down, because each further session of the dashboard may fetch a fresh ticket.
      await delay((SHORT_LIFE_S + 1) * 1_000);
      before = kdc.ticketsOf('hbase/dashboard');
      await server.start();
    });
    await report.check('vivarium up logs in again after its first ticket has expired', async () => {
      await reads(byKeytab);
      assert.ok(kdc.ticketsOf('hbase/dashboard') > before);
    });
  } finally {
    await Promise.all(ends.map((end) => end()));
  }
}

/** Starts `vivarium up`, and returns the first warning that it prints within a minute. */
async function firstWarningOf(flags: readonly string[], kdc: Kdc): Promise<string> {
  const own = ['--port', '0', '--admin-port', '0', '--data', freshDirectory('kerberos-up')];
  const child = spawnGroup(vivariumCommand.file, [...vivariumCommand.args, 'up', ...own, ...flags], {
    env: { ...process.env, ...kdc.env },
    stdio: ['ignore', 'pipe', 'inherit'],
    timeout: 60_000,
  });
  try {
    for await (const line of createInterface({ input: child.stdout! }))
      if (line.startsWith('Warning')) return line;
    return 'no warning';
  } finally {
    await terminate(child);
  }
}

/** Starts `vivarium serve` with the same server as four ensembles, each with another login. */
async function serve({ kdc, server }: Setting, ends: (() => Promise<void>)[]): Promise<DashboardClient> {
  const listen = `127.0.0.1:${await freePort()}`;
  const logins = {
    hbase: { keytab: 'hbase.keytab' },
    kafka: { keytab: 'kafka.keytab' },
    wrong: { keytab: 'hbase.keytab', principal: 'hbsae' },
    cache: { ticketCache: 'serve.cache' },
  };
  const config = {
    version: 1,
    server: { listen, dataDir: 'serve' },
    login: { local: true },
    access: [{ role: 'admin', to: ['token:test'], on: ['*'] }],
    ensembles: Object.entries(logins).map(([name, kerberos]) => ({
      name,
      connect: server.address,
      kerberos,
    })),
  };
  const file = kdc.path('vivarium.yaml');
  writeFileSync(file, JSON.stringify(config));
  const { stdout, stderr } = await run(vivariumCommand.file, [
    ...vivariumCommand.args,
    'token',
    'add',
    'test',
    '--config',
    file,
  ]);
  const token = /\S{30,}/.exec(stdout)?.[0];
  if (token === undefined) throw new Error(`no token: ${stdout}${stderr}`);
  const child = await startServe(file, kdc.env, config.ensembles.length);
  ends.push(() => terminate(child));
  return DashboardClient.withToken(`http://${listen}`, token);
}

async function reads(dashboard: DashboardClient): Promise<void> {
  await dashboard.until('a session', ({ client }) => client.state === 'connected');
  const { data } = await dashboard.get<NodeView>('/api/tree/node', { path: PATH });
  assert.equal(Buffer.from(data, 'base64').toString(), SECRET);
}
