import { setTimeout as delay } from 'node:timers/promises';
import type { Browser, CDPSession } from 'playwright';
import { Vivarium } from '../../harness/vivarium-up.ts';
import type { Outcomes } from './outcome.ts';
import { PlainTab } from './plain-tab.ts';

const SIZE = { width: 1_440, height: 900 };
const SETTLE_MS = 3_000;
/** CPU limits of an idle page, as a fraction of a core: animated, with animations paused, and in a hidden tab. */
const LIMITS = { moving: 0.1, paused: 0.02, hidden: 0.01 };

type Mode = keyof typeof LIMITS;

/**
 * Measures the CPU time that all processes of Chromium use while a page is open and nobody touches it. The demo
 * changes the ensemble all the time.
 */
export async function measureRest(browser: Browser, restMs: number, outcomes: Outcomes): Promise<void> {
  const vivarium = await Vivarium.up();
  const control = await browser.newBrowserCDPSession();
  const { browserContextId } = await control.send('Target.createBrowserContext');
  try {
    const tab = await PlainTab.open(control, browserContextId);
    const other = await PlainTab.open(control, browserContextId);
    await tab.activate();
    await tab.setSize(SIZE.width, SIZE.height);
    await tab.goto(vivarium.url);
    await tab.waitFor('nav a');
    const links = await linksToPages(tab);
    // Keep one link per page; all recipe links lead to the same page.
    const pages = new Map(links.toReversed().map((link) => [new URL(link.url).pathname.split('/')[3], link]));
    for (const { title, url } of [...pages.values()].reverse()) {
      const shares = {} as Record<Mode, number>;
      for (const mode of ['moving', 'paused', 'hidden'] as const) {
        await tab.evaluate(
          `localStorage.setItem('vivarium.motion', '${mode === 'paused' ? 'paused' : 'moving'}')`,
        );
        await tab.goto(url);
        await tab.waitFor('main h1');
        if (mode === 'hidden') await other.activate();
        await delay(SETTLE_MS);
        shares[mode] = await coreShare(control, restMs);
        if (mode === 'hidden') await tab.activate();
      }
      const percent = (mode: Mode): string => `${(100 * shares[mode]).toFixed(1)} %`;
      outcomes.add({
        name: `${title.replace(/ \(.*/, '')} left open, share of a core`,
        reach: '<= 10 %, paused 2 %, hidden 1 %',
        figure: `${percent('moving')}, paused ${percent('paused')}, hidden ${percent('hidden')}`,
        isReached: (Object.keys(LIMITS) as Mode[]).every((mode) => shares[mode] <= LIMITS[mode]),
      });
    }
  } finally {
    await control.send('Target.disposeBrowserContext', { browserContextId });
    await vivarium.discard();
  }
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
