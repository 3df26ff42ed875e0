import { startEnsemble } from '../../harness/index.ts';
import { accessibilityProblems, expectFitting, PHONE, WIDE } from '../page-checks.ts';
import { replaceMember } from '../replace-member.ts';
import { test } from '../reused-page.ts';
import { expect, Vivarium } from '../vivarium.ts';

test('a member is replaced step by step, and the page follows the ensemble @release', async ({ page }) => {
  test.setTimeout(480_000);
  await replaceMember(page, 'vivarium', async () => {
    expect(await accessibilityProblems(page)).toEqual([]);
    await page.setViewportSize(PHONE);
    await expectFitting(page);
    await page.setViewportSize(WIDE);
  });
});

test('without reconfigEnabled the page shows what to write into zoo.cfg, and follows the restarts @release', async ({
  page,
}) => {
  test.setTimeout(480_000);
  const ensemble = await startEnsemble({ members: ['vivarium', 'vivarium', 'vivarium'], label: 'by-hand' });
  const vivarium = await Vivarium.connectedTo(ensemble.address);
  try {
    await vivarium.open(page, '/c/local/ensemble');
    await page.getByRole('button', { name: 'Change members' }).click();
    await page.getByRole('menuitem', { name: 'Add' }).click();
    await page.getByLabel('New server ID').fill('4');
    await page.getByLabel('host:quorumPort:electionPort').fill('zk4:2888:3888');
    await expect(page.getByText('server.4=zk4:2888:3888:participant')).toBeVisible();
    await expect(
      page.getByText('This change results in 4 voters, which tolerate no more failures than 3.'),
    ).toBeVisible();
    await expect(page.getByRole('list').filter({ hasText: 'zkServer.sh restart' })).toContainText(
      /vivarium backup.*zkServer.sh restart.*cannot lose any of its 4 voters.*vivarium compare/s,
    );
    await page.getByRole('button', { name: 'Track restarts' }).click();
    const restarts = page.getByTestId(/^restart-/);
    await expect(restarts.first()).toContainText('restart this one next');
    const first = Number(/\d/.exec(await restarts.first().innerText()));
    await ensemble.member(first).server.restart();
    await expect(restarts.first()).toHaveAttribute('data-done', 'true');
    await expect(restarts.nth(1)).toContainText('restart this one next');
    await expect(restarts.nth(1)).toHaveAttribute('data-done', 'false');

    await vivarium.open(page, '/c/local/ensemble?change=add&id=4&server=zk4:2888:3888');
    await expect(page.getByText('zkServer.sh restart')).toBeVisible();
    await ensemble.member(first).server.stop();
    const planAgain = page.getByRole('button', { name: 'Plan again' });
    await expect(planAgain).toBeVisible();
    await expect(page.getByText('zkServer.sh restart')).toBeVisible();
    await expect(async () => {
      if (await planAgain.isVisible()) await planAgain.click();
      await expect(page.getByText('This change must wait')).toBeVisible({ timeout: 1_000 });
    }).toPass();
  } finally {
    await vivarium.discard();
    await ensemble.end();
  }
});

test('a voter becomes an observer, and the page then advises making it a voter again @release', async ({
  page,
}) => {
  const ensemble = await startEnsemble({
    members: ['vivarium', 'vivarium', 'vivarium'],
    config: { reconfigEnabled: 'true', skipACL: 'yes' },
    label: 'roles',
  });
  const vivarium = await Vivarium.connectedTo(ensemble.address);
  const changeRole = async (change: string, step: string, client?: string) => {
    await page.getByRole('button', { name: 'Change members' }).click();
    await page.getByRole('menuitem', { name: change }).click();
    await page.getByRole('combobox', { name: 'Member' }).selectOption('1');
    if (client !== undefined) await page.getByLabel('Client port').fill(client);
    await page.getByTestId(step).getByRole('button', { name: 'Continue…' }).click();
    await page.getByLabel('Type /zookeeper to confirm').fill('/zookeeper');
    await page.getByRole('button', { name: 'Change the members' }).click();
    await expect(page.getByTestId(step)).toHaveAttribute('data-done', 'true');
  };
  try {
    await vivarium.open(page, '/c/local/ensemble');
    // The server lines have no client ports until the first change adds one.
    await changeRole('Make observer', 'step-observe', ensemble.address.split(',')[0]);
    await expect(page.getByText(/cannot lose any voter\. To make the observer \S+ a voter/)).toBeVisible();
    await changeRole('Make voter', 'step-vote');
    await expect(page.getByTestId('margin')).toHaveText('The ensemble can lose 1 voter.');
  } finally {
    await vivarium.discard();
    await ensemble.end();
  }
});
