// @module-tag ci
// @module-tag needs-linux
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import type { ConnectionView, NodeView, ProblemKind, ReachResult, SessionList } from '@vivarium/contract';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import type { DashboardOptions } from '../../../src/main/dashboard-options.ts';
import { type Dashboard, startDashboard } from '../../../src/main/start-dashboard.ts';
import { PageClient } from '../../page-client.ts';
import { closedPort, type SecureMember, startSecureMember } from './secure-member.ts';

let member: SecureMember;
let dashboard: Dashboard | null = null;
let page: PageClient | null = null;

beforeAll(async () => {
  unused = await closedPort();
  member = await startSecureMember();
  const owner = new ZooKeeper(`127.0.0.1:${member.plain}`, {
    auth: [{ scheme: 'digest', auth: 'ada:right' }],
  });
  await owner.create('/owned', 'top', { acl: [{ perms: 31, scheme: 'auth', id: '' }] });
  await owner.create('/owned/inner', 'text', { acl: [{ perms: 31, scheme: 'auth', id: '' }] });
  await owner.close();
});
afterEach(async () => {
  await page?.close();
  await dashboard?.close();
  page = dashboard = null;
});
afterAll(() => member.stop());

let unused: number;
let count = 0;

/** Starts a dashboard with these options and opens its page. The dashboard contacts only the servers in `options`. */
async function visit(options: DashboardOptions): Promise<PageClient> {
  count += 1;
  const dataDir = join(member.folder, `dashboard-${count}`);
  dashboard = await startDashboard({ port: 0, adminPort: 0, dataDir, print: () => undefined, ...options });
  page = await PageClient.visit(dashboard);
  return page;
}

/**
 * Writes a dashboard configuration file. With it, the dashboard connects to the member's TLS port, trusts the member's
 * certificate, and logs in as a user who may read everything.
 */
function declare(
  changes: { port?: number; ca?: string; password?: string; chroot?: string } = {},
): DashboardOptions {
  const { port = member.secure, ca = 'certificate.pem', password = 'right', chroot = '/owned' } = changes;
  const file = join(member.folder, 'vivarium.yaml');
  writeFileSync(join(member.folder, 'secret'), `ada:${password}\n`);
  writeFileSync(
    file,
    `name: prod
title: Payments
connect: localhost:${port}
chroot: ${chroot}
auth: [{ scheme: digest, secret: { file: secret } }]
tls: { ca: ${ca} }
writes: { protect: [/owned/inner] }
`,
  );
  return { connectConfig: { file, ensemble: null } };
}

it('shows a tree below a chroot over TLS with a login', async () => {
  const shown = await visit(declare());
  await shown.until(() => shown.ensemble?.client.state === 'connected');
  expect(shown.ensemble?.label).toBe('Payments');
  const node = (await shown.get('/api/tree/node?path=/inner')).json<NodeView>();
  expect(Buffer.from(node.data ?? '', 'base64').toString()).toBe('text');
  await shown.until(() => shown.ensemble?.members[0]?.mode === 'standalone');
  const refused = await shown.post('/api/tree/set', {
    path: '/inner',
    data: '',
    version: 0,
    czxid: node.stat.czxid,
    guard: { reviewed: true },
  });
  expect(refused.json()).toMatchObject({ code: 'PROTECTED' });
});

it.each<[string, () => DashboardOptions, ProblemKind]>([
  ['a wrong password', () => declare({ password: 'wrong' }), 'mayNotRead'],
  ['a wrong CA', () => declare({ ca: 'other.pem' }), 'selfSigned'],
  ['a wrong chroot', () => declare({ chroot: '/missing' }), 'noChroot'],
  ['TLS at the plain port', () => declare({ port: member.plain }), 'notTls'],
  ['no TLS at the port with TLS', () => ({ connect: `127.0.0.1:${member.secure}` }), 'wantsTls'],
  ['a port where nothing listens', () => ({ connect: `127.0.0.1:${unused}` }), 'refused'],
])('reports the cause of a failed connection: %s', async (_mistake, options, kind) => {
  const shown = await visit(options());
  // On a busy machine, the first check may time out.
  await shown.until(() => (shown.ensemble?.client.problem?.kind ?? 'noAnswer') !== 'noAnswer');
  expect(shown.ensemble?.client.problem?.kind).toBe(kind);
});

it('shows only session paths below the chroot, and explains what a chroot hides', async () => {
  const login = { auth: [{ scheme: 'digest', auth: 'ada:right' }] };
  const other = new ZooKeeper(`127.0.0.1:${member.plain}`, login);
  await other.create('/owned/mine', null, { mode: 'ephemeral' });
  await other.create('/elsewhere', null, { mode: 'ephemeral' });
  const shown = await visit(declare());
  await shown.until(() => shown.ensemble?.client.state === 'connected');
  const { sessions } = (await shown.get('/api/sessions')).json<SessionList>();
  expect(
    sessions.map(({ ephemeralCount }) => ephemeralCount).filter((count) => count !== null && count !== 0),
  ).toEqual([1]);
  expect((await shown.get('/api/quota?path=/inner')).json()).toMatchObject({ code: 'BELOW_CHROOT' });
  const { dataSources } = (await shown.get('/api/connections')).json<ConnectionView>();
  expect(dataSources.find(({ name }) => name === 'observer-tap')).toMatchObject({
    state: 'off',
    reason: { code: 'belowChroot' },
  });
  await other.close();
});

it('tests its own servers with its login, and other servers without it', async () => {
  const shown = await visit(declare());
  const own = `localhost:${member.secure}`;
  const stranger = `127.0.0.1:${member.secure}`;
  const answer = await shown.post('/api/connections/reach', {
    hosts: `${own},${stranger},127.0.0.1:${unused}`,
  });
  const { hosts } = answer.json<ReachResult>();
  expect(
    hosts.map(({ host, steps }) => [host, ...steps.map(({ step, ok }) => (ok ? step : `not ${step}`))]),
  ).toEqual([
    [own, 'resolve', 'port', 'tls', 'srvr', 'login', 'permissions'],
    [stranger, 'resolve', 'tls', 'srvr'],
    [`127.0.0.1:${unused}`, 'resolve', 'not srvr'],
  ]);
});
