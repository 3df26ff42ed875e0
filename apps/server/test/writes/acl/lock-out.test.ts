import { ZooKeeper } from '@vivarium/client';
import {
  type AclResult,
  type AclView,
  type Fault,
  KEY_HEADER,
  type NodeView,
  type ShellResult,
} from '@vivarium/contract';
import { digestIdOf } from '@vivarium/jute';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { lockOutOf, withHashes } from '../../../src/writes/acl/lock-out.ts';
import { Asker } from '../../asker.ts';
import { startTestDashboard, type TestDashboard } from '../../dashboard.ts';

const anyone = (perms: number): AclView => ({ scheme: 'world', id: 'anyone', perms });
const digest = (id: string): AclView => ({ scheme: 'digest', id, perms: 31 });
const ip = (id: string): AclView => ({ scheme: 'ip', id, perms: 31 });

describe('password in an ACL', () => {
  it('is hashed once, and an existing hash stays unchanged', () => {
    const hashed = digestIdOf('admin:secret');
    expect(hashed).toBe('admin:fvr2cB/fjGeAiX8g1aGhUm3ZICk=');
    expect(withHashes([digest('admin:secret'), digest(hashed), ip('10.0.0.1')])).toEqual([
      digest(hashed),
      digest(hashed),
      ip('10.0.0.1'),
    ]);
    expect(withHashes([digest('admin:se:cret')])[0]?.id).toBe(digestIdOf('admin:se:cret'));
  });

  it('is not assumed in a masked id such as `admin:x`, which would set the password x', () => {
    expect(withHashes([digest('admin:x')])).toEqual([digest('admin:x')]);
  });
});

describe('lock-out check', () => {
  const us = { identities: [{ scheme: 'ip', id: '10.1.2.3' }], digestIds: [digestIdOf('me:pw')] };
  it.each<[string, AclView[], string | null]>([
    ['open to all', [anyone(31)], null],
    ['that all may read and nobody may change', [anyone(1)], 'LOCKS_EVERYBODY'],
    ['with a password in place of its hash', [digest('admin:secret')], 'LOCKS_EVERYBODY'],
    ['for another address', [ip('192.168.1.2')], 'LOCKS_DASHBOARD'],
    ['for our range', [ip('10.0.0.0/8')], null],
    ['for another user', [digest(digestIdOf('admin:secret'))], 'LOCKS_DASHBOARD'],
    ['for our user with another password', [digest(digestIdOf('me:other'))], 'LOCKS_DASHBOARD'],
    ['for our user', [digest(digestIdOf('me:pw'))], null],
    ['for whoever sends it', [{ scheme: 'auth', id: '', perms: 31 }], null],
  ])('an ACL %s: %s', (_, acl, expected) => {
    expect(lockOutOf(acl, us)).toBe(expected);
  });

  it('never reports a lock-out for a superuser', () => {
    expect(lockOutOf([anyone(1)], { ...us, identities: [{ scheme: 'super', id: '' }] })).toBeNull();
  });
});

describe('lock-out confirmation', () => {
  let page: TestDashboard;
  let program: Asker;
  let asker: Asker;
  let other: ZooKeeper;
  beforeAll(async () => {
    page = await startTestDashboard();
    program = await Asker.enter(page);
    asker = Asker.of(page.base, { ...program.headers, [KEY_HEADER]: 'of a page' });
    other = new ZooKeeper(page.member);
    await other.connect();
  });
  afterAll(async () => {
    await other.close();
    await page.close();
  });

  const setAcl = async (path: string, acl: readonly AclView[], guard = {}) => {
    const { stat } = (await asker.get(`/api/tree/node?path=${path}`)).json<NodeView>();
    const body = { path, acl, aversion: stat.aversion, czxid: stat.czxid, guard };
    return (await asker.post('/api/tree/acl', body)).json<AclResult & Fault>();
  };

  it('is required before an ACL excludes the dashboard, and then no undo is offered', async () => {
    await other.create('/mine');
    const acl = [digest('admin:secret')];
    expect((await setAcl('/mine', acl)).code).toBe('LOCKS_DASHBOARD');
    expect((await other.getACL('/mine')).acl).toEqual([anyone(31)]);
    expect(await setAcl('/mine', acl, { lockOut: true })).toMatchObject({ undo: null });
    await expect(other.getACL('/mine')).rejects.toMatchObject({ codeName: 'NOAUTH' });
    await other.addAuth('digest', 'admin:secret');
    expect((await other.getACL('/mine')).acl).toEqual([digest(digestIdOf('admin:secret'))]);
  });

  it('is not required once the dashboard has authenticated as an identity in the ACL', async () => {
    await other.create('/ours');
    await asker.post('/api/identity', { scheme: 'digest', auth: 'team:pw' });
    const { stat, undo } = await setAcl('/ours', [digest('team:pw')]);
    expect([stat.aversion, undo?.writes]).toEqual([1, 1]);
  });

  it('is required for a whole subtree and in the shell too', async () => {
    await other.create('/below');
    const body = { path: '/below', acl: [anyone(1)] };
    expect((await asker.post('/api/bulk/acl', body)).json<Fault>().code).toBe('LOCKS_EVERYBODY');
    const run = async (guard = {}) =>
      (
        await asker.post('/api/shell', {
          session: null,
          line: 'setAcl /below digest:admin:secret:cdrwa',
          guard,
        })
      ).json<ShellResult & Fault>();
    // Like zkCli.sh, the shell does not hash the password, so no client can match this digest.
    expect((await run()).code).toBe('LOCKS_EVERYBODY');
    expect((await other.getACL('/below')).acl).toEqual([anyone(31)]);
    expect((await run({ lockOut: true })).exitCode).toBe(0);
  });

  it('is required from programs too', async () => {
    await other.create('/programs');
    const body = { path: '/programs', acl: [anyone(1)] };
    expect((await program.post('/api/bulk/acl', body)).json()).toMatchObject({ code: 'LOCKS_EVERYBODY' });
    expect((await program.run('/api/bulk/acl', { ...body, guard: { lockOut: true } })).state).toBe('done');
    expect((await other.getACL('/programs')).acl).toEqual([anyone(1)]);
  });
});
