import { setTimeout as delay } from 'node:timers/promises';
import type { CDPSession } from 'playwright';
import { freshDirectory } from '../../harness/index.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import type { Outcomes } from './outcome.ts';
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

const percent = (share: number): string => `${(100 * share).toFixed(1)} %`;

/** Measures the CPU time of a browser that shows a page of the demo. That of the checkout `against` runs at the same time. */
export async function measureOpenPage(
  title: keyof typeof PAGES,
  forMs: number,
  against: string | undefined,
  outcomes: Outcomes,
): Promise<void> {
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
    const [ours, theirs] = await Promise.all([coreShare(own, forMs), other && coreShare(other, forMs)]);
    const name = `${title} left open for ${forMs / 1_000} s, share of a core`;
    if (theirs === null) return outcomes.add({ name, reach: '', figure: percent(ours), isReached: null });
    outcomes.add({
      name: `${name}, against the other checkout`,
      reach: `<= ${ratioMax}`,
      figure: `${(ours / theirs).toFixed(2)}: ${percent(ours)} against ${percent(theirs)}`,
      isReached: ours / theirs <= ratioMax,
    });
  } finally {
    for (const cleanup of cleanups.reverse()) await cleanup();
  }
}
