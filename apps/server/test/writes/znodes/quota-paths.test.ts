import { ZooKeeper } from '@vivarium/client';
import { expect, it, onTestFinished } from 'vitest';
import { EnsembleClients } from '../../../src/source/connection/ensemble-clients.ts';
import { quotaPathsIn } from '../../../src/writes/znodes/quota-paths.ts';
import { startTestDashboard } from '../../dashboard.ts';

it('finds the quotas of a subtree through a chroot', async () => {
  const page = await startTestDashboard();
  const zk = new ZooKeeper(page.member);
  onTestFinished(async () => {
    await zk.close();
    await page.close();
  });
  for (const path of ['/app/queue', '/other'])
    await zk.create(`/zookeeper/quota${path}/zookeeper_limits`, 'count=9,bytes=-1', { parents: true });
  const clients = new EnsembleClients({ connectString: `${page.member}/app`, options: {} });
  expect(await quotaPathsIn(clients, zk, '/')).toEqual(['/queue']);
});
