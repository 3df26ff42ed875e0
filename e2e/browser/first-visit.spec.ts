import { amber, expect, pressAtOnce, row, test, treeUrl, Vivarium } from './vivarium.ts';

test('the printed URL opens the overview, and a shortcut opens the tree', async ({
  page,
  vivarium,
  strays,
}) => {
  await vivarium.open(page);
  await expect(page).toHaveURL(/\/c\/local$/);
  await expect(page.getByTestId('verdict')).toContainText('3 of 3 voters · leader');
  await pressAtOnce(page, 'gt');
  await expect(row(page, '/zookeeper')).toBeVisible();
  expect(strays).toEqual([]);
});

test('the tree page names the leader and the member that was read @ci', async ({ page, vivarium }) => {
  await vivarium.open(page, treeUrl('/'));
  const answers = await Promise.all(vivarium.members.map((member) => vivarium.ask('srvr', member)));
  const leader = answers.findIndex((answer) => answer.includes('Mode: leader')) + 1;
  await expect(page.getByTestId('verdict')).toContainText(`leader zk-${leader}`);
  const { server } = await (await page.request.get(`${vivarium.origin}/api/tree/node?path=/`)).json();
  await page.getByRole('tab', { name: 'Stat' }).click();
  await expect(page.getByTestId('read-from')).toHaveText(
    `read from zk-${vivarium.members.indexOf(server.address) + 1}`,
  );
});

test('a single member is shown as standalone and not in the color of a leader @ci', async ({ page }) => {
  const alone = await Vivarium.start('--members', '1');
  try {
    await alone.open(page, '/c/local/ensemble');
    await expect(page.getByTestId('verdict')).toHaveText('Standalone server, running.');
    await expect(page.getByTestId('member-card-zk-1').getByTestId('mode')).toHaveText('Standalone');
    expect(/^Mode: .*$/m.exec(await alone.ask('srvr'))?.[0]).toBe('Mode: standalone');
    await expect.poll(() => amber(page, 'main *')).toBe(0);
  } finally {
    await alone.discard();
  }
});
