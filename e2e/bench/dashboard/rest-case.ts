import { setTimeout as delay } from 'node:timers/promises';
import type { Browser, CDPSession } from 'playwright';
import { freshDirectory } from '../../harness/index.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import type { Outcomes } from './outcome.ts';
import { PlainTab } from './plain-tab.ts';
import { launchChromium } from './stage.ts';

const SIZE = { width: 1_440, height: 900 };
const SETTLE_MS = 3_000;
/** CPU limits of an idle page, as a fraction of a core: animated, with animations paused, and in a hidden tab. */
const LIMITS = { moving: 0.1, paused: 0.02, hidden: 0.01 };

const MODES = ['moving', 'paused', 'hidden'] as const;

type Mode = (typeof MODES)[number];
type Shares = Record<Mode, number>;

/**
 * Measures the CPU time that all processes of Chromium use while a page is open and nobody touches it. The demo
 * changes the ensemble all the time. The checkout `against` shows the same page at the same time in its own browser.
 */
export async function measureRest(
  restMs: number,
  against: string | undefined,
  outcomes: Outcomes,
): Promise<void> {
  const cleanups: (() => Promise<void>)[] = [];
  const open = async (checkout?: string): Promise<Viewer> => {
    const vivarium = await Vivarium.ofCheckout(freshDirectory('rest'), checkout);
    cleanups.push(() => vivarium.discard());
    const browser = await launchChromium();
    cleanups.push(() => browser.close());
    return openViewer(browser, vivarium);
  };
  const text = ({ moving, paused, hidden }: Shares): string =>
    `${percent(moving)}, paused ${percent(paused)}, hidden ${percent(hidden)}`;
  try {
    const own = await open();
    const other = against === undefined ? null : await open(against);
    const links = await linksToPages(own.tab);
    // Keep one link per page; all recipe links lead to the same page.
    const pages = new Map(links.toReversed().map((link) => [new URL(link.url).pathname.split('/')[3], link]));
    for (const { title, url } of [...pages.values()].reverse()) {
      const path = url.slice(own.origin.length);
      const [ours, theirs] = await Promise.all([
        measureShares(own, path, restMs),
        other && measureShares(other, path, restMs),
      ]);
      outcomes.add({
        name: `${title.replace(/ \(.*/, '')} left open, share of a core`,
        reach: '<= 10 %, paused 2 %, hidden 1 %',
        figure: text(ours) + (theirs === null ? '' : ` against ${text(theirs)}`),
        isReached: MODES.every((mode) => ours[mode] <= LIMITS[mode]),
      });
    }
  } finally {
    for (const cleanup of cleanups.reverse()) await cleanup();
  }
}

const percent = (share: number): string => `${(100 * share).toFixed(1)} %`;

/** A browser with a tab that is signed in to a dashboard, and an empty one behind it. */
interface Viewer {
  readonly control: CDPSession;
  readonly tab: PlainTab;
  readonly blank: PlainTab;
  readonly origin: string;
}

async function openViewer(browser: Browser, { url, origin }: Vivarium): Promise<Viewer> {
  const control = await browser.newBrowserCDPSession();
  const { browserContextId } = await control.send('Target.createBrowserContext');
  const tab = await PlainTab.open(control, browserContextId);
  const blank = await PlainTab.open(control, browserContextId);
  await tab.activate();
  await tab.setSize(SIZE.width, SIZE.height);
  await tab.goto(url);
  await tab.waitFor('nav a');
  return { control, tab, blank, origin };
}

async function measureShares(
  { control, tab, blank, origin }: Viewer,
  path: string,
  restMs: number,
): Promise<Shares> {
  const shares = {} as Shares;
  for (const mode of MODES) {
    await tab.evaluate(
      `localStorage.setItem('vivarium.motion', '${mode === 'paused' ? 'paused' : 'moving'}')`,
    );
    await tab.goto(origin + path);
    await tab.waitFor('main h1');
    if (mode === 'hidden') await blank.activate();
    await delay(SETTLE_MS);
    shares[mode] = await coreShare(control, restMs);
    if (mode === 'hidden') await tab.activate();
  }
  return shares;
}

/** Returns the share of a core that all processes of the browser use. */
export async function coreShare(control: CDPSession, forMs: number): Promise<number> {
  const before = await cpuSeconds(control);
  const startMs = performance.now();
  await delay(forMs);
  const after = await cpuSeconds(control);
  const seconds = (performance.now() - startMs) / 1_000;
  let used = 0;
  for (const [id, cpu] of after) used += cpu - (before.get(id) ?? 0);
  return used / seconds;
}

async function cpuSeconds(control: CDPSession): Promise<ReadonlyMap<number, number>> {
  const { processInfo } = await control.send('SystemInfo.getProcessInfo');
  return new Map(processInfo.map(({ id, cpuTime }) => [id, cpuTime]));
}

interface PageLink {
  readonly title: string;
  readonly url: string;
}

/** Returns the links of the menu and of the tabs in its pages, and one to Jobs. */
async function linksToPages(tab: PlainTab): Promise<PageLink[]> {
  const linksIn = async (selector: string) =>
    (await tab.evaluate(
      `[...document.querySelectorAll('${selector} a')].map((a) => ({ title: a.title || a.firstChild.textContent, url: a.href }))`,
    )) as PageLink[];
  const entries = await linksIn('nav');
  const links: PageLink[] = [];
  for (const entry of entries) {
    await tab.goto(entry.url);
    await tab.waitFor('main h1');
    const tabs = await linksIn('main nav');
    links.push(...(tabs.length > 0 ? tabs : [entry]));
  }
  return [...links, { title: 'Jobs', url: `${entries[0]?.url}/jobs` }];
}
