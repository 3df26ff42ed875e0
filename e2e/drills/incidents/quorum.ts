import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Drill } from '../drill.ts';
import { CULPRIT, openShop, startWithShop } from '../shop.ts';
import {
  listenForPeersAt,
  makeObserver,
  OF_MEMBER_OUT,
  OF_OUTAGE,
  relaysToLeader,
  seedBlobs,
  startWithFollower,
} from './faults.ts';

/** Rules that see clients whose members keep dropping them. */
const OF_DROPPED_CLIENTS = [
  'silent-session',
  'session-expired',
  'reconnect-loop',
  'refused-clients',
  'stale-owner',
];

/** Incidents between the members: of elections, and of joining the leader. */
export const quorumDrills: readonly Drill[] = [
  {
    name: 'two-quorums',
    cause: 'Growing from three to five went wrong: 1 and 2 have the old list, and each side has a leader.',
    rule: 'two-leaders',
    says: ['claim to be the leader', 'two leaders', '2 leaders', 'split'],
    consequences: [
      'member-set-up',
      'config-drift',
      'data-differs',
      'data-lost',
      'lag',
      'no-session',
      ...OF_DROPPED_CLIENTS,
    ],
    members: 5,
    async stage(scene) {
      const third = scene.member(3);
      const old = scene.members.slice(0, 3);
      const lines = { ...third.config };
      for (const { config } of old) for (const id of [4, 5]) delete config[`server.${id}`];
      await scene.start(old.slice(0, 2));
      await scene.start([third]);
      scene.clientMembers = old;
      await openShop(scene);
      await third.kill();
      Object.assign(third.config, lines);
      await scene.start(scene.members.slice(2));
      const client = scene.client(120, { members: [scene.member(4)] });
      scene.every(1_000, () => client.set('/shop/config', `${Date.now()}`));
      return { subjects: [] };
    },
  },
  {
    name: 'init-limit',
    cause:
      'Member 1 was replaced and never joins: its snapshot takes 20 s to arrive, and initLimit allows 10 s.',
    rule: 'join-loop',
    says: ['initLimit'],
    consequences: OF_MEMBER_OUT,
    members: 3,
    secondsMin: 45,
    async stage(scene) {
      scene.configure({ initLimit: '5' });
      seedBlobs(scene, 2_000);
      const relays = await relaysToLeader(scene, scene.member(1));
      const member = await startWithFollower(scene);
      await member.kill();
      member.wipe();
      for (const relay of relays) relay.bytesPerSecond = 1_000_000;
      await scene.start([member], () => member.status());
      await scene.wait(12_000);
      return { subjects: [member.address] };
    },
  },
  {
    name: 'deaf-member',
    cause: 'Member 3 listens for peers at 127.0.1.1, where its own name points. The next election will fail.',
    rule: 'next-election',
    says: ['election port'],
    members: 3,
    async stage(scene) {
      const member = scene.member(3);
      await listenForPeersAt(scene, member, '127.0.1.1');
      await scene.start(scene.members.slice(0, 2));
      await scene.start([member]);
      await openShop(scene);
      return { subjects: [member.address] };
    },
  },
  {
    name: 'unknown-host',
    cause: 'No member can resolve the names of the others, so there is no quorum.',
    rule: 'peer-unreachable',
    says: ['UnknownHost', 'resolve'],
    advises: ['DNS'],
    consequences: OF_OUTAGE,
    needsLog: true,
    members: 3,
    async stage(scene) {
      // With an empty hosts file Java knows no name, and asks no name server.
      const hosts = join(scene.dir, 'hosts');
      writeFileSync(hosts, '');
      for (const { id, config, jvmFlags } of scene.members) {
        jvmFlags.push(`-Djdk.net.hosts.file=${hosts}`);
        for (const peer of scene.members)
          if (peer.id !== id) config[`server.${peer.id}`] = peer.peerAddress(`zk-${peer.id}.zk.invalid`);
      }
      await scene.start(scene.members, (member) => member.status());
      return { subjects: scene.addresses };
    },
  },
  {
    name: 'maxbuffer-differs',
    cause:
      'jute.maxbuffer was raised on members 2 and 3 only; since a write of 3 MB, member 1 cannot follow.',
    rule: 'oversized-transaction',
    says: ['jute.maxbuffer'],
    consequences: [...OF_MEMBER_OUT, 'large-znode', 'config-drift'],
    needsLog: true,
    members: 3,
    async stage(scene) {
      for (const { jvmFlags } of scene.members.slice(1)) jvmFlags.push('-Djute.maxbuffer=8388608');
      const { address } = await startWithFollower(scene);
      const client = scene.client(CULPRIT, { members: [scene.member(3)] });
      await client.create('/models', 'x'.repeat(3_000_000));
      scene.every(5_000, () => client.ping());
      await scene.wait(3_000);
      return { subjects: [address] };
    },
  },
  {
    name: 'flapping-leader',
    cause: 'Whoever leads freezes for 7 s, longer than syncLimit (4 s), so there is an election every 17 s.',
    rule: 'member-pauses',
    says: ['was paused', 'is pausing', 'syncLimit'],
    alsoNamedBy: ['leader-changes', 'repeated-elections'],
    consequences: [
      ...OF_OUTAGE,
      ...OF_DROPPED_CLIENTS,
      'lag',
      'outstanding',
      'slow-requests',
      { rule: 'log-warnings', says: 'pause' },
      // A freeze can begin inside an fsync.
      { rule: 'log-warnings', says: 'slow fsync' },
    ],
    members: 3,
    secondsMin: 75,
    async stage(scene) {
      scene.configure({ syncLimit: '2' });
      await startWithShop(scene);
      scene.every(0, async () => {
        await scene.wait(10_000);
        const { server } = await scene.leader();
        server.pause();
        await scene.wait(7_000);
        server.resume();
      });
      return { subjects: [] };
    },
  },
  {
    name: 'two-voters',
    cause: 'Of three members one is an observer, so the loss of either voter stops the ensemble.',
    rule: 'even-voters',
    says: ['voters'],
    members: 3,
    async stage(scene) {
      makeObserver(scene, scene.member(3));
      await startWithShop(scene);
      return { subjects: [] };
    },
  },
];
