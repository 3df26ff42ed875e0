import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../../harness/index.ts';
import type { Drill } from '../drill.ts';
import type { Scene } from '../scene.ts';
import { openShop } from '../shop.ts';
import { listenForPeersAt, OF_MEMBER_OUT, OF_OUTAGE } from './faults.ts';

const STORE_PASSWORD = 'drill-only';

async function useCertificateOfAnotherHost(scene: Scene): Promise<void> {
  const store = join(scene.dir, 'quorum.p12');
  const pem = join(scene.dir, 'quorum.pem');
  for (const args of [
    '-genkeypair -keyalg EC -alias zk -dname CN=zk -ext san=dns:zk.invalid'.split(' '),
    ['-exportcert', '-alias', 'zk', '-file', pem],
    ['-importcert', '-noprompt', '-alias', 'trusted', '-file', pem],
  ]) {
    const { code, stdout } = await run('keytool', [
      '-keystore',
      store,
      '-storepass',
      STORE_PASSWORD,
      ...args,
    ]);
    if (code !== 0) throw new Error(`keytool failed: ${stdout}`);
  }
  scene.configure({ sslQuorum: 'true' });
  for (const kind of ['keyStore', 'trustStore'])
    scene.configure({
      [`ssl.quorum.${kind}.location`]: store,
      [`ssl.quorum.${kind}.password`]: STORE_PASSWORD,
    });
}

/** Incidents of ensembles that are being set up or changed. */
export const joiningDrills: readonly Drill[] = [
  {
    name: 'same-myid',
    cause: 'All members have the myid 1, which is the default of the container image.',
    rule: 'member-identity',
    says: ['myid'],
    consequences: [...OF_OUTAGE, 'member-fault'],
    needsLog: true,
    members: 3,
    async stage(scene) {
      for (const { dir } of scene.members) writeFileSync(join(dir, 'data', 'myid'), '1');
      await scene.start([scene.member(1)], (member) => member.status());
      await scene.wait(2_000);
      await scene.start(scene.members.slice(1), (member) => !member.isRunning);
      return { subjects: scene.addresses };
    },
  },
  {
    name: 'not-listed',
    cause: 'Member 3 cannot start: its own line is missing from its server list.',
    rule: 'last-error',
    says: ['no server.N line'],
    consequences: OF_MEMBER_OUT,
    needsLog: true,
    members: 3,
    async stage(scene) {
      const member = scene.member(3);
      delete member.config['server.3'];
      await scene.start(scene.members.slice(0, 2));
      await scene.failToStart(member);
      scene.clientMembers = scene.members.slice(0, 2);
      await openShop(scene);
      return { subjects: [member.address] };
    },
  },
  {
    name: 'quorum-certificate',
    cause: 'The certificate for TLS between the members does not name their hosts, so there is no quorum.',
    rule: 'last-error',
    says: ['TLS between members'],
    consequences: OF_OUTAGE,
    needsLog: true,
    members: 3,
    async stage(scene) {
      await useCertificateOfAnotherHost(scene);
      await scene.start(scene.members, (member) => member.status());
      return { subjects: scene.addresses };
    },
  },
  {
    name: 'quorum-port',
    cause: 'Member 3 wins an election, but cannot open its quorum port: the address is not its own.',
    rule: 'next-election',
    alsoNamedBy: ['member-fault'],
    says: ['quorum port', 'does not belong to its machine'],
    consequences: OF_OUTAGE,
    needsLog: true,
    members: 3,
    async stage(scene) {
      const member = scene.member(3);
      await listenForPeersAt(scene, member, '127.0.0.1');
      // Binding to an address for documentation fails at once, and sends nothing.
      member.env[`LISTEN_${member.ports.quorum}`] = '192.0.2.1';
      await scene.start([member], () => member.status());
      await scene.start(scene.members.slice(0, 2), (each) => each.status());
      return { subjects: [member.address] };
    },
  },
  {
    name: 'leader-cannot-commit',
    cause:
      'A fourth member of 3.6.1 was added by rolling restarts. It leads, but commits nothing (ZOOKEEPER-3829).',
    rule: 'stalled-writes',
    says: ['commit'],
    consequences: [
      'outstanding',
      'slow-requests',
      'no-session',
      'bad-version',
      'silent-session',
      'session-expired',
      'stale-owner',
      'refused-clients',
      'host-connections',
    ],
    members: 4,
    secondsMin: 30,
    async stage(scene) {
      const old = scene.members.slice(0, 3);
      for (const member of scene.members) member.kind = 'apache-3.6.1';
      for (const { config } of old) delete config['server.4'];
      scene.clientMembers = old;
      await scene.start(old.slice(1));
      await scene.start([scene.member(1)]);
      await openShop(scene);
      const added = scene.member(4);
      await scene.start([added]);
      for (const member of old) {
        await member.kill();
        member.config['server.4'] = added.peerAddress();
        await scene.start([member]);
      }
      return { subjects: [] };
    },
  },
];
