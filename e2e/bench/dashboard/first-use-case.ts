import { setTimeout as delay } from 'node:timers/promises';
import type { Browser, Locator, Page } from 'playwright';
import type { Vivarium } from '../../harness/vivarium-up.ts';
import { DAILY_TREE } from '../daily-tree.ts';
import type { ComparedCase, Comparison, Note } from './comparison.ts';
import { compareOnDailyTree } from './daily-comparison.ts';
import { clickToPaint, metered } from './stage.ts';

/** Time that the user looks at a loaded page, ms. It is shorter than the wait before pages are loaded ahead. */
const PAUSE_MS = 500;
const FOLDER = `/c/local/tree?path=${DAILY_TREE.config.root}`;
const DIALOG = 'dialog[open]';
const POPUP = '[popover][role=dialog] > *';

const opening = (name: string, ratioMax: number | null = null): ComparedCase => ({
  name: `first opening of ${name}`,
  ratioMax,
});

const MENU_DIALOGS = new Map([
  ['create', opening('Create', 0.3)],
  ['delete', opening('Delete', 0.3)],
  ['export', opening('Export', 0.3)],
  ['import', opening('Import')],
  ['rename', opening('Rename')],
  ['copy', opening('Copy')],
  ['move', opening('Move')],
]);

// biome-ignore format: a table
const TOP_BAR = [
  { ...opening('the safe mode'), button: '[data-testid=guard]', shown: DIALOG },
  { ...opening('the search'), button: '[aria-keyshortcuts^="Control+K"]', shown: DIALOG },
  { ...opening('the jobs'), button: '#jobs-button', shown: POPUP },
  { ...opening('the ensembles'), button: 'header [aria-haspopup]', shown: POPUP },
  { ...opening('the preferences'), button: '[data-testid=preferences]', shown: POPUP },
];

const PAGES = new Map(
  [
    'Overview',
    'Tree',
    'Ensemble',
    'Failover',
    'Health',
    'Clients',
    'Applications',
    'Activity',
    'Metrics',
    'Backups',
    'Shell',
    'Settings',
  ].map((name) => [name, opening(`the page ${name}`)]),
);
const SLOWEST = { name: 'slowest first opening of any page', ratioMax: 1 };

/** Opens each dialog of a znode and of the top bar, and each page, as the first thing after a page load. */
export async function measureFirstUse(browser: Browser, comparison: Comparison): Promise<void> {
  await compareOnDailyTree(comparison, async (vivarium, note) => {
    const context = await metered(browser);
    try {
      const page = await context.newPage();
      await openDialogs(page, vivarium, note);
      await openPages(page, vivarium, note);
    } finally {
      await context.close();
    }
  });
}

async function load(page: Page, vivarium: Vivarium, path: string, shown: string): Promise<void> {
  await vivarium.open(page, path);
  await page.locator(shown).first().waitFor();
  await delay(PAUSE_MS);
}

async function openDialogs(page: Page, vivarium: Vivarium, note: Note): Promise<void> {
  for (const [id, dialog] of MENU_DIALOGS) {
    await load(page, vivarium, FOLDER, '[data-child]');
    await page.locator('#node-acts').click();
    note(dialog, await clickToPaint(page, page.locator(`[role=menuitem][value=${id}]`), DIALOG));
  }
  for (const each of TOP_BAR) {
    await load(page, vivarium, FOLDER, '[data-child]');
    note(each, await clickToPaint(page, page.locator(each.button).first(), each.shown));
  }
}

async function openPages(page: Page, vivarium: Vivarium, note: Note): Promise<void> {
  const timesMs: number[] = [];
  for (const [name, of] of PAGES) {
    await load(page, vivarium, name === 'Shell' ? '/c/local/backups' : '/c/local/cli', 'main section');
    const link = page.getByRole('navigation').first().getByRole('link', { name });
    const tookMs = await clickToNewPage(page, link);
    note(of, tookMs);
    timesMs.push(tookMs);
  }
  note(SLOWEST, Math.max(...timesMs));
}

/** Returns the time until a pane is painted that the present page does not have. */
async function clickToNewPage(page: Page, link: Locator): Promise<number> {
  await page.evaluate(`for (const each of document.querySelectorAll('main section')) each.dataset.old = ''`);
  return clickToPaint(page, link, 'main section:not([data-old])');
}
