import { OPEN_ACL, ZooKeeper } from '@vivarium/client';
import { digestIdOf } from '@vivarium/jute';
import { CANARY_PATH, Canary } from '@vivarium/observe';
import { expect, it, onTestFinished } from 'vitest';
import { until } from '../../../../../e2e/harness/until.ts';
import { startTestDashboard } from '../../dashboard.ts';

const admin = { scheme: 'digest', id: digestIdOf('admin:secret'), perms: 31 };
const anyone = (perms: number) => ({ scheme: 'world', id: 'anyone', perms });
const local = { scheme: 'ip', id: '127.0.0.1', perms: 31 };

it.each([
  ['open', OPEN_ACL, OPEN_ACL],
  ['restricted', [local], [local]],
  ['partly hidden from the canary', [anyone(15), admin], [anyone(15)]],
  ['not writable', [anyone(5)], [anyone(7)]],
])('writes below a root that is %s, and opens nothing', async (_, ofRoot, expected) => {
  const page = await startTestDashboard();
  const zk = new ZooKeeper(page.member);
  await zk.setACL('/', ofRoot);
  const events: string[] = [];
  const canary = new Canary({ candidates: () => [page.member], onEvent: ({ type }) => events.push(type) });
  onTestFinished(async () => {
    await canary.stop();
    await zk.close();
    await page.close();
  });
  await canary.start();
  await until(
    'two writes are acknowledged',
    () => events.filter((type) => type === 'writeAcknowledged').length > 1,
  );
  for (const path of ['/vivarium', CANARY_PATH]) expect((await zk.getACL(path)).acl).toEqual(expected);
});
