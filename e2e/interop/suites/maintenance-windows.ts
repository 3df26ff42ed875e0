import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import type { MaintenanceWindow } from '@vivarium/contract';
import { ApiTokens } from '../../../apps/server/src/auth/login/api-tokens.ts';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import { freePort } from '../../harness/free-port.ts';
import {
  type Ensemble,
  type EnsembleMember,
  installApacheVersion,
  NEWEST_APACHE,
  startEnsemble,
} from '../../harness/index.ts';
import { ALERTMANAGER, startAlertmanager, startPrometheus } from '../../harness/prometheus.ts';
import { until } from '../../harness/until.ts';
import { startServe, terminate } from '../../harness/vivarium-up.ts';
import { requirePackages } from '../debian-packages.ts';
import type { Suite, SuiteReport } from '../report.ts';

const RULES = fileURLToPath(new URL('../../../apps/server/prometheus/alerts.yml', import.meta.url));
/** Longer than both Vivarium and the included rules wait before they alert. */
const DOWN_MS = 80_000;
const ALERT_MS = 120_000;
/** Time for a further, unwanted alert to arrive. */
const QUIET_MS = 10_000;

/** Messages that the destinations have received. */
interface Inbox {
  /** One line for each alert that has fired, with the path by which it came. */
  readonly alerts: string[];
  readonly events: string[];
}

interface Stage extends Inbox {
  readonly ensemble: Ensemble;
  readonly api: DashboardClient;
  /** Returns the number of series that a PromQL expression has. */
  readonly count: (expression: string) => Promise<number>;
}

/** Runs both alert paths side by side, with their default delays: Vivarium's own, and the included Prometheus rules. */
export const maintenanceSuite: Suite = {
  name: 'maintenance windows',
  tag: 'release',
  timeoutMinutes: 20,
  async run(report) {
    await requirePackages({ 'prometheus-alertmanager': ALERTMANAGER });
    await installApacheVersion(NEWEST_APACHE);
    const cleanUps: (() => unknown)[] = [];
    try {
      const directory = await mkdtemp(join(tmpdir(), 'vivarium-maintenance-'));
      cleanUps.push(() => rm(directory, { recursive: true, force: true }));
      const inbox: Inbox = { alerts: [], events: [] };
      const receiver = createServer(async (request, response) => {
        receive(inbox, (await json(request)) as Message, report);
        response.end();
      });
      await once(receiver.listen(0, '127.0.0.1'), 'listening');
      cleanUps.push(() => receiver.close());
      const webhook = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}/`;
      const kind = `apache-${NEWEST_APACHE}` as const;
      const config = { 'autopurge.purgeInterval': '1' };
      const ensemble = await startEnsemble({ members: [kind, kind, kind], label: 'maintenance', config });
      cleanUps.push(() => ensemble.end());
      const listen = `127.0.0.1:${await freePort()}`;
      const metrics = `127.0.0.1:${await freePort()}`;
      const alertmanager = await startAlertmanager(webhook);
      cleanUps.push(() => alertmanager.stop());
      const prometheus = await startPrometheus(metrics, {
        rule_files: [RULES],
        alerting: { alertmanagers: [{ static_configs: [{ targets: [alertmanager.address] }] }] },
      });
      cleanUps.push(() => prometheus.stop());
      const count = async (expression: string) => (await prometheus.query(expression)).length;
      const connect = ensemble.members.map(({ server }) => server.address).join(',');
      const file = join(directory, 'vivarium.yaml');
      const settings = {
        version: 1,
        server: { listen, metrics: { listen: metrics } },
        login: { local: true },
        ensembles: [{ name: 'prod', connect, watch: { adminPort: 0 } }],
        access: [{ role: 'operator', to: 'token:ops', on: '*' }],
        alerts: {
          to: [{ alertmanager: `http://${alertmanager.address}` }, { webhook, events: ['failover'] }],
        },
      };
      await writeFile(file, JSON.stringify(settings));
      await mkdir(join(directory, '.vivarium'));
      const token = await new ApiTokens(join(directory, '.vivarium'), Date.now).add('ops', 86_400_000);
      const vivarium = await startServe(file);
      cleanUps.push(() => terminate(vivarium));
      await until(
        'Prometheus sees a healthy ensemble',
        () => count('vivarium_healthy == 1').then(Boolean),
        ALERT_MS,
      );
      const api = DashboardClient.withToken(`http://${listen}`, token).at('prod');
      await checkWindows(report, { ...inbox, ensemble, api, count });
    } finally {
      for (const cleanUp of cleanUps.toReversed()) await cleanUp();
    }
  },
};

