import assert from 'node:assert/strict';
import { once } from 'node:events';
import { copyFileSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import {
  type ClientState,
  type KerberosCredentials,
  type KerberosFaultCode,
  ZooKeeper,
} from '@vivarium/client';
import {
  type Finished,
  installApacheVersion,
  NEWEST_APACHE,
  NEWEST_KIND,
  type RunningServer,
  run,
  startServer,
  vivariumCommand,
} from '../../harness/index.ts';
import { until } from '../../harness/until.ts';
import { Kdc, krb5ConfOf, REALM } from '../kdc.ts';
import type { Suite } from '../report.ts';
import { dashboardsOf, PATH, SECRET, type Setting, SHORT_LIFE_S } from './kerberos-dashboards.ts';

const PATIENCE_MS = 120_000;

/** Logs in at Apache's server with tickets of a real KDC: through the library, `vivarium cli` and the dashboard. */
export const kerberosSuite: Suite = {
  name: 'kerberos',
  tag: 'release',
  async run(report) {
    await installApacheVersion(NEWEST_APACHE);
    const short = `+requires_preauth -maxlife "${SHORT_LIFE_S} seconds"`;
    const kdc = await Kdc.start({
      'zookeeper/localhost': '',
      'zookeeper/other': '',
      hbase: '+requires_preauth',
      'hbase/library': short,
      'hbase/dashboard': short,
      kafka: '+requires_preauth',
      rotated: '+requires_preauth',
    });
    const clients: ZooKeeper[] = [];
    let server: RunningServer | undefined;
    try {
      server = await startApache(kdc);
      const { address } = server;
      const open = (kerberos: KerberosCredentials): ZooKeeper => {
        const options = { kerberos: { krb5Conf: kdc.krb5Conf, ...kerberos }, requestDeadlineMs: PATIENCE_MS };
        clients.push(new ZooKeeper(address, options));
        return clients.at(-1) as ZooKeeper;
      };
      const acl = [{ perms: 31, scheme: 'sasl', id: 'hbase' }];
      await open({ keytab: kdc.keytab('hbase') }).createNode(PATH, SECRET, { acl });
      const setting = { report, kdc, server, fastClock: await fastClock() };
      await Promise.all([
        logins(setting, open),
        faults(setting, open),
        silentKdc(setting, open),
        terminal(setting),
      ]);
      await dashboardsOf(setting, (restart) => expiry(setting, open, restart));
    } finally {
      await Promise.all(clients.map((client) => client.close()));
      await server?.kill();
      kdc.stop();
    }
  },
};

type Open = (kerberos: KerberosCredentials) => ZooKeeper;

function startApache(kdc: Kdc): Promise<RunningServer> {
  const jaas = kdc.path('jaas.conf');
  writeFileSync(
    jaas,
    `Server { com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true
      keyTab="${kdc.keytab('zookeeper/localhost')}" principal="zookeeper/localhost@${REALM}"; };\n`,
  );
  const properties = [
    `java.security.auth.login.config=${jaas}`,
    `java.security.krb5.conf=${kdc.krb5Conf}`,
    'zookeeper.kerberos.removeHostFromPrincipal=true',
    'zookeeper.kerberos.removeRealmFromPrincipal=true',
  ];
  return startServer({
    kind: NEWEST_KIND,
    config: {
      'authProvider.sasl': 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider',
      maxClientCnxns: '0',
    },
    env: { JAVA_TOOL_OPTIONS: properties.map((each) => `-D${each}`).join(' ') },
  });
}

/** Returns the environment of a process whose clock is 20 minutes ahead. */
async function fastClock(): Promise<Record<string, string>> {
  const { stdout } = await run('faketime', ['-m', '-f', '+0', 'printenv', 'LD_PRELOAD']);
  return {
    LD_PRELOAD: stdout.trim(),
    FAKETIME: '+20m',
    FAKETIME_DONT_FAKE_MONOTONIC: '1',
    FAKETIME_FORCE_MONOTONIC_FIX: '0',
  };
}

async function reads(client: ZooKeeper): Promise<void> {
  const { data } = await client.getData(PATH);
  assert.equal(new TextDecoder().decode(data ?? undefined), SECRET);
}

/** Resolves with the first state of the client that has a Kerberos fault. A running KDC may be late, which is none. */
function faultOf(
  client: ZooKeeper,
  { isKdcSilent = false } = {},
): Promise<readonly [ClientState['name'], KerberosFaultCode]> {
  return new Promise((resolve, reject) => {
    const late = () => reject(new Error(`no fault: ${JSON.stringify(client.state)}`));
    setTimeout(late, PATIENCE_MS).unref();
    client.subscribe((state) => {
      if (!('kerberos' in state) || state.kerberos === undefined) return;
      if (isKdcSilent || state.kerberos.code !== 'no-kdc') resolve([state.name, state.kerberos.code]);
    });
    client.connect().catch(() => undefined);
  });
}

async function logins({ report, kdc }: Setting, open: Open): Promise<void> {
  const keytab = kdc.keytab('hbase');
  const ways: Record<string, KerberosCredentials> = {
    'a ticket cache': { ticketCache: await kdc.kinit('hbase', 'library.cache') },
    'a keytab and a principal': { keytab, principal: `hbase@${REALM}` },
    'a keytab while the cache is empty': { keytab, ticketCache: kdc.path('empty.cache') },
    'a service principal': { keytab, servicePrincipal: `zookeeper/_HOST@${REALM}` },
  };
  for (const [what, kerberos] of Object.entries(ways))
    await report.check(`the library logs in with ${what}`, () => reads(open(kerberos)));
  await report.check('another identity in the same process may not read', () =>
    assert.rejects(reads(open({ keytab: kdc.keytab('kafka') })), { codeName: 'NOAUTH' }),
  );
}

async function faults({ report, kdc }: Setting, open: Open): Promise<void> {
  const keytab = kdc.keytab('hbase');
  await kdc.admin('cpw -randkey rotated');
  const mistakes: readonly (readonly [string, KerberosCredentials, KerberosFaultCode])[] = [
    ['a principal that the keytab lacks', { keytab, principal: 'kafka' }, 'keytab'],
    ['an outdated keytab', { keytab: kdc.keytab('rotated') }, 'keytab'],
    ['a file that is no keytab', { keytab: kdc.krb5Conf }, 'keytab'],
    [
      'the ticket of somebody else',
      { ticketCache: await kdc.kinit('kafka', 'kafka.cache'), principal: 'hbase' },
      'no-ticket',
    ],
    ['an unknown service', { keytab, serviceName: 'zk' }, 'unknown-service'],
    ['an unknown service without a host', { keytab, servicePrincipal: 'zk' }, 'unknown-service'],
    ['an address as the host of the service', { keytab, canonicalizeHostname: false }, 'unknown-service'],
    [
      'the principal of another server',
      { keytab, principal: 'hbase', servicePrincipal: 'zookeeper/other' },
      'ticket-refused',
    ],
  ];
  for (const [what, kerberos, code] of mistakes)
    await report.check(`the library names ${what}`, async () =>
      assert.deepEqual(await faultOf(open(kerberos)), ['auth-failed', code]),
    );
  await report.check('the library names a principal that was deleted', async () => {
    await kdc.admin('delprinc -force rotated');
    const client = open({ keytab: kdc.keytab('rotated') });
    assert.deepEqual(await faultOf(client), ['auth-failed', 'unknown-principal']);
  });
}

function silentKdc({ report, kdc }: Setting, open: Open): Promise<void> {
  return report.check('the library works on while a KDC is silent, and logs in when it is back', async () => {
    const silent = createServer((socket) => socket.on('error', () => undefined).resume()).listen(
      0,
      '127.0.0.1',
    );
    try {
      await once(silent, 'listening');
      const krb5Conf = kdc.path('silent.conf');
      writeFileSync(krb5Conf, krb5ConfOf((silent.address() as AddressInfo).port));
      const client = open({ keytab: kdc.keytab('hbase'), krb5Conf });
      const fault = faultOf(client, { isKdcSilent: true });
      // On a busy machine, the other login can outlast one attempt to reach the KDC.
      const readsDuringAttempt = async (): Promise<boolean> => {
        const [socket] = await once(silent, 'connection');
        await reads(open({ keytab: kdc.keytab('hbase') }));
        return socket.readyState === 'open';
      };
      await until('a login while the other waits for its KDC', readsDuringAttempt, PATIENCE_MS);
      assert.deepEqual(await fault, ['connecting', 'no-kdc']);
      copyFileSync(kdc.krb5Conf, krb5Conf);
      await reads(client);
    } finally {
      silent.close();
    }
  });
}

async function terminal({ report, kdc, server, fastClock }: Setting): Promise<void> {
  const cli = (flags: readonly string[], env: Record<string, string> = {}): Promise<Finished> => {
    const args = [...vivariumCommand.args, 'cli', '-server', server.address, ...flags, 'get', PATH];
    return run(vivariumCommand.file, args, { env: { ...kdc.env, ...env } });
  };
  const says = (what: string, ran: Promise<Finished>, code: number, text: RegExp) =>
    report.check(`vivarium cli ${what}`, async () => {
      const finished = await ran;
      assert.match(finished.stdout + finished.stderr, text);
      assert.equal(finished.code, code);
    });
  const keytab = ['--keytab', kdc.keytab('hbase')];
  const cache = { KRB5CCNAME: await kdc.kinit('hbase', 'cli.cache') };
  const clock = /clocks of this machine and the KDC differ/;
  await says('names a clock that is off', cli(['--kerberos'], { ...cache, ...fastClock }), 1, clock);
  await says('logs in with the default cache', cli(['--kerberos'], cache), 0, RegExp(SECRET));
  await says(
    'names the clock with a cached service ticket',
    cli(['--kerberos'], { ...cache, ...fastClock }),
    1,
    clock,
  );
  await says('logs in with a keytab', cli(keytab), 0, RegExp(SECRET));
  await says('names a missing ticket', cli(['--kerberos']), 1, /no valid ticket.*Run kinit/);
  await says('names a wrong principal', cli([...keytab, '--principal', 'hbsae']), 1, /no valid key.*hbsae@/);
  const property = { CLIENT_JVMFLAGS: '-Dzookeeper.sasl.client.username=zk' };
  await says("follows Apache's properties", cli(keytab, property), 1, /zk\/localhost@\S+ not found/);
}

/** Lets the tickets of two clients expire, and restarts the server, so that both have to log in again. */
function expiry({ report, kdc }: Setting, open: Open, restart: () => Promise<void>): Promise<void> {
  return report.check('the library keeps its sessions after the first tickets have expired', async () => {
    const byKeytab = open({ keytab: kdc.keytab('hbase/library') });
    const byCache = open({ ticketCache: await kdc.kinit('hbase', 'expiring.cache') });
    await Promise.all([reads(byKeytab), reads(byCache)]);
    const fault = faultOf(byCache);
    await kdc.kinit('hbase', 'expiring.cache', '1s');
    const before = kdc.ticketsOf('hbase/library');
    await restart();
    await reads(byKeytab);
    assert.ok(kdc.ticketsOf('hbase/library') > before);
    assert.deepEqual(await fault, ['disconnected', 'no-ticket']);
    await kdc.kinit('hbase', 'expiring.cache');
    await byCache.connect();
    await reads(byCache);
  });
}
