import { existsSync } from 'node:fs';
import { chromium } from '@playwright/test';
import type { Vivarium } from '../harness/vivarium-up.ts';

const CHROMIUM = [process.env.VIVARIUM_CHROMIUM, '/usr/bin/chromium'];
const PATIENCE_MS = 60_000;
/** Time for the findings to follow the first view of the ensemble. */
const SETTLE_MS = 2_000;

/** Opens the Overview in Chromium and returns its lines of text. */
export async function readOverview(vivarium: Vivarium): Promise<string[]> {
  const executablePath = CHROMIUM.find((path) => path !== undefined && path !== '' && existsSync(path));
  if (executablePath === undefined) throw new Error("Debian's chromium is not installed");
  const browser = await chromium.launch({ executablePath, args: ['--no-sandbox', '--disable-gpu'] });
  try {
    const page = await browser.newPage({ locale: 'en-US', reducedMotion: 'reduce' });
    page.setDefaultTimeout(PATIENCE_MS);
    await vivarium.open(page);
    const main = page.getByRole('main');
    await main.getByRole('heading').first().waitFor({ state: 'attached' });
    await page.waitForTimeout(SETTLE_MS);
    return (await main.innerText()).split('\n').filter((line) => line.trim() !== '');
  } finally {
    await browser.close();
  }
}
