import type { Page } from '@playwright/test';
import type { ZooKeeper } from '@vivarium/client';
import { expectClean, inBothStyles, LAPTOP, PHONE } from './page-checks.ts';
import { expect, keepMessages, press, result, row, test, treeUrl } from './vivarium.ts';

const URL = 'jdbc:mysql://db-old.example.internal:3306/orders?useUnicode=true&characterEncoding=utf8';
const cellOf = (page: Page, name: string) => page.locator(`[data-child="${name}"] [data-value]`);

async function plant(other: ZooKeeper, values: Readonly<Record<string, string>>): Promise<void> {
  await other.create('/app');
  await Promise.all(Object.entries(values).map(([name, value]) => other.create(`/app/${name}`, value)));
}

test('a laptop shows 15 rows with wide values, ten changes of a plan, and the folder of scrolled rows @release', async ({
  page,
  vivarium,
  other,
}) => {
  await plant(
    other,
    Object.fromEntries(Array.from({ length: 40 }, (_, at) => [`spring.datasource.hikari.url${at}`, URL])),
  );
  await page.setViewportSize(LAPTOP);
  await vivarium.open(page, treeUrl('/app'));
  const rows = page.locator('[data-child]');
  await expect(rows.nth(14)).toBeInViewport({ ratio: 1 });
  expect((await rows.first().boundingBox())?.y).toBeLessThanOrEqual(155);
  expect((await rows.first().locator('[data-value]').boundingBox())?.width).toBeGreaterThanOrEqual(480);
  await row(page, '/app').dblclick();
  await row(page, '/app/spring.datasource.hikari.url0').click();
  await page.keyboard.press('End');
  await expect(page.getByTestId('sticky-parents')).toHaveText('app');

  await vivarium.open(page, treeUrl('/', '&q=db-old&values=1'));
  await expect(page.locator('[data-result] mark').first()).toBeInViewport({ ratio: 1 });
  await press(page, 'Replace…');
  await page.getByLabel('Replace with').fill('db-new');
  const tenth = page.getByTestId('changed-lines').nth(9);
  await expect(tenth).toContainText('mysql://db-old → db-new.example');
  await expect(tenth).toBeInViewport({ ratio: 1 });
});

test('cells are edited by keyboard, survive a reload, and are saved and undone together @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await plant(other, { host: 'a', port: '1', user: 'app' });
  await keepMessages(page);
  await vivarium.open(page, treeUrl('/app'));
  const cells = page.locator('[data-value]');
  await cellOf(page, 'host').and(page.locator('[data-editable=true]')).dblclick();
  await page.keyboard.type('b\n2\ndropped');
  await page.keyboard.press('Escape');
  await page.reload();
  await expect(cells).toHaveText(['a → b', '1 → 2', 'app']);
  await press(page, 'Save');
  await expect(page.getByText('Saved 2 values')).toBeVisible();
  await expect(cells).toHaveText(['b', '2', 'app']);
  await expect(page.getByRole('grid')).toBeFocused();
  await page.keyboard.press('Control+z');
  await expect(cells).toHaveText(['a', '1', 'app']);
});

test('a row shows another client’s change before Save, and pasted lines continue in the editor @release', async ({
  page,
  vivarium,
  other,
}) => {
  await plant(other, { level: 'INFO', pool: '' });
  await vivarium.open(page, treeUrl('/app'));
  await expect(cellOf(page, 'level')).toHaveAttribute('data-editable', 'true');
  await page.getByRole('grid').focus();
  await page.keyboard.type('DEBUG\n');
  await page.keyboard.press('ArrowRight');
  await page.getByLabel('Value of pool').evaluate((input) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text', '# pool\r\nmin=1\r\nmax=2');
    input.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  });
  await expect(page.locator('.cm-content')).toBeFocused();
  await page.keyboard.type('0');
  await expect(page.locator('.cm-line')).toHaveText(['# pool', 'min=1', 'max=20']);
  await other.setData('/app/level', 'WARN');
  await expect(page.getByTestId('edits').getByRole('button', { name: 'Save' })).toBeDisabled();
  await page.getByTestId('edits').getByRole('link').click();
  await expect(cellOf(page, 'level')).toHaveText('WARN → DEBUG');
  await inBothStyles(page, async (style) => {
    if (style === 'Chinese, light') await page.setViewportSize(PHONE);
    await expectClean(page);
  });
});

test('an unticked result below a ticked one is not replaced, and a hit opens at its match @release', async ({
  page,
  vivarium,
  other,
}) => {
  await plant(other, { db: 'old1', 'db/prod': 'old1', 'db/test': `${'line\n'.repeat(602)}host: old1\nold1` });
  await vivarium.open(page, treeUrl('/', '&q=old1&values=1'));
  await expect(result(page, '/app/db/test')).toContainText(/line 603.*host: old1.*and 1 more/);
  await result(page, '/app/db/test').getByRole('link').click();
  await expect(page.locator('.cm-activeLine')).toHaveText('host: old1');
  await expect(page.locator('.cm-selectionBackground')).toBeInViewport();
  await page.getByTitle('Back to the results').click();
  await page.getByLabel('Select all results').click();
  await expect(page.getByTestId('selection')).toContainText('3 selected');
  await page.getByLabel('Select /app/db/prod').click();
  await expectClean(page);
  await press(page, 'Replace…');
  await page.getByLabel('Replace with').fill('new1');
  await press(page, 'Replace in 2 values');
  await expect(page.getByTestId('matches')).toHaveText('1 match in names and values');
  expect((await other.exists('/app/db/prod'))?.version).toBe(0);
});

test('all of 150 filtered rows stay ticked in their versions after a look at one @release', async ({
  page,
  vivarium,
  other,
}) => {
  await plant(
    other,
    Object.fromEntries(Array.from({ length: 160 }, (_, at) => [`job${at}`, at < 150 ? 'done' : 'new'])),
  );
  await vivarium.open(page, treeUrl('/app', '&has=done'));
  await page.getByLabel('Select all matches').click();
  await expect(page.getByTestId('selection')).toContainText('150 selected');
  await press(page, 'job0');
  await other.setData('/app/job149', 'running');
  await press(page.getByTestId('selection'), 'Delete…');
  await expect(page.getByTestId('will-delete')).toContainText('149 znodes');
  await expect(page.locator('[data-what=changedSince]')).toHaveAttribute('data-path', '/app/job149');
});
