import type { Locator } from '@playwright/test';
import { startChromium } from '../harness/chromium.ts';
import type { Vivarium } from '../harness/vivarium-up.ts';

const PATIENCE_MS = 60_000;

export interface OpenOverview {
  /** Returns the heading of Health once the first round of checks has ended, or as it is after a minute. */
  verdict(): Promise<string>;
  /** Presses "Check now", and waits up to a minute for a finding that needs action now. */
  checkNow(): Promise<void>;
  /** Returns the rules whose findings the page shows. */
  rules(): Promise<string[]>;
  close(): Promise<void>;
}

const mayAppear = (locator: Locator): Promise<void> => locator.waitFor().catch(() => undefined);

/** Opens the Overview in Chromium. It must stay open during the incident, because some rules need two readings. */
export async function openOverview(vivarium: Vivarium): Promise<OpenOverview> {
  const browser = await startChromium();
  try {
    const page = await browser.newPage({ locale: 'en-US', reducedMotion: 'reduce' });
    page.setDefaultTimeout(PATIENCE_MS);
    await vivarium.open(page);
    const heading = page.getByTestId('health-verdict');
    const onHealth = async <T>(use: () => Promise<T>): Promise<T> => {
      await page.getByTitle('Health (G D)').click();
      const result = await use();
      await page.goBack();
      await page.getByRole('table', { name: 'Members' }).waitFor();
      return result;
    };
    return {
      verdict: () =>
        onHealth(async () => {
          await mayAppear(
            heading.filter({ hasNotText: /^Waiting|so far|^Health could not|^[^.]* pending\./ }),
          );
          return (await heading.innerText()).replace(/\s+/g, ' ');
        }),
      checkNow: () =>
        onHealth(async () => {
          await page.getByRole('button', { name: 'Check now' }).click();
          await mayAppear(page.locator('main [data-rule][data-urgent="true"]').first());
        }),
      rules: () =>
        page
          .locator('main [data-rule]')
          .evaluateAll((all) => all.map((each) => each.getAttribute('data-rule') ?? '')),
      close: () => browser.close(),
    };
  } catch (error) {
    await browser.close();
    throw error;
  }
}
