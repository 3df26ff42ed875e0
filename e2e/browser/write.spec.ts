import { gzipSync } from 'node:zlib';
import { chooseDelete } from './node-menu.ts';
import { editor, expect, keepMessages, recording, row, test, treeUrl } from './vivarium.ts';

test('a node is created, edited after a review of the exact operation, and deleted', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/writes');
  await vivarium.open(page, treeUrl('/writes'));
  await page.getByRole('button', { name: 'Create child' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Name').fill('made');
  await dialog.getByLabel('Data (UTF-8)').fill('{"a": 1}');
  await expect(dialog).toContainText('under /writes');
  await dialog.getByRole('button', { name: 'Create', exact: true }).click();
  await expect(row(page, '/writes/made')).toHaveAttribute('aria-selected', 'true');
  expect(Buffer.from((await other.getData('/writes/made')).data ?? []).toString()).toBe('{"a": 1}');

  // Select by key: the colouring of JSON loads meanwhile, and would drop a selection that only the DOM has.
  await editor(page).press('Control+a');
  await page.keyboard.insertText('{"a": 2}');
  await editor(page).press('Control+s');
  await expect(page.getByTestId('review')).toContainText('− version 0');
  await expect(page.getByRole('button', { name: 'Save', exact: true })).toBeEnabled();
  await page.keyboard.press('Control+Enter');
  await expect(page.getByTestId('node-version')).toHaveText('version 1');
  expect(Buffer.from((await other.getData('/writes/made')).data ?? []).toString()).toBe('{"a": 2}');

  await chooseDelete(page);
  await expect(page.getByRole('dialog', { name: 'Delete /writes/made' })).toContainText('still at version 1');
  await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
  await expect(row(page, '/writes/made')).toHaveCount(0);
  expect(await other.exists('/writes/made')).toBeNull();
});

test('a conflict keeps the text that was typed', async ({ page, vivarium, other }) => {
  await other.create('/conflict', 'base');
  await vivarium.open(page, treeUrl('/conflict'));
  await editor(page).fill('mine');
  await other.setData('/conflict', 'theirs');
  const conflict = page.getByTestId('conflict');
  await expect(conflict).toContainText('Changed from base while you were editing.');
  await expect(editor(page)).toHaveText('mine');
  await conflict.getByRole('button', { name: 'Use mine' }).click();
  await page.getByRole('button', { name: 'Save all' }).click();
  await expect(page.getByTestId('review')).toContainText('− version 1');
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await expect(page.getByTestId('node-version')).toHaveText('version 2');
  expect(Buffer.from((await other.getData('/conflict')).data ?? []).toString()).toBe('mine');
});

test('a reload before the answer to a save shows no conflict @ci', async ({ page, vivarium, other }) => {
  await other.create('/unanswered', 'base');
  await vivarium.open(page, treeUrl('/unanswered'));
  await editor(page).fill('mine');
  await page.route('**/tree/set', () => other.setData('/unanswered', 'mine'));
  // The reload aborts the request. Hide that from the old page, which would otherwise end the draft itself.
  await page.evaluate(() => {
    const send = fetch;
    globalThis.fetch = (...request) => send(...request).catch(() => new Promise<never>(() => {}));
  });
  await page.getByRole('button', { name: 'Save all' }).click();
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await expect(page.getByTestId('node-version')).toHaveText('version 1');
  await page.reload();
  await expect(page.getByText('Version 1 already contains your changes')).toBeVisible();
  await expect(editor(page)).toHaveText('mine');
  await expect(page.getByTestId('conflict')).toHaveCount(0);
  await expect(row(page, '/unanswered')).not.toContainText('unsaved changes');
});

test('a draft is kept while another node is open, and when its node is deleted @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/draft', 'base');
  await vivarium.open(page, treeUrl('/draft'));
  await editor(page).fill('a long thought');
  await row(page, '/zookeeper').click();
  await expect(page.getByTestId('node-path')).toHaveText('/zookeeper');
  await expect(row(page, '/draft')).toContainText('unsaved changes');
  await page.reload();
  await expect(row(page, '/draft')).toContainText('unsaved changes');
  await row(page, '/draft').click();
  await expect(editor(page)).toHaveText('a long thought');
  await other.delete('/draft');
  await expect(page.getByText('Deleted. This is its last known state.')).toBeVisible();
  await expect(editor(page)).toHaveText('a long thought');
});

