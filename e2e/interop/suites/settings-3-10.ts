import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ZooKeeper, type ZooKeeperError } from '@vivarium/client';
import { fourLetterWord, freePort, prepareServer, type ServerKind } from '../../harness/index.ts';
import { makeCertificates } from '../certificates.ts';

const codeOf = (call: Promise<unknown>): Promise<string> =>
  call.then(
    () => 'OK',
    (error: ZooKeeperError) => error.codeName,
  );

/** Starts a member with the settings that Apache 3.10 has added, and adds what a client with TLS sees to `answers`. */
export async function settingsOf310(kind: ServerKind, answers: Map<string, string>): Promise<void> {
  const folder = await makeCertificates();
  const ports = [await freePort(), await freePort(), await freePort(), await freePort()];
  const [quorum, election, plain, secure] = ports;
  const server = await prepareServer({
    kind,
    config: {
      initLimit: '10',
      syncLimit: '5',
      standaloneEnabled: 'false',
      clientPort: `${plain}`,
      'server.1': `127.0.0.1:${quorum}:${election};127.0.0.1:${plain};127.0.0.1:${secure}`,
      serverCnxnFactory: 'org.apache.zookeeper.server.NettyServerCnxnFactory',
      'ssl.keyStore.location': join(folder, 'server.pem'),
      'ssl.trustStore.location': join(folder, 'other.crt'),
      'ssl.trustStore.type': 'PEM',
      'ssl.server.trustStore.location': join(folder, 'ca.crt'),
      'ssl.server.trustStore.type': 'PEM',
      extendedTypesEnabled: 'true',
      'multiRead.maxOps': '4',
      'multiRead.maxResponseBytes': '30',
    },
  });
  writeFileSync(join(server.dataDir, 'myid'), '1');
  const [ca, pem] = ['ca.crt', 'client.pem'].map((name) => readFileSync(join(folder, name)));
  const client = new ZooKeeper(`127.0.0.1:${secure}`, { tls: { ca, key: pem, cert: pem } });
  try {
    await server.start();
    const config = Buffer.from((await client.getConfig()).data ?? []).toString();
    const named = config.replace(/:(\d+)/g, (_, port) => `:PORT${ports.indexOf(Number(port))}`);
    answers.set('a server line with a secure port', named);
    answers.set('limits of multiRead', await exceedMultiRead(client));
    await sendOtherRequests(client);
    await client.close();
    const counters =
      (await fourLetterWord(server.port, 'mntr')).match(/^zk_(?:op_count|ttl_node)_.*/gm) ?? [];
    // The number of pings depends on time.
    answers.set(
      'op_count',
      counters
        .sort()
        .join('\n')
        .replace(/(ping|total)\t\d+/g, '$1'),
    );
  } finally {
    await client.close();
    await server.kill();
  }
}

async function exceedMultiRead(client: ZooKeeper): Promise<string> {
  await client.create('/ten', '0123456789');
  await client.create('/ten/0123456789');
  const results: string[] = [];
  for (const [type, path] of [
    ['getData', '/absent'],
    ['getData', '/ten'],
    ['getChildren', '/ten'],
  ] as const)
    for (const length of [2, 3, 4, 5]) {
      const ops = Array.from({ length }, () => ({ type, path }));
      results.push(`${length} times ${type} ${path}: ${await codeOf(client.multiRead(ops))}`);
    }
  return results.join('\n');
}

async function sendOtherRequests(client: ZooKeeper): Promise<void> {
  for (const path of ['/ten', '/absent/child']) {
    const calls = [
      client.create(path),
      client.setData(path, 'x'),
      client.getData(path),
      client.exists(path),
      client.getChildren(path),
      client.getAllChildrenNumber(path),
      client.sync(path),
      client.multi().create(`${path}/more`).commit(),
      client.delete(`${path}/more`),
      ...['kept', 'gone'].map((name) =>
        client.create(`${path}/${name}`, '', { mode: 'persistentWithTTL', ttlMs: 600_000 }),
      ),
      client.delete(`${path}/gone`),
      client.getEphemerals(),
      client.whoAmI(),
    ];
    await Promise.all(calls.map(codeOf));
  }
}
