import type { HealthView } from '@vivarium/contract';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import { startService } from '../deployment.ts';
import { describeFinding } from '../doctor.ts';
import type { Drill } from '../drill.ts';
import { DrillClient } from '../drill-client.ts';
import { receiveAlerts } from '../receive-alerts.ts';
import type { Scene } from '../scene.ts';
import { numbered, startWithShop } from '../shop.ts';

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

/** The same clients beside a dashboard that sends alerts. */
export const ordinaryWorkload: Drill = {
  ...ORDINARY,
  name: 'ordinary',
  async stage(scene) {
    await startOrdinaryClients(scene);
    const alerts: string[] = [];
    const file = await receiveAlerts(scene, alerts);
    const dashboard = await Vivarium.connectedTo(scene.addresses.join(), '--alerts', file);
    scene.atEnd(() => dashboard.discard());
    const api = await DashboardClient.enter(dashboard);
    const ownFindings = async (): Promise<string[]> => {
      const { findings } = await api.get<HealthView>('/api/health');
      const raised = findings.filter(({ level, rule }) => level !== 'advice' || OF_CLIENTS.test(rule));
      return [
        ...alerts.map((alert) => `alert: ${alert}`),
        ...raised.map(({ level, rule, text }) => `dashboard: ${level} ${rule}: ${text.en}`),
      ];
    };
    return { subjects: [], ownFindings };
  },
};
