import { mkdtemp, readFile, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { AddEnsembleResult, EnsembleList } from '@vivarium/contract';
import { lineLogger, type RunningServer, startServer, zooConfigFrom } from '@vivarium/host';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { DashboardServer } from '../../src/main/server.ts';
import { enter } from '../dashboard.ts';
import { send } from '../send.ts';

let dataDir: string;
let server: DashboardServer;
let member: RunningServer;
const log = () => undefined;

async function open(): Promise<void> {
  server = await DashboardServer.open({ dataDir, log, canAdd: true });
  await server.listen(0);
  await server.added?.start();
}

beforeAll(async () => {
  dataDir = await mkdtemp(join(tmpdir(), 'vivarium-added-'));
  const settings = {
    dataDir: join(dataDir, 'member'),
    clientPortAddress: '127.0.0.1',
    clientPort: '0',
    '4lw.commands.whitelist': '*',
  };
  member = await startServer(zooConfigFrom(settings), { logger: lineLogger(log) });
  await open();
});
afterAll(async () => {
  await server.close();
  await member.stop();
  await rm(dataDir, { recursive: true, maxRetries: 5 });
});

const base = () => `http://127.0.0.1:${server.port}`;
async function asked<T>(path: string, body?: unknown): Promise<T> {
  const serving = { url: '', port: server.port, newUrl: () => server.newUrl(), close: async () => undefined };
  const headers = { cookie: await enter({ serving, base: base() }), origin: base() };
  const options = body === undefined ? { headers } : { method: 'POST', headers, body };
  return (await send(`${base()}/api/server/ensembles${path}`, options)).json<T>();
}
const ensemble = (servers: string) => ({
  servers,
  title: 'Payments, staging',
  tag: 'STAGING',
  login: 'ada:a secret',
  tls: null,
  options: { adminPort: 0 },
});

it('adds an ensemble after its test, opens it again at the next start, and removes it', {
  tags: ['needs-posix'],
}, async () => {
  const failed = await asked<AddEnsembleResult>('/add', ensemble(`127.0.0.1:${server.port}`));
  expect([failed.name, failed.hosts[0]?.steps.map(({ step, ok }) => [step, ok])]).toEqual([
    null,
    [['resolve', false]],
  ]);

  const { name, hosts } = await asked<AddEnsembleResult>('/add', ensemble(`127.0.0.1:${member.clientPort}`));
  expect(hosts[0]?.steps.map(({ step }) => step)).toEqual([
    'resolve',
    'port',
    'srvr',
    'login',
    'permissions',
  ]);
  expect(name).toBe('payments-staging');

  const file = join(dataDir, 'added-ensembles.json');
  expect((await stat(file)).mode & 0o777).toBe(0o600);
  expect(JSON.parse(await readFile(file, 'utf8'))).toMatchObject({ version: 1, entries: [{ name }] });

  await server.close();
  await open();
  const list = await asked<EnsembleList>('');
  expect(JSON.stringify(list)).not.toContain('secret');
  const [card] = list.ensembles;
  expect([card?.name, card?.title, card?.tag, card?.isAdded, list.canAdd]).toEqual([
    name,
    'Payments, staging',
    'STAGING',
    true,
    true,
  ]);

  await asked('/remove', { name });
  expect((await asked<EnsembleList>('')).ensembles).toEqual([]);
  expect(await readFile(file, 'utf8')).not.toContain('secret');
});
