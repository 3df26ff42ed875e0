import type { Browser } from 'playwright';
import { freshDirectory } from '../../harness/index.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import type { Outcomes } from './outcome.ts';

const KB_MAX = 520;
/** The code editor loads in the background. The first screen does not wait for it. */
const EDITOR = '/code-area-';

interface Download {
  readonly name: string;
  readonly bytes: number;
}

const toKB = (files: readonly Download[]): number => files.reduce((sum, { bytes }) => sum + bytes, 0) / 1_000;
const withoutEditor = (files: readonly Download[]): Download[] =>
  files.filter(({ name }) => !name.includes(EDITOR));

function describe(files: readonly Download[]): string {
  const needed = withoutEditor(files);
  return `${Math.round(toKB(needed))} kB in ${needed.length} files (${Math.round(toKB(files))} kB with the editor)`;
}

/** Counts the scripts, styles and fonts that a browser with an empty cache loads for the page Tree. */
export async function measureVisitSize(
  browser: Browser,
  against: string | undefined,
  outcomes: Outcomes,
): Promise<void> {
  const ours = await download(browser, undefined);
  const theirs = against === undefined ? undefined : await download(browser, against);
  const kBMax = theirs === undefined ? KB_MAX : Math.min(KB_MAX, toKB(withoutEditor(theirs)));
  outcomes.add({
    name: 'bytes of a first visit to Tree',
    reach: `<= ${Math.round(kBMax)} kB`,
    figure: describe(ours) + (theirs === undefined ? '' : ` against ${describe(theirs)}`),
    isReached: toKB(withoutEditor(ours)) <= kBMax,
  });
}

async function download(browser: Browser, checkout: string | undefined): Promise<Download[]> {
  const vivarium = await Vivarium.ofCheckout(freshDirectory('visit-size'), checkout);
  const page = await browser.newPage({ viewport: { width: 1_440, height: 900 }, locale: 'en-US' });
  try {
    await vivarium.open(page, '/c/local/tree');
    await page.locator('[data-child]').first().waitFor();
    await page.waitForLoadState('networkidle');
    const all = (await page.evaluate(
      `performance.getEntriesByType('resource').map(({ name, transferSize }) => ({ name, bytes: transferSize }))`,
    )) as Download[];
    return all.filter(({ name }) => name.includes('/assets/'));
  } finally {
    await page.close();
    await vivarium.discard();
  }
}
