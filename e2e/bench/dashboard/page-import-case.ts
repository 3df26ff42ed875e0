import assert from 'node:assert/strict';
import { setTimeout as delay } from 'node:timers/promises';
import type { JobView } from '@vivarium/contract';
import type { Browser } from 'playwright';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import { undoJob } from '../bulk/jobs.ts';
import { DAILY_TREE } from '../daily-tree.ts';
import type { Comparison } from './comparison.ts';
import { compareOnDailyTree } from './daily-comparison.ts';
import { metered } from './stage.ts';

const { root: ROOT, folders, children } = DAILY_TREE.bulk;
/** Time that the user needs to find the file, ms. */
const PAUSE_MS = 2_000;
const TIMEOUT_MS = 60_000;
const IMPORT = { name: `import ${folders * children} znodes from the page`, ratioMax: 0.5 };
const PLAN = { name: `${IMPORT.name}, upload and preview`, ratioMax: null };
const JOB = { name: `${IMPORT.name}, job`, ratioMax: null };

/** Imports an export into a typed target on Apache's server, from choosing the file until the page offers the undo. */
export async function measurePageImport(browser: Browser, comparison: Comparison): Promise<void> {
  await compareOnDailyTree(comparison, async (vivarium, note) => {
    const context = await metered(browser);
    const page = await context.newPage();
    const painted = (...selectorAndText: string[]): Promise<number> =>
      page.evaluate(`meter.painted(...${JSON.stringify(selectorAndText)})`);
    const dialog = page.getByRole('dialog');
    const choose = async (name: string): Promise<void> => {
      await page.locator('#node-acts').click();
      await page.getByRole('menuitem', { name }).click();
    };
    try {
      page.setDefaultTimeout(TIMEOUT_MS);
      await vivarium.open(page, `/c/local/tree?path=${ROOT}`);
      await choose('Export…');
      const [download] = await Promise.all([
        page.waitForEvent('download'),
        dialog.getByRole('button', { name: /^Export/ }).click(),
      ]);
      const file = await download.path();
      await choose('Import…');
      await dialog.getByLabel('Target path').fill('/imported');
      await delay(PAUSE_MS);
      const startedMs = performance.now();
      await dialog.getByLabel('File').setInputFiles(file);
      await painted('dialog [data-count=create]');
      note(PLAN, performance.now() - startedMs);
      const [response] = await Promise.all([
        page.waitForResponse((each) => each.url().endsWith('/transfer/import')),
        // Playwright's own wait for an enabled button pauses for up to 500 ms between its attempts.
        painted('dialog:has([data-count=create]) [data-main]:enabled').then(() =>
          dialog.getByRole('button', { name: /^Import \(/ }).click(),
        ),
      ]);
      const sentMs = performance.now();
      await painted('[data-testid=toast] span', 'Import complete');
      note(JOB, performance.now() - sentMs);
      note(IMPORT, performance.now() - startedMs);
      const { job } = (await response.json()) as { job: JobView };
      const api = DashboardClient.beside(vivarium);
      assert.equal((await api.untilDone(job.id)).undo?.writes, 1 + folders + folders * children);
      await undoJob(api, job.id);
    } finally {
      await context.close();
    }
  });
}
