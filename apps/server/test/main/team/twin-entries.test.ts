import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { pipeline } from 'node:stream';
import type { GuardView, NodeView } from '@vivarium/contract';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { checkTeam } from '../../../src/team/check-team.ts';
import { closedPort } from '../../source/connection/secure-member.ts';
import { create, type ServedFile, serveFile } from './team-server.ts';

const ACCESS = "access:\n  - { role: admin, to: token:root, on: '*' }";
const WATCH = 'watch: { adminPort: 0 }';

let memberPort: number;
/** Another address of the member, so that only its tree shows that two entries lead to one ensemble. */
const forwarder = createServer({ allowHalfOpen: true }, (socket) =>
  pipeline(socket, connect(memberPort, '127.0.0.1'), socket, () => undefined),
);
const alias = (): string => `127.0.0.1:${(forwarder.address() as AddressInfo).port}`;

const yamlOf = (keys: string, more = ''): string => `ensembles:
  - { name: app, connect: MEMBER/app, ${WATCH}, ${keys} }
  - { name: whole, connect: MEMBER, ${WATCH} }
  - { name: alias, connect: "${alias()}/app/db", ${WATCH} }
  - { name: chosen, connect: MEMBER, ${WATCH}, writes: { mode: review } }
${more}${ACCESS}
${keys.includes('PROD') ? '  - { role: admin, to: token:prod, on: tag:PROD }' : ''}
`;
const GUARDED = 'tag: PROD, mask: [/app/db/key, /token], writes: { protect: [/app/db] }';

let served: ServedFile;
beforeAll(async () => {
  const whole = `ensembles: { name: whole, connect: MEMBER, ${WATCH} }\n${ACCESS}`;
  served = await serveFile(whole, ['root', 'prod']);
  memberPort = Number((await checkTeam(served.file)).team.ensembles[0]?.connect.split(':')[1]);
  await once(forwarder.listen(0, '127.0.0.1'), 'listening');
  for (const path of ['/app', '/app/db', '/app/db/key', '/app/db/host', '/app/token'])
    expect(await create(served.as('root'), 'whole', path)).toBe('ok');
  await served.reload(yamlOf(GUARDED));
});
afterAll(async () => {
  await served.close();
  forwarder.close();
});

const guardOf = async (ensemble: string): Promise<GuardView> =>
  (await served.as('root').get(`/api/c/${ensemble}/guard`)).json();

async function textOf(ensemble: string, path: string): Promise<string> {
  const read = () => served.as('root').get(`/api/c/${ensemble}/tree/node?path=${path}`);
  await vi.waitUntil(async () => (await read()).status === 200, { timeout: 60_000 });
  return atob((await read()).json<NodeView>().data ?? '');
}

it.each([
  ['whole', '/app/db/key', ''],
  ['whole', '/app/token', ''],
  ['alias', '/key', ''],
  ['chosen', '/app/db/key', ''],
  ['alias', '/host', 'secret'],
])('applies the masks of another entry for the ensemble to %s at %s', async (ensemble, path, text) => {
  expect(await textOf(ensemble, path)).toBe(text);
});

it('locks the other entries for a PROD ensemble, unless they set writes.mode', async () => {
  expect(await create(served.as('root'), 'whole', '/new')).toBe('LOCKED');
  expect(await create(served.as('root'), 'alias', '/new')).toBe('LOCKED');
  expect(await create(served.as('root'), 'chosen', '/new')).toBe('ok');
});

it('does not extend the roles on a tag to the other entries for its ensemble', async () => {
  expect((await served.as('prod').get('/api/c/app/guard')).status).toBe(200);
  expect((await served.as('prod').get('/api/c/whole/guard')).status).not.toBe(200);
});

it('applies the protected paths of another entry for the ensemble', async () => {
  expect(await create(served.as('root'), 'chosen', '/app/db/new')).toBe('PROTECTED');
  expect((await guardOf('alias')).prefixes).toEqual(['/zookeeper', '/']);
});

