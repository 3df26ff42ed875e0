import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { mayRepeat } from './may-repeat.ts';
import { expectClean, inBothStyles, LAPTOP, PHONE, WIDE } from './page-checks.ts';
import { recordDay } from './recorded-day.ts';
import { expect, test, Vivarium } from './vivarium.ts';

mayRepeat('waits for periodic samples');

const chart = (page: Page, name: string) => page.locator(`[data-chart="${name}"]`);
/** Locates a member's value in the legend of a chart. */
const figure = (page: Page, name: string, member: string) =>
  chart(page, name).locator('dl > div', { hasText: member }).locator('dd');

test('records figures from the start, and says since when @ci', async ({ page, vivarium }) => {
  await vivarium.open(page, '/c/local/metrics');
  await expect(page.getByText('Recording since')).toBeVisible();
  await expect(chart(page, 'outstanding').locator('dt')).toHaveText(
    ['zk-1', 'zk-2', 'zk-3', 'zk-4'].map((name) => new RegExp(name)),
  );
  await expect(page.getByRole('group', { name: 'Time range' }).getByRole('button')).toHaveCount(6);
  await expect(figure(page, 'packetsReceivedPerSecond', 'zk-1')).toHaveText(/\d\/s/, { timeout: 40_000 });
  await expect(chart(page, 'znodes')).not.toContainText('not responding');
});

test('charts a recorded day @release', async ({ page }) => {
  const dataDir = mkdtempSync(join(tmpdir(), 'vivarium-metrics-'));
  const nowMs = Date.now();
  await recordDay(dataDir, nowMs);
  const vivarium = await Vivarium.on(0, dataDir, ['--no-demo']);
  try {
    // Exclude the last ten minutes, in which the real ensemble started.
    const past = `from=${nowMs - 24 * 3_600_000}&to=${nowMs - 600_000}`;
    await vivarium.open(page, `/c/local/metrics?${past}`);
    await test.step('marks the election and the restart, and gives the growth', async () => {
      await expect(page.getByRole('list', { name: 'Marks in the charts' })).toHaveText(
        /^Election\s*Restart or rejoin\D*$/,
      );
      await expect(page.getByRole('region', { name: 'Znodes', exact: true })).toContainText(
        /[\d,]+ more in \d+ h/,
      );
    });
    await test.step('fits six charts on a laptop, each with times on its axis', async () => {
      await page.setViewportSize(LAPTOP);
      for (let nth = 0; nth < 6; nth += 1) {
        const each = page.locator('[data-chart]').nth(nth);
        await expect(each).toBeInViewport({ ratio: 1 });
        await expect(each.getByTestId('time-tick').nth(1)).toHaveText(/^\d\d:00$/);
      }
    });
    await test.step('shows the same moment in all charts', async () => {
      const lag = chart(page, 'lag').locator('svg').first();
      const width = await lag.evaluate((svg) => svg.getBoundingClientRect().width);
      // 7.2 hours ago zk-2 was down, and zk-3 led.
      await lag.hover({ position: { x: 52 + (1 - 7.2 / 24) * (width - 52), y: 50 } });
      await expect(figure(page, 'fsyncMs', 'zk-2')).toHaveText('not responding');
      await expect(figure(page, 'outstanding', 'zk-2')).toHaveText('not responding');
      await expect(chart(page, 'fsyncMs').locator('dt[data-leads=true]')).toContainText('zk-3');
      await expect(page).not.toHaveURL(/[?&]cursor=/);
    });
    await test.step('moves with the keys, and returns to the newest values', async () => {
      for (let step = 0; step < 6; step += 1) await page.keyboard.press('ArrowLeft');
      await page.keyboard.press('ArrowRight');
      await expect(figure(page, 'fsyncMs', 'zk-2')).toHaveText(/1\d\d ms/);
      await expect(chart(page, 'fsyncMs').locator('dt[data-leads=true]')).toContainText('zk-2');
      // The URL is updated once the cursor stops moving.
      await expect(page).toHaveURL(/[?&]cursor=/);
      await page.reload();
      await expect(figure(page, 'fsyncMs', 'zk-2')).toHaveText(/1\d\d ms/);
      await page.keyboard.press('Escape');
      await expect(page).not.toHaveURL(/[?&]cursor=/);
    });
    await test.step('zooms by dragging, and back', async () => {
      await chart(page, 'lag').scrollIntoViewIfNeeded();
      const box = await chart(page, 'lag').locator('svg').first().boundingBox();
      if (box === null) throw new Error('no chart');
      await page.mouse.move(box.x + box.width * 0.5, box.y + 50);
      await page.mouse.down();
      await page.mouse.move(box.x + box.width * 0.7, box.y + 50, { steps: 4 });
      await page.mouse.up();
      await expect(page).toHaveURL(/from=.*to=/);
      await page.getByRole('button', { name: 'Zoom out' }).click();
      await expect(page).not.toHaveURL(/from=/);
      await page.keyboard.press('+');
      await expect(page).toHaveURL(/from=/);
      await page.keyboard.press('-');
      await expect(page).not.toHaveURL(/from=/);
    });
    await test.step('draws one line for the ensemble', async () => {
      await page.getByRole('button', { name: 'Ensemble', exact: true }).click();
      await expect(chart(page, 'outstanding').locator('dt')).toHaveText(['Ensemble']);
      await page.getByRole('button', { name: 'Each member' }).click();
      await expect(chart(page, 'outstanding').locator('dt')).toContainText(['zk-1', 'zk-2', 'zk-3']);
    });
    await test.step('is accessible and fits, in both languages and sizes', async () => {
      await inBothStyles(page, async () => {
        for (const size of [PHONE, WIDE]) {
          await page.setViewportSize(size);
          await expectClean(page);
        }
      });
    });
  } finally {
    await vivarium.discard();
  }
});
