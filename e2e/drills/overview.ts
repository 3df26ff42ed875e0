import { startChromium } from '../harness/chromium.ts';
import type { Vivarium } from '../harness/vivarium-up.ts';

const PATIENCE_MS = 60_000;

export interface OpenOverview {
  /** Returns the heading of Health once the first round of checks has ended, or as it is after a minute. */
  verdict(): Promise<string>;
  /** Returns the rules whose findings the page shows. */
  rules(): Promise<string[]>;
  close(): Promise<void>;
}

/** Opens the Overview in Chromium. It must stay open during the incident, because some rules need two readings. */
export async function openOverview(vivarium: Vivarium): Promise<OpenOverview> {
  const browser = await startChromium();
  try {
    const page = await browser.newPage({ locale: 'en-US', reducedMotion: 'reduce' });
    page.setDefaultTimeout(PATIENCE_MS);
    await vivarium.open(page);
    const heading = page.getByTestId('health-verdict');
    return {
      async verdict() {
        await page.getByTitle('Health (G D)').click();
        await heading
          .filter({ hasNotText: 'Checking…' })
          .waitFor()
          .catch(() => undefined);
        const text = await heading.innerText();
        await page.goBack();
        await page.getByRole('table', { name: 'Members' }).waitFor();
        return text.replace(/\s+/g, ' ');
      },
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
