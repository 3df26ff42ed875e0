import { ZooKeeper } from '@vivarium/client';
import { startEnsemble } from '../harness/index.ts';
import { openPage } from './menu.ts';
import { expect, test, Vivarium } from './vivarium.ts';

test('all data sources of the embedded ensemble are on, and a server is tested step by step @release', async ({
  page,
  vivarium,
  strays,
}) => {
  await vivarium.open(page, '/c/local/connections');
  for (const name of ['member-feed', 'status-poll', 'election-probe', 'observer-tap']) {
    await expect(page.getByTestId(`data-source-${name}`)).toHaveAttribute('data-state', 'on');
  }
  await page.getByRole('tab', { name: 'Safe mode' }).click();
  await expect(page.getByTestId('safe-mode')).toHaveText('Direct');
  await page.getByRole('tab', { name: 'Disk usage' }).click();
  await expect(page).toHaveURL(/\/connections#storage$/);
  await page.reload();
  await expect(page.getByTestId('storage-members')).toHaveText(/^[\d.]+ [KMG]iB$/);
  await page.getByRole('tab', { name: 'Test a server' }).click();
  await page.getByLabel('Hosts (comma-separated host:port').fill(`${vivarium.members[0]},127.0.0.1:1`);
  await page.getByRole('button', { name: 'Test', exact: true }).click();
  const [reached, refused] = [page.getByTestId('reach-host').nth(0), page.getByTestId('reach-host').nth(1)];
  await expect(reached.locator('li[data-step=srvr]')).toHaveAttribute('data-ok', 'true');
  await expect(reached).toContainText(/Mode: (leader|follower)/);
  await expect(refused.locator('li[data-ok=false]')).toHaveCount(1);
  expect(strays).toEqual([]);
});

test('an ensemble that runs elsewhere hides what its data sources cannot provide @release', async ({
  page,
}) => {
  const ensemble = await startEnsemble({
    members: ['vivarium', 'vivarium', 'vivarium'],
    // Allow only `srvr`, as ZooKeeper does by default.
    config: { '4lw.commands.whitelist': 'srvr' },
    label: 'connected',
  });
  const vivarium = await Vivarium.connectedTo(ensemble.address);
  const client = new ZooKeeper(ensemble.address);
  try {
    const { stat } = await client.create('/worker', '', 'ephemeral');
    await vivarium.open(page, '/c/local/ensemble');
    await expect(page.getByTestId('verdict')).toContainText('3 of 3 voters · leader');
    await expect(page.getByTestId('margin')).toHaveAttribute('data-margin', '1');

    const card = page.locator('[data-testid^=member-card-]').first();
    await expect(card.getByTestId('stop')).toHaveAttribute('data-outcome', /safe|newElection/);
    await page
      .locator('[data-testid^=member-card-][data-kind=follower]')
      .first()
      .getByRole('rowheader')
      .click();
    await expect(page.getByTestId('member-details').getByRole('button', { name: 'Actions' })).toHaveCount(0);
    await page.getByLabel('Command', { exact: true }).selectOption('mntr');
    await expect(page.getByTestId('member-panel')).toContainText(/Blocked on .*: mntr\. How to see more/);
    await page.getByLabel('Command', { exact: true }).selectOption('srvr');
    await expect(page.getByTestId('word-raw')).toContainText('Zookeeper version');

    await page.getByTitle('Failover (G F)').click();
    await expect(page.getByText('No elections observed since Vivarium connected.')).toBeVisible();
    await expect(page.getByRole('button', { name: 'Kill the leader' })).toHaveCount(0);
    await page.getByRole('button', { name: 'More actions' }).click();
    await expect(page.getByRole('menuitem')).toHaveText(['Open a saved election…']);
    await page.keyboard.press('Escape');
    await openPage(page, 'Clients');
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('1 session owns ephemeral znodes.');
    await expect(page.getByRole('table', { name: 'Clients by member' }).locator('tbody tr')).toHaveCount(3);
    await page.getByText(`0x${stat.ephemeralOwner.toString(16)}`).click();
    await expect(page.getByTestId('vanishing')).toContainText('/worker');
    await expect(page.getByRole('main')).not.toContainText(/whitelist=|Blocked|expired/);
    await expect(page.getByRole('navigation', { name: 'Clients tabs' })).toHaveCount(0, {
      timeout: 15_000,
    });
    await page.getByRole('link', { name: 'How to see more' }).click();
    await expect(page.getByTestId('unseen-commands')).toBeVisible();
    await expect(page.getByTestId('unseen-commands')).toContainText(/whitelist=srvr, mntr, .*cons, dump/);
    await expect(page.getByTestId('unseen-election-probe')).toContainText('--probe');
    await page.getByRole('tab', { name: 'Safe mode' }).click();
    await expect(page.getByTestId('safe-mode')).toHaveText('Confirm first');
  } finally {
    await client.close();
    await vivarium.discard();
    await ensemble.end();
  }
});
