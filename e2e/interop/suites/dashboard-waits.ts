import { expect } from '@playwright/test';
import type { ConnectionView } from '@vivarium/contract';
import type { DashboardClient } from '../../harness/dashboard-client.ts';
import { until } from '../../harness/until.ts';

const PATIENCE_MS = 60_000;

/** Creates a znode through the dashboard, as soon as it has a session and has checked the tree. */
export async function createOnceConnected(dashboard: DashboardClient): Promise<void> {
  const body = { path: '/edit-', data: '', kind: 'persistent-sequential', guard: { reviewed: true } };
  const create = (): Promise<unknown> =>
    dashboard.post('/api/tree/create', body).catch((error: unknown) => {
      if (!String(error).includes('CONNECTIONLOSS')) throw error;
    });
  await until('a session of the dashboard', create, PATIENCE_MS);
}

/** Waits until a data source, such as `election-probe`, has this state. */
export async function untilSource(dashboard: DashboardClient, name: string, state: string): Promise<void> {
  const sources = async (): Promise<unknown> =>
    (await dashboard.get<ConnectionView>('/api/connections')).means;
  await expect
    .poll(sources, { timeout: PATIENCE_MS })
    .toContainEqual(expect.objectContaining({ name, state }));
}
