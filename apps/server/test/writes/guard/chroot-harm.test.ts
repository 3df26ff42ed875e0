import type { Fault, JobView, NodeView } from '@vivarium/contract';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { countOf } from '../../../src/writes/jobs/job-counts.ts';
import { create, type ServedFile, serveFile } from '../../main/team/team-server.ts';

const CHROOTS = { whole: '', below: '/kafka/brokers', shared: '/brokers', beside: '/shop/brokers' };
const YAML = `ensembles:
${Object.entries(CHROOTS)
  .map(([name, chroot]) => `  - { name: ${name}, connect: MEMBER${chroot}, watch: { adminPort: 0 } }`)
  .join('\n')}
access: { role: admin, to: token:root, on: '*' }
`;
const BROKERS = ['/brokers', '/brokers/ids', '/brokers/topics', '/brokers/topics/orders', '/brokers/seqid'];
const KAFKA = [...BROKERS, '/cluster', '/cluster/id', '/config', '/admin', '/controller_epoch'];
const PATH = '/topics/orders';

let served: ServedFile;
beforeAll(async () => {
  served = await serveFile(YAML, ['root']);
  const below = (top: string, paths: string[]): string[] => [top, ...paths.map((path) => top + path)];
  const shop = below('/shop', ['/brokers', '/brokers/topics', '/brokers/topics/orders']);
  for (const path of [...below('/kafka', KAFKA), ...KAFKA, ...shop])
    expect(await create(served.as('root'), 'whole', path)).toBe('ok');
});
afterAll(() => served.close());

async function write(ensemble: string, op: 'set' | 'delete', harmful = false): Promise<string> {
  const read = () => served.as('root').get(`/api/c/${ensemble}/tree/node?path=${PATH}`);
  await vi.waitUntil(async () => (await read()).status === 200, { timeout: 60_000 });
  const { czxid, version } = (await read()).json<NodeView>().stat;
  const guard = { reviewed: true, harmful };
  const body = { path: PATH, czxid, version, guard, ...(op === 'set' && { data: btoa('{}') }) };
  const sent = await served.as('root').post(`/api/c/${ensemble}/tree/${op}`, body);
  return sent.status === 200 ? 'ok' : sent.json<Fault>().code;
}

it.each(['below', 'shared'])('confirms a harmful write through the chroot %s in Kafka', async (ensemble) => {
  expect(await write(ensemble, 'set')).toBe('HARMS_APPLICATION');
  expect(await write(ensemble, 'delete')).toBe('HARMS_APPLICATION');
  expect(await write(ensemble, 'set', true)).toBe('ok');
});

it('asks for no confirmation through a chroot that only has the same names as Kafka', async () => {
  expect(await write('beside', 'set')).toBe('ok');
});

it('leaves the znodes of an application around the chroot out of a cleanup', async () => {
  const asker = served.as('root');
  const sent = await asker.post('/api/c/below/bulk/cleanup-plan', { path: '/topics', paths: [PATH] });
  const { id } = sent.json<{ job: JobView }>().job;
  const view = async () =>
    (await asker.get('/api/c/below/jobs')).json<{ jobs: JobView[] }>().jobs.find((job) => job.id === id);
  await vi.waitUntil(async () => (await view())?.state === 'done', { timeout: 60_000 });
  expect(countOf((await view()) as JobView, 'delete')).toBe(0);
});
