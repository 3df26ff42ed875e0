import type { Locator, Page } from '@playwright/test';
import { OPEN_ACL, type ZooKeeper } from '@vivarium/client';
import { expectClean } from './page-checks.ts';
import { expect, keepMessages, test, treeUrl, type Vivarium } from './vivarium.ts';

const NAMES = ['__proto__', 'constructor', '中文 节点', '100%25', '<script>alert(1)', 'a b', 'ü€'];

test('an export is imported unchanged, with unusual node names', async ({ page, vivarium, other }) => {
  await other.create('/away');
  for (const name of NAMES) await other.create(`/away/${name}`, `data of ${name}`);
  await other.create('/away/binary', Buffer.from([0, 255, 1, 254]));
  await vivarium.open(page, treeUrl('/away'));
  // Wait for the layout; until then buttons may move away from the pointer.
  await expect(page.getByTestId('node-version')).toBeVisible();
  await page.getByRole('button', { name: 'All actions' }).click();
  await page.getByRole('menuitem', { name: 'Export…' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: 'Export' }).click();
  const download = page.waitForEvent('download');
  await dialog.getByRole('button', { name: /Download/ }).click();
  const file = await (await download).path();
  await dialog.getByRole('button', { name: 'Close' }).click();

  await page.getByRole('button', { name: 'All actions' }).click();
  await page.getByRole('menuitem', { name: 'Import…' }).click();
  await dialog.getByLabel('File').setInputFiles(file);
  await dialog.getByLabel('Target path').fill('/back');
  await dialog.getByRole('button', { name: 'Upload and compare' }).click();
  await expect(dialog.locator('[data-count=create]')).toContainText('9');
  expect(await other.exists('/back')).toBeNull();
  await dialog.getByRole('button', { name: 'Import (9 writes)' }).click();
  await expect(dialog.locator('[data-count=created]')).toContainText('9');
  await expect(dialog.getByTestId('job')).toHaveAttribute('data-state', 'done');
  for (const name of NAMES) {
    const { data } = await other.getData(`/back/${name}`);
    expect(Buffer.from(data ?? []).toString()).toBe(`data of ${name}`);
  }
  expect([...((await other.getData('/back/binary')).data ?? [])]).toEqual([0, 255, 1, 254]);
  await dialog.getByRole('button', { name: 'Close' }).click();

  await other.setData('/back/a b', 'changed since');
  await other.delete('/back/ü€');
  await page.getByRole('button', { name: 'All actions' }).click();
  await page.getByRole('menuitem', { name: 'Import…' }).click();
  await dialog.getByLabel('File').setInputFiles(file);
  await dialog.getByLabel('Target path').fill('/back');
  await dialog.getByRole('button', { name: 'Upload and compare' }).click();
  await expect(dialog.locator('[data-count=create]')).toContainText('1');
  await expect(dialog.locator('[data-count=differing]')).toContainText('1');
  await expect(dialog.locator('[data-count=same]')).toContainText('7');
  await dialog.getByRole('button', { name: 'Import (1 write)', exact: true }).click();
  await expect(dialog.locator('[data-count=kept]')).toContainText('1');
  expect(Buffer.from((await other.getData('/back/a b')).data ?? []).toString()).toBe('changed since');
});

test('importing a file that is no export shows an error', async ({ page, vivarium }) => {
  await vivarium.open(page, treeUrl('/'));
  // Wait for the layout; until then buttons may move away from the pointer.
  await expect(page.getByTestId('node-version')).toBeVisible();
  await page.getByRole('button', { name: 'All actions' }).click();
  await page.getByRole('menuitem', { name: 'Import…' }).click();
  const dialog = page.getByRole('dialog');
  const notes = { name: 'notes.jsonl', mimeType: 'text/plain', buffer: Buffer.from('hello\n') };
  await dialog.getByLabel('File').setInputFiles(notes);
  await dialog.getByRole('button', { name: 'Upload and compare' }).click();
  await expect(dialog.getByRole('alert')).toContainText('BAD_UPLOAD');
});

const RESTRICTED = [
  { scheme: 'world', id: 'anyone', perms: 1 },
  { scheme: 'ip', id: '127.0.0.1', perms: 31 },
];
const STAGING = [
  { format: 'vivarium-znodes', version: 2, root: '/pay', connection: 'staging', atMs: 0 },
  { path: '/pay', text: 'x', acl: ['world:anyone:cdrwa'], kind: 'persistent' },
  { path: '/pay/db', text: 'db2', acl: ['world:anyone:cdrwa'], kind: 'persistent' },
  { path: '/pay/mode', text: 'new', acl: ['world:anyone:cdrwa'], kind: 'persistent' },
  { end: true, nodes: 3, missed: [] },
];

