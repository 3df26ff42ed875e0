import { expect } from '@playwright/test';
import type { ConnectionView } from '@vivarium/contract';
import type { DashboardClient } from '../../harness/dashboard-client.ts';
import { until } from '../../harness/until.ts';

const PATIENCE_MS = 60_000;

const CREATION = { path: '/edit-', data: '', kind: 'persistent-sequential', guard: { reviewed: true } };

/** Creates a znode through the dashboard with one request, as soon as the dashboard says that it has a session. */
export async function createOnceConnected(dashboard: DashboardClient): Promise<void> {
  await dashboard.until('a session', ({ client }) => client.state === 'connected');
  await dashboard.post('/api/tree/create', CREATION);
}

/** Waits until a dashboard can write again while members start and stop. Only a lost connection prolongs the wait. */
export async function untilWritable(dashboard: DashboardClient): Promise<void> {
  const create = (): Promise<unknown> =>
    dashboard.post('/api/tree/create', CREATION).catch((error: unknown) => {
      if (!String(error).includes('CONNECTIONLOSS')) throw error;
    });
  await until('a session of the dashboard', create, PATIENCE_MS);
}

/** Waits until a data source, such as `election-probe`, has this state. */
export async function untilSource(dashboard: DashboardClient, name: string, state: string): Promise<void> {
  const sources = async (): Promise<unknown> =>
    (await dashboard.get<ConnectionView>('/api/connections')).dataSources;
  await expect
    .poll(sources, { timeout: PATIENCE_MS })
    .toContainEqual(expect.objectContaining({ name, state }));
}
