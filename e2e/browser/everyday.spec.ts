import type { Page } from '@playwright/test';
import { expect, test, treeUrl } from './vivarium.ts';

async function choose(page: Page, action: string) {
  await expect(page.getByRole('tab', { name: 'Stat' })).toBeVisible();
  await page.getByRole('button', { name: 'All actions' }).click();
  await page.getByRole('menuitem', { name: action }).click();
  return page.getByRole('dialog');
}

/** Holds the requests to a route back until the returned function is called. */
async function hold(page: Page, route: string): Promise<() => void> {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route(route, (request) => released.then(() => request.continue()));
  return release;
}

test('Import asks for a profile and a format, and reads the table on the clipboard @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/pasted');
  await vivarium.open(page, treeUrl('/pasted'));
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  const dialog = await choose(page, 'Import…');
  const paste = async (forms: Record<string, string>) => {
    await page.evaluate((all) => {
      const blobs = Object.entries(all).map(([type, text]) => [type, new Blob([text], { type })]);
      return navigator.clipboard.write([new ClipboardItem(Object.fromEntries(blobs))]);
    }, forms);
    await dialog.locator('textarea').press('ControlOrMeta+a');
    await page.keyboard.press('ControlOrMeta+v');
  };
  await paste({
    'text/plain': 'spring.profiles: test\nmode: a\n---\nspring.profiles: live\nmode: b\nsize: 2',
  });
  await dialog.getByLabel('Spring profile').selectOption('live');
  await expect(dialog.getByRole('button', { name: 'Import (2 writes)' })).toBeVisible();
  await paste({ 'text/plain': 'Timeout: read\t30' });
  await expect(dialog).toContainText('valid in two formats');
  await expect(dialog.getByRole('button', { name: /^Import/ })).toHaveCount(0);
  await paste({
    'text/plain': 'conf\ta: 1 b: 2',
    'text/html': '<table><tr><td>conf</td><td>a: 1<br>b: 2</td></tr></table>',
  });
  await dialog.getByRole('button', { name: 'Import (1 write)' }).click();
  await expect(dialog).toHaveCount(0);
  expect(Buffer.from((await other.getData('/pasted/conf')).data ?? []).toString()).toBe('a: 1\nb: 2');
});

test('Create keeps a rejected znode while the next one is typed @ci', async ({ page, vivarium, other }) => {
  for (const path of ['/slow', '/slow/taken']) await other.create(path);
  await vivarium.open(page, treeUrl('/slow'));
  const dialog = await choose(page, 'Create child');
  const release = await hold(page, '**/tree/create');
  await dialog.getByLabel('Name').fill('taken');
  await dialog.locator('textarea').fill('a long value');
  await dialog.getByRole('button', { name: 'Create and add another' }).click();
  await page.keyboard.type('next');
  release();
  await expect(dialog.getByRole('alert')).toContainText('“taken” has not been created.');
  await expect(dialog.getByLabel('Name')).toHaveValue('next');
  await dialog.getByRole('button', { name: 'Edit', exact: true }).click();
  await expect(dialog.getByLabel('Name')).toHaveValue('taken');
  await expect(dialog.locator('textarea')).toHaveValue('a long value');
  await expect(dialog.getByRole('alert')).toContainText('“next” has not been created.');
});

test('Delete names a lock’s holder and successor, and Rename names the ephemeral znode @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/orders-lock');
  const join = (name: string) => other.create('/orders-lock/lock-', name, { mode: 'ephemeralSequential' });
  await join('worker-1');
  await join('worker-2');
  await vivarium.open(page, treeUrl('/orders-lock/lock-0000000000'));
  const dialog = await choose(page, 'Delete');
  await expect(dialog).toContainText(
    /worker-1 \(session 0x\w+\) holds this lock.*worker-2 .* will take over/s,
  );
  await vivarium.open(page, '/c/local/cli');
  for (const command of ['delete', 'deleteall']) {
    await page.getByRole('textbox', { name: 'Command' }).fill(`${command} /orders-lock/lock-0000000000`);
    await page.keyboard.press('Enter');
    const entry = page.getByRole('log').locator('article', { hasText: `${command} /orders-lock` });
    await expect(entry).toContainText(/worker-1 .* holds this lock.*worker-2 .* will take over/s);
    await entry.getByRole('button', { name: 'Cancel' }).click();
  }
  await vivarium.open(page, treeUrl('/orders-lock'));
  await choose(page, 'Rename');
  await page.keyboard.type('renamed');
  await expect(dialog).toContainText('The ephemeral znode /orders-lock/lock-0000000000');
});

test('Delete keeps a name that is typed before its plan arrives @ci', async ({ page, vivarium, other }) => {
  await other.create('/early');
  await Promise.all(Array.from({ length: 25 }, (_, n) => other.create(`/early/${n}`)));
  await vivarium.open(page, treeUrl('/early'));
  const release = await hold(page, '**/bulk/delete-plan');
  const dialog = await choose(page, 'Delete');
  await expect(dialog.getByRole('button', { name: 'Cancel' })).toBeVisible();
  await page.keyboard.type('ear');
  release();
  await expect(dialog.locator('[data-confirms]')).toBeFocused();
  await page.keyboard.type('ly');
  await expect(dialog.locator('[data-confirms]')).toHaveValue('early');
});

test('a missing path can be searched in values, and one undo brings a replaced match back @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/logging', 'level=info\ndir=/var/spool\n');
  await vivarium.open(page, treeUrl('/var/spool'));
  await page.getByRole('link', { name: 'Search values for this text' }).click();
  await expect(page.locator('[data-result]')).toContainText('logging');
  await vivarium.open(page, `${treeUrl('/logging')}&find=spool`);
  await page.locator('.cm-content').focus();
  await page.keyboard.type('t');
  await expect(page.getByTestId('edits')).toBeVisible();
  await page.keyboard.type('mp', { delay: 700 });
  await page.keyboard.press('ControlOrMeta+s');
  await page.getByRole('dialog').getByRole('button', { name: 'Save' }).click();
  await expect(page.getByTestId('edits')).toHaveCount(0);
  await page.locator('.cm-content').press('ControlOrMeta+z');
  await expect(page.locator('.cm-content')).toContainText('dir=/var/spool');
});

test('Ctrl+S in the ACL editor saves the ACL @ci', async ({ page, vivarium, other }) => {
  await other.create('/guarded');
  await vivarium.open(page, `${treeUrl('/guarded')}&tab=acl`);
  await page.getByRole('button', { name: 'Edit ACL' }).click();
  const editor = page.getByTestId('acl-editor');
  await expect(editor.getByRole('button', { name: 'Authenticate as…' })).toBeVisible();
  await editor.getByRole('checkbox', { name: /delete/i }).uncheck();
  await expect(editor.getByRole('button', { name: 'Save' })).toBeEnabled();
  await page.keyboard.press('ControlOrMeta+s');
  await expect.poll(async () => (await other.exists('/guarded'))?.aversion).toBe(1);
});

test('a value with a control character opens as text @ci', async ({ page, vivarium, other }) => {
  await other.create('/colors', 'red green\u0001blue');
  await vivarium.open(page, treeUrl('/colors'));
  await expect(page.locator('.cm-content')).toHaveText('red green\\u{1}blue');
});