test('an error shows its code, its meaning and the next step @ci', async ({ page, vivarium, other }) => {
  await other.create('/full');
  await other.create('/full/child');
  await vivarium.open(page, treeUrl('/full'));
  await page.getByRole('button', { name: 'Create child' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Name').fill('child');
  await dialog.getByRole('button', { name: 'Create', exact: true }).click();
  await expect(dialog.getByRole('alert')).toContainText('NODEEXISTS');
  await expect(dialog.getByRole('alert')).toContainText('What to do:');
});

test('edits of different lines by two users are merged without a loss @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/merge', 'one\ntwo\nthree\nfour\nfive');
  await vivarium.open(page, treeUrl('/merge'));
  await editor(page).fill('mine\ntwo\nthree\nfour\nfive');
  await other.setData('/merge', 'one\ntwo\nthree\nfour\ntheirs');
  await page.getByTestId('conflict').getByRole('button', { name: 'Compare' }).click();
  const review = page.getByTestId('review');
  await expect(review.getByTestId('diff')).toHaveText([/Your change.*\+ mine/s, /Their change.*\+ theirs/s]);
  await review.getByRole('button', { name: 'Merge' }).click();
  await page.getByText('Add a reason or ticket').click();
  await page.getByLabel('Reason').fill('both were right');
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await expect(page.getByTestId('node-version')).toHaveText('version 2');
  const { data } = await other.getData('/merge');
  expect(Buffer.from(data ?? []).toString()).toBe('mine\ntwo\nthree\nfour\ntheirs');
});

test('a write can be undone from its notification', async ({ page, vivarium, other }) => {
  await other.create('/undone', 'before');
  await keepMessages(page);
  await vivarium.open(page, treeUrl('/undone'));
  await editor(page).fill('after');
  await editor(page).press('Control+s');
  await expect(page.getByRole('button', { name: 'Save', exact: true })).toBeEnabled();
  await page.keyboard.press('Control+Enter');
  await expect(page.getByTestId('node-version')).toHaveText('version 1');
  await page.getByTestId('toast').getByRole('button', { name: 'Undo' }).click();
  await expect(page.getByTestId('node-version')).toHaveText('version 2');
  expect(Buffer.from((await other.getData('/undone')).data ?? []).toString()).toBe('before');
});

test('Ctrl S right after a letter opens the review @ci', async ({ page, vivarium, other }) => {
  await other.create('/quick', 'a');
  await vivarium.open(page, treeUrl('/quick'));
  await editor(page).click();
  // Type and press Ctrl+S in a single `evaluate`, so that the page cannot render in between.
  await editor(page).evaluate((area) => {
    document.execCommand('insertText', false, 'b');
    const keys = { key: 's', ctrlKey: true, bubbles: true, cancelable: true };
    area.dispatchEvent(new KeyboardEvent('keydown', keys));
  });
  await expect(page.getByTestId('review')).toContainText('− version 0');
});

test('the browser’s Back button asks before it closes a dialog with input @ci', async ({
  page,
  vivarium,
}) => {
  await vivarium.open(page, '/c/local/ensemble');
  await page.getByRole('navigation').getByRole('link', { name: 'Tree' }).click();
  await page.getByRole('button', { name: 'Create child' }).click();
  const name = page.getByRole('dialog').getByLabel('Name');
  await name.fill('unfinished');
  await page.evaluate(() => history.back());
  await page.getByRole('button', { name: 'Keep editing' }).click();
  await expect(page).toHaveURL(/\/tree/);
  await expect(name).toHaveValue('unfinished');
  await page.evaluate(() => history.back());
  await page.getByRole('button', { name: 'Discard', exact: true }).click();
  await expect(page).toHaveURL(/\/ensemble$/);
  await expect(page.getByRole('dialog')).toHaveCount(0);
});

