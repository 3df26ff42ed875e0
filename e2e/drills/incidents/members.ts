import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePort, run } from '../../harness/index.ts';
import type { Drill, Staged } from '../drill.ts';
import type { Scene } from '../scene.ts';
import { openShop, startWithShop } from '../shop.ts';

const STORE_PASSWORD = 'drill-only';

async function serveExpiredCertificate(scene: Scene): Promise<Staged> {
  // Apache loads its stores for each connection. With PKCS12 and the JDK's trust store, a busy machine falls behind.
  const store = join(scene.dir, 'server.jks');
  const pem = join(scene.dir, 'server.pem');
  const create = '-genkeypair -keyalg EC -dname CN=zk -ext san=ip:127.0.0.1 -startdate -40d -validity 30';
  for (const args of [
    [...create.split(' '), '-keypass', STORE_PASSWORD],
    ['-exportcert', '-rfc', '-file', pem],
  ]) {
    const entry = ['-keystore', store, '-storetype', 'JKS', '-storepass', STORE_PASSWORD, '-alias', 'zk'];
    const { code, stdout } = await run('keytool', [...entry, ...args]);
    if (code !== 0) throw new Error(`keytool failed: ${stdout}`);
  }
  const port = await freePort();
  scene.configure({
    secureClientPort: `${port}`,
    secureClientPortAddress: '127.0.0.1',
    serverCnxnFactory: 'org.apache.zookeeper.server.NettyServerCnxnFactory',
    'ssl.clientAuth': 'none',
    'ssl.keyStore.location': store,
    'ssl.keyStore.password': STORE_PASSWORD,
    'ssl.trustStore.location': pem,
  });
  await scene.start();
  const address = `127.0.0.1:${port}`;
  const file = join(scene.dir, 'connect.yaml');
  writeFileSync(file, `name: drill\nconnect: ${address}\ntls:\n  ca: server.pem\n`);
  return { subjects: [address], connection: ['--connect-config', file] };
}

/** Incidents of the members' processes and settings. */
export const memberDrills: readonly Drill[] = [
  {
    name: 'no-quorum',
    cause: 'All members run, but each listens for its peers on another address than the one that they dial.',
    rule: 'peer-unreachable',
    says: ['cannot connect to peers'],
    consequences: ['no-leader', 'not-serving', 'no-session'],
    needsLog: true,
    members: 3,
    async stage(scene) {
      for (const { id, config } of scene.members)
        for (const peer of scene.members)
          if (peer.id !== id) config[`server.${peer.id}`] = peer.peerAddress(`127.0.0.${10 + peer.id}`);
      await scene.start(scene.members, (member) => member.status());
      return { subjects: scene.addresses };
    },
  },
  {
    name: 'slow-member',
    cause: 'One follower freezes for 3 s in every 8, as in long garbage collections.',
    rule: 'member-pauses',
    says: ['was paused', 'is pausing'],
    consequences: ['member-silent', 'lag', 'outstanding', 'slow-requests'],
    members: 3,
    async stage(scene) {
      await startWithShop(scene);
      const { server, address } = await scene.follower();
      scene.every(5_000, async () => {
        server.pause();
        await scene.wait(3_000);
        server.resume();
      });
      return { subjects: [address] };
    },
  },
  {
    name: 'three-standalones',
    cause: 'The server list is missing from zoo.cfg, so each server runs alone with its own tree.',
    rule: 'not-one-ensemble',
    says: ['standalone'],
    // Only one server has the parents of the workers' znodes.
    consequences: ['failing-client', 'failed-writes'],
    members: 3,
    async stage(scene) {
      for (const { config } of scene.members)
        for (const { id } of scene.members) delete config[`server.${id}`];
      await startWithShop(scene);
      return { subjects: [] };
    },
  },
  {
    name: 'config-drift',
    cause: "One member's zoo.cfg differs: tickTime, maxClientCnxns, and a fourth server that does not exist.",
    rule: 'config-drift',
    says: ['tickTime'],
    consequences: ['member-set-up', 'even-voters', 'member-silent', 'peer-unreachable'],
    members: 3,
    async stage(scene) {
      const { config, address } = scene.member(1);
      const absent = `127.0.0.1:${await freePort()}:${await freePort()}`;
      Object.assign(config, { tickTime: '3000', maxClientCnxns: '20', 'server.4': absent });
      // It needs three votes of four, so it cannot join a leader that the other two have elected without it.
      await scene.start([scene.member(1)], (member) => member.status());
      await scene.start(
        scene.members.slice(1),
        async (member) => (await member.mode()) && scene.member(1).mode(),
      );
      await openShop(scene);
      return { subjects: [address] };
    },
  },
  {
    name: 'expired-cert',
    cause: 'The certificate of the TLS port ended 10 days ago.',
    rule: 'certificate',
    says: ['has expired'],
    consequences: ['member-silent', 'no-leader', 'no-session'],
    members: 1,
    stage: serveExpiredCertificate,
  },
  {
    name: 'mixed-versions',
    cause: 'An upgrade was left unfinished: one member still runs 3.6.4, which gets no fixes.',
    rule: 'bad-version',
    says: ['3.6.4'],
    consequences: ['config-drift'],
    members: 3,
    async stage(scene) {
      scene.member(1).kind = 'apache-3.6.4';
      await startWithShop(scene);
      return { subjects: [scene.member(1).address] };
    },
  },
];
