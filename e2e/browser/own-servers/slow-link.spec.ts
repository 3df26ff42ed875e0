import { ZooKeeper } from '@vivarium/client';
import { startServer } from '../../harness/index.ts';
import { Relay } from '../../harness/relay.ts';
import { test } from '../reused-page.ts';
import { editor, expect, treeUrl, Vivarium } from '../vivarium.ts';

test('says so when it falls behind on a slow link, keeps the open znode current, and saves @release', async ({
  page,
}) => {
  const server = await startServer({ kind: 'vivarium' });
  const link = await Relay.before(server.port, { bytesPerSecond: 30_000 });
  const client = new ZooKeeper(server.address);
  const vivarium = await Vivarium.connectedTo(link.address);
  try {
    for (const path of ['/config', '/jobs']) await client.create(path, 'first');
    const busy = await client.createNode('/jobs/'.padEnd(1_000, 'x'));
    await vivarium.open(page, treeUrl('/config'));
    await expect(editor(page)).toHaveText('first');
    await expect(page.getByTestId('narrowed-note')).toBeHidden();
    await Promise.all(Array.from({ length: 2_000 }, () => client.setData(busy, '')));
    await expect(page.getByTestId('narrowed-note')).toContainText('Only open znodes are being watched');
    for (const value of ['second', 'third']) {
      await client.setData('/config', value);
      await expect(editor(page)).toHaveText(value);
    }
    await editor(page).fill('edited');
    await editor(page).press('Control+s');
    await page.getByRole('button', { name: 'Save', exact: true }).click();
    await expect(page.getByTestId('node-version')).toHaveText('version 3');
  } finally {
    await client.close();
    await vivarium.discard();
    await link.close();
    await server.kill();
  }
});
