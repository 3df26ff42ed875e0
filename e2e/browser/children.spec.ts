import { startServer } from '../harness/index.ts';
import { expectClean, inBothStyles, PHONE } from './page-checks.ts';
import { expect, recording, row, test, treeUrl, Vivarium } from './vivarium.ts';

const PROVIDER = 'dubbo://10.0.0.7:20880/org.example.Orders?version=1';

test('children are sorted as people count, across pages and with live inserts @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/counted');
  await Promise.all(Array.from({ length: 1_200 }, (_, at) => other.create(`/counted/${at * 2}`)));
  await vivarium.open(page, treeUrl('/counted/0'));
  await expect(row(page, '/counted/10')).toHaveAttribute('aria-posinset', '6');
  await other.create('/counted/9');
  await expect(row(page, '/counted/9')).toHaveAttribute('aria-posinset', '6');

  await vivarium.open(page, treeUrl('/counted', '&tab=children'));
  const grid = page.getByRole('grid', { name: 'Child znodes' });
  await expect(grid.getByRole('rowheader').nth(6)).toHaveText('10');
  await grid.press('End');
  await expect(grid.locator('[data-child="2398"]')).toBeInViewport({ ratio: 0.9 });
  await page.keyboard.press('Shift+ArrowUp');
  await expect(page.getByTestId('selection')).toContainText('2 selected');
  await grid.getByRole('button', { name: 'Name' }).click();
  await expect(grid.getByRole('row').nth(1)).toHaveAttribute('data-child', '2398');
});

test('children are found by wildcard and decoded name, and deleted from their menu @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/found');
  for (const name of ['order-19', 'order-190', 'order-2', 'order-2/item', encodeURIComponent(PROVIDER)])
    await other.create(`/found/${name}`, 'x');
  await vivarium.open(page, treeUrl('/found', '&tab=children'));
  const names = page.getByRole('grid', { name: 'Child znodes' }).getByRole('rowheader');
  const filter = page.getByRole('searchbox', { name: 'Find children' });
  await filter.fill('7:20880/org');
  await expect(names).toHaveText([PROVIDER]);
  await expect(names).toHaveAttribute('title', PROVIDER);
  await filter.fill('order-19*');
  await expect(names).toHaveText(['order-19', 'order-190']);

  await page.getByRole('grid', { name: 'Child znodes' }).press('Shift+F10');
  await page.getByRole('menuitem', { name: 'Delete…' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
  await expect.poll(() => other.exists('/found/order-19')).toBeNull();
  expect(await other.exists('/found/order-190')).not.toBeNull();

  await vivarium.open(page, treeUrl('/found/order-2', '&tab=children&has=item'));
  await expect(names).toHaveText(['item']);
  await row(page, '/found').click();
  await expect(filter).toHaveValue('');
  await expect(names).toHaveCount(3);
  await inBothStyles(page, async (style) => {
    if (style === 'Chinese, light') await page.setViewportSize(PHONE);
    await expectClean(page);
  });
});

test('with the tap, the tree’s filter and Search find a decoded name in a closed folder @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/closed');
  await other.create(`/closed/${encodeURIComponent(PROVIDER)}`);
  await vivarium.open(page, treeUrl('/'));
  await recording(vivarium);
  await page.getByLabel('Search names, values or a path').fill('10.0.0.7:20880');
  await expect(page.getByTestId('hits')).toContainText(PROVIDER);
  await expectClean(page);
  await page.getByLabel('Search names, values or a path').press('Enter');
  await expect(page.getByTestId('matches')).toHaveText('1 match in names and values');
  await page.getByRole('button', { name: 'Result actions' }).click();
  await page.getByRole('menuitem', { name: 'Advanced search' }).click();
  await expect(page.getByTestId('job')).toBeVisible();
  await expect(page.getByTestId('hits')).toContainText(PROVIDER);
});

test('on a phone, the offer to create the first node lies below the last row @ci', async ({ page }) => {
  // The embedded ensemble is never empty, because Vivarium writes its own znode there.
  const server = await startServer({ kind: 'vivarium' });
  const dashboard = await Vivarium.connectedTo(server.address);
  try {
    await page.setViewportSize(PHONE);
    await dashboard.open(page, treeUrl('/'));
    const hint = await page.getByText('The tree contains only').boundingBox();
    const last = await row(page, '/zookeeper').boundingBox();
    expect(hint?.y).toBeGreaterThanOrEqual(last!.y + last!.height);
  } finally {
    await dashboard.discard();
    await server.kill();
  }
});
