import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Fault } from '@vivarium/contract';
import { SHELL_WAIT_MS } from '@vivarium/contract';
import { CloseStack } from '@vivarium/platform';
import Fastify, { type FastifyInstance } from 'fastify';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { CONNECTION_LIMITS, HANDLER_TIMEOUT_MS } from '../../../src/base/timeouts.ts';
import { dashboard } from '../../../src/http/app.ts';
import { cookieName } from '../../../src/http/session/cookie.ts';
import { assembleServices, type Services } from '../../../src/main/assemble.ts';
import { openShared } from '../../../src/main/shared.ts';
import { stateOf } from '../../../src/storage/state/ensemble-state.ts';
import { send } from '../../send.ts';

const PORT = 8080;
const SHORT_MS = 200;

let dataDir: string;
let mute: Server;
const stack = new CloseStack();
let services: Services;
let app: FastifyInstance;
const held: Socket[] = [];
const timeouts = new Map<string, number | undefined>();

beforeAll(async () => {
  dataDir = await mkdtemp(join(tmpdir(), 'vivarium-timeouts-'));
  // A member that accepts connections but never replies.
  mute = createServer((socket) => held.push(socket.on('error', () => undefined)));
  mute.listen(0, '127.0.0.1');
  await once(mute, 'listening');
  const { port } = mute.address() as AddressInfo;
  const watched = {
    members: [{ id: 1, host: '127.0.0.1', port, name: 'zk-1' }],
    label: 'mute',
    embedded: true,
    canary: false,
    pollIntervalMs: 1_000,
  };
  services = await assembleServices(
    { dataDir, state: stateOf(dataDir, 'test'), watched, log: () => undefined },
    await openShared({ dataDir, port: () => PORT, log: () => undefined }, stack),
    stack,
  );
  // This app compiles the schemas of all routes at its start. HEAD routes would repeat those of GET.
  app = Fastify({ exposeHeadRoutes: false, ajv: { customOptions: { code: { optimize: false } } } });
  app.addHook('onRoute', ({ method, url, handlerTimeout }) => {
    timeouts.set(`${method} ${url}`, handlerTimeout);
  });
  await app.register(dashboard(services, SHORT_MS));
  await app.listen({ host: '127.0.0.1', port: 0 });
});
afterAll(async () => {
  await app.close();
  await stack.close();
  for (const socket of held) socket.destroy();
  mute.close();
  await rm(dataDir, { recursive: true });
});

/** Sends a request over a real connection, because a request from Fastify's `inject` never arrives in pieces. */
async function request(method: 'GET' | 'POST', url: string, body?: object) {
  const host = `127.0.0.1:${PORT}`;
  const { secrets } = services;
  const cookie = `${cookieName(PORT)}=${secrets.redeem(secrets.newToken())?.secret}`;
  const headers = { host, origin: `http://${host}`, cookie };
  const { port } = app.server.address() as AddressInfo;
  return send(`http://127.0.0.1:${port}${url}`, { method, headers, body });
}

async function ask(method: 'GET' | 'POST', url: string, body?: object) {
  const sent = await request(method, url, body);
  return [sent.status, sent.json<Fault>().code];
}

describe('request time limit', () => {
  it('is reported as a timeout for a read, and as an unknown outcome for a write', async () => {
    expect(await ask('GET', '/api/words?member=1&word=ruok')).toEqual([503, 'OPERATIONTIMEOUT']);
    expect(await ask('POST', '/api/sessions/close', { alias: 's-00000000' })).toEqual([
      503,
      'UNKNOWN_OUTCOME',
    ]);
  });

  it('is not blamed on a member', async () => {
    const { meaning } = (await request('GET', '/api/words?member=1&word=ruok')).json<Fault>();
    expect(meaning).toBe('This request exceeded Vivarium’s own time limit.');
  });

  it('is never longer than the time limit of the connection', () => {
    const slowest = Math.max(...[...timeouts.values()].map((ms) => ms ?? HANDLER_TIMEOUT_MS));
    const { connectionTimeout, requestTimeout } = CONNECTION_LIMITS;
    expect([connectionTimeout, requestTimeout].every((ms) => ms >= slowest)).toBe(true);
  });

  it('is longer only for files, the audit log, the shell, whole trees, past moments, missing parents, checks, and long polls', () => {
    const longer = [...timeouts].filter(([, ms]) => ms !== undefined).map(([route]) => route);
    expect(longer.sort()).toEqual([
      'GET /api/audit',
      'GET /api/audit/check',
      'GET /api/backups',
      'GET /api/backups/file',
      'GET /api/changes',
      'GET /api/children/rows',
      'GET /api/ensemble/status',
      'GET /api/files/copy',
      'GET /api/files/repair-plan',
      'GET /api/files/report',
      'GET /api/jobs/file',
      'GET /api/jobs/plan',
      'GET /api/locks',
      'GET /api/past/changes',
      'GET /api/past/children',
      'GET /api/past/members',
      'GET /api/past/moment',
      'GET /api/past/outline',
      'GET /api/past/steps',
      'GET /api/past/warnings',
      'GET /api/recipes/found',
      'GET /api/status/changes',
      'GET /api/status/stop',
      'GET /api/tree/size-check',
      'GET /api/undo/forecast',
      'GET /api/undo/history',
      'GET /api/undo/values',
      'POST /api/backups/accept',
      'POST /api/backups/delete',
      'POST /api/backups/pin',
      'POST /api/backups/schedule',
      'POST /api/backups/start',
      'POST /api/bulk/copy',
      'POST /api/bulk/edit',
      'POST /api/bulk/replace',
      'POST /api/connections/reach',
      'POST /api/ensemble/control',
      'POST /api/files/repair',
      'POST /api/health/check',
      'POST /api/identity',
      'POST /api/jobs/resume',
      'POST /api/jobs/ticked',
      'POST /api/past/restore',
      'POST /api/shell',
      'POST /api/shell/events',
      'POST /api/transfer/choose-differences',
      'POST /api/transfer/import',
      'POST /api/transfer/import-plan',
      'POST /api/transfer/rehearse',
      'POST /api/transfer/upload',
      'POST /api/tree/create',
      'POST /api/tree/set',
      'POST /api/undo',
    ]);
    for (const route of longer) expect(timeouts.get(route)).toBeGreaterThan(HANDLER_TIMEOUT_MS);
    expect(timeouts.get('POST /api/shell/events')).toBeGreaterThan(SHELL_WAIT_MS);
  });
});
