import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { Page } from 'playwright';
import { Vivarium } from '../../harness/vivarium-up.ts';
import { type Readings, timeOf } from '../bulk/other-client.ts';
import { TIME } from '../bulk/results.ts';
import { launchChromium, metered } from '../dashboard/stage.ts';
import { COPY, NEEDLE, ROOT, SINGLE } from './shapes.ts';
import type { Scene, Way } from './task.ts';

const PATIENCE_MS = 600_000;
/** Time that the user looks at the page before acting, ms. */
const PAUSE_MS = 1_000;
const CONFIRM = 'dialog[open] [data-main]:enabled';

const fileOf = ({ dir }: Scene): string => join(dir, 'export.jsonl');

/** Waits for a paint. Playwright's own waits pause for up to 500 ms between their attempts. */
const painted = (page: Page, ...selectorAndText: string[]): Promise<unknown> =>
  page.waitForFunction(`meter.painted(...${JSON.stringify(selectorAndText)})`);

async function press(page: Page, selector: string): Promise<void> {
  await painted(page, selector);
  await page.locator(selector).click({ force: true });
}

async function chooseAction(page: Page, name: string): Promise<void> {
  await page.locator('#node-acts').click();
  await page.getByRole('menuitem', { name }).click();
}

type Steps = (page: Page, scene: Scene) => Promise<unknown>;

/** Opens `address` of a new dashboard in a new browser, and times `task` after `prepare` has filled in its form. */
function inPage(address: string, prepare: Steps, task: Steps) {
  return async (scene: Scene): Promise<Readings> => {
    const flags = ['--connect', scene.address, '--admin-port', '0', '--no-background-reads'];
    const vivarium = await Vivarium.ofCheckout(join(scene.dir, 'data'), scene.checkout, ...flags);
    const browser = await launchChromium();
    try {
      const page = await (await metered(browser)).newPage();
      page.setDefaultTimeout(PATIENCE_MS);
      await vivarium.open(page, `/c/local/${address}`);
      await prepare(page, scene);
      await delay(PAUSE_MS);
      return { [TIME]: (await timeOf(() => task(page, scene))) / 1_000 };
    } finally {
      await browser.close();
      await vivarium.stop();
    }
  };
}

const SINGLE_ROW = `[role=treeitem][data-path="${SINGLE}"]`;

/** Clicks through each task, from its first button until its result is painted. `import` includes its preview. */
export const page: Way = {
  read: inPage(
    `tree?path=${SINGLE}`,
    async (page) => {
      await painted(page, '.cm-content', NEEDLE);
      await page.locator('#tree').press('ArrowUp');
      await painted(page, `${SINGLE_ROW}[aria-selected=false]`);
    },
    async (page) => {
      await press(page, SINGLE_ROW);
      await painted(page, '#editor', NEEDLE);
    },
  ),
  write: inPage(
    `tree?path=${SINGLE}`,
    async (page, { client }) => {
      // The save puts back the value that the other ways expect.
      await client.setData(SINGLE, 'old');
      await painted(page, '.cm-content', 'old');
      await page.locator('.cm-content').fill(NEEDLE);
    },
    async (page) => {
      await press(page, '#save-all');
      await press(page, CONFIRM);
      await painted(page, 'body:not(:has(dialog[open], #save-all))');
    },
  ),
  search: inPage(
    `search?under=${ROOT}&in=data&case=1`,
    (page) => page.locator('#search-text').fill(NEEDLE),
    async (page) => {
      await press(page, 'main form [data-main]');
      await painted(page, `main:has([data-result="${SINGLE}"]) header .label`, '1 znode');
    },
  ),
  export: inPage(
    `tree?path=${ROOT}`,
    (page) => chooseAction(page, 'Export…'),
    async (page, scene) => {
      const [download] = await Promise.all([page.waitForEvent('download'), press(page, CONFIRM)]);
      await download.saveAs(fileOf(scene));
    },
  ),
  backup: inPage(
    'backups',
    (page) => page.getByRole('button', { name: 'Back up now' }).waitFor(),
    async (page) => {
      await page.getByRole('button', { name: 'Back up now' }).click();
      await painted(page, '[data-testid=backups-headline][data-state=verified]');
    },
  ),
  import: inPage(
    'tree',
    async (page) => {
      await chooseAction(page, 'Import…');
      await page.getByLabel('Target path').fill(COPY);
    },
    async (page, scene) => {
      await page.getByRole('dialog').getByLabel('File').setInputFiles(fileOf(scene));
      const confirm = 'dialog:has([data-count=create]) [data-main]:enabled';
      await painted(page, confirm);
      // A forced click can miss the button while the preview is being completed.
      await page.locator(confirm).click();
      await painted(page, '[data-testid=toast] span', 'Import complete');
    },
  ),
  compare: inPage(
    `compare?path=${ROOT}`,
    (page) => page.getByLabel('Path (there)').fill(COPY),
    async (page) => {
      await press(page, 'main form [data-main]');
      await painted(page, 'main [data-flush]>*', 'No differences.');
    },
  ),
};
