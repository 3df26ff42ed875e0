import { randomUUID } from 'node:crypto';
import { openToWorld } from '../../harness/raw-session.ts';
import type { Drill } from '../drill.ts';
import { EPHEMERAL, SEQUENTIAL } from '../drill-client.ts';
import { CULPRIT, numbered, openShop, startWithShop } from '../shop.ts';

/** Incidents whose cause is in the znodes. */
export const treeDrills: readonly Drill[] = [
  {
    name: 'many-children',
    cause: 'The names of 30,000 children exceed 1 MiB, so the client that lists them reconnects in a loop.',
    rule: 'large-znode',
    says: ['child names'],
    consequences: ['reconnect-loop', 'leaked-znodes'],
    async stage(scene) {
      const children = Object.fromEntries(numbered(30_000, () => [`/jobs/done/${randomUUID()}`, {}]));
      scene.seed({ '/jobs': {}, '/jobs/done': { created: 30_000 }, ...children });
      await startWithShop(scene);
      const client = scene.client(CULPRIT);
      scene.every(1_000, () => client.list('/jobs/done'));
      return { subjects: ['/jobs/done'] };
    },
  },
  {
    name: 'leaked-locks',
    cause: 'A client leaves an empty parent behind for each lock: 100,000 in 90 days, and 10 more a second.',
    rule: 'leaked-znodes',
    says: ['left over from locks'],
    consequences: ['large-znode', 'znodes'],
    async stage(scene) {
      let count = 100_000;
      const old = numbered(count, (at) => [`/orders/locks/${at}`, { created: 1, ageDays: 90 - at * 0.0009 }]);
      scene.seed({ '/orders': {}, '/orders/locks': { created: count }, ...Object.fromEntries(old) });
      await startWithShop(scene);
      const client = scene.client(CULPRIT);
      scene.every(100, async () => {
        const parent = await client.create(`/orders/locks/${count++}`);
        await client.delete(await client.create(`${parent}/lock-`, '', EPHEMERAL | SEQUENTIAL));
      });
      return { subjects: ['/orders/locks'] };
    },
  },
  {
    name: 'healthy-locks',
    cause:
      'Nothing is wrong: two services take locks all day, on 3,000 old parents that they use again and again.',
    rule: null,
    says: [],
    async stage(scene) {
      const parents = 3_000;
      const old = numbered(parents, (at) => [`/locks/account-${at}`, { created: 800_000, ageDays: 400 }]);
      scene.seed({ '/locks': { created: parents, ageDays: 400 }, ...Object.fromEntries(old) });
      await startWithShop(scene, 10, 2_000);
      let turn = 0;
      for (const host of [31, 32]) {
        const client = scene.client(host);
        scene.every(10, async () => {
          const parent = `/locks/account-${turn++ % parents}`;
          const mine = await client.create(`${parent}/_c_${randomUUID()}-lock-`, '', EPHEMERAL | SEQUENTIAL);
          await client.list(parent);
          await client.delete(mine);
        });
      }
      return { subjects: [] };
    },
  },
  {
    name: 'zxid-rollover',
    cause: "The zxid's 32-bit counter has 100,000 writes left, about 40 minutes; then an election is forced.",
    rule: 'zxid-rollover',
    says: ['zxid counter'],
    members: 3,
    async stage(scene) {
      // A snapshot cannot stage this, because each new leader counts from 0.
      for (const { kind, jvmFlags } of scene.members) {
        if (kind === 'vivarium') throw new Error("only Apache's leader can start at a chosen zxid");
        jvmFlags.push(`-Dzookeeper.testingonly.initialZxid=${2 ** 32 - 100_000}`);
      }
      await startWithShop(scene, 10, 250);
      return { subjects: [] };
    },
  },
  {
    name: 'counter-overflow',
    cause:
      'The sequence of a lock and the version of a counter are 5,000 below 2^31, and rise twice a second.',
    rule: 'counter-overflow',
    says: ['running out'],
    async stage(scene) {
      const near = 2 ** 31 - 5_000;
      scene.seed({ '/tasks': {}, '/tasks/lock': { created: near }, '/tasks/counter': { version: near } });
      await startWithShop(scene);
      const client = scene.client(31);
      scene.every(500, async () => {
        await client.delete(await client.create('/tasks/lock/lock-', '', EPHEMERAL | SEQUENTIAL));
        await client.set('/tasks/counter', '1');
      });
      return { subjects: ['/tasks/lock', '/tasks/counter'] };
    },
  },
  {
    name: 'diverged',
    cause:
      'One follower has another value in a znode than the other members, at the same zxid and znode count.',
    rule: 'data-differs',
    says: ['differ'],
    consequences: [{ rule: 'log-warnings', says: 'digest mismatch' }],
    needsHash: true,
    members: 3,
    async stage(scene) {
      for (const member of scene.members)
        scene.seed({ '/routing': {}, '/routing/primary': { data: member.id === 1 ? 'db-a' : 'db-b' } }, [
          member,
        ]);
      // Start member 1 before there is a leader; a member that joins later may be sent the leader's tree.
      await scene.start([scene.member(1), scene.member(2)]);
      await scene.start([scene.member(3)]);
      await openShop(scene, 10, 500);
      return { subjects: [scene.member(1).address] };
    },
  },
  {
    name: 'open-acls',
    cause: 'Anybody who reaches the port may change or delete every znode.',
    rule: 'open-acls',
    says: ['world:anyone'],
    async stage(scene) {
      scene.acl = openToWorld;
      await startWithShop(scene);
      return { subjects: ['/'] };
    },
  },
];
