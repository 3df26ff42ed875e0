import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { expect } from '@playwright/test';
import { ZooKeeper } from '@vivarium/client';
import type { ConnectionView, EnsembleView, SessionList } from '@vivarium/contract';
import { isAnswering, isOut } from '@vivarium/timeline';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import {
  type Ensemble,
  freePort,
  freshDirectory,
  installAdminServer,
  installApacheVersion,
  NEWEST_APACHE,
  NEWEST_KIND,
  run,
  startEnsemble,
  vivariumCommand,
} from '../../harness/index.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import { makeCertificates } from '../certificates.ts';
import type { Suite, SuiteReport } from '../report.ts';
import { SshTunnel } from '../ssh-tunnel.ts';
import { addEnsemble } from './connection-checks.ts';
import { edit } from './dashboard-edits.ts';

const KIND = NEWEST_KIND;
const PATIENCE_MS = 120_000;

const MODULE = 'org.apache.zookeeper.server.auth.DigestLoginModule required';
const JAAS = `Server { ${MODULE} user_app="s3cret"; };
Client { ${MODULE} username="app" password="s3cret"; };
`;

/** Preloaded into the dashboard: records every outgoing connection, and every name that it resolves. */
const RECORDER = `
const net = require('node:net');
const dns = require('node:dns');
const record = (line) => require('node:fs').appendFileSync(__dirname + '/dialled', line + '\\n');
const { connect } = net.Socket.prototype;
net.Socket.prototype.connect = function (...args) {
  const [first] = args.flat();
  if (typeof first === 'number' || first.port) record('port ' + (first.port ?? first));
  return connect.apply(this, args);
};
for (const api of [dns, dns.promises]) {
  const { lookup } = api;
  api.lookup = (name, ...rest) => (net.isIP(name) || record('name ' + name), lookup(name, ...rest));
}
require('node:module').syncBuiltinESMExports();
`;

/** The dashboard and `vivarium cli` reach three Apache members through a real `ssh -D`. */
export const socksProxySuite: Suite = {
  name: 'ssh -D',
  tag: 'release',
  async run(report) {
    const [folder] = await Promise.all([
      makeCertificates(),
      installApacheVersion(NEWEST_APACHE),
      installAdminServer(),
    ]);
    writeFileSync(join(folder, 'jaas.conf'), JAAS);
    const adminPort = await freePort();
    const tunnel = await SshTunnel.start();
    let ensemble: Ensemble | undefined;
    try {
      ensemble = await startEnsemble({
        members: [KIND, KIND, KIND],
        label: 'socks',
        jvmFlags: `-Djava.security.auth.login.config=${folder}/jaas.conf`,
        config: {
          'authProvider.sasl': 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider',
          'fips-mode': 'false',
          '4lw.commands.whitelist': 'srvr,conf,mntr',
          serverCnxnFactory: 'org.apache.zookeeper.server.NettyServerCnxnFactory',
          'client.portUnification': 'true',
          'ssl.clientAuth': 'none',
          'ssl.keyStore.location': `${folder}/server.pem`,
          'ssl.trustStore.location': `${folder}/ca.crt`,
          'ssl.trustStore.type': 'PEM',
        },
        configOf: (sid) => ({
          'admin.enableServer': String(sid === 3),
          'admin.serverAddress': '127.0.0.1',
          'admin.serverPort': String(adminPort),
        }),
      });
      await tunnel.open();
      await throughTunnel(report, { folder, adminPort, tunnel, ensemble });
    } finally {
      await Promise.all([tunnel.end(), ensemble?.end()]);
    }
  },
};

interface Stage {
  readonly folder: string;
  readonly adminPort: number;
  readonly tunnel: SshTunnel;
  readonly ensemble: Ensemble;
}

const isLed = ({ client, standing, members }: EnsembleView): boolean =>
  client.state === 'connected' && standing.verdict.kind === 'led' && members.every(isAnswering);