test('a draft is kept after a reload @ci', async ({ page, vivarium, other }) => {
  await other.create('/reloaded', 'base');
  await vivarium.open(page, treeUrl('/reloaded'));
  await editor(page).fill('half a sentence');
  await page.reload();
  await expect(editor(page)).toHaveText('half a sentence');
});

test('GBK text is read, edited and saved as GBK @ci', async ({ page, vivarium, other }) => {
  const bytes = Buffer.from([0xc5, 0xe4, 0xd6, 0xc3]);
  await other.create('/gbk', bytes);
  await vivarium.open(page, treeUrl('/gbk'));
  await expect(page.getByLabel('Decoding step 1')).toHaveValue('gbk');
  await expect(editor(page)).toHaveText('配置');
  await editor(page).fill('配');
  await editor(page).press('Control+s');
  await expect(page.getByRole('button', { name: 'Save', exact: true })).toBeEnabled();
  await page.keyboard.press('Control+Enter');
  await expect(page.getByTestId('node-version')).toHaveText('version 1');
  expect([...((await other.getData('/gbk')).data ?? [])]).toEqual([0xc5, 0xe4]);
});

test('compressed data are shown decompressed, and steps chosen by hand stay with their path @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/packed', gzipSync('hello from inside'));
  await vivarium.open(page, treeUrl('/packed'));
  await expect(editor(page)).toHaveText('hello from inside');
  await page.getByRole('button', { name: 'Value actions' }).click();
  await page.getByRole('menuitem', { name: 'Show as hex' }).click();
  await expect(page.getByTestId('hex')).toContainText('1f 8b');
  await page.getByLabel('Decoding step 1').selectOption('zlib');
  await expect(page).toHaveURL(/as=zlib/);
  await expect(page.getByTestId('value-note')).toContainText('The zlib step failed');
  await page.goto(`${vivarium.origin}${treeUrl('/packed')}`);
  await expect(page.getByLabel('Decoding step 1')).toHaveValue('zlib');
  await page.getByRole('button', { name: 'Detect' }).click();
  await expect(editor(page)).toHaveText('hello from inside');
});

test('Windows line ends are kept when a node is saved @ci', async ({ page, vivarium, other }) => {
  await other.create('/crlf', 'a\r\nb\r\n');
  await vivarium.open(page, treeUrl('/crlf'));
  // Wait for the code editor, which replaces a plain text field once it has loaded.
  await expect(editor(page)).toHaveAttribute('contenteditable', 'true');
  await editor(page).click();
  await page.keyboard.press('Control+Home');
  await page.keyboard.type('x');
  await page.keyboard.press('Control+s');
  await expect(page.getByRole('button', { name: 'Save', exact: true })).toBeEnabled();
  await page.keyboard.press('Control+Enter');
  await expect(page.getByTestId('node-version')).toHaveText('version 1');
  expect(Buffer.from((await other.getData('/crlf')).data ?? []).toString()).toBe('xa\r\nb\r\n');
});

test('the ACL editor explains what an ACL means @ci', async ({ page, vivarium, other }) => {
  await other.create('/acl');
  await vivarium.open(page, treeUrl('/acl', '&tab=acl'));
  await page.getByRole('button', { name: 'Edit ACL' }).click();
  const editor = page.getByTestId('acl-editor');
  await expect(editor).toContainText('This ACL applies only to this znode');
  await editor.getByRole('button', { name: 'Add an entry' }).click();
  await editor.getByLabel('Scheme').last().selectOption('ip');
  await expect(editor).toContainText('spoofed');
  await editor.getByLabel('ID').last().fill('10.0.0.0/8');
  await editor.getByLabel('admin').last().uncheck();
  await expect(editor).toContainText(
    'setAcl /acl world:anyone:cdrwa,ip:10.0.0.0/8:cdrw, expects ACL version 0',
  );
  await editor.getByRole('button', { name: 'Save' }).click();
  await expect(page.getByTestId('acl-perms').last()).toHaveText('cdrw-');
  await other.sync('/');
  expect((await other.getACL('/acl')).acl.map(({ scheme }) => scheme)).toEqual(['world', 'ip']);
});

