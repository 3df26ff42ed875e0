import { ZooKeeper } from '@vivarium/client';
import { startEnsemble } from '../../harness/index.ts';
import { test } from '../reused-page.ts';
import { editor, expect, treeUrl, Vivarium } from '../vivarium.ts';

test('the first change of a znode that is older than the history shows the old data @release', async ({
  page,
}) => {
  const ensemble = await startEnsemble({ members: ['vivarium', 'vivarium', 'vivarium'], label: 'older' });
  let vivarium: Vivarium | undefined;
  try {
    const client = new ZooKeeper(ensemble.address);
    await client.connect();
    await client.create('/older', 'first');
    await client.close();
    vivarium = await Vivarium.connectedTo(ensemble.address, '--tap');
    await vivarium.open(page, '/c/local/connections');
    await expect(page.getByTestId('data-source-observer-tap')).toHaveAttribute('data-state', 'on');
    await vivarium.open(page, treeUrl('/older'));
    await editor(page).fill('second');
    await page.getByRole('button', { name: 'Save all' }).click();
    await page.getByRole('button', { name: 'Save', exact: true }).click();
    await expect(page.getByTestId('node-version')).toHaveText('version 1');

    await page.getByRole('tab', { name: 'History' }).click();
    const history = page.getByTestId('history');
    await expect(history.locator('li[data-change]')).toHaveCount(1);
    await expect(history).toContainText('− first');

    await vivarium.open(page, '/c/local/audit?path=/older');
    await page.getByRole('link', { name: '/older changed' }).click();
    await expect(page.getByTestId('change-diff')).toContainText('− first');

    await vivarium.open(page, '/c/local/activity?path=/older');
    await page
      .getByTestId('activity-list')
      .getByRole('row', { name: /\/older/ })
      .click();
    await expect(page.getByRole('region', { name: 'Details' }).first()).toContainText('− first');
  } finally {
    await vivarium?.discard();
    await ensemble.end();
  }
});
