import { ZooKeeper } from '@vivarium/client';
import { startServer } from '../../harness/index.ts';
import { showWatches } from '../node-menu.ts';
import { test } from '../reused-page.ts';
import { editor, expect, treeUrl, Vivarium } from '../vivarium.ts';

test('the review names a recursive watch on a parent @release', async ({ page }) => {
  const server = await startServer({ kind: 'vivarium' });
  const client = new ZooKeeper(server.address);
  const vivarium = await Vivarium.connectedTo(server.address);
  const review = async (path: string): Promise<void> => {
    await vivarium.open(page, treeUrl(path));
    await editor(page).fill('db2');
    await editor(page).press('Control+s');
  };
  try {
    for (const path of ['/shop', '/shop/host']) await client.create(path, 'db1');
    await client.watchWith('/shop', 'persistentRecursive', () => undefined);
    await review('/shop/host');
    await expect(page.getByTestId('told')).toHaveText(
      '1 session is watching an ancestor and will be notified if the watch is recursive.',
    );
    await page.keyboard.press('Escape');
    await showWatches(page);
    await expect(page.getByTestId('possible-watchers').getByRole('link')).toHaveCount(1);
    await expect(page.getByTestId('watches')).toContainText('No watches are listed for this znode itself.');
  } finally {
    await client.close();
    await vivarium.discard();
    await server.kill();
  }
});
