import type { ActivityEntry, ActivityPage, JobView } from '@vivarium/contract';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { until } from '../../../../../e2e/harness/until.ts';
import { create, type ServedFile, serveFile } from './team-server.ts';

const CHILDREN = 12;
let served: ServedFile;

beforeAll(async () => {
  served = await serveFile(
    `ensembles:
  - { name: shop, connect: MEMBER }
access:
  - { role: admin, to: token:root, on: '*' }
  - { role: viewer, to: token:guest, on: '*' }
`,
    ['root', 'guest'],
  );
  const root = served.as('root');
  for (const path of ['/old', '/old/deep', ...Array.from({ length: CHILDREN }, (_, n) => `/old/deep/n${n}`)])
    expect(await create(root, 'shop', path)).toBe('ok');
  const run = async (route: string, body: object) => {
    const { id } = await root.start(`/api/c/shop/bulk/${route}`, body);
    return until(`${route} is done`, async () => {
      const { job } = (await root.get(`/api/c/shop/jobs/one?id=${id}`)).json<{ job: JobView }>();
      return job.state === 'done' && job;
    });
  };
  const { id: plan, digest } = await run('delete-plan', { path: '/old' });
  const guard = { reviewed: true, reason: 'secret reason' };
  await run('delete', { plan, digest, typedName: 'old', guard });
  expect(await create(root, 'shop', '/shared')).toBe('ok');
  const change = { path: '/shared', acl: [{ scheme: 'world', id: 'anyone', perms: 23 }] };
  const preview = await run('acl-plan', change);
  await run('acl', { ...change, plan: preview.id, guard });
});
afterAll(() => served.close());

async function feedOf(token: string, path: string): Promise<ActivityPage> {
  const query = `from=0&to=99999999999999&grouped=true&others=true&path=${path}`;
  return (await served.as(token).get(`/api/c/shop/activity?${query}`)).json<ActivityPage>();
}

const deletesIn = (entries: readonly ActivityEntry[]): number =>
  entries.reduce((sum, each) => sum + (each.kind === 'znode' && each.op === 'delete' ? each.count : 0), 0);

it('shows a viewer the writes of a colleague’s job below its root, without its reason', async () => {
  await vi.waitUntil(async () => deletesIn((await feedOf('guest', '/old/deep')).entries) === CHILDREN + 1, {
    timeout: 30_000,
  });
  const page = await feedOf('guest', '/old');
  expect(page.counts.writes).toBe(2 * (CHILDREN + 2));
  expect(page.entries.filter((each) => each.kind === 'event' && each.job !== null)).toEqual([]);
  expect(JSON.stringify(page)).not.toContain('secret reason');
});

it('does not repeat the writes of a job for somebody who gets its own row', async () => {
  const { entries, counts } = await feedOf('root', '/old');
  expect([entries, counts.writes]).toEqual([[], 2 * (CHILDREN + 2)]);
});

it('shows a viewer the row of a job whose writes the watch has not seen', async () => {
  const page = await feedOf('guest', '/shared');
  const jobs = page.entries.filter((each) => each.kind === 'event' && each.job !== null);
  expect(jobs).toMatchObject([{ facts: { what: 'written', op: 'acl', path: '/shared' } }]);
  expect(page.counts.writes).toBe(2);
  expect(JSON.stringify(page)).not.toContain('secret reason');
});
