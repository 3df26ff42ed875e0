import type { Locator, Page } from '@playwright/test';
import { LAPTOP } from './page-checks.ts';
import { expect, press, row, searchField, test, treeUrl } from './vivarium.ts';

const URL = 'jdbc:mysql://db1.example.internal:3306/orders';

/** Returns the edges and the middle of the first occurrence of `word` in an element. */
function placeOf(
  element: Locator,
  word: string,
): Promise<{ left: number; right: number; x: number; y: number }> {
  return element.evaluate((root, wanted) => {
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    while (walker.nextNode() && !walker.currentNode.textContent?.includes(wanted));
    const start = walker.currentNode.textContent?.indexOf(wanted) ?? 0;
    const range = document.createRange();
    range.setStart(walker.currentNode, start);
    range.setEnd(walker.currentNode, start + wanted.length);
    const { left, right, top, bottom } = range.getBoundingClientRect();
    return { left, right, x: (left + right) / 2, y: (top + bottom) / 2 };
  }, word);
}

async function drag(page: Page, from: number, to: number, y: number, endY = y): Promise<void> {
  await page.mouse.move(from, y);
  await page.mouse.down();
  await page.mouse.move(to, endY, { steps: 4 });
  await page.mouse.up();
}

test('a drag or a double click in a cell selects the text that it covers @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/app');
  await other.create('/app/url', URL);
  await page.setViewportSize(LAPTOP);
  await vivarium.open(page, treeUrl('/app'));
  const cell = page.locator('[data-editable=true]');
  const field = page.getByLabel('Value of url', { exact: true });
  const { left, right, x, y } = await placeOf(cell, 'db1');
  const { right: end } = await placeOf(cell, 'orders');
  const gestures: [() => Promise<unknown>, string][] = [
    [() => drag(page, left, right, y), URL.replace('db1', 'db2')],
    [() => drag(page, right, left, y, y + 40), URL.replace('db1', 'db2')],
    [() => page.mouse.dblclick(x, y), URL.replace('db1', 'db2')],
    [() => cell.click().then(() => drag(page, left, right, y)), URL.replace('db1', 'db2')],
    [() => cell.click().then(() => page.mouse.dblclick(end - 10, y)), URL.replace('orders', 'db2')],
    [() => page.mouse.click(x, y), 'db2'],
    [() => page.mouse.dblclick(end + 40, y), 'db2'],
  ];
  for (const [gesture, text] of gestures) {
    await gesture();
    await page.keyboard.type('db2');
    await expect(field).toHaveValue(text);
    await page.keyboard.press('Escape');
    await expect(cell).toHaveText(URL);
  }

  // An edited cell shows only an excerpt, with the old word before the new one.
  await page.mouse.dblclick(x, y);
  await page.keyboard.type('db2\n');
  const word = await placeOf(cell, 'example');
  await page.mouse.dblclick(word.x, word.y);
  await page.keyboard.type('prod');
  await expect(field).toHaveValue(URL.replace('db1.example', 'db2.prod'));
});

test('a value that a cell cannot edit is copied in part after a drag, and otherwise whole @ci', async ({
  page,
  vivarium,
  other,
}) => {
  const text = `${URL}?${'x'.repeat(160)}`;
  await other.create('/app');
  await other.create('/app/url', text);
  await vivarium.open(page, treeUrl('/app'));
  const cell = page.locator('[data-value]', { hasText: 'db1' });
  const { left, right, y } = await placeOf(cell, 'db1');
  const pasted = async (): Promise<string> => {
    await searchField(page).click();
    await page.keyboard.press('Control+v');
    const value = await searchField(page).inputValue();
    await vivarium.open(page, treeUrl('/app'));
    return value;
  };
  await drag(page, left, right, y);
  await page.keyboard.press('Control+c');
  expect(await pasted()).toBe('db1');
  await expect(cell).toBeVisible();
  await drag(page, left, right, y);
  await page.keyboard.press('Home');
  await page.keyboard.press('Control+c');
  await expect(page.getByTestId('toast')).toContainText(/copied/i);
  expect(await pasted()).toBe(text);
});

test('every part of a leaf’s row in the tree responds to a click @ci', async ({ page, vivarium, other }) => {
  for (const path of ['/left', '/right']) await other.create(path, path);
  await vivarium.open(page, treeUrl('/left'));
  const { x, y, height } = (await row(page, '/right').boundingBox())!;
  const box = (await row(page, '/right').locator('[data-box]').boundingBox())!;
  for (let at = x + 2; at < box.x - 1; at += 6) {
    await page.mouse.click(at, y + height / 2);
    await expect(page).toHaveURL(/right/);
    await row(page, '/left').click();
    await expect(page).toHaveURL(/left/);
  }
});

test('deleting a znode or its parent discards its unsaved change, and says so first @ci', async ({
  page,
  vivarium,
  other,
}) => {
  for (const path of ['/app', '/app/a', '/app/b']) await other.create(path, 'old');
  await vivarium.open(page, treeUrl('/app', '&tab=children'));
  await page.locator('[data-child=a] [data-editable=true]').click();
  await page.keyboard.type('1\n2\n');
  const dialog = page.getByRole('dialog');
  await page.keyboard.press('Delete');
  await expect(dialog).toContainText('/app/b has unsaved changes.');
  await press(dialog, /^Delete/);
  await expect(page.getByTestId('edits')).toContainText('1 unsaved change');
  await row(page, '/app').click();
  await page.keyboard.press('Delete');
  await expect(dialog).toContainText('/app/a has unsaved changes.');
  await press(dialog, /^Delete/);
  await expect(page.getByTestId('edits')).toHaveCount(0);
});
