import { createHash } from 'node:crypto';
import { gunzipSync, gzipSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import type { ZooKeeper } from '@vivarium/client';
import { expectClean, inBothStyles, LAPTOP, PHONE } from './page-checks.ts';
import { expect, keepMessages, press, result, row, searchField, test, treeUrl } from './vivarium.ts';

const URL = 'jdbc:mysql://db-old.example.internal:3306/orders?useUnicode=true&characterEncoding=utf8';
const cellOf = (page: Page, name: string) => page.locator(`[data-child="${name}"] [data-value]`);

async function plant(other: ZooKeeper, values: Readonly<Record<string, string>>): Promise<void> {
  await other.create('/app');
  await Promise.all(Object.entries(values).map(([name, value]) => other.create(`/app/${name}`, value)));
}

test('a laptop shows 15 rows with wide values, ten changes of a plan, and the folder of scrolled rows @ci', async ({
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
  await page.keyboard.type('b\n12\ndropped');
  await page.keyboard.press('Escape');
  await page.reload();
  await expect(cells).toHaveText(['a → b', '1 → 12', 'app']);
  await press(page, 'Save all');
  await expect(page.getByTestId('toast').getByText('Saved 2 values')).toBeVisible();
  await expect(cells).toHaveText(['b', '12', 'app']);
  await expect(page.getByRole('grid', { name: 'Child znodes' })).toBeFocused();
  await page.keyboard.press('Control+z');
  await press(page, 'Undo');
  await expect(page.getByText('Undid the change to 2 znodes in /app')).toBeVisible();
  await expect(cells).toHaveText(['a', '1', 'app']);
});

test('a row shows another client’s change before Save, and pasted lines continue in the editor @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await plant(other, { level: 'INFO', pool: '' });
  await vivarium.open(page, treeUrl('/app'));
  await expect(cellOf(page, 'level')).toHaveAttribute('data-editable', 'true');
  await page.getByRole('grid', { name: 'Child znodes' }).focus();
  await page.keyboard.press('ArrowRight');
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
  await expect(page.getByTestId('edits')).toContainText('1 conflict');
  await press(page, 'Save all');
  const review = page.getByTestId('review');
  await expect(review.getByTestId('conflict')).toBeVisible();
  await expect(review.getByRole('button', { name: /^Save/ })).toBeDisabled();
  await page.getByLabel('What will change').press('Control+Enter');
  await press(review, 'Cancel');
  await other.sync('/');
  expect((await other.exists('/app/level'))?.version).toBe(1);
  expect((await other.exists('/app/pool'))?.version).toBe(0);
  await press(page, '2 are in app');
  await expect(cellOf(page, 'level')).toHaveText('WARN → DEBUG');
  await inBothStyles(page, async (style) => {
    if (style === 'Chinese, light') await page.setViewportSize(PHONE);
    await expectClean(page);
  });
});

test('an unticked result below a ticked one is not replaced, and a hit opens at its match @ci', async ({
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

test('all of 150 filtered rows stay ticked in their versions after a look at one @ci', async ({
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

test('a long value opens over the rows without moving them, and a click takes the keyboard @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await plant(other, { a: URL + URL, b: '1', c: '2', d: '3', e: 'orders ' });
  await other.create('/app/gbk', Buffer.from('c5e4d6c3', 'hex'));
  await page.setViewportSize(LAPTOP);
  await vivarium.open(page, treeUrl('/app'));
  await expect(cellOf(page, 'a')).toHaveAttribute('data-editable', 'true');
  const before = await cellOf(page, 'e').boundingBox();
  await cellOf(page, 'a').click({ delay: 80 });
  expect(await cellOf(page, 'e').boundingBox()).toEqual(before);
  await page.keyboard.type('x');
  await cellOf(page, 'd').click({ delay: 80 });
  await page.keyboard.type('4');
  await searchField(page).click({ delay: 80 });
  await expect(searchField(page)).toBeFocused();
  expect(await cellOf(page, 'e').boundingBox()).toEqual(before);
  await expect(page.locator('[data-value]')).toHaveText([/ → x$/, '1', '2', '3 → 4', 'orders·', '配置']);
  await expect(cellOf(page, 'gbk')).toHaveAttribute('data-editable', 'false');

  await vivarium.open(page, treeUrl('/app', '&tab=children'));
  await page.setViewportSize(PHONE);
  await cellOf(page, 'b').click();
  await page.keyboard.insertText(URL);
  for (const part of [page.getByLabel('Value of b'), page.getByRole('button', { name: 'Save all' })])
    await expect(part).toBeInViewport({ ratio: 1 });
  expect(await page.locator('[data-long]').evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
});

test('cell and editor changes share one transaction, and a rejected save or undo changes nothing @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await plant(other, { a: '1' });
  await other.create('/app/b', '2', { acl: [{ scheme: 'world', id: 'anyone', perms: 1 }] });
  await other.create('/app/packed', gzipSync('port: 80\n'));
  const versions = async () => {
    await other.sync('/');
    return Promise.all(
      ['a', 'b', 'packed'].map(async (name) => (await other.exists(`/app/${name}`))?.version),
    );
  };
  await keepMessages(page);
  await vivarium.open(page, treeUrl('/app/packed'));
  await page.locator('.cm-content[contenteditable=true]').click();
  await page.keyboard.type('x: 1');
  await row(page, '/app').click();
  await cellOf(page, 'a').click();
  await page.keyboard.type('10\n20\n');
  await page.keyboard.press('Control+s');
  await press(page, 'Save 3 changes');
  await expect(page.getByTestId('save-failure')).toContainText(/^Nothing was changed.*\/app\/b was rejected/);
  expect(await versions()).toEqual([0, 0, 0]);
  await page.getByLabel('Include /app/b').click();
  await press(page, 'Save 2 changes');
  await expect(page.getByTestId('edits')).toContainText('1 unsaved change');
  expect(await versions()).toEqual([1, 0, 1]);
  const { data, stat } = await other.getData('/app/packed');
  expect([String(gunzipSync(data!)), stat.mzxid]).toEqual([
    'port: 80\nx: 1',
    (await other.exists('/app/a'))?.mzxid,
  ]);
  await other.setData('/app/a', 'theirs');
  await press(page, 'Undo');
  await expect(page.getByTestId('toast')).toContainText(/Nothing was changed.*\/app\/a has since/);
  expect(await versions()).toEqual([2, 0, 1]);
});

test('changes that are too large for one transaction are saved one after the other @ci', async ({
  page,
  vivarium,
  other,
}) => {
  const text = 'a line of a large value\n'.repeat(25_000);
  await plant(other, { a: text, b: text });
  await vivarium.open(page, treeUrl('/app/a'));
  for (const path of ['/app/a', '/app/b']) {
    await row(page, path).click();
    await expect(page.getByTestId('editor-state')).toHaveAttribute('data-state', 'clean');
    await page.locator('.cm-line').first().click();
    await page.keyboard.type('123');
  }
  await page.keyboard.press('Control+s');
  await expect(page.getByTestId('review')).toContainText('too large for one transaction');
  await page.getByLabel('Include /app/b').click();
  for (const name of ['Save 1 change', 'Save all', 'Save']) await press(page, name);
  await expect(page.getByTestId('edits')).toHaveCount(0);
  await other.sync('/');
  for (const path of ['/app/a', '/app/b'])
    expect((await other.exists(path))?.dataLength).toBe(text.length + 3);
});

test('authenticating in the review clears its ACL warning, and Enter then saves @ci', async ({
  page,
  vivarium,
  other,
}) => {
  const id = `sheet:${createHash('sha1').update('sheet:secret').digest('base64')}`;
  await plant(other, { a: '1' });
  await other.create('/app/b', '2', {
    acl: [
      { scheme: 'world', id: 'anyone', perms: 1 },
      { scheme: 'digest', id, perms: 31 },
    ],
  });
  await vivarium.open(page, treeUrl('/app'));
  await cellOf(page, 'a').and(page.locator('[data-editable=true]')).click();
  await page.keyboard.type('10\n20');
  await page.keyboard.press('Control+s');
  await expect(page.getByLabel('What will change')).toBeFocused();
  await press(page, 'Authenticate as…');
  await page.getByLabel('User').fill('sheet');
  await page.getByLabel('Password').fill('secret');
  await press(page, 'Authenticate');
  await expect(page.locator('[data-warning=denied]')).toHaveCount(0);
  await page.getByLabel('What will change').press('Enter');
  await expect(page.locator('[data-value]')).toHaveText(['10', '20']);
});
