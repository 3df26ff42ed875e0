import type { Page } from '@playwright/test';
import { editor, expect, row, test, treeUrl } from './vivarium.ts';

/** Records the highlights (`data-mark`) of a tree row as they appear, because each is shown for two seconds only. */
function marksOf(page: Page, path: string) {
  return page.evaluateHandle(
    (selector) => {
      const marks: string[] = [];
      const look = () => {
        const mark = document.querySelector<HTMLElement>(selector)?.dataset.mark;
        if (mark !== undefined && !marks.includes(mark)) marks.push(mark);
      };
      new MutationObserver(look).observe(document, { subtree: true, childList: true, attributes: true });
      return marks;
    },
    `[role=treeitem][data-path=${JSON.stringify(path)}]`,
  );
}

test('changes by other clients appear without a reload', async ({ page, vivarium, other }) => {
  // After 200 changed znodes in a minute, which an earlier test may cause, Events names only those of configuration.
  await other.create('/live');
  await vivarium.open(page, treeUrl('/live/config'));
  await expect(row(page, '/live')).toHaveAttribute('aria-expanded', 'true');
  await expect(page.getByRole('tree')).not.toContainText('Reading…');
  const marks = await marksOf(page, '/live/config');
  await other.create('/live/config', 'one');
  await expect.poll(() => marks.jsonValue()).toContain('created');
  await expect(editor(page)).toHaveText('one');
  await other.setData('/live/config', 'two');
  await expect(editor(page)).toHaveText('two');
  await expect(page.getByTestId('node-version')).toHaveText('version 1');
  await expect(page.getByRole('region', { name: 'Events' })).toContainText('/live/config');
  await other.delete('/live/config');
  await expect.poll(() => marks.jsonValue()).toContain('deleted');
  await expect(row(page, '/live/config')).toHaveCount(0);
  await expect(page.getByText('Deleted. This is its last known state.')).toBeVisible();
});

test('an ephemeral node disappears when its session ends @ci', async ({ page, vivarium, other }) => {
  await other.create('/sessions');
  await vivarium.open(page, treeUrl('/sessions'));
  await row(page, '/sessions').dblclick();
  const short = await vivarium.client();
  await short.create('/sessions/worker', null, { mode: 'ephemeral' });
  await expect(row(page, '/sessions/worker')).toContainText('ephemeral');
  await short.close();
  await expect(row(page, '/sessions/worker')).toHaveCount(0);
});

test('the tree can be navigated, opened and closed with the keyboard alone @ci', async ({
  page,
  vivarium,
  other,
}) => {
  for (const path of ['/keys', '/keys/alpha', '/keys/alpha/leaf', '/keys/beta']) await other.create(path);
  await vivarium.open(page, treeUrl('/keys'));
  await expect(row(page, '/keys')).toHaveAttribute('aria-selected', 'true');
  await page.getByRole('tree').focus();
  await page.keyboard.press('ArrowRight');
  await expect(row(page, '/keys/beta')).toBeVisible();
  await page.keyboard.press('ArrowDown');
  await expect(row(page, '/keys/alpha')).toHaveAttribute('aria-selected', 'true');
  await page.keyboard.press('ArrowRight');
  await expect(row(page, '/keys/alpha/leaf')).toBeVisible();
  await page.keyboard.press('b');
  await expect(row(page, '/keys/beta')).toHaveAttribute('aria-selected', 'true');
  await page.keyboard.press('ArrowLeft');
  await expect(row(page, '/keys')).toHaveAttribute('aria-selected', 'true');
  await page.keyboard.press('ArrowLeft');
  await expect(row(page, '/keys/beta')).toHaveCount(0);
});

test('thousands of children load in pages, and only visible ones are rendered @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/many');
  const names = Array.from({ length: 1_200 }, (_, index) => `/many/n${String(index).padStart(5, '0')}`);
  await Promise.all(names.map((path) => other.create(path)));
  await vivarium.open(page, treeUrl('/many'));
  await row(page, '/many').dblclick();
  await expect(row(page, '/many/n00000')).toBeVisible();
  await expect(row(page, '/many')).toContainText('1,200');
  expect(await page.getByRole('treeitem').count()).toBeLessThan(120);
  await page.getByRole('tree').focus();
  await page.keyboard.press('End');
  await page.getByRole('tree').evaluate((tree) => tree.scrollTo({ top: 499 * 24 }));
  await expect(row(page, '/many/n00500')).toBeAttached();
});

test('children can be sorted newest first with the observer tap, and the address keeps the order @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/sorted');
  for (const name of ['b', 'a', 'c']) await other.create(`/sorted/${name}`);
  await vivarium.open(page, treeUrl('/sorted/a'));
  const names = () =>
    page
      .locator('[role=treeitem][aria-level="3"]')
      .evaluateAll((rows) => rows.map((row) => row.dataset.path));
  await expect.poll(names).toEqual(['/sorted/a', '/sorted/b', '/sorted/c']);
  await page.getByRole('button', { name: 'Tree view options' }).click();
  await page.getByRole('menuitemcheckbox', { name: 'Recently created first' }).click();
  await expect.poll(names).toEqual(['/sorted/c', '/sorted/a', '/sorted/b']);
  await other.create('/sorted/aa');
  await expect.poll(names).toEqual(['/sorted/aa', '/sorted/c', '/sorted/a', '/sorted/b']);
  await page.reload();
  await expect.poll(names).toEqual(['/sorted/aa', '/sorted/c', '/sorted/a', '/sorted/b']);
  await page.getByRole('button', { name: 'Tree view options' }).click();
  await page.getByRole('menuitemcheckbox', { name: 'Sort by name' }).click();
  await expect.poll(names).toEqual(['/sorted/a', '/sorted/aa', '/sorted/b', '/sorted/c']);
});
