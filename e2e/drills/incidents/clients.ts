import type { Drill, Staged } from '../drill.ts';
import { type DrillClient, EPHEMERAL } from '../drill-client.ts';
import type { Scene } from '../scene.ts';
import { CULPRIT, numbered, startWithShop } from '../shop.ts';

/** Returns a path that takes 500 bytes in a transaction. With 40 parents, no list of children is large. */
const provider = (at: number): string => `/registry/service-${at % 40}/${at}-`.padEnd(496, 'x');

async function hoard(scene: Scene, ephemerals: number): Promise<DrillClient> {
  await startWithShop(scene);
  const client = scene.client(CULPRIT, { timeoutMs: 40_000 });
  await client.createAll(['/registry', ...numbered(40, (at) => `/registry/service-${at}`)]);
  await client.createAll(numbered(ephemerals, provider), EPHEMERAL);
  return client;
}

async function storm(scene: Scene, work: (client: DrillClient) => Promise<void>): Promise<Staged> {
  await startWithShop(scene, 20, 2_000);
  const client = scene.client(CULPRIT);
  await client.create('/flags');
  await client.create('/flags/all', 'x'.repeat(2_000));
  scene.every(100, () => work(client));
  return { subjects: [client.address] };
}

/** Incidents that one client causes. */
export const clientDrills: readonly Drill[] = [
  {
    name: 'paused-client',
    cause:
      'One client stalls for 25 s, again and again, so its session of 18 s expires and it loses its role.',
    rule: 'session-expired',
    says: ['expired'],
    consequences: ['silent-session'],
    async stage(scene) {
      await startWithShop(scene);
      const client = scene.client(CULPRIT, { timeoutMs: 18_000 });
      await client.create('/billing');
      scene.every(25_000, async () => {
        await client.create('/billing/leader', client.address, EPHEMERAL);
        for (let pings = 0; pings < 3; pings += 1) {
          await scene.wait(2_000);
          await client.ping();
        }
      });
      return { subjects: [client.address] };
    },
  },
  {
    name: 'big-write',
    cause: 'A client retries a write of 1.2 MB, above jute.maxbuffer, and loses its connection each time.',
    rule: 'oversized-request',
    says: ['jute.maxbuffer'],
    consequences: ['reconnect-loop'],
    needsLog: true,
    async stage(scene) {
      await startWithShop(scene);
      const client = scene.client(CULPRIT);
      await client.createAll(['/reports', '/reports/state']);
      scene.every(1_000, () => client.set('/reports/state', 'x'.repeat(1_200_000)));
      return { subjects: [client.address] };
    },
  },
  {
    name: 'ephemeral-heavy',
    cause: 'One session owns 1.0 MB of ephemeral paths and adds more; its end will be a single transaction.',
    rule: 'heavy-session',
    says: ['ephemeral znodes'],
    async stage(scene) {
      let count = 2_000;
      const client = await hoard(scene, count);
      scene.every(1_000, () => client.create(provider(count++), '', EPHEMERAL));
      return { subjects: [client.address] };
    },
  },
  {
    name: 'ephemeral-fall',
    cause: 'A session with 2.3 MB of ephemeral paths ends; no member can read that transaction.',
    rule: 'oversized-transaction',
    says: ['jute.maxbuffer'],
    consequences: [
      ...['heavy-session', 'cannot-load', 'no-leader', 'leader-changes', 'member-silent', 'peer-unreachable'],
      'repeated-elections',
      'join-loop',
      ...[
        'session-expired',
        'silent-session',
        'stale-owner',
        'reconnect-loop',
        'lag',
        'not-serving',
        'no-session',
      ],
    ],
    needsLog: true,
    members: 3,
    async stage(scene) {
      const client = await hoard(scene, 4_600);
      let isClosed = false;
      scene.every(5_000, async () => isClosed || client.ping());
      const strike = (): Promise<unknown> => {
        isClosed = true;
        // The member drops the connection instead of replying.
        return client.closeSession().catch(() => undefined);
      };
      return { subjects: [], strike };
    },
  },
  {
    name: 'connection-leak',
    cause: 'One host never closes its clients; it has reached maxClientCnxns, and further ones are refused.',
    rule: 'host-connections',
    says: ['maxClientCnxns'],
    consequences: [{ rule: 'log-warnings', says: 'too many connections' }],
    async stage(scene) {
      await startWithShop(scene);
      for (let at = 0; at < 62; at += 1) {
        const client = scene.client(CULPRIT, { members: [scene.member(1)] });
        // Connect one at a time: connections that arrive together slip past Apache's limit.
        await client.ping().catch(() => undefined);
        scene.every(10_000, () => client.ping());
      }
      return { subjects: [`127.0.0.${CULPRIT}`] };
    },
  },
  {
    name: 'stale-owner',
    cause:
      'A restarted process gets NodeExists: its old session, with a timeout of 10 minutes, owns the znode.',
    rule: 'stale-owner',
    says: ['has not expired'],
    consequences: ['silent-session', 'failed-writes'],
    async stage(scene) {
      const timeoutMs = 600_000;
      const path = '/payments/ids/1';
      scene.configure({ maxSessionTimeout: `${timeoutMs}` });
      await startWithShop(scene);
      const crashed = scene.client(CULPRIT, { timeoutMs });
      await crashed.createAll(['/payments', '/payments/ids']);
      await crashed.create(path, '', EPHEMERAL);
      crashed.drop();
      const restarted = scene.client(CULPRIT, { timeoutMs });
      scene.every(1_000, () => restarted.create(path, '', EPHEMERAL));
      return { subjects: [path] };
    },
  },
  {
    name: 'read-storm',
    cause: 'One client among 20 quiet ones reads a znode about 1,000 times a second.',
    rule: 'read-storm',
    says: ['flood of reads'],
    stage: (scene) => storm(scene, (client) => client.get('/flags/all', 110)),
  },
  {
    name: 'failed-writes',
    cause: 'One client among 20 quiet ones retries a write with a wrong version about 200 times a second.',
    rule: 'failed-writes',
    says: ['writes that fail'],
    stage: (scene) => storm(scene, (client) => client.set('/flags/all', 'y', { version: 7, times: 22 })),
  },
];