async function throughTunnel(report: SuiteReport, stage: Stage): Promise<void> {
  const { folder, adminPort, tunnel, ensemble } = stage;
  const proxy = `socks5://127.0.0.1:${tunnel.port}`;
  const connect = ensemble.address.replaceAll('127.0.0.1', 'localhost');
  const file = join(folder, 'tunnel.yaml');
  writeFileSync(file, `name: far\nconnect: ${connect}\nproxy: ${proxy}\ntls: { ca: ca.crt }\n`);
  writeFileSync(join(folder, 'recorder.cjs'), RECORDER);
  const args = ['--connect-config', file, '--probe', '--tap', '--admin-port', String(adminPort)];
  const env = { NODE_OPTIONS: `--require ${join(folder, 'recorder.cjs')}` };
  const vivarium = await Vivarium.on(0, freshDirectory('socks-dashboard'), args, env);
  // Only member 3 has an AdminServer to list this session.
  const other = new ZooKeeper(ensemble.member(3).server.address);
  try {
    const dashboard = await DashboardClient.enter(vivarium);
    await report.check('modes, browsing and editing, over TLS', async () => {
      const { members } = await dashboard.until('a leader', isLed);
      const modes = await Promise.all(ensemble.voters.map((member) => member.untilServing()));
      assert.deepEqual(
        members.map(({ mode }) => mode),
        modes,
      );
      await edit(dashboard, other);
    });
    await report.check('probe and tap', () => untilObserved(dashboard));
    await report.check('the AdminServer answers for a blocked four-letter command', async () => {
      await expect(async () => {
        const { sessions, blind } = await dashboard.get<SessionList>('/api/sessions');
        assert(
          sessions.some(({ member, address }) => member === 3 && address !== null),
          JSON.stringify(blind),
        );
      }).toPass({ timeout: PATIENCE_MS });
    });
    await report.check("vivarium cli with Kafka's properties and a JAAS file", async () => {
      const kafka = join(folder, 'server.properties');
      const tls = `zookeeper.ssl.client.enable=true\nzookeeper.ssl.truststore.location=${folder}/ca.crt`;
      writeFileSync(kafka, `zookeeper.connect=${connect}\n${tls}\nzookeeper.set.acl=true\n`);
      const words = ['cli', '--connect-config', kafka, '--proxy', proxy, 'whoami'];
      const { stdout, stderr } = await run(vivariumCommand.file, [...vivariumCommand.args, ...words], {
        env: { CLIENT_JVMFLAGS: `-Djava.security.auth.login.config=${folder}/jaas.conf` },
      });
      assert.match(stdout, /sasl: app/, stderr);
      assert.match(stderr, /line 4: zookeeper.set.acl is not used/);
    });
    // On a busy machine, the leader can have paused for seconds by now, which rightly gets a record.
    const pauses = (await dashboard.view()).failovers.filter(({ cause }) => cause.kind === 'silent');
    await report.check('a closed tunnel is reported as that, and no member as down', async () => {
      await tunnel.close();
      const { members } = await dashboard.until(
        'the cause',
        ({ client, standing, members }) =>
          client.problem?.kind === 'proxyDown' &&
          standing.verdict.kind === 'unknown' &&
          !members.some(isAnswering),
      );
      assert.deepEqual(members.map(isOut), [false, false, false]);
    });
    await report.check('everything recovers with the tunnel, and no election is invented', async () => {
      await tunnel.open();
      await dashboard.until('a leader', isLed);
      await untilObserved(dashboard);
      assert.deepEqual((await dashboard.view()).failovers, pauses);
    });
    await report.check('a member that ends is not reachable, and the proxy is not blamed', async () => {
      await ensemble.voters[0]?.server.kill();
      const { members, standing } = await dashboard.until(
        'a member that the proxy cannot reach, beside two that serve',
        ({ members: [ended, ...others] }) =>
          ended?.reason?.code === 'notForwarded' && others.every(({ reason }) => reason === null),
      );
      assert.deepEqual(members.map(isAnswering), [false, true, true]);
      assert.notEqual(standing.verdict.kind, 'unknown');
    });
    await report.check('a connection that is made on the page uses the proxy and TLS', async () => {
      const { hosts, name } = await addEnsemble(dashboard, {
        servers: `localhost:${ensemble.voters[2]?.server.port}`,
        title: '',
        tag: null,
        login: null,
        tls: { ca: readFileSync(join(folder, 'ca.crt'), 'utf8'), own: '' },
        options: { adminPort, proxy: `socks5://127.0.0.1:${tunnel.port}` },
      });
      assert.ok(name !== null && hosts[0]?.steps.some(({ step }) => step === 'tls'), JSON.stringify(hosts));
      await dashboard.at(name).until('a session', ({ client }) => client.state === 'connected');
    });
    await report.check('nothing bypasses the proxy, and no name is resolved here', async () => {
      const dialled = new Set(readFileSync(join(folder, 'dialled'), 'utf8').trim().split('\n'));
      assert.deepEqual([...dialled], [`port ${tunnel.port}`]);
    });
    await report.check('an ensemble that is added with pasted files logs in by SASL', async () => {
      const servers = `ZK_HOST="${ensemble.voters[2]?.server.address}"\n${JAAS}`;
      const body = { servers, title: 'pasted', tag: null, login: null, tls: null, options: { adminPort: 0 } };
      const { hosts } = await addEnsemble(dashboard, body);
      assert.match(hosts[0]?.steps.find(({ step }) => step === 'login')?.text ?? '', /sasl:app/);
    });
  } finally {
    await Promise.all([vivarium.discard(), other.close()]);
  }
}

/** Waits until the tap streams, and the probe has an answer of every member. */
async function untilObserved(dashboard: DashboardClient): Promise<void> {
  const deadline = performance.now() + PATIENCE_MS;
  for (;;) {
    const { replica, dataSources } = await dashboard.get<ConnectionView>('/api/connections');
    const probed = dataSources.find(({ name }) => name === 'election-probe')?.members ?? [];
    if (replica?.streaming === true && probed.filter(({ state }) => state === 'on').length === 3) return;
    assert(performance.now() < deadline, JSON.stringify(dataSources));
    await delay(100);
  }
}
