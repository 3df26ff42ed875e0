import { once } from 'node:events';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { fourLetterWord, freePort, run } from '../../harness/index.ts';
import type { Drill } from '../drill.ts';
import type { Scene } from '../scene.ts';
import { startWithShop } from '../shop.ts';
import { startWithFollower } from './faults.ts';

const STORE_PASSWORD = 'drill-only';
/** Time in which a warning of each second counts as recurring. */
const RECURS_MS = 12_000;

/** Starts a server with a TLS port beside its plain one. The stores hold only its own key. */
async function startWithTls(scene: Scene, stores: readonly string[]): Promise<number> {
  const store = join(scene.dir, 'server.p12');
  const create = '-genkeypair -alias zk -keyalg EC -dname CN=zk -ext san=ip:127.0.0.1 -validity 900'.split(
    ' ',
  );
  const { code, stdout } = await run('keytool', [
    '-keystore',
    store,
    '-storepass',
    STORE_PASSWORD,
    ...create,
  ]);
  if (code !== 0) throw new Error(`keytool failed: ${stdout}`);
  const port = await freePort();
  scene.configure({
    secureClientPort: `${port}`,
    secureClientPortAddress: '127.0.0.1',
    serverCnxnFactory: 'org.apache.zookeeper.server.NettyServerCnxnFactory',
    'ssl.clientAuth': 'none',
  });
  for (const kind of stores)
    scene.configure({ [`ssl.${kind}.location`]: store, [`ssl.${kind}.password`]: STORE_PASSWORD });
  await startWithShop(scene);
  return port;
}

/** Incidents in which all members serve. */
export const servingDrills: readonly Drill[] = [
  {
    name: 'killed-again',
    cause: 'Member 1 was killed and started four times, as by the memory limit of a container.',
    rule: 'restarts',
    says: ['started 5 times'],
    needsLog: true,
    members: 3,
    async stage(scene) {
      const member = await startWithFollower(scene);
      for (let kills = 0; kills < 4; kills += 1) {
        await scene.wait(2_000);
        await member.kill();
        await scene.start([member]);
      }
      return { subjects: [member.address] };
    },
  },
  {
    name: 'empty-trust-store',
    cause: 'The trust store holds no trusted certificate, so the TLS port closes every connection.',
    rule: 'repeated-warning',
    says: ['trust store'],
    needsLog: true,
    members: 1,
    async stage(scene) {
      const port = await startWithTls(scene, ['keyStore', 'trustStore']);
      scene.every(1_000, () => once(connect(port, '127.0.0.1'), 'close'));
      await scene.wait(RECURS_MS);
      return { subjects: scene.addresses };
    },
  },
  {
    name: 'plain-on-tls-port',
    cause: 'A client without TLS keeps connecting to the TLS port.',
    rule: 'server-refusals',
    consequences: [{ rule: 'log-warnings', says: 'failed TLS handshake' }],
    says: ['TLS handshakes are failing'],
    members: 1,
    async stage(scene) {
      const port = await startWithTls(scene, ['keyStore']);
      // Netty needs five bytes to see that they are no TLS record.
      scene.every(500, () => fourLetterWord(port, 'ruok\n', 1_000));
      await scene.wait(RECURS_MS);
      return { subjects: scene.addresses };
    },
  },
  {
    name: 'client-too-new',
    cause: 'A client creates container znodes on 3.4.14, which answers Unimplemented and disconnects it.',
    rule: 'repeated-warning',
    says: ['version does not support'],
    consequences: ['reconnect-loop'],
    needsLog: true,
    members: 1,
    async stage(scene) {
      scene.member(1).kind = 'apache-3.4.14';
      await startWithShop(scene);
      const client = scene.client(66);
      scene.every(1_000, () => client.createContainer('/dubbo').finally(() => client.drop()));
      await scene.wait(RECURS_MS);
      return { subjects: scene.addresses };
    },
  },
];
