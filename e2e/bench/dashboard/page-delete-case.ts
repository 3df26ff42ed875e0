import assert from 'node:assert/strict';
import { setTimeout as delay } from 'node:timers/promises';
import type { JobView } from '@vivarium/contract';
import { nameOf } from '@vivarium/jute';
import type { Browser, Page } from 'playwright';
import { chooseDelete } from '../../browser/node-menu.ts';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import { undoJob } from '../bulk/jobs.ts';
import { DAILY_TREE } from '../daily-tree.ts';
import type { Comparison } from './comparison.ts';
import { compareOnDailyTree } from './daily-comparison.ts';
import { cpuSeconds } from './stage.ts';

const { root: ROOT, folders, children } = DAILY_TREE.bulk;
const TOTAL = 1 + folders + folders * children;
/** Time that the user looks at the table first, ms. */
const PAUSE_MS = 2_000;
const TIMEOUT_MS = 120_000;

const WHOLE = { name: `delete ${folders * children} znodes from the page`, ratioMax: 0.55 };
const PLAN = { name: `${WHOLE.name}, preview`, ratioMax: null };
const JOB = { name: `${WHOLE.name}, job`, ratioMax: null };
const CPU = { name: `${WHOLE.name}, CPU time of the server`, ratioMax: null };

/** Deletes a subtree on Apache's server with its table open, from the menu until the page offers the undo. */
export async function measurePageDelete(browser: Browser, comparison: Comparison): Promise<void> {
  await compareOnDailyTree(comparison, async (vivarium, note) => {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
    try {
      page.setDefaultTimeout(TIMEOUT_MS);
      await vivarium.open(page, `/c/local/tree?path=${ROOT}`);
      await page.locator('[data-child]').first().waitFor();
      await delay(PAUSE_MS);
      const cpuBefore = cpuSeconds(vivarium.process.pid);
      const { planMs, jobMs, id } = await deleteOpenZnode(page);
      note(CPU, 1_000 * (cpuSeconds(vivarium.process.pid) - cpuBefore));
      note(WHOLE, planMs + jobMs);
      note(PLAN, planMs);
      note(JOB, jobMs);
      await page.close();
      // The undo restores the subtree for the next turn.
      const api = DashboardClient.beside(vivarium);
      assert.equal((await api.untilDone(id)).undo?.writes, TOTAL);
      await undoJob(api, id);
    } finally {
      await page.close();
    }
  });
}

async function deleteOpenZnode(page: Page): Promise<{ planMs: number; jobMs: number; id: string }> {
  await chooseDelete(page);
  const startedMs = performance.now();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel(`Type ${nameOf(ROOT)} to`).fill(nameOf(ROOT));
  const plannedMs = performance.now();
  const [response] = await Promise.all([
    page.waitForResponse((each) => each.url().endsWith('/bulk/delete')),
    dialog.getByRole('button', { name: /^Delete [\d,]+ znodes/ }).click(),
  ]);
  const { job } = (await response.json()) as { job: JobView };
  await page.locator('[data-testid=toast] button', { hasText: 'Undo' }).waitFor();
  return { planMs: plannedMs - startedMs, jobMs: performance.now() - plannedMs, id: job.id };
}
