import { ZooKeeper } from '@vivarium/client';
import { Relay, startServer } from '../harness/index.ts';
import { openPage } from './menu.ts';
import { chooseDelete } from './node-menu.ts';
import { expect, keepMessages, row, test, treeUrl, Vivarium } from './vivarium.ts';

/** Number of children of the node whose deletion is cancelled. */
const NODES = 2_000;

test('a subtree is counted, deleted after typing its name, and restored @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/bulk', 'top');
  for (let n = 0; n < 30; n += 1) await other.create(`/bulk/n${n}`, `data ${n}`);
  await other.create('/bulk2');
  await keepMessages(page);
  await vivarium.open(page, treeUrl('/bulk'));
  await chooseDelete(page);
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByTestId('will-delete')).toContainText('31');
  await expect(dialog.getByTestId('plan-rows')).toContainText('/bulk/n10');
  await expect(dialog.getByTestId('plan-rows')).not.toContainText('/bulk2');
  const button = dialog.getByRole('button', { name: 'Delete 31 znodes' });
  await expect(button).toBeDisabled();
  await dialog.getByLabel('Type bulk to delete 31 znodes').fill('bulk');
  await dialog.getByText('Add a reason or ticket').click();
  await dialog.getByLabel('Reason').fill('not needed');
  await button.click();
  await expect(row(page, '/bulk')).toHaveCount(0);
  expect(await other.exists('/bulk')).toBeNull();
  expect(await other.exists('/bulk2')).not.toBeNull();
  await page.getByTestId('toast').getByRole('button', { name: 'Undo' }).click();
  await expect(row(page, '/bulk')).toBeVisible();
  await expect
    .poll(async () =>
      (await other.exists('/bulk')) === null ? 0 : (await other.getChildren('/bulk')).children.length,
    )
    .toBe(30);
  expect(Buffer.from((await other.getData('/bulk/n7')).data ?? []).toString()).toBe('data 7');
});

test('an unticked folder stays with its content and its parent @ci', async ({ page, vivarium, other }) => {
  for (const name of ['', '/kept', '/kept/a', '/old', '/old/a']) await other.create(`/ticks${name}`);
  await vivarium.open(page, treeUrl('/ticks'));
  await chooseDelete(page);
  const dialog = page.getByRole('dialog', { name: 'Delete /ticks' });
  await expect(dialog.getByRole('button', { name: 'Cancel' })).toBeFocused();
  await dialog.getByLabel('delete /ticks/kept', { exact: true }).uncheck();
  await expect(dialog.locator('[data-kept=false]').getByRole('link')).toHaveText([
    '/ticks/old',
    '/ticks/old/a',
  ]);
  await expect(dialog.getByRole('button', { name: 'Delete 2 znodes' })).toBeEnabled();
  await page.keyboard.press('Control+Enter');
  await expect(dialog).toHaveCount(0);
  await other.sync('/');
  expect(await other.exists('/ticks/old')).toBeNull();
  expect(await other.exists('/ticks/kept/a')).not.toBeNull();
});

test('deleting ephemeral nodes needs a second confirmation @ci', async ({ page, vivarium, other }) => {
  await other.create('/living');
  await other.create('/living/worker', null, { mode: 'ephemeral' });
  await vivarium.open(page, treeUrl('/living'));
  await chooseDelete(page);
  const dialog = page.getByRole('dialog');
  await expect(dialog.locator('[data-count=ephemeral]')).toContainText('1');
  const button = dialog.getByRole('button', { name: 'Delete 2 znodes' });
  await expect(button).toBeDisabled();
  await dialog.getByLabel('Also delete').check();
  await button.click();
  await expect(row(page, '/living')).toHaveCount(0);
  expect(await other.exists('/living')).toBeNull();
});

test('a cancelled delete reports the remaining nodes, also after a reload @ci', async ({ page }) => {
  const server = await startServer({ kind: 'vivarium' });
  const network = await Relay.before(server.port);
  const vivarium = await Vivarium.connectedTo(network.address);
  const other = new ZooKeeper(server.address);
  try {
    await other.create('/long');
    const paths = Array.from({ length: NODES }, (_, n) => `/long/n${String(n).padStart(4, '0')}`);
    await Promise.all(paths.map((path) => other.create(path)));
    await vivarium.open(page, treeUrl('/long'));
    await chooseDelete(page);
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel(/Type long/).fill('long');
    // This dashboard has no tap, but none of these znodes looks like a container.
    await expect(dialog).not.toContainText('TTL');
    // Scrolling fetches the next pages of the plan. Children are deleted first, so the root is its last row.
    const rows = dialog.getByTestId('plan-rows');
    await expect
      .poll(
        async () => {
          await rows.evaluate((list) => list.parentElement?.scrollTo(0, list.scrollHeight));
          return rows.locator('[data-path="/long"]').count();
        },
        { intervals: [50] },
      )
      .toBe(1);
    // Add network latency after the first deletion, so that the test has time to cancel the job.
    const slowDown = () => {
      network.latencyMs = 500;
    };
    await other.getChildren('/long', { watch: slowDown });
    await dialog.getByRole('button', { name: 'Delete 2,001 znodes' }).click();
    const job = dialog.getByTestId('job');
    await expect(
      job.getByText(/^[1-9][\d,]* of 2,001 deleted. If you cancel, the rest will not be deleted/),
    ).toBeVisible();
    await job.getByRole('button', { name: 'Cancel' }).click();
    await expect(job).toHaveAttribute('data-state', 'cancelled');
    network.latencyMs = 0;
    const left = (await other.getChildren('/long')).children.length;
    expect(left).toBeGreaterThan(0);
    expect(left).toBeLessThan(NODES);
    await dialog.getByRole('button', { name: 'Close' }).click();
    await openPage(page, 'Jobs');
    await page.getByRole('link', { name: 'Delete /long and its descendants' }).click();
    await expect(page.getByTestId('job')).toHaveAttribute('data-state', 'cancelled');
    await page.reload();
    await expect(page.getByTestId('job')).toHaveAttribute('data-state', 'cancelled');
    await expect(page.locator('[data-count=deleted]')).toContainText((NODES - left).toLocaleString('en'));
    await page.getByTestId('job').getByRole('button', { name: /Undo/ }).click();
    const question = page.getByRole('dialog', { name: 'Undo this change?' });
    await question.getByRole('button', { name: 'Undo' }).click();
    await expect.poll(async () => (await other.getChildren('/long')).children.length).toBe(NODES);
    // Until the dialog closes, it shows the line of the undo's own job too.
    await expect(page.getByTestId('job-line')).toHaveText(['undone']);
    await expect(page.getByTestId('job')).not.toContainText(/deleted|Undo /);
  } finally {
    await other.close();
    await vivarium.discard();
    await network.close();
    await server.kill();
  }
});

