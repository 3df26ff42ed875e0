import { setTimeout as delay } from 'node:timers/promises';
import type { CDPSession } from 'playwright';
import { freshDirectory } from '../../harness/index.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import type { Comparison } from './comparison.ts';
import { coreShare } from './rest-case.ts';
import { launchChromium } from './stage.ts';

/** Time in which the demo creates its znodes and the first health checks end. */
const SETTLE_MS = 30_000;

/** The address of each page, that of its counterpart in the other checkout, and the highest ratio of their CPU times. */
const PAGES = {
  Overview: { path: '/c/local', otherPath: '/c/local', ratioMax: 0.5 },
  // In earlier releases, the page Ensemble has the live ring.
  Failover: { path: '/c/local/failover', otherPath: '/c/local/ensemble', ratioMax: 1 },
};

/** Measures the CPU time of a browser that shows a page of the demo. That of the other checkout runs at the same time. */
export async function measureOpenPage(
  title: keyof typeof PAGES,
  forMs: number,
  comparison: Comparison,
): Promise<void> {
  const { against, repetitions } = comparison;
  const { path, otherPath, ratioMax } = PAGES[title];
  const cleanups: (() => Promise<void>)[] = [];
  const open = async (checkout?: string): Promise<CDPSession> => {
    const vivarium = await Vivarium.ofCheckout(freshDirectory('open-page'), checkout);
    cleanups.push(() => vivarium.discard());
    const browser = await launchChromium();
    cleanups.push(() => browser.close());
    const page = await browser.newPage({ viewport: { width: 1_440, height: 900 } });
    await vivarium.open(page, checkout === undefined ? path : otherPath);
    await page.locator('main h1').waitFor();
    return browser.newBrowserCDPSession();
  };
  try {
    const own = await open();
    const other = against === undefined ? null : await open(against);
    await delay(SETTLE_MS);
    const sample = async (browser: CDPSession): Promise<number[]> => {
      const samples: number[] = [];
      for (let at = 0; at < repetitions; at += 1)
        samples.push(60_000 * (await coreShare(browser, forMs / repetitions)));
      return samples;
    };
    const [ours, theirs] = await Promise.all([sample(own), other === null ? [] : sample(other)]);
    comparison.report(
      { name: `${title} left open, CPU time of the browser in a minute`, ratioMax },
      ours,
      theirs,
    );
  } finally {
    for (const cleanup of cleanups.reverse()) await cleanup();
  }
}
