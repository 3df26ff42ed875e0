import { expectClean, inBothStyles, PHONE, WIDE } from './page-checks.ts';
import { expect, test } from './vivarium.ts';

test('two subtrees are compared, and only the chosen difference is applied @ci', async ({
  page,
  vivarium,
  other,
}) => {
  const nodes = {
    '/staging': '',
    '/staging/db': 'host=db2\nport=5432',
    '/staging/flags': 'on',
    '/production': '',
    '/production/db': 'host=db1\nport=5432',
    '/production/old': '',
  };
  for (const [path, data] of Object.entries(nodes)) await other.create(path, data);
  await vivarium.open(page, '/c/local/compare?path=/production');
  await page.getByLabel('Path (there)').fill(' staging/');
  await page.keyboard.press('Enter');
  const rows = page.getByRole('grid', { name: 'Differences' }).locator('[data-path]');
  await expect(rows).toHaveText([/^db.*different.*host=db1 → db2/, /^flags.*only there/, /^old.*only here/]);
  await rows.first().click();
  await page.reload();
  await expect(page.getByTestId('difference')).toContainText('+ host=db2');
  await page.getByLabel('Select /production/db').check();
  await page.getByRole('button', { name: 'Apply 1 here…' }).click();
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByLabel('Also copy ACLs')).not.toBeChecked();
  await expect(dialog.getByTestId('plan-rows').getByRole('link')).toHaveText(['/production/db']);
  await dialog.getByRole('button', { name: 'Apply', exact: true }).click();
  await expect
    .poll(async () => String(Buffer.from((await other.getData('/production/db')).data ?? [])))
    .toContain('db2');
  await expect(rows).toHaveText([/^flags/, /^old/]);
  await page.setViewportSize(PHONE);
  await rows.last().click();
  await expect(page.getByRole('button', { name: 'Delete here…' })).toBeInViewport();
  await page.setViewportSize(WIDE);
  await inBothStyles(page, () => expectClean(page));
});

test('Apply leaves a znode that changed after the preview, and offers to compare again @ci', async ({
  page,
  vivarium,
  other,
}) => {
  const nodes = { '/staging': '', '/staging/db': 'db2', '/production': '', '/production/db': 'db1' };
  for (const [path, data] of Object.entries(nodes)) await other.create(path, data);
  await vivarium.open(page, '/c/local/compare?path=/production');
  await page.getByLabel('Path (there)').fill('/staging');
  await page.keyboard.press('Enter');
  const dialog = page.getByRole('dialog');
  const expectPreviewOf = async (old: RegExp): Promise<void> => {
    await page.getByLabel('Select /production/db').check();
    await page.getByRole('button', { name: 'Apply 1 here…' }).click();
    await expect(dialog.getByTestId('changed-lines')).toHaveText(old);
  };
  await expectPreviewOf(/db1 →/);
  await other.setData('/production/db', 'hotfix');
  await dialog.getByRole('button', { name: 'Apply', exact: true }).click();
  await expect(dialog.getByTestId('job')).toHaveAttribute('data-state', 'failed');
  await expect(dialog.getByRole('alert')).toContainText('SUBTREE_CHANGED');
  await expect(dialog.getByTestId('job-items')).toContainText('/production/db');
  const before = page.url();
  await dialog.getByRole('button', { name: 'Compare again' }).click();
  await expect(page).not.toHaveURL(before);
  await expectPreviewOf(/hotfix →/);
});
