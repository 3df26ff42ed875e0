// @module-tag ci
import { OPEN_ACL, ZooKeeper } from '@vivarium/client';
import type { AclView, InheritedAcl, JobView, UploadResult } from '@vivarium/contract';
import { digestIdOf } from '@vivarium/jute';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type Asker, countOf } from '../../asker.ts';
import { type MaskedTeam, startMaskedTeam } from '../../auth/access/masks/masked-team.ts';
import { LOGIN, OTHER_LOGIN } from '../guard/risky-writes.ts';

const guard = { reviewed: true };
const OURS = [{ scheme: 'digest', id: digestIdOf(LOGIN), perms: 31 }];
const SHARED = [...OURS, { scheme: 'digest', id: digestIdOf(OTHER_LOGIN), perms: 31 }];
const PUBLIC = [{ scheme: 'world', id: 'anyone', perms: 1 }, ...OURS];
const WITHOUT_ADMIN = [{ scheme: 'world', id: 'anyone', perms: 15 }];

let team: MaskedTeam;
let zk: ZooKeeper;
let script: Asker;
let staging: string;

const aclsOf = (...paths: string[]) => Promise.all(paths.map(async (path) => (await zk.getACL(path)).acl));

async function imported(file: string, target: string, more: object = {}): Promise<[JobView, JobView]> {
  const { upload } = (await script.upload(file)).json<UploadResult>();
  const plan = await script.run('/api/transfer/import-plan', { upload, target, ...more });
  const job = await script.run('/api/transfer/import', { plan: plan.id, overwrite: true, guard });
  await zk.sync('/');
  return [plan, job];
}

beforeAll(async () => {
  const stored = { what: 'roleTaken', path: '/election', name: 'one', how: null } as const;
  team = await startMaskedTeam(stored, { login: LOGIN });
  zk = new ZooKeeper(team.connect, { auth: [{ scheme: 'digest', auth: LOGIN }] });
  script = team.token();
  const acls: Record<string, readonly AclView[]> = {
    '': OPEN_ACL,
    '/db': OPEN_ACL,
    '/open': OPEN_ACL,
    '/public': PUBLIC,
    '/shared': SHARED,
  };
  for (const [end, acl] of Object.entries(acls)) await zk.create(`/staging${end}`, 'new', { acl });
  await team.now();
  const { id } = await script.run('/api/transfer/export', { path: '/staging' });
  staging = (await script.get(`/api/jobs/file?id=${id}`)).text;
});
afterAll(async () => {
  await zk.close();
  await team.close();
});

it('gives a new znode and its missing parents the ACL of the nearest ancestor, and shows it first', async () => {
  await zk.create('/secrets', '', { acl: OURS });
  await team.now();
  const shown = await script.get('/api/tree/inherited-acl?parent=/secrets/a/b');
  expect(shown.json<InheritedAcl>()).toEqual({ path: '/secrets', acl: OURS });
  const create = { data: '', kind: 'persistent', parents: true, guard };
  await script.post('/api/tree/create', { ...create, path: '/secrets/a/b' });
  await script.post('/api/tree/create', { ...create, path: '/secrets/asked', acl: OPEN_ACL });
  await script.post('/api/shell', { session: null, line: 'create /secrets/shell', guard });
  await zk.sync('/');
  const acls = await aclsOf('/secrets/a', '/secrets/a/b', '/secrets/asked', '/secrets/shell');
  expect(acls).toEqual([OURS, OURS, OPEN_ACL, OPEN_ACL]);
});

it.each([
  ['by default', {}, [OURS, OURS, OURS, OURS, SHARED], 4],
  ['with keepAcls: false', { keepAcls: false }, [OPEN_ACL, OPEN_ACL, OPEN_ACL, PUBLIC, SHARED], 0],
])(
  'opens a znode in an import only if the request asks for that: %s',
  async (name, more, expected, ignored) => {
    const { path: prod } = await zk.create(`/${name}`, 'old', { acl: OURS });
    await zk.create(`${prod}/db`, 'old', { acl: OURS });
    await team.now();
    const [plan, job] = await imported(staging, prod, more);
    expect([countOf(plan, 'aclIgnored'), job.fault]).toEqual([ignored, null]);
    expect(await aclsOf(...['', '/db', '/open', '/public', '/shared'].map((end) => prod + end))).toEqual(
      expected,
    );
  },
);

it('imports nothing below a parent whose ACL would lock Vivarium out, until an ACL is chosen', async () => {
  await zk.create('/locked', '', { acl: WITHOUT_ADMIN });
  await team.now();
  const [plan, job] = await imported('db=secret\n', '/locked');
  expect([countOf(plan, 'aclNeeded'), job.fault === null, await zk.exists('/locked/db')]).toEqual([
    1,
    false,
    null,
  ]);
  await imported('db=secret\n', '/locked', { acl: [{ scheme: 'digest', id: LOGIN, perms: 31 }] });
  expect(await aclsOf('/locked/db')).toEqual([OURS]);
});

it('lets a write-only znode of a file neither open nor inherit a readable ACL', async () => {
  await zk.create('/public', '', { acl: PUBLIC });
  await team.now();
  const dropBox = { path: '/box', text: 'secret', acl: ['world:anyone:w'] };
  const [plan] = await imported(`${JSON.stringify(dropBox)}\n{"end":true}\n`, '/public/box');
  expect([countOf(plan, 'aclNeeded'), await zk.exists('/public/box')]).toEqual([1, null]);
});
