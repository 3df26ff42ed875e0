// @module-tag ci
import type { AlertsView, AuditPage, HealthView, JobView, MaintenanceWindow } from '@vivarium/contract';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { until } from '../../../../../e2e/harness/until.ts';
import { Receiver } from '../../health/alerts/receiver.ts';
import { create, type ServedFile, serveFile } from './team-server.ts';

const WINDOW = { reason: 'Kernel upgrade', forMs: 3_600_000 };
let receiver: Receiver;
let served: ServedFile;

const post = (route: string, body: object, token = 'root') =>
  served.as(token).post(`/api/c/prod/${route}`, body);
const get = async <T>(route: string): Promise<T> =>
  (await served.as('root').get(`/api/c/prod/${route}`)).json<T>();

beforeAll(async () => {
  receiver = await Receiver.start();
  const yaml = `ensembles:
  - { name: prod, connect: MEMBER, watch: { adminPort: 0 }, writes: { approval: subtree } }
access:
  - { role: admin, to: token:root, on: '*' }
  - { role: viewer, to: token:guest, on: '*' }
alerts:
  to:
    - { webhook: "${receiver.url}/alerts" }
    - { webhook: "${receiver.url}/failovers", events: [failover] }
    - { webhook: "${receiver.url}/approvals", events: [approval] }
`;
  served = await serveFile(yaml, ['root', 'guest']);
  expect(await create(served.as('root'), 'prod', '/app')).toBe('ok');
});
afterAll(async () => {
  await served?.close();
  await receiver?.close();
});

it('rejects a window without the permission, a reason, a sensible length or a known member', async () => {
  expect((await post('maintenance/start', WINDOW, 'guest')).status).toBe(403);
  for (const wrong of [{ reason: ' ' }, { forMs: 1 }, { forMs: 8 * 86_400_000 }, { member: 'zk9' }])
    expect((await post('maintenance/start', { ...WINDOW, ...wrong })).status).toBe(400);
  expect(await get('maintenance')).toEqual({ active: [], ended: [] });
});

it('lists and audits a window, which survives a restart until it is ended', async () => {
  const window = (await post('maintenance/start', WINDOW)).json<MaintenanceWindow>();
  expect(window).toMatchObject({ member: null, who: 'token:root', untilMs: window.atMs + WINDOW.forMs });
  await served.restart();
  await create(served.as('root'), 'prod', '/again');
  expect((await get<HealthView>('health')).maintenance).toEqual([window]);
  expect((await get<AlertsView>('alerts')).suppressions).toEqual([{ kind: 'maintenance', window }]);
  expect((await post('maintenance/end', { id: window.id }, 'guest')).status).toBe(403);
  expect((await post('maintenance/end', { id: window.id })).json()).toMatchObject({ endedBy: 'token:root' });
  expect((await get<HealthView>('health')).maintenance).toBeUndefined();
  expect((await get<AuditPage>('audit?kind=control')).records).toMatchObject([
    { op: 'maintenance end', who: 'token:root', outcome: 'ok' },
    { op: 'maintenance start', reason: WINDOW.reason, outcome: 'ok' },
  ]);
});

it('sends a job that waits for approval once, only to subscribers, and without its value or reason', async () => {
  const jobOf = async (id: string) => (await get<{ job: JobView }>(`jobs/one?id=${id}`)).job;
  const start = async (route: string, body: object) => {
    const sent = await post(route, body);
    expect(sent.status, sent.text).toBe(200);
    return sent.json<{ job: JobView }>().job.id;
  };
  const plan = await start('bulk/delete-plan', { path: '/app' });
  await until('the plan is ready', async () => (await jobOf(plan)).state === 'done');
  const { digest } = await jobOf(plan);
  const guard = { reviewed: true, reason: 'the secret has leaked' };
  const id = await start('bulk/delete', { plan, digest, guard });
  const { body } = await receiver.message(0);
  expect(body).toMatchObject({
    state: 'event',
    event: 'approval',
    id,
    url: expect.stringContaining(`/c/prod/jobs/${id}`),
  });
  expect(body.text).toMatch(/delete job by token:root, which changes 1 znode in \/app$/);
  expect(JSON.stringify(body)).not.toContain('secret');
  await until(
    'the delivery is recorded',
    async () => (await get<AlertsView>('alerts')).messages[0]?.deliveries[0]?.state === 'sent',
  );
  await served.restart();
  await create(served.as('root'), 'prod', '/later');
  expect(receiver.received.map(({ path }) => path)).toEqual(['POST /approvals']);
});
