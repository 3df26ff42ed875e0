import type { HealthView } from '@vivarium/contract';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import { startService } from '../deployment.ts';
import { describeFinding } from '../doctor.ts';
import type { Drill } from '../drill.ts';
import { DrillClient, EPHEMERAL, SEQUENTIAL } from '../drill-client.ts';
import { receiveAlerts } from '../receive-alerts.ts';
import type { Scene } from '../scene.ts';
import { numbered, startWithShop } from '../shop.ts';
import { createApplications } from '../soaks/applications.ts';

/** Curator's default, of which Apache's server grants 40 s. */
const CURATOR_TIMEOUT_MS = 60_000;
/** Rules that must not even give advice about these clients. */
const OF_CLIENTS = /^(failed-writes|failing-client|session-churn|silent-session|timeout-capped)$/;

/** Starts copies of a service, which share three hosts from 127.0.0.`host` on. */
function copies(
  scene: Scene,
  count: number,
  host: number,
  pauseMs: number,
  work: (client: DrillClient) => Promise<unknown>,
): void {
  for (let at = 0; at < count; at += 1) {
    const client = scene.client(host + (at % 3), { timeoutMs: CURATOR_TIMEOUT_MS });
    scene.every(pauseMs, () => work(client));
  }
}

async function runJob(scene: Scene, host: number, closesSession: boolean): Promise<void> {
  const client = new DrillClient(host, [scene.member(1).ports.client], scene.acl, 30_000);
  try {
    await client.get('/shop/config');
    await scene.wait(1_000);
    if (closesSession) await client.closeSession();
  } finally {
    client.drop();
  }
}

async function startOrdinaryClients(scene: Scene): Promise<void> {
  await startWithShop(scene, 2);
  copies(scene, 18, 20, 1_000, (client) => client.create('/shop/orders'));
  copies(scene, 4, 30, 300, (client) => client.create('/shop/invoices'));
  copies(scene, 9, 40, 2_000, (client) => client.create('/shop/stock').then(() => client.get('/shop/stock')));
  const started = new Set<DrillClient>();
  copies(scene, 9, 50, 10_000, async (client) => {
    await (started.has(client) ? client.ping() : client.create('/shop/prices'));
    started.add(client);
  });
  scene.every(59_000, () => Promise.all(numbered(20, () => runJob(scene, 60, true))));
  // Like `zkCli.sh get`, this job exits without closing its session.
  scene.every(9_000, () => runJob(scene, 61, false));
  const deploy = await startService(scene);
  scene.every(240_000, () => scene.wait(30_000).then(deploy));
}

/** Starts a busy lock, an election that keeps its leader, and a queue that fills and drains. */
async function startRecipes(scene: Scene): Promise<void> {
  const worker = scene.client(80);
  await worker.createAll(['/shop/election', '/shop/queue']);
  copies(scene, 3, 81, 300, async (client) => {
    const mine = await client.create('/shop/locks/lock-', '', EPHEMERAL | SEQUENTIAL);
    await scene.wait(1_000);
    await client.delete(mine);
  });
  for (const host of [84, 85, 86]) {
    const candidate = scene.client(host);
    await candidate.create('/shop/election/lock-', '', EPHEMERAL | SEQUENTIAL);
    scene.every(5_000, () => candidate.ping());
  }
  scene.every(5_000, async () => {
    const items: string[] = [];
    for (let at = 0; at < 100; at += 1) {
      items.push(await worker.create('/shop/queue/qn-', 'job', SEQUENTIAL));
      await scene.wait(200);
    }
    for (const item of items) await worker.delete(item);
  });
}

/** Returns a set that receives each problem that the dashboard shows as pending, however briefly. */
function collectPending(api: DashboardClient): ReadonlySet<string> {
  const seen = new Set<string>();
  const listening = api.listen((message) => {
    for (const change of 'changes' in message ? message.changes : []) {
      if (change.kind !== 'health') continue;
      for (const { rule, text } of change.health.pendingProblems ?? [])
        seen.add(`pending: ${rule}: ${text.en}`);
    }
  });
  void listening.catch(String).then((reason) => seen.add(`the stream ended: ${reason ?? 'closed'}`));
  return seen;
}

const ORDINARY = {
  cause:
    'Nothing is wrong: 40 copies of services create a znode if it is absent, cron jobs come and go, and a service is deployed.',
  rule: null,
  says: [],
} as const;

export const ordinaryClients: Drill = {
  ...ORDINARY,
  name: 'ordinary-clients',
  // The sessions of the jobs must have expired several times.
  secondsMin: 90,
  problemsIn: ({ findings }) => findings.filter(({ rule }) => OF_CLIENTS.test(rule)).map(describeFinding),
  async stage(scene) {
    await startOrdinaryClients(scene);
    return { subjects: [] };
  },
};

/** The same clients, with recipes and applications, beside a dashboard that must show no pending problem and send no alert. */
export const ordinaryWorkload: Drill = {
  ...ORDINARY,
  name: 'ordinary',
  async stage(scene) {
    await startOrdinaryClients(scene);
    await startRecipes(scene);
    await createApplications(scene);
    const alerts: string[] = [];
    const file = await receiveAlerts(scene, alerts);
    const dashboard = await Vivarium.connectedTo(scene.addresses.join(), '--alerts', file);
    scene.atEnd(() => dashboard.discard());
    const api = await DashboardClient.enter(dashboard);
    const pending = collectPending(api);
    const ownFindings = async (): Promise<string[]> => {
      const { findings } = await api.get<HealthView>('/api/health');
      const raised = findings.filter(({ level, rule }) => level !== 'advice' || OF_CLIENTS.test(rule));
      return [
        ...pending,
        ...alerts.map((alert) => `alert: ${alert}`),
        ...raised.map(({ level, rule, text }) => `dashboard: ${level} ${rule}: ${text.en}`),
      ];
    };
    return { subjects: [], ownFindings };
  },
};
