import { appendFileSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import { freePort, freshDirectory, writeConfig } from '../../harness/index.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import type { Suite } from '../report.ts';
import { tryLaunchers, tryMaintenance, tryMoveFromApache } from './documented-members.ts';
import {
  example,
  expect,
  expectChildren,
  inlineExample,
  localised,
  replace,
  shell,
  untilPrinted,
  vivarium,
  withClient,
} from './documented-shell.ts';
import { trySchema, tryServe } from './documented-team.ts';

const CONNECTED_TRIES = 300;
const CONNECTED_PAUSE_MS = 200;

/** Runs the examples exactly as the manual shows them, replacing only paths, ports and tokens. */
export const documentedExamplesSuite: Suite = {
  name: 'documented examples',
  tag: 'release',
  async run(report) {
    await report.check('vivarium up starts an ensemble, and connects to a running one', tryUp);
    await report.check('the HTTP API by curl', tryHttpApi);
    await report.check('a tree in YAML is imported', tryImport);
    await report.check('back up, restore, restart', tryBackup);
    await report.check('metrics, and snapshot, restore and its undo by the AdminServer', tryAdminServer);
    await report.check('a TLS port, its certificates and a client', tryTls);
    await report.check('a server starts in the background, and in the foreground with a flag', tryLaunchers);
    await report.check("Vivarium continues with the data of Apache's server", tryMoveFromApache);
    await report.check('vivarium schema writes a JSON Schema', trySchema);
    await report.check('vivarium serve accepts a token until it is removed', tryServe);
    await tryMaintenance(report);
  },
};

/**
 * Retries a request that fails with CONNECTIONLOSS. The dashboard may not be connected to ZooKeeper yet, or may lose
 * its connection on a busy machine.
 */
async function onceConnected(...request: Parameters<typeof shell>): Promise<string> {
  for (let tries = 1; ; tries += 1) {
    const answer = await shell(...request);
    if (!answer.includes('CONNECTIONLOSS') || tries === CONNECTED_TRIES) return answer;
    await delay(CONNECTED_PAUSE_MS);
  }
}

async function tryUp(): Promise<void> {
  const [starting = '', connecting = ''] = example('guide/running.md', 'vivarium up --connect').split('\n');
  const flagsOf = (line: string) => line.replace(/ +#.*/, '').split(' ').slice(2);
  const first = await Vivarium.up(...flagsOf(starting));
  let second: Vivarium | undefined;
  try {
    const here = { 'zk1:2181,zk2:2181,zk3:2181': first.members.join(',') };
    second = await Vivarium.up(...flagsOf(localised(connecting, here)));
    const dashboard = await DashboardClient.enter(second);
    const children = async () => JSON.stringify(await dashboard.get('/api/tree/children', { path: '/' }));
    await untilPrinted(children, '"name":"demo"');
  } finally {
    await second?.discard();
    await first.discard();
  }
}

async function tryHttpApi(): Promise<void> {
  const server = await Vivarium.start();
  try {
    const cwd = freshDirectory('http-api');
    const token = new URL(server.url).searchParams.get('token') as string;
    const here = { 'http://127.0.0.1:8080': server.origin, TOKEN: token };
    const [enter = '', list = ''] = example('reference/http-api.md', 'enter?token').split('\n');
    await shell(cwd, enter, here);
    expect(await onceConnected(cwd, list, here), '"name":"zookeeper"');
    const creation = example('reference/http-api.md', '/tree/create');
    expect(await onceConnected(cwd, creation, here), '"path":"/hello"');
    expect(await shell(cwd, example('reference/metrics.md', '/metrics'), here), '# TYPE ');
    const client = await server.client();
    const { data } = await client.getData('/hello');
    await client.close();
    expect(String(Buffer.from(data ?? [])), 'hi');
  } finally {
    await server.discard();
  }
}

async function tryImport(): Promise<void> {
  const server = await Vivarium.start();
  try {
    const dashboard = await DashboardClient.enter(server);
    await dashboard.until('a session', ({ client }) => client.state === 'connected');
    const { upload } = await dashboard.post<{ readonly upload: string }>(
      '/api/transfer/upload',
      example('guide/import.md', 'data of /shop/db itself'),
      'application/x-ndjson',
    );
    const plan = await dashboard.job('/api/transfer/import-plan', { upload, target: '/' });
    await dashboard.job('/api/transfer/import', {
      plan: plan.id,
      overwrite: false,
      guard: { reviewed: true },
    });
    const client = await server.client();
    const [node, port] = [await client.getData('/shop/db'), await client.getData('/shop/db/port')];
    await client.close();
    expect(String(Buffer.from(node.data ?? [])), 'data of /shop/db itself');
    expect(String(Buffer.from(port.data ?? [])), '5432');
  } finally {
    await server.discard();
  }
}

async function tryBackup(): Promise<void> {
  const cwd = freshDirectory('backup');
  const { configPath, port, dataDir } = await writeConfig(cwd);
  const here = { '/etc/zookeeper/conf/zoo.cfg': configPath, '/var/lib/zookeeper': dataDir };
  const start = 'zkServer.sh start /etc/zookeeper/conf/zoo.cfg';
  try {
    await shell(cwd, start, here);
    await withClient(port, (client) => client.create('/kept', null));
    await shell(cwd, example('guide/zkserver.md', 'tar -czf'), here);
    await withClient(port, (client) => client.create('/after-the-backup', null));
    await shell(cwd, inlineExample('guide/zkserver.md', 'zkServer.sh stop /'), here);
    await shell(cwd, example('guide/zkserver.md', 'tar -xzf'), here);
    await shell(cwd, start, here);
    await expectChildren(port, 'kept zookeeper');
    expect(await shell(cwd, example('guide/server.md', 'zkServer.sh restart'), here), 'Mode: standalone');
  } finally {
    await shell(cwd, 'zkServer.sh stop /etc/zookeeper/conf/zoo.cfg', here);
  }
}

async function tryAdminServer(): Promise<void> {
  const cwd = freshDirectory('admin-example');
  const [adminPort, metricsPort] = [await freePort(), await freePort()];
  const { configPath, port, dataDir } = await writeConfig(cwd, {
    'admin.enableServer': 'true',
    'admin.serverAddress': '127.0.0.1',
    'admin.serverPort': String(adminPort),
    'admin.snapshot.enabled': 'true',
    'admin.restore.enabled': 'true',
  });
  const here = {
    ':8080/': `:${adminPort}/`,
    ':7000/': `:${metricsPort}/`,
    'httpPort=7000': `httpPort=${metricsPort}`,
    '/etc/zookeeper/conf/zoo.cfg': configPath,
    '/var/lib/zookeeper': dataDir,
  };
  // Find each example in the manual by the address that it contains. If the manual changes a port, the lookup fails
  // instead of running the example with a port that was not replaced.
  const curl = (address: string) =>
    shell(cwd, example('guide/server.md', `http://127.0.0.1${address}`), here);
  appendFileSync(configPath, replace(example('guide/server.md', 'httpPort=7000'), here));
  try {
    await shell(cwd, 'zkServer.sh start /etc/zookeeper/conf/zoo.cfg', here);
    await withClient(port, (client) => client.create('/kept', null));
    expect(await curl(':7000/metrics'), '# TYPE znode_count');
    expect(await curl(':8080/commands/monitor'), '"znode_count"');
    expect(await curl(':8080/commands/snapshot'), 'last_zxid');
    await withClient(port, (client) => client.create('/later', null));
    await curl(':8080/commands/restore');
    await expectChildren(port, 'kept zookeeper');
    const replaced = readdirSync(join(dataDir, 'version-2')).find((name) =>
      name.startsWith('before-restore-'),
    );
    if (replaced === undefined) throw new Error('restore did not keep the replaced files');
    await shell(cwd, example('guide/server.md', 'before-restore-1a'), {
      ...here,
      'before-restore-1a': replaced,
    });
    await expectChildren(port, 'kept later zookeeper');
  } finally {
    await shell(cwd, 'zkServer.sh stop /etc/zookeeper/conf/zoo.cfg', here);
  }
}

async function tryTls(): Promise<void> {
  const cwd = freshDirectory('tls-example');
  const here = {
    '/etc/zookeeper/tls': cwd,
    '/etc/zookeeper/conf/zoo.cfg': join(cwd, 'zoo.cfg'),
    '/var/lib/zookeeper': join(cwd, 'data'),
    '2281': String(await freePort()),
    'npx --no -- vivarium': vivarium,
  };
  mkdirSync(join(cwd, 'data'));
  await shell(cwd, example('guide/server.md', 'openssl req'), here);
  const config = replace(example('guide/server.md', 'ssl.clientAuth=need'), here);
  writeFileSync(
    join(cwd, 'zoo.cfg'),
    `${config}secureClientPortAddress=127.0.0.1\nadmin.enableServer=false\n`,
  );
  writeFileSync(join(cwd, 'client.yaml'), replace(example('guide/server.md', 'name: secured'), here));
  try {
    await shell(cwd, 'zkServer.sh start /etc/zookeeper/conf/zoo.cfg', here);
    expect(await shell(cwd, example('guide/server.md', 'whoami'), here), 'x509: CN=client');
    const flags = example('guide/server.md', 'CLIENT_JVMFLAGS=');
    expect(
      await shell(cwd, `${flags}zkServer.sh status /etc/zookeeper/conf/zoo.cfg`, here),
      'Mode: standalone',
    );
  } finally {
    await shell(cwd, 'zkServer.sh stop /etc/zookeeper/conf/zoo.cfg', here);
  }
}
