import { readFile } from 'node:fs/promises';
import { confirm, expect, found, test } from './vivarium.ts';

test('a failover is replayed, compared with another, saved as a file and opened again', async ({
  page,
  vivarium,
}) => {
  await page.clock.install();
  await vivarium.open(page, '/c/local/failover');
  const verdict = page.getByTestId('verdict');
  await expect(verdict).toContainText('3 of 3 voters · leader');
  const numbers = page.getByTestId('failover-numbers');
  const recorded = await numbers.getAttribute('data-id');
  const killed = await found(verdict, /(?<=leader )zk-\d/);
  await page.getByRole('button', { name: 'Kill the leader' }).click();
  await confirm(page);
  await expect(numbers).not.toHaveAttribute('data-id', recorded ?? '');
  await expect(numbers).toHaveAttribute('data-state', 'ended');
  await expect(page.getByRole('button', { name: 'Kill the leader' })).toBeFocused();
  await expect(page.getByTestId('gap-ms')).toHaveAttribute('data-ms', /\d/);
  const gapMs = await page.getByTestId('gap-ms').getAttribute('data-ms');
  expect(Number(gapMs)).toBeGreaterThan(0);

  // Space replays from the start. Pause the clock so that playback cannot end early.
  const playhead = page.getByTestId('playhead');
  await expect(page.getByRole('button', { name: 'Replay', exact: true })).toBeEnabled();
  await page.getByRole('heading', { level: 1 }).click();
  await page.clock.pauseAt(Date.now() + 60_000);
  await page.locator('body').press('Space');
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
  const start = await playhead.textContent();
  await page.clock.runFor(3_000);
  await expect(playhead).not.toHaveText(start ?? '');
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await page.clock.resume();
  await expect(page).toHaveURL(/[?&]t=-?\d/);
  const stood = await playhead.textContent();
  await page.reload();
  await expect(playhead).toHaveText(stood ?? '');

  await page.getByRole('slider', { name: 'Position in the replay' }).press('Home');
  await expect(playhead).not.toHaveText(stood ?? '');
  await page.getByRole('slider', { name: 'Position in the replay' }).blur();
  const moves = async (press: () => Promise<void>, to: RegExp) => {
    const before = page.url();
    await press();
    await expect(page).not.toHaveURL(before);
    await expect(page).toHaveURL(to);
  };
  await moves(() => page.keyboard.press('ArrowRight'), /[?&]mark=/);
  await moves(() => page.keyboard.press('ArrowRight'), /[?&]mark=/);
  await moves(() => page.keyboard.press('ArrowLeft'), /[?&]mark=/);
  await page.getByRole('slider', { name: 'Position in the replay' }).press('End');
  await page.getByRole('slider', { name: 'Position in the replay' }).blur();
  await expect(page).toHaveURL(/\?show=phases$/);
  await moves(() => page.keyboard.press('Shift+ArrowLeft'), /[?&]t=/);
  await moves(() => page.keyboard.press('Shift+ArrowLeft'), /[?&]t=/);
  await moves(() => page.keyboard.press('Shift+ArrowRight'), /[?&]t=/);
  await page.getByLabel('Compare with').selectOption({ index: 1 });
  await expect(
    page.getByRole('figure', { name: 'The election selected for comparison, aligned' }),
  ).toBeVisible();

  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Export' }).click(),
  ]);
  const file = await download.path();
  expect(JSON.parse(await readFile(file, 'utf8')).record.summary.gapMs).toBe(Number(gapMs));
  await page.locator('input[type=file]').setInputFiles(file);
  await expect(page.getByText(/^Loaded from /)).toBeVisible();
  await expect(page.getByTestId('gap-ms')).toHaveAttribute('data-ms', gapMs ?? '');

  // Restart the member, since the following tests need the whole ensemble.
  await page.getByRole('button', { name: 'Live', exact: true }).click();
  await page.getByRole('button', { name: `Start ${killed}` }).click();
  await expect(verdict).toContainText('3 of 3 voters · leader');
});
