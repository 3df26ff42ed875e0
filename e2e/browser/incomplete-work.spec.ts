import { expect, press, result, test, treeUrl } from './vivarium.ts';

test('a move that loses a quota names it, and starts only after a confirmation @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/tenant');
  await other.create('/tenant/db', 'x');
  await vivarium.open(page, treeUrl('/tenant', '&tab=quota'));
  const quota = page.getByTestId('quota');
  await quota.getByLabel('Soft limit (znodes)').fill('5');
  await quota.getByTestId('protected').getByRole('textbox').fill('/zookeeper');
  await press(quota, 'Set quota');
  await expect(page.getByTestId('quota-nodes')).toContainText('soft limit 5');
  await press(page, 'All actions');
  await page.getByRole('menuitem', { name: /^Move/ }).click();
  const dialog = page.getByRole('dialog');
  const [move, consent] = [
    dialog.getByRole('button', { name: 'Move' }),
    dialog.getByLabel('Accept this loss'),
  ];
  await dialog.getByLabel('New path').fill('/other');
  await consent.check();
  await dialog.getByLabel('New path').fill('/customer');
  await expect(dialog.locator('[data-op=create][data-path="/customer"]')).toBeVisible();
  await expect(dialog).toContainText('The move will lose 1 quota: /tenant');
  await expect(move).toBeDisabled();
  await consent.check();
  await move.click();
  await expect(dialog).toBeHidden();
  await other.sync('/');
  expect([await other.exists('/tenant'), (await other.exists('/customer'))?.numChildren]).toEqual([null, 1]);
  for (const name of ['/zookeeper_limits', '/zookeeper_stats', ''])
    await other.delete(`/zookeeper/quota/tenant${name}`);
});

test('Replace accepts only a selection from a truncated search, and keeps longer names @release', async ({
  page,
  vivarium,
  other,
}) => {
  test.slow();
  await other.create('/hosts');
  for (let from = 0; from <= 10_000; from += 1_000) {
    const multi = other.multi();
    for (let index = from; index < from + 1_000; index += 1) multi.create(`/hosts/n${index}`, 'db1 db12');
    await multi.commit();
  }
  await vivarium.open(page, treeUrl('/', '&q=db1&values=1'));
  await expect(page.getByRole('button', { name: 'Replace…' })).toBeDisabled({ timeout: 60_000 });
  await result(page, '/hosts/n0').getByRole('checkbox').click();
  await press(page, 'Replace…');
  await page.getByLabel('Replace with').fill('db9');
  await press(page, 'Replace in 1 value');
  await expect
    .poll(async () => Buffer.from((await other.getData('/hosts/n0')).data ?? []).toString())
    .toBe('db9 db12');
});
