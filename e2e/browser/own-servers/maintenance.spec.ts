import { expectClean, LAPTOP, PHONE } from '../page-checks.ts';
import { test } from '../reused-page.ts';
import { confirm, expect, Vivarium } from '../vivarium.ts';

test('a window stands beside the true mode, marks a failover as planned, and ends early @ci', async ({
  page,
}) => {
  const vivarium = await Vivarium.start();
  try {
    const go = (name: RegExp) => page.getByRole('navigation').first().getByRole('link', { name }).click();
    await vivarium.open(page, '/c/local/ensemble');
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(/^All 4 members are serving/);
    const leader = await page.locator('tr[data-leads="true"] b').innerText();
    await page.getByRole('button', { name: 'Maintenance…' }).click();
    await page.getByLabel('Reason').fill('new <b>disk</b>');
    await page.getByLabel('Applies to').selectOption(leader);
    await page.getByRole('button', { name: 'Start maintenance' }).click();
    await expect(page.getByTestId('maintenance')).toContainText(/In maintenance until .*: new <b>disk<\/b>/);

    await page.getByRole('button', { name: 'Kill the leader' }).click();
    await confirm(page);
    await expect(page.getByTestId('planned')).toBeVisible();
    await go(/^Ensemble/);
    await expect(page.getByTestId(`member-card-${leader}`)).toContainText(/Down\s*Maintenance/i);
    for (const size of [PHONE, LAPTOP]) {
      await page.setViewportSize(size);
      await expectClean(page);
    }

    await go(/^Health/);
    await page.getByRole('button', { name: 'Muted 1' }).click();
    await page.getByRole('button', { name: 'End maintenance' }).click();
    await expect(page.getByTestId('health-verdict')).toContainText('1 critical problem.');
    await go(/^Failover/);
    await expect(page.getByTestId('planned')).toHaveText(' · planned: new <b>disk</b>');
  } finally {
    await vivarium.discard();
  }
});