it('lists the safeguards from an entry with the same address in vivarium check', async () => {
  const { guards = [] } = await checkTeam(served.file);
  const whole = guards.slice(guards.indexOf('Safeguards for whole:')).slice(0, 5).join('\n');
  expect(whole).toMatch(/Safe mode +locked \(tag: PROD on app\)/);
  expect(whole).toMatch(/Protected .*\/app\/db/);
  expect(whole).toMatch(/Masked .*\/app\/token/);
});

it('follows a reload that changes only the masks of another entry', async () => {
  await served.reload(yamlOf(GUARDED.replace('/app/db/key', '/app/db/host')));
  expect([await textOf('alias', '/key'), await textOf('alias', '/host')]).toEqual(['secret', '']);
});

it('shares nothing with an entry for another ensemble, and unlocks once the tag is removed', async () => {
  const other = `127.0.0.1:${await closedPort()}`;
  await served.reload(yamlOf(GUARDED, `  - { name: other, connect: "${other}", ${WATCH} }\n`));
  expect(await guardOf('other')).toMatchObject({ mode: 'review', prefixes: ['/zookeeper'] });
  await served.reload(yamlOf('mask: []'));
  expect(await create(served.as('root'), 'alias', '/new')).toBe('ok');
});

it('replaces a masked value, which a script reads as empty, only with a confirmation', async () => {
  await served.reload(yamlOf('mask: [/token]'));
  const root = served.as('root');
  const { version, czxid } = (await root.get('/api/c/app/tree/node?path=/token')).json<NodeView>().stat;
  const save = (more: object) =>
    root.post('/api/c/app/tree/set', {
      path: '/token',
      data: btoa(',x'),
      version,
      czxid,
      guard: { reviewed: true, ...more },
    });
  const refused = await save({});
  expect([refused.status, refused.json()]).toMatchObject([428, { code: 'OVERWRITES_MASKED' }]);
  expect((await save({ overwriteMasked: true })).status).toBe(200);
});

it('does not extend a path within a chroot to the same path outside it', async () => {
  await served.reload(yamlOf('mask: [/token], writes: { protect: [/config] }'));
  expect(await guardOf('whole')).toMatchObject({
    masks: ['/app/token'],
    prefixes: ['/zookeeper', '/app/config'],
  });
});

it('masks the earlier values of a znode that another entry has moved below a mask', async () => {
  await served.reload(yamlOf('mask: [/vault]'));
  const root = served.as('root');
  const guard = { reviewed: true };
  expect(await create(root, 'alias', '/old')).toBe('ok');
  const { czxid } = (await root.get('/api/c/alias/tree/node?path=/old')).json<NodeView>().stat;
  const set = await root.post('/api/c/alias/tree/set', { path: '/old', data: '', version: 0, czxid, guard });
  const earlier = async () =>
    (await root.get(`/api/c/alias/undo/values?path=/old&id=${set.json<{ undo: { id: string } }>().undo.id}`))
      .text;
  const value = new RegExp(`secret|${btoa('secret')}`);
  expect(await earlier()).toMatch(value);
  const move = await root.post('/api/c/app/bulk/copy', {
    kind: 'move',
    path: '/db/old',
    target: '/vault',
    guard,
  });
  expect(move.status, move.text).toBe(200);
  await vi.waitUntil(async () => (await root.get('/api/c/app/tree/node?path=/db/old')).status === 404, {
    timeout: 60_000,
  });
  expect(await earlier()).not.toMatch(value);
});

it('recognizes an entry with another address that starts while the ensemble is down', async () => {
  await served.member.stop();
  const late = `  - { name: late, connect: "${alias()}/app/db/key", ${WATCH} }\n`;
  await served.reload(yamlOf(GUARDED, late));
  await served.member.start();
  await vi.waitUntil(async () => (await guardOf('late')).mode === 'locked', { timeout: 25_000 });
  expect(await textOf('late', '/')).toBe('');
});
