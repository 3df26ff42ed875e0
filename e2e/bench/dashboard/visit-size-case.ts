import type { Browser } from 'playwright';
import { freshDirectory } from '../../harness/index.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import type { Outcomes } from './outcome.ts';

const KB_MAX = 520;
const FIRST_SCREENS = [
  { name: 'Tree', path: '/c/local/tree', shown: '[data-child]' },
  { name: 'Overview', path: '/c/local', shown: '[data-drawing]' },
];

interface Download {
  readonly files: number;
  readonly kB: number;
}

/** Counts the scripts, styles and fonts that a browser with an empty cache has loaded once a page is idle. */
export async function measureVisitSize(
  browser: Browser,
  against: string | undefined,
  outcomes: Outcomes,
): Promise<void> {
  const text = ({ files, kB }: Download): string => `${Math.round(kB)} kB in ${files} files`;
  for (const screen of FIRST_SCREENS) {
    const ours = await download(browser, screen, undefined);
    const theirs = against === undefined ? '' : ` against ${text(await download(browser, screen, against))}`;
    outcomes.add({
      name: `bytes of a first visit to ${screen.name}`,
      reach: `<= ${KB_MAX} kB`,
      figure: text(ours) + theirs,
      isReached: ours.kB <= KB_MAX,
    });
  }
}

async function download(
  browser: Browser,
  { path, shown }: (typeof FIRST_SCREENS)[number],
  checkout: string | undefined,
): Promise<Download> {
  const vivarium = await Vivarium.ofCheckout(freshDirectory('visit-size'), checkout);
  const page = await browser.newPage({ viewport: { width: 1_440, height: 900 }, locale: 'en-US' });
  try {
    await vivarium.open(page, path);
    await page.locator(shown).first().waitFor();
    await page.waitForLoadState('networkidle');
    const sizes = (await page.evaluate(
      `performance.getEntriesByType('resource').filter(({ name }) => name.includes('/assets/')).map((each) => each.transferSize)`,
    )) as number[];
    return { files: sizes.length, kB: sizes.reduce((sum, size) => sum + size, 0) / 1_000 };
  } finally {
    await page.close();
    await vivarium.discard();
  }
}
