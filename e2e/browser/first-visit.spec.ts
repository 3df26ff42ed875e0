import { mayRepeat } from './may-repeat.ts';
import { amber, expect, pressAtOnce, row, test, treeUrl, Vivarium } from './vivarium.ts';

mayRepeat('compares the page with figures that are polled');

test('the printed URL opens the overview, and a shortcut opens the tree', async ({
  page,
  vivarium,
  strays,
}) => {
  await vivarium.open(page);
  await expect(page).toHaveURL(/\/c\/local$/);
  await expect(page.getByTestId('verdict')).toContainText('Quorum held by 3 of 3 voters.');
  await pressAtOnce(page, 'gt');
  await expect(row(page, '/zookeeper')).toBeVisible();
  expect(strays).toEqual([]);
});

test('the tree page shows the mode, version and zxid that the leader reports', async ({
  page,
  vivarium,
  other,
}) => {
  await vivarium.open(page, treeUrl('/'));
  await expect(page.getByTestId('mode')).toHaveText('Mode: leader');
  const answers = await Promise.all(vivarium.members.map((member) => vivarium.ask('srvr', member)));
  const srvr = answers.find((answer) => answer.includes('Mode: leader')) ?? '';
  const mode = /^Mode: .*$/m.exec(srvr)?.[0] ?? 'no mode';
  await expect(page.getByTestId('mode')).toHaveText(mode);
  await expect(page.locator('[data-figure=version]')).toHaveText(
    /Zookeeper version: ([\d.]+)/.exec(srvr)?.[1] ?? '?',
  );
  const { stat } = await other.create('/first-visit');
  // Other sessions keep writing, such as the canary that measures write outages. The page may therefore show a zxid
  // later than `stat.czxid`.
  const zxid = async () => Number(await page.locator('[data-figure=zxid]').textContent());
  await expect.poll(zxid).toBeGreaterThanOrEqual(stat.czxid);
});

test('a single member is shown as standalone and not in the color of a leader', async ({ page }) => {
  const alone = await Vivarium.start('--members', '1');
  try {
    await alone.open(page, '/c/local/ensemble');
    await expect(page.getByTestId('verdict')).toHaveText('Standalone server, running.');
    await expect(page.getByTestId('member-card-zk-1').getByTestId('mode')).toHaveText('Mode: standalone');
    expect(/^Mode: .*$/m.exec(await alone.ask('srvr'))?.[0]).toBe('Mode: standalone');
    await expect.poll(() => amber(page, 'main *')).toBe(0);
  } finally {
    await alone.discard();
  }
});
