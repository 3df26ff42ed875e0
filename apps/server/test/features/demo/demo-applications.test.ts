// @module-tag ci
import type { ApplicationDetails, DemoActorId } from '@vivarium/contract';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { startTestDashboard, type TestDashboard } from '../../dashboard.ts';
import { PageClient } from '../../page-client.ts';

const PATIENCE = { timeout: 45_000, interval: 250 };

let dashboard: TestDashboard;
let page: PageClient;

beforeAll(async () => {
  dashboard = await startTestDashboard();
  page = await PageClient.enter(dashboard.serving);
});

afterAll(async () => {
  page.socket.close();
  await dashboard.close();
});

const turn = (actor: DemoActorId, client: string | null, isOn: boolean) =>
  page.post('/api/demo/switch', { actor, client, isOn });

/** Returns the problems of an application, and what was not read; null while it is not recognised. */
async function problemsOf(id: string): Promise<string[] | null> {
  const sent = await page.get(`/api/applications/details?id=${encodeURIComponent(id)}`);
  if (sent.status !== 200) return null;
  const { problems, unread } = sent.json<ApplicationDetails>();
  return [...problems.map(({ text }) => text.en), ...(unread === null ? [] : [unread.en])];
}

it('shows an outage of one shard while a Solr node of the demo is stopped, and none before or after', async () => {
  const problems = () => problemsOf('solr:/demo/solr');
  await turn('smallSolr', null, true);
  await expect.poll(problems, PATIENCE).toEqual([]);
  await turn('smallSolr', 'solr-1', false);
  await expect
    .poll(problems, PATIENCE)
    .toEqual([expect.stringMatching(/1 shard|logs/), expect.stringContaining('2 shards')]);
  await turn('smallSolr', 'solr-1', true);
  await expect.poll(problems, PATIENCE).toEqual([]);
});
