import { once } from 'node:events';
import { connect } from 'node:net';
import { int, text } from '../../harness/raw-session.ts';
import type { Drill } from '../drill.ts';
import { DrillClient, EPHEMERAL } from '../drill-client.ts';
import { CULPRIT, startWithShop } from '../shop.ts';

const HOST = `127.0.0.${CULPRIT}`;
/** An encoded ACL that gives all rights to the clients' user, but with another password. */
const OTHER_PASSWORD = Buffer.concat([int(1), int(31), text('digest'), text(`app:${'A'.repeat(27)}=`)]);

/** Incidents of clients that are refused or wasteful, but send little. */
export const lowRateDrills: readonly Drill[] = [
  {
    name: 'session-churn',
    cause: 'One host opens and closes a session for each read, 20 times a second or more.',
    rule: 'session-churn',
    consequences: [{ rule: 'failed-writes', says: 'not changing any znode' }],
    says: ['sessions'],
    members: 3,
    async stage(scene) {
      await startWithShop(scene);
      for (let at = 0; at < 4; at += 1) {
        const { ports } = scene.member(1 + (at % 3));
        scene.every(70, async () => {
          const client = new DrillClient(CULPRIT, [ports.client], scene.acl, 30_000);
          try {
            await client.get('/shop/config');
            await client.closeSession();
          } finally {
            client.drop();
          }
        });
      }
      return { subjects: [HOST] };
    },
  },
  {
    name: 'sessions-abandoned',
    cause: 'Every 3 s, one host opens a session and leaves it to expire.',
    rule: 'session-expired',
    says: ['expired'],
    advises: ['keep expiring'],
    needsLog: true,
    isAdviceWithoutLog: true,
    consequences: ['session-churn'],
    // The dashboard reads `mntr` every 24 s, and must see the counter rise three times.
    secondsMin: 100,
    async stage(scene) {
      await startWithShop(scene);
      scene.every(0, async () => {
        const client = scene.client(CULPRIT, { timeoutMs: 4_000 });
        await client.get('/shop/config');
        await scene.wait(1_500);
        await client.get('/shop/config');
        await scene.wait(1_500);
        client.drop();
      });
      return { subjects: [HOST] };
    },
  },
  {
    name: 'locked-out',
    cause: 'The password in the ACL of /billing was changed; all 10 requests a second of its client fail.',
    rule: 'failing-client',
    says: ['NoAuth', 'ACL', 'denied'],
    async stage(scene) {
      await startWithShop(scene);
      const admin = new DrillClient(31, [scene.member(1).ports.client], OTHER_PASSWORD, 30_000);
      await admin.create('/billing');
      await admin.closeSession();
      admin.drop();
      const client = scene.client(CULPRIT);
      scene.every(200, async () => {
        await client.get('/billing');
        await client.set('/billing', 'x');
      });
      return { subjects: [HOST] };
    },
  },
  {
    name: 'hard-quota',
    cause: 'A hard quota allows 5 znodes below /billing; its client tries to create one more every second.',
    rule: 'quota',
    says: ['rejected by a quota'],
    consequences: ['failing-client', 'repeated-warning'],
    async stage(scene) {
      scene.configure({ enforceQuota: 'true' });
      await startWithShop(scene);
      const client = scene.client(CULPRIT);
      const quota = '/zookeeper/quota/billing';
      await client.createAll(['/billing', quota]);
      await client.create(
        `${quota}/zookeeper_limits`,
        'count=-1,bytes=-1=;byteHardLimit=-1;countHardLimit=5',
      );
      await client.create(`${quota}/zookeeper_stats`, 'count=0,bytes=0');
      let invoice = 0;
      scene.every(1_000, () => client.create(`/billing/${invoice++}`));
      return { subjects: ['/billing'] };
    },
  },
  {
    name: 'capped-timeout',
    cause: 'A client asks for a timeout of 90 s and gets 16 s, so a pause of 25 s costs it its session.',
    rule: 'timeout-capped',
    says: ['maxSessionTimeout'],
    consequences: ['silent-session', 'session-expired'],
    // The dashboard sends `dump` every 15 s, and needs up to four pauses to hit one in its second half.
    secondsMin: 120,
    async stage(scene) {
      scene.configure({ maxSessionTimeout: '16000' });
      await scene.start();
      const client = scene.client(CULPRIT, { timeoutMs: 90_000 });
      scene.every(25_000, () => client.ping().catch(() => client.ping()));
      return { subjects: [] };
    },
  },
  {
    name: 'replaced-workers',
    cause: 'Nothing is wrong: a deployment kills six workers and starts six others.',
    rule: null,
    says: [],
    secondsMin: 30,
    async stage(scene) {
      await startWithShop(scene);
      const deployer = scene.client(40);
      await deployer.create('/workers');
      scene.every(2_000, () => deployer.ping());
      async function start(first: number): Promise<() => void> {
        const workers = [0, 1, 2, 3, 4, 5].map((at) => scene.client(first + at, { timeoutMs: 16_000 }));
        for (const each of workers) await each.create(`/workers/${each.address}`, '', EPHEMERAL);
        let running = workers;
        scene.every(2_000, () => Promise.all(running.map((each) => each.ping())));
        return () => {
          running = [];
          for (const each of workers) each.drop();
        };
      }
      const kill = await start(41);
      return { subjects: [], strike: () => start(51).then(kill) };
    },
  },
  {
    name: 'http-probe',
    cause:
      'A load balancer checks the client port with HTTP; the server takes "GET " for a length of 1.2 GB.',
    rule: 'log-warnings',
    says: ['wrong protocol', 'HTTP'],
    advises: ['HTTP'],
    needsLog: true,
    async stage(scene) {
      await startWithShop(scene);
      const { address, ports } = scene.member(1);
      scene.every(2_000, async () => {
        const socket = connect({ host: '127.0.0.1', port: ports.client, localAddress: HOST });
        socket.resume().write('GET /health HTTP/1.1\r\nHost: zk\r\n\r\n');
        await once(socket, 'close');
      });
      return { subjects: [address] };
    },
  },
];
