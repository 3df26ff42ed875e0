import { createHash } from 'node:crypto';
import { expect, keepMessages, row, test, treeUrl } from './vivarium.ts';

const digestOf = (user: string, password: string): string =>
  `${user}:${createHash('sha1').update(`${user}:${password}`).digest('base64')}`;
/** Permission bits of an ACL. */
const READ = 1;
const ADMIN = 16;

test('a node that may not be read shows its ACL, and opens after authenticating @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/denied');
  const acl = [
    { scheme: 'digest', id: digestOf('gardener', 'sesame'), perms: 31 },
    { scheme: 'world', id: 'anyone', perms: ADMIN },
  ];
  await other.create('/denied/kept', 'what is inside', { acl });
  await keepMessages(page);
  await vivarium.open(page, treeUrl('/denied/kept'));
  await expect(row(page, '/denied/kept')).toContainText('no permission to read');
  const refused = page.getByTestId('refused');
  await expect(refused.getByRole('alert')).toContainText('NOAUTH');
  await expect(refused.getByRole('alert')).toContainText('What to do:');
  await expect(refused.getByRole('table').first()).toContainText('gardener');
  await expect(refused.getByTestId('acl-mine')).toContainText(
    'This ACL grants Vivarium’s ZooKeeper session these permissions: admin.',
  );

  await refused.getByRole('button', { name: 'Authenticate as…' }).click();
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByLabel('User')).toHaveValue('gardener');
  await dialog.getByLabel('Password').fill('sesame');
  await dialog.getByRole('button', { name: 'Authenticate' }).click();
  await expect(dialog).toHaveCount(0);
  await expect(page.getByTestId('toast')).toContainText('digest:gardener');
  await expect(page.getByLabel('Znode data, editable')).toHaveText('what is inside');
  await expect(row(page, '/denied/kept')).not.toContainText('no permission to read');
});

test('the Overview links a path that may not be read to its ACL @release', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/closed', '', { acl: [{ scheme: 'world', id: 'anyone', perms: ADMIN }] });
  for (const width of [390, 1_440]) {
    await page.setViewportSize({ width, height: 900 });
    await vivarium.open(page, '/');
    await page.getByRole(width === 390 ? 'link' : 'treeitem', { name: /closed.*Open its ACL/ }).click();
    await expect(page.getByTestId('refused').getByRole('table').first()).toContainText('anyone');
  }
  await other.delete('/closed');
});

test('a write refused by the ACL keeps its text and offers to authenticate @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/look-only', 'as it was', { acl: [{ scheme: 'world', id: 'anyone', perms: READ }] });
  await vivarium.open(page, treeUrl('/look-only'));
  const editor = page.getByLabel('Znode data, editable');
  await editor.fill('as I would have it');
  await editor.press('Control+s');
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await expect(page.getByRole('alert').filter({ hasText: 'NOAUTH' })).toBeVisible();
  await expect(editor).toHaveText('as I would have it');
  await expect(page.getByRole('button', { name: 'Authenticate as…' })).toBeVisible();
  await page.keyboard.press('Escape');
  await page.getByRole('tab', { name: 'ACL' }).click();
  await expect(page.getByTestId('acl-perms')).toHaveText('--r--');
});

test('a missing node can be created from its error page @release', async ({ page, vivarium, other }) => {
  await vivarium.open(page, treeUrl('/not-there/yet'));
  const refused = page.getByTestId('refused');
  await expect(refused.getByRole('alert')).toContainText('NONODE');
  await refused.getByRole('button', { name: 'Create yet' }).click();
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByLabel('Name')).toHaveValue('not-there/yet');
  await dialog.getByRole('button', { name: 'Create', exact: true }).click();
  await expect(row(page, '/not-there/yet')).toHaveAttribute('aria-selected', 'true');
  expect(await other.exists('/not-there/yet')).not.toBeNull();
});

test('an unknown address shows an error and a link back @release', async ({ page, vivarium }) => {
  await vivarium.open(page, '/c/local/nowhere');
  await expect(page.getByTestId('not-found')).toContainText('/c/local/nowhere');
  await vivarium.open(page, '/c/elsewhere/tree');
  await expect(page.getByTestId('not-found')).toContainText('elsewhere');
  await page
    .getByTestId('not-found')
    .getByRole('link', { name: /^local/ })
    .click();
  await expect(page).toHaveURL(/\/c\/local$/);
  await vivarium.open(page, '/what/is/this');
  await page.getByRole('link', { name: 'Open Vivarium' }).click();
  await expect(page.getByRole('navigation').first()).toBeVisible();
});

test('an ACL that would lock out the dashboard needs a second confirmation @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/keep-out');
  await vivarium.open(page, treeUrl('/keep-out'));
  await page.getByRole('tab', { name: 'ACL' }).click();
  await page.getByRole('button', { name: 'Edit ACL' }).click();
  const editor = page.getByTestId('acl-editor');
  await editor.getByLabel('Scheme').selectOption('digest');
  await editor.getByLabel('ID').fill('admin:secret');
  await expect(editor).toContainText('The password is hashed');
  await expect(editor).toContainText('digest:admin:…:cdrwa');
  const send = editor.getByRole('button', { name: 'Save' });
  await send.click();
  await expect(editor.getByRole('alert')).toContainText('LOCKS_DASHBOARD');
  await expect(send).toBeDisabled();
  expect((await other.getACL('/keep-out')).acl[0]?.scheme).toBe('world');
  await editor.getByLabel('Set this ACL anyway').check();
  await send.click();
  await expect(editor).toHaveCount(0);
  await other.addAuth('digest', 'admin:secret');
  await other.sync('/');
  expect((await other.getACL('/keep-out')).acl).toEqual([
    { scheme: 'digest', id: digestOf('admin', 'secret'), perms: 31 },
  ]);
  await other.setACL('/keep-out', [{ scheme: 'world', id: 'anyone', perms: 31 }]);
});
