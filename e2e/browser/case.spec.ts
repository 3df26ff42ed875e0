import { mayRepeat } from './may-repeat.ts';
import { branchAt } from './overlaps.ts';
import { expect, test } from './vivarium.ts';

mayRepeat('waits for the drawing to follow the tree');

test('the overview shows znodes created by other clients and links to the tree @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/garden');
  await vivarium.open(page, '/c/local');
  // Members of a connected ensemble are named by their addresses.
  const members = page.getByRole('table').filter({ hasText: 'Clients' });
  await expect(members.getByRole('link').first()).toBeVisible();
  const overhang = await members.evaluate((table) => {
    const name = table.querySelector('tbody a') as HTMLElement;
    name.style.width = '20em';
    const right = (table.parentElement as HTMLElement).getBoundingClientRect().right;
    const beyond = table.getBoundingClientRect().right - right;
    name.style.width = '';
    return beyond;
  });
  expect(overhang).toBeLessThanOrEqual(0);
  await expect(branchAt(page, '/garden')).toBeVisible();
  await other.create('/garden/leaf', null, { mode: 'ephemeral' });
  const leaf = branchAt(page, '/garden/leaf');
  await expect(leaf).toHaveAttribute('title', /ephemeral/);
  await expect(async () => {
    await other.setData('/garden/leaf', 'water');
    expect(await leaf.getAttribute('data-lit')).toBe('true');
  }).toPass();
  await leaf.click();
  await expect(page).toHaveURL(/\/c\/local\/tree\?path=\/garden\/leaf$/);
});

test('the drawn tree is one tab stop, and keys open and close its branches @release', async ({
  page,
  vivarium,
  other,
}) => {
  for (const path of ['/apple', '/apple/core', '/berry', '/cherry']) await other.create(path);
  await vivarium.open(page, '/c/local');
  const core = branchAt(page, '/apple/core');
  await expect(core).toBeVisible();
  await page.getByRole('tree').locator('[tabindex="0"]').focus();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('ArrowUp');
  await expect(branchAt(page, '/apple')).toBeFocused();
  await page.keyboard.press('ArrowLeft');
  await expect(core).toHaveCount(0);
  await expect(page).toHaveURL(/[?&]sel=\/apple/);
  await expect(page.getByTestId('selected-path')).toHaveText('/apple');
  await page.keyboard.press('ArrowRight');
  await expect(core).toBeVisible();
  await page.keyboard.press('ArrowRight');
  await expect(core).toBeFocused();
  await expect(page.getByRole('tree').locator('[tabindex="0"]')).toHaveCount(1);
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/\/tree\?path=\/apple\/core$/);
  await page.goBack();
  await core.press('l');
  await expect(page).toHaveURL(/[?&]as=list/);
  await expect(
    page.getByRole('region', { name: 'Tree' }).getByRole('link', { name: '/apple/core' }),
  ).toBeVisible();
});

test('the overview draws many similar siblings as one node with a count @release', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/many');
  await Promise.all(Array.from({ length: 100 }, (_, at) => other.create(`/many/n${at}`)));
  await vivarium.open(page, '/c/local');
  await page.getByRole('treeitem', { name: 'n* ×100' }).click();
  await expect(branchAt(page, '/many/n0')).toBeVisible();
  await page.getByRole('treeitem', { name: '86 more' }).click();
  await expect(page).toHaveURL(/\/tree\?path=\/many$/);
});

test('a deleted node disappears from the overview @release', async ({ page, vivarium, other }) => {
  await other.create('/passing');
  await vivarium.open(page, '/c/local');
  const node = branchAt(page, '/passing');
  await expect(node).toBeVisible();
  await other.delete('/passing');
  await expect(node).toHaveCount(0);
});
