import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { branchAt } from '../overlaps.ts';
import { accessibilityProblems, expectClean, PHONE, WIDE } from '../page-checks.ts';
import { test } from '../reused-page.ts';
import { confirm, expect, Vivarium } from '../vivarium.ts';

async function explainLines(page: Page): Promise<void> {
  const pane = page.getByRole('dialog', { name: 'Explain log lines' });
  const lines = pane.getByLabel('Server log lines');
  await page.getByRole('button', { name: 'More actions' }).click();
  await page.getByRole('menuitem', { name: 'Explain log lines' }).click();
  await lines.fill('<b>hello</b>');
  await pane.getByRole('button', { name: 'Explain' }).click();
  await expect(pane).toContainText('No known cause found in 1 log entry.');
  await lines.fill('java.io.IOException: Unreasonable length = 2300048');
  await expect(pane).not.toContainText('No known cause');
  await pane.getByRole('button', { name: 'Explain' }).click();
  await expect(pane).toContainText(/cannot read a transaction of 2\.19 MiB.*vivarium open/);
  await pane.getByRole('button', { name: 'Close' }).click();
}

test('the finding about a stopped member is read, downloaded, muted and unmuted @ci', async ({ page }) => {
  const vivarium = await Vivarium.start();
  await vivarium.open(page, '/c/local');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(/^All 4 members are serving/);
  await page.getByRole('button', { name: 'Kill the leader' }).click();
  await confirm(page);
  await page
    .getByRole('navigation')
    .first()
    .getByRole('link', { name: /^Health/ })
    .click();
  const heading = page.getByTestId('health-verdict');
  const row = page.locator('[data-rule="member-silent"]');
  await expect(heading).toContainText('1 critical problem.');
  await expect(page).toHaveTitle(/^1 problem · Health · /);
  await expect(page.locator('link[rel=icon]')).toHaveAttribute('href', /problem/);
  await expect(row).toContainText(/zk-\d is down.*You can start zk-\d/);
  await expect(row.getByTitle('Source: srvr')).toBeVisible();
  const passed = page.getByRole('region', { name: 'checks passed' });
  await expect(passed).toContainText('Disk sync time');
  await expect(passed).not.toContainText('A leader is active');
  await passed.getByRole('button', { name: 'Show all' }).click();
  await expect(passed).toContainText('A leader is active');
  await expect(page.getByTestId('tile-quorum')).toHaveAttribute('data-state', 'now');
  await expect(page.getByTestId('tile-quorum')).toContainText('2 of 3');
  await expect(row).toContainText(/\d+ checks are limited to the members that respond/);
  await expect(page.getByRole('row', { name: /Disk sync time/ })).toContainText(/without zk-\d/);
  await expect(page.getByText(/could not run|require a response/)).toHaveCount(0);
  await explainLines(page);
  for (const size of [PHONE, WIDE]) {
    await page.setViewportSize(size);
    await expectClean(page);
  }
  await page.getByRole('button', { name: 'Check now' }).click();
  await expect(page.getByText('Checks completed')).toBeVisible();
  await page.getByRole('button', { name: 'More actions' }).click();
  const download = page.waitForEvent('download');
  await page.getByRole('menuitem', { name: 'As Markdown' }).click();
  expect(readFileSync(await (await download).path(), 'utf8')).toMatch(/zk-\d is down/);

  await page.keyboard.press('ArrowDown');
  await expect(row.getByRole('button', { expanded: true })).toBeFocused();
  await row.getByRole('button', { name: 'Mute…' }).click();
  await page.getByLabel('Reason').fill('planned <b>repair</b>');
  await page.keyboard.press('Enter');
  await expect(heading).toContainText(/Health could not be confirmed\..*1 finding is muted/);
  await page.getByRole('button', { name: 'Muted 1' }).click();
  await expect(page).toHaveURL(/show=muted/);
  await expect(row).toContainText('planned <b>repair</b>');
  await row.getByRole('button', { name: 'Unmute' }).click();
  await expect(heading).toContainText('1 critical problem.');
  await vivarium.discard();
});

test('the Overview and Health name a stopped member, and what to do without a quorum @ci', async ({
  page,
}) => {
  const vivarium = await Vivarium.start();
  const other = await vivarium.client();
  await other.create('/orchard');
  await vivarium.open(page, '/c/local');
  const verdict = page.getByTestId('verdict');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('All 4 members are serving.');
  await expect(verdict).toContainText('3 of 3 voters · leader');
  await expect(page.getByRole('region', { name: 'Needs attention' })).toHaveCount(0);
  const members = page.getByRole('table', { name: 'Members' });
  const top = (await members.boundingBox())?.y;
  const kill = page.getByRole('button', { name: 'Kill the leader' });
  await kill.click();
  await confirm(page);
  await page.getByRole('link', { name: 'Overview' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(
    /^zk-\d is down\. 3 of 4 members are serving/,
  );
  expect((await members.boundingBox())?.y).toBe(top);
  await expect(verdict).toContainText('2 of 3 voters · leader');
  const attention = page.getByRole('region', { name: 'Needs attention' });
  await expect(attention).toContainText(/zk-\d is down/);
  await expect(attention.getByRole('img', { name: 'Critical' })).toBeVisible();
  const events = page.getByRole('table', { name: 'Important events' });
  await expect(events).toContainText(/zk-\d killed via Vivarium/);
  await expect(events).toContainText(/zk-\d became leader/);
  await attention.getByRole('link', { name: 'Open Health' }).click();
  await expect(page.locator('[data-rule="member-silent"]')).toContainText(
    /zk-\d is down.*If one more voter fails, writes will stop\./,
  );
  await page.getByRole('link', { name: 'Overview' }).click();
  await expect(branchAt(page, '/orchard')).toBeVisible();

  await kill.click();
  await confirm(page, true);
  await page.getByRole('link', { name: 'Overview' }).click();
  const todo = page.getByRole('region', { name: 'What to do' });
  await expect(todo).toContainText(/Start zk-\d or zk-\d/);
  await expect(todo).toContainText(
    'Starting one member is enough: electing a leader requires 2 of 3 voters.',
  );
  // Without a quorum, the page still shows the last known tree and its timestamp.
  await expect(page.getByText(/^Showing the tree as of .*\.$/)).toBeVisible();
  await expect(branchAt(page, '/orchard')).toBeVisible();
  expect(await accessibilityProblems(page)).toEqual([]);

  await todo.getByRole('link', { name: 'Open Ensemble' }).click();
  await expect(page).toHaveURL(/\/c\/local\/ensemble/);
  await other.close();
  await vivarium.discard();
});