/** Creates a restricted /pay, and previews overwriting it with a file whose ACLs are open. Returns the dialog. */
async function previewStaging(page: Page, vivarium: Vivarium, other: ZooKeeper): Promise<Locator> {
  for (const [path, data] of Object.entries({ '/pay': 'x', '/pay/db': 'db1', '/pay/mode': 'old' }))
    await other.create(path, data, { acl: RESTRICTED });
  await vivarium.open(page, treeUrl('/pay'));
  await expect(page.getByTestId('node-version')).toBeVisible();
  await page.getByRole('button', { name: 'All actions' }).click();
  await page.getByRole('menuitem', { name: 'Import…' }).click();
  const dialog = page.getByRole('dialog');
  const buffer = Buffer.from(STAGING.map((line) => `${JSON.stringify(line)}\n`).join(''));
  await dialog.getByLabel('File').setInputFiles({ name: 'pay.jsonl', mimeType: 'text/plain', buffer });
  await dialog.getByRole('button', { name: 'Upload and compare' }).click();
  await expect(dialog.getByRole('button', { name: 'Import (0 writes)' })).toBeDisabled();
  await dialog.getByLabel('Overwrite existing nodes').check();
  return dialog;
}

test('an import keeps ACLs, and lists a znode that changed after the preview @journey', async ({
  page,
  vivarium,
  other,
}) => {
  const dialog = await previewStaging(page, vivarium, other);
  await expect(dialog.locator('[data-path="/pay/db"]')).toHaveText([
    /change.*data$/,
    /old data.*db1/,
    /new data.*db2/,
  ]);
  await other.setData('/pay/db', 'hotfix');
  await dialog.getByRole('button', { name: 'Import (2 writes)' }).click();
  await expect(dialog.getByTestId('job-line')).toContainText('partly done');
  await expect(dialog.locator('[data-count=changedSince]')).toHaveText(
    '1 changed since the preview, left alone',
  );
  await expect(dialog.locator('[data-count=failed]')).toHaveCount(0);
  await expect(dialog.getByTestId('job-items')).toHaveText(/left alone.*\/pay\/db.*changed meanwhile/);
  await expect(page.getByTestId('toast')).toBeEmpty();
  await other.sync('/');
  expect(Buffer.from((await other.getData('/pay/db')).data ?? []).toString()).toBe('hotfix');
  expect((await other.getACL('/pay/mode')).acl).toEqual(RESTRICTED);
  await dialog.getByRole('button', { name: 'Preview again' }).click();
  await expect(dialog.locator('[data-side=old]')).toHaveText([/hotfix/]);
});

test('an import that replaces ACLs warns that access widens', async ({ page, vivarium, other }) => {
  const dialog = await previewStaging(page, vivarium, other);
  await dialog.getByLabel('Replace their ACLs too').check();
  await expect(dialog.locator('[data-warning=wider]')).toContainText('Access widens: 3 znodes');
  await dialog.getByRole('button', { name: 'Show only these' }).click();
  await expect(dialog.locator('[data-op=change]')).toHaveText([
    /\/pay ACL$/,
    /db data and ACL$/,
    /mode data and ACL$/,
  ]);
  await expect(dialog.locator('[data-path="/pay"][data-line=acl]')).toHaveText([
    /ip:127.0.0.1:cdrwa/,
    /world:anyone:cdrwa/,
  ]);
  await expectClean(page);
  await dialog.getByRole('button', { name: 'Import (3 writes)' }).click();
  await expect(dialog.getByTestId('job')).toHaveAttribute('data-state', 'done');
  await other.sync('/');
  expect((await other.getACL('/pay')).acl).toEqual(OPEN_ACL);
});

test('the Undo of a message says first that it would widen ACLs', async ({ page, vivarium, other }) => {
  await keepMessages(page);
  await other.create('/pay', 'x');
  await vivarium.open(page, treeUrl('/pay'));
  await expect(page.getByTestId('node-version')).toBeVisible();
  await page.getByRole('button', { name: 'All actions' }).click();
  await page.getByRole('menuitem', { name: 'Import…' }).click();
  const dialog = page.getByRole('dialog');
  const node = { path: '/pay', text: 'y', acl: ['world:anyone:r', 'ip:127.0.0.1:cdrwa'] };
  const lines = [STAGING[0], node, { end: true, nodes: 1, missed: [] }];
  const buffer = Buffer.from(lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
  await dialog.getByLabel('File').setInputFiles({ name: 'pay.jsonl', mimeType: 'text/plain', buffer });
  await dialog.getByRole('button', { name: 'Upload and compare' }).click();
  await dialog.getByLabel('Overwrite existing nodes').check();
  await dialog.getByLabel('Replace their ACLs too').check();
  await expect(dialog.locator('[data-op=change]')).toHaveText(/data and ACL$/);
  await dialog.getByRole('button', { name: /^Import \(/ }).click();
  await expect(dialog.getByTestId('job')).toHaveAttribute('data-state', 'done');
  await dialog.getByRole('button', { name: 'Close' }).click();
  const toast = page.getByTestId('toast');
  await toast.getByRole('button', { name: 'Undo' }).click();
  await expect(toast).toContainText('it would give 1 znode a wider ACL again');
  await other.sync('/');
  expect((await other.getACL('/pay')).acl).toEqual(RESTRICTED);
  await toast.getByRole('button', { name: 'Undo anyway' }).click();
  await expect.poll(async () => (await other.getACL('/pay')).acl).toEqual(OPEN_ACL);
});