test('a node is renamed and copied with its subtree @ci', async ({ page, vivarium, other }) => {
  await other.create('/old', 'a');
  await other.create('/old/child', 'b');
  await vivarium.open(page, treeUrl('/old'));
  await expect(row(page, '/old')).toBeVisible();
  await page.getByRole('tree').focus();
  await page.keyboard.press('F2');
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('New name').fill('new');
  await expect(dialog.getByTestId('plan-rows')).toContainText(/create\/new.*delete\/old/);
  await expect(dialog).not.toContainText(/quota|TTL/);
  await dialog.getByRole('button', { name: 'Rename' }).click();
  await expect(row(page, '/new')).toHaveAttribute('aria-selected', 'true');
  await expect(row(page, '/old')).toHaveCount(0);
  expect(Buffer.from((await other.getData('/new/child')).data ?? []).toString()).toBe('b');

  await page.getByRole('button', { name: 'All actions' }).click();
  await page.getByRole('menuitem', { name: 'Copy to…' }).click();
  await dialog.getByLabel('Destination path').fill('twin');
  await expect(dialog.getByRole('link', { name: /another ensemble/ })).toHaveAttribute('href', '/add');
  await dialog.getByRole('button', { name: 'Copy' }).click();
  await expect(row(page, '/twin')).toHaveAttribute('aria-selected', 'true');
  expect(await other.exists('/new/child')).not.toBeNull();
  expect(await other.exists('/twin/child')).not.toBeNull();
});

test('a move below a missing parent shows that parent in its preview, and creates it @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/partitions');
  await other.create('/partitions/0', 'leader');
  await vivarium.open(page, treeUrl('/partitions'));
  await expect(page.getByRole('tab', { name: 'Children 1' })).toBeVisible();
  await page.getByRole('button', { name: 'All actions' }).click();
  await page.getByRole('menuitem', { name: /^Move/ }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('New path').fill('/missing/partitions');
  await expect(dialog.locator('[data-op=create][data-path="/missing"]')).toContainText('missing parent');
  expect(await other.exists('/missing')).toBeNull();
  await dialog.getByRole('button', { name: 'Move' }).click();
  await expect(row(page, '/missing/partitions')).toHaveAttribute('aria-selected', 'true');
  await other.sync('/');
  expect(await other.exists('/missing/partitions/0')).not.toBeNull();
  expect(await other.exists('/partitions')).toBeNull();
});

test('an ACL is set on a whole subtree @ci', async ({ page, vivarium, other }) => {
  await other.create('/wide');
  await other.create('/wide/a');
  await other.create('/wide/a/b');
  await vivarium.open(page, treeUrl('/wide', '&tab=acl'));
  await page.getByRole('button', { name: 'Edit ACL' }).click();
  const editor = page.getByTestId('acl-editor');
  await editor.getByLabel('delete').uncheck();
  await editor.getByLabel('Also set this ACL on all descendants (background job)').check();
  await editor.getByRole('button', { name: 'Preview' }).click();
  await expect(editor.locator('[data-path="/wide/a/b"][data-line=acl]')).toHaveText([
    /old ACL.*world:anyone:cdrwa/,
    /new ACL.*world:anyone:crwa/,
  ]);
  await editor.getByRole('button', { name: 'Save' }).click();
  await expect(page.getByTestId('toast')).toContainText('Set the ACL of 3 znodes');
  await other.sync('/');
  expect((await other.getACL('/wide/a/b')).acl[0]?.perms).toBe(23);

  await other.setACL('/wide/a', [{ scheme: 'world', id: 'anyone', perms: 17 }]);
  await openPage(page, 'Jobs');
  await page.getByRole('link', { name: 'Set the ACL of /wide and its descendants' }).click();
  await page.getByRole('button', { name: 'Undo 3 writes' }).click();
  const dialog = page.getByRole('dialog');
  await expect(dialog.locator('[data-warning=wider]')).toContainText('This widens access');
  await dialog.getByRole('button', { name: 'Undo', exact: true }).click();
  await expect(dialog.getByTestId('job-line')).toContainText('partly done');
  await expect(dialog.getByTestId('job-items').locator('[data-what]')).toHaveText(
    /^left unchanged\/wide\/achanged in the meantime$/,
  );
  await other.sync('/');
  expect((await other.getACL('/wide/a/b')).acl[0]?.perms).toBe(31);
});
