import { writeFileSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import { animate, type Frame } from './animation.ts';

const BYTES_MAX = 1_500_000;
const REPLAY_FRAMES = 16;

/** Kills the leader on the page Failover, replays the election, starts the member again, and writes a film of this. */
export async function filmFailover(page: Page, origin: string): Promise<void> {
  const devTools = await page.context().newCDPSession(page);
  const frames: Frame[] = [];
  const shoot = async (ms: number, afterMs: number): Promise<void> => {
    await delay(afterMs);
    const { data } = await devTools.send('Page.captureScreenshot', { format: 'webp', quality: 60 });
    frames.push({ webp: Buffer.from(data, 'base64'), ms });
  };
  const press = (name: string | RegExp) => page.getByRole('button', { name, exact: true }).click();
  await page.goto(`${origin}/c/local/failover`);
  await page.getByTestId('election-ms').waitFor();
  await shoot(1_800, 3_000);
  await press('Kill the leader');
  await shoot(1_500, 700);
  await page.getByRole('dialog').getByRole('button').last().click();
  // Until then, the page shows the previous record.
  await page.getByRole('link', { name: /^Zoom in on/ }).click();
  await page.getByRole('heading', { level: 1, name: /was killed.* became leader/ }).waitFor();
  const gapMs = await page
    .locator('[data-state=ended] [data-testid=gap-ms][data-ms]')
    .getAttribute('data-ms');
  // Set the position for each frame, so that the film does not depend on the speed of the machine.
  const slider = page.getByRole('slider', { name: 'Position in the replay' });
  for (let frame = 1; frame < REPLAY_FRAMES; frame += 1) {
    await slider.fill(String(frame / REPLAY_FRAMES));
    await slider.blur();
    await shoot(350, 300);
  }
  await press('Live');
  await page.mouse.move(0, 0);
  await shoot(3_000, 1_000);
  await press(/^Start zk-/);
  await page.getByText('3 of 3 voters').first().waitFor();
  await shoot(3_000, 8_000);

  const film = animate(frames);
  if (film.length > BYTES_MAX)
    throw new Error(`failover.webp would have ${film.length} bytes: use fewer frames`);
  writeFileSync(new URL('../../docs/images/failover.webp', import.meta.url), film);
  // A busy machine lengthens the outage, which the pictures of the Overview show too.
  process.stdout.write(`docs/images/failover.webp: writes stopped for ${Math.round(Number(gapMs))} ms\n`);
}
