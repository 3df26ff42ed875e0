import { createHash } from 'node:crypto';
import type { Fault, MembersView } from '@vivarium/contract';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { auditText } from '../../audit-text.ts';
import type { PageClient } from '../../page-client.ts';
import { ConnectedDashboard } from './connected-dashboard.ts';

const SUPERUSER = 'super:secret';
const GUARD = { reviewed: true, confirm: '/zookeeper' };

let ensemble: ConnectedDashboard;
let page: PageClient;

beforeAll(async () => {
  ensemble = await ConnectedDashboard.start(3, {
    reconfigEnabled: 'true',
    'DigestAuthenticationProvider.superDigest': `super:${createHash('sha1').update(SUPERUSER).digest('base64')}`,
  });
  page = ensemble.page;
});
afterAll(() => ensemble.end());

const ids = () => page.ensemble?.members.map(({ id }) => id);

it('lets authorized users change the members, and stops observing removed members', async () => {
  // Removing a follower is refused while the other one is not in sync yet.
  await page.until(() => {
    const verdict = page.ensemble?.standing.verdict;
    return verdict?.kind === 'led' && verdict.inStep === 3;
  });
  const view = (await page.get('/api/ensemble/members')).json<MembersView>();
  const version = /^version=(.+)$/m.exec(view.config)?.[1];
  expect(view.observed.map(({ server }) => server).sort()).toEqual([1, 2, 3]);
  // Remove a follower: removing the leader would close the connection before the reply arrives.
  const leader = () => page.ensemble?.members.find(({ mode }) => mode === 'leader');
  await page.until(() => leader() !== undefined);
  // Ids may still be positions in the connect string, which begins with server 3.
  const leaving = leader()?.address === ensemble.connect.split(',')[0] ? '2' : '3';
  const change = async (more: object) => {
    const body = { joining: null, leaving, version, guard: GUARD, ...more };
    return page.post('/api/ensemble/members', body);
  };
  expect((await change({ guard: undefined })).json<Fault>().code).toBe('REVIEW_NEEDED');
  expect((await change({ guard: { reviewed: true } })).json<Fault>().code).toBe('PROTECTED');
  expect((await change({})).json<Fault>().code).toBe('NOAUTH');
  await page.post('/api/identity', { scheme: 'digest', auth: SUPERUSER });
  expect((await change({ version: '1' })).json<Fault>().code).toBe('BADVERSION');
  const changed = await change({});
  expect(changed.status, changed.text).toBe(200);
  expect(changed.json<MembersView>().config).not.toContain(`server.${leaving}=`);
  await page.until(() => ids()?.length === 2);
  expect(ids()).not.toContain(Number(leaving));
  const audit = await auditText(ensemble.folder);
  expect(audit).toContain('"path":"/zookeeper/config"');
  expect(audit).not.toContain('secret');
});