async function checkWindows(
  report: SuiteReport,
  { ensemble, api, count, alerts, events }: Stage,
): Promise<void> {
  const start = (body: object) =>
    api.post<MaintenanceWindow>('/api/maintenance/start', { reason: 'Upgrade', ...body });
  const relaunch = async (...members: EnsembleMember[]): Promise<void> => {
    for (const { server } of members) server.launch();
    await ensemble.untilServing();
    await delay(QUIET_MS);
  };
  const expectAlerts = async (...expected: string[]): Promise<void> => {
    await until('the alerts have arrived', () => alerts.length >= expected.length, ALERT_MS);
    await delay(QUIET_MS);
    assert.deepEqual(alerts.splice(0).sort(), expected.sort());
  };

  await report.check('a slow rolling restart inside a window sends no alert', async () => {
    const { id } = await start({ forMs: 3_600_000 });
    let elections = 0;
    const restart = async (member: EnsembleMember, downMs: number): Promise<void> => {
      if (member === (await ensemble.untilLed())) elections += 1;
      await member.server.stop();
      await delay(downMs);
      assert.equal(await count('vivarium_finding{rule="member-silent", muted="true"}'), 1);
      // An unknown verdict would fire VivariumHealthUnknown in a longer window.
      if (downMs === DOWN_MS) assert.equal(await count('vivarium_healthy == 1'), 1);
      await relaunch(member);
    };
    for (const member of ensemble.members.toReversed()) await restart(member, DOWN_MS);
    // Exceed the limit of leader-changes.
    while (elections < 3) await restart(await ensemble.untilLed(), 15_000);
    await api.post('/api/maintenance/end', { id });
    await expectAlerts();
    assert.equal(await count('vivarium_healthy == 1'), 1);
    assert.deepEqual(
      events.map((text) => text.split(':')[0]),
      Array(elections).fill('Planned failover completed'),
    );
  });

  await report.check('stopping two members inside a window sends one alert by each path', async () => {
    const { id } = await start({ forMs: 3_600_000 });
    const two = ensemble.members.slice(0, 2);
    for (const { server } of two) await server.stop();
    try {
      await expectAlerts(
        'webhook no-leader',
        'Alertmanager vivarium-no-leader',
        'Alertmanager ZooKeeperQuorumLost',
      );
    } finally {
      await relaunch(...two);
      await api.post('/api/maintenance/end', { id });
    }
  });

  await report.check(
    'a member that is still down at the end of its window sends one alert by each path',
    async () => {
      const leader = await ensemble.untilLed();
      const { server } = ensemble.members.find((each) => each !== leader)!;
      await start({ member: server.address, forMs: DOWN_MS });
      await server.stop();
      await delay(DOWN_MS - 8_000);
      assert.deepEqual(alerts, []);
      await expectAlerts(
        'webhook member-silent',
        'Alertmanager vivarium-member-silent',
        'Alertmanager ZooKeeperCriticalFinding',
      );
    },
  );
}

/** A notification from Alertmanager, or a message from Vivarium. */
interface Message {
  readonly alerts?: readonly { readonly labels: { readonly alertname: string } }[];
  readonly state?: string;
  readonly rule?: string;
  readonly text: string;
}

function receive(inbox: Inbox, { alerts = [], state, rule, text }: Message, report: SuiteReport): void {
  const fired =
    state === 'firing' ? [`webhook ${rule}`] : alerts.map(({ labels }) => `Alertmanager ${labels.alertname}`);
  inbox.alerts.push(...fired);
  if (state === 'event') inbox.events.push(text);
  for (const line of state === 'event' ? [text] : fired) report.note(`received: ${line}`);
}