test('a quota is set after confirming its protected prefix, and bars show its use @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/limited');
  await other.create('/limited/one', 'abc');
  await vivarium.open(page, treeUrl('/limited', '&tab=quota'));
  const quota = page.getByTestId('quota');
  await quota.getByLabel('Soft limit (znodes)').fill('5');
  await expect(quota.getByRole('button', { name: 'Set quota' })).toBeDisabled();
  await quota.getByTestId('protected').getByRole('textbox').fill('/zookeeper');
  await quota.getByRole('button', { name: 'Set quota' }).click();
  await expect(page.getByTestId('quota-nodes')).toContainText('soft limit 5');
  expect(await other.exists('/zookeeper/quota/limited/zookeeper_limits')).not.toBeNull();
  await quota.getByTestId('protected').getByRole('textbox').fill('/zookeeper');
  await quota.getByRole('button', { name: 'Remove quota' }).click();
  await expect(quota).toContainText('No quota is set on this znode or its ancestors.');
});

test('writing in locked mode is off until the connection’s name is typed @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/safe', 'x');
  await vivarium.open(page, treeUrl('/safe'));
  await page.getByTestId('guard').click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: 'Locked' }).click();
  await dialog.getByRole('button', { name: 'Close' }).click();
  await expect(page.getByRole('button', { name: 'Create child' })).toBeDisabled();
  await page.getByTestId('guard').click();
  const name = /^Type (.+) to unlock/.exec(await dialog.getByText(/^Type .+ to unlock/).innerText())?.[1];
  await dialog.getByLabel(/to unlock/).fill(name ?? '');
  await dialog.getByRole('button', { name: 'Unlock' }).click();
  await expect(page.getByTestId('guard')).toHaveText(/\d:\d\d/);
  await dialog.getByRole('button', { name: 'Direct' }).click();
  await expect(page.getByTestId('guard')).toHaveText('Writes: direct');
  await dialog.getByRole('button', { name: 'Close' }).click();
  await expect(page.getByRole('button', { name: 'Create child' })).toBeEnabled();
});

test('a node that may not be read shows an error @ci', async ({ page, vivarium, other }) => {
  await other.create('/locked', 's', { acl: [{ scheme: 'world', id: 'anyone', perms: 8 }] });
  await vivarium.open(page, treeUrl('/locked'));
  await expect(page.getByRole('alert').filter({ hasText: 'NOAUTH' })).toBeVisible();
});

test('no data and empty data are shown apart, and a restored version keeps the difference @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await recording(vivarium);
  await other.create('/bare', null);
  await vivarium.open(page, treeUrl('/bare'));
  await expect(page.getByTestId('guess')).toHaveText('no data (null)');
  await other.setData('/bare', '');
  await expect(page.getByTestId('guess')).toHaveText('empty');
  await page.goto(`${vivarium.origin}${treeUrl('/bare', '&tab=history')}`);
  // The newest row opens by itself.
  const created = page.locator('[data-change=created]').first().getByRole('button').first();
  if ((await created.getAttribute('aria-expanded')) === 'false') await created.click();
  await expect(page.getByTestId('history')).toContainText('This version has no data (null).');
  await page.getByRole('button', { name: 'Restore this version…' }).click();
  await expect(page.getByTestId('review')).toContainText(/· 0 .*Your change · no data \(null\)/);
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await expect(page.getByTestId('guess')).toHaveText('no data (null)');
  await other.sync('/bare');
  expect((await other.getData('/bare')).data).toBeNull();
});
