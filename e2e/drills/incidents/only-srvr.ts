import { ZooKeeper } from '@vivarium/client';
import { freePort } from '../../harness/index.ts';
import { KafkaCluster } from '../../harness/kafka-cluster.ts';
import { startService } from '../deployment.ts';
import { type DoctorReport, describeFinding, isAlarm } from '../doctor.ts';
import type { Drill } from '../drill.ts';
import { EPHEMERAL, LOGIN } from '../drill-client.ts';
import type { Scene } from '../scene.ts';
import { CULPRIT, numbered, startWithShop } from '../shop.ts';

const REGISTRATION = '/shop/workers/billing';

/** Requires exactly one problem that needs action, not counting its symptoms. */
function oneAlarm({ findings }: DoctorReport): string[] {
  const causes = findings.filter((each) => isAlarm(each) && each.symptomOf === undefined);
  return causes.length === 1 ? [] : [`${causes.length} problems need action`, ...causes.map(describeFinding)];
}

/** Returns the fields of a healthy twin, about which these rules must not even give advice. */
function quiet(...rules: string[]): Pick<Drill, 'rule' | 'says' | 'problemsIn'> {
  const problemsIn = ({ findings }: DoctorReport): string[] =>
    findings.filter(({ rule }) => rules.includes(rule)).map(describeFinding);
  return { rule: null, says: [], problemsIn };
}

async function connect(scene: Scene): Promise<ZooKeeper> {
  const client = new ZooKeeper(scene.addresses.join());
  scene.atEnd(() => client.close());
  await client.connect();
  return client;
}

const DRILLS: readonly Drill[] = [
  {
    name: 'late-client',
    cause: 'A client keeps pausing beyond its timeout, and then tries to resume its session.',
    rule: 'session-expired',
    says: ['while the client was running', 'by a new session'],
    members: 3,
    needsLog: true,
    secondsMin: 90,
    problemsIn: oneAlarm,
    async stage(scene) {
      await startWithShop(scene, 2);
      const client = scene.client(CULPRIT, { timeoutMs: 6_000 });
      scene.every(9_000, () => client.create(REGISTRATION, '', EPHEMERAL));
      return { subjects: [client.address] };
    },
  },
  {
    name: 'changing-owner',
    cause: 'A registered client keeps losing its session, and opens another without asking for the old one.',
    rule: 'session-expired',
    says: ['by a new session'],
    secondsMin: 90,
    problemsIn: oneAlarm,
    async stage(scene) {
      await startWithShop(scene, 2);
      scene.every(10_000, () =>
        scene.client(CULPRIT, { timeoutMs: 6_000 }).create(REGISTRATION, '', EPHEMERAL),
      );
      return { subjects: [REGISTRATION] };
    },
  },
  {
    name: 'ordinary-owners',
    cause: 'Nothing is wrong: a service is deployed, and each run of a job takes the same lock.',
    ...quiet('session-expired'),
    secondsMin: 90,
    async stage(scene) {
      await startWithShop(scene, 2);
      scene.every(8_000, async () => {
        const job = scene.client(60);
        await job.create('/shop/report-lock', '', EPHEMERAL);
        await scene.wait(5_000);
        await job.closeSession();
      });
      return { subjects: [], strike: await startService(scene) };
    },
  },
  {
    name: 'own-host-limit',
    cause: 'A program on the host of Vivarium holds all 60 connections that this host may have.',
    rule: 'host-connections',
    alsoNamedBy: ['no-leader'],
    says: ['connection limit'],
    consequences: ['member-silent', 'log-warnings'],
    members: 1,
    problemsIn: (report) => [
      ...oneAlarm(report),
      ...report.unchecked.flatMap(({ reason }) => (reason.includes('killed') ? reason : [])),
    ],
    async stage(scene) {
      await startWithShop(scene, 2);
      for (const client of numbered(60, () => scene.client(1))) {
        await client.ping();
        scene.every(5_000, () => client.ping());
      }
      return { subjects: scene.addresses };
    },
  },
  {
    name: 'empty-kafka-tree',
    cause: 'ZooKeeper lost its folder, and a Kafka broker with its old data exits because of the cluster id.',
    rule: 'application-gone',
    says: ['has ever registered in'],
    advises: ['empty data directory'],
    problemsIn: oneAlarm,
    async stage(scene) {
      const untilExists = async (path: string): Promise<void> => {
        const client = await connect(scene);
        await scene.until(`${path} exists`, () => client.exists(path));
        await client.close();
      };
      await scene.start();
      const kafka = await KafkaCluster.start(scene.addresses.join(), [1]);
      scene.atEnd(() => kafka.end());
      await untilExists('/controller');
      await kafka.killBroker(1);
      await scene.kill();
      for (const member of scene.members) member.wipe();
      await scene.start();
      kafka.startBroker(1);
      await untilExists('/cluster/id');
      return { subjects: [] };
    },
  },
  {
    name: 'unchanged-tree',
    cause: 'A client repeats a write that fails, so the zxid rises while no znode changes.',
    rule: 'failed-writes',
    says: ['not changing any znode'],
    problemsIn: oneAlarm,
    async stage(scene) {
      await startWithShop(scene, 2);
      const client = scene.client(CULPRIT);
      scene.every(100, () => client.set('/shop/config', '{}', { version: 7, times: 8 }));
      return { subjects: [] };
    },
  },
  {
    name: 'unseen-writes',
    cause: 'Nothing is wrong: as many writes succeed, on a znode that Vivarium may not read.',
    ...quiet('failed-writes', 'session-churn'),
    async stage(scene) {
      await startWithShop(scene, 2);
      const owner = await connect(scene);
      await owner.addAuth('digest', LOGIN);
      await owner.create('/shop/private', '', { acl: [{ perms: 31, scheme: 'auth', id: '' }] });
      const client = scene.client(60);
      scene.every(100, () => client.set('/shop/private', '{}', { times: 8 }));
      return { subjects: [] };
    },
  },
  {
    name: 'granted-timeout',
    cause: 'The server grants no session timeout above 12 s.',
    rule: 'timeout-capped',
    says: ['above 12'],
    async stage(scene) {
      scene.configure({ maxSessionTimeout: '12000' });
      await startWithShop(scene, 2);
      return { subjects: [] };
    },
  },
  {
    name: 'served-config',
    cause: 'The zoo.cfg of one member has a fourth server line.',
    rule: 'member-set-up',
    says: ['server 4'],
    members: 3,
    problemsIn: oneAlarm,
    async stage(scene) {
      scene.member(1).config['server.4'] = `127.0.0.1:${await freePort()}:${await freePort()}:observer`;
      await startWithShop(scene, 2);
      return { subjects: [scene.member(1).address] };
    },
  },
  {
    name: 'same-settings',
    cause: 'Nothing is wrong: three busy members have the usual timeouts, and each names itself differently.',
    ...quiet('timeout-capped', 'member-set-up', 'failed-writes'),
    members: 3,
    async stage(scene) {
      for (const each of scene.members) each.config[`server.${each.id}`] = each.peerAddress('localhost');
      await startWithShop(scene, 2);
      const client = scene.client(60);
      scene.every(100, () => client.set('/shop/config', '{}', { times: 8 }));
      return { subjects: [] };
    },
  },
];

/** Incidents and their healthy twins on the defaults of Apache 3.10, whatever whitelist the run has. */
export const onlySrvrDrills: readonly Drill[] = DRILLS.map((drill) => ({
  ...drill,
  stage(scene) {
    scene.configure({ '4lw.commands.whitelist': 'srvr' });
    return drill.stage(scene);
  },
}));
