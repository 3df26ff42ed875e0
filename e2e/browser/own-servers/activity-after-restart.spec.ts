import type { Page } from '@playwright/test';
import { test } from '../reused-page.ts';
import { expect, found, Vivarium } from '../vivarium.ts';

/** Formats a time for a date-time input, which takes local time without a zone. */
function fieldTime(ms: number): string {
  return new Date(ms - new Date(ms).getTimezoneOffset() * 60_000).toISOString().slice(0, 19);
}

/** Returns the server id of the leader, read from the page's heading. */
const leaderOf = (page: Page) => found(page.getByTestId('verdict'), /(?<=leader zk-)\d/);

test('says after a restart what changed between two minutes, and who did it @release', async ({ page }) => {
  const first = await Vivarium.start();
  let second: Vivarium | null = null;
  try {
    const [one, other] = [await first.client(), await first.client()];
    const fromMs = Date.now() - 1_000;
    await one.create('/config');
    for (let at = 0; at < 9; at += 1) await one.create(`/config/a${at}`, `value ${at}`);
    await other.create('/jobs');
    for (let at = 0; at < 9; at += 1) await other.create(`/jobs/b${at}`);
    for (let at = 0; at < 9; at += 1) await one.delete(`/config/a${at}`);
    await one.delete('/config');
    await first.open(page);
    const leader = await leaderOf(page);
    const killed = await page.request.post(`${first.origin}/api/ensemble/control`, {
      headers: { origin: first.origin },
      data: { action: 'kill', member: Number(leader) },
    });
    expect(killed.status()).toBe(200);
    await expect(page.getByTestId('verdict')).not.toContainText(`leader zk-${leader}`);
    const next = await leaderOf(page);
    await Promise.all([one.close(), other.close()]);
    await first.stop();

    second = await Vivarium.on(0, first.dataDir, ['--no-demo']);
    await second.open(page, '/c/local/activity');
    // Three clicks: open the time filter, apply it, open the details.
    await page.getByRole('button', { name: /^Time/ }).click();
    await page.getByLabel('From').fill(fieldTime(fromMs));
    await page.getByLabel('To', { exact: true }).fill(fieldTime(fromMs + 180_000));
    await page.getByRole('button', { name: 'Show' }).click();
    const activity = page.getByTestId('activity-list');
    await expect(activity).toContainText(`zk-${next} took over from zk-${leader}`);
    await expect(activity).toContainText('/config and 9 descendants deleted');
    await activity.getByRole('row', { name: /\/config and 9 descendants deleted/ }).click();
    const details = page.getByRole('region', { name: 'Details' }).first();
    await expect(details).toContainText('127.0.0.1:');
    await expect(details).toContainText('not sent through Vivarium');

    await activity.getByRole('link', { name: /took over from/ }).click();
    await details.getByRole('link', { name: 'Open failover record' }).click();
    await expect(page.getByTestId('failover-numbers')).toBeVisible();
  } finally {
    await second?.stop();
    await first.discard();
  }
});
