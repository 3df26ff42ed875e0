import { test as base } from '../../browser/reused-page.ts';
import {
  installApacheVersion,
  NEWEST_APACHE,
  removeWorkDirectories,
  workDirectory,
} from '../../harness/index.ts';
import { useQuickJava } from '../../harness/quick-java.ts';
import { requirePackages, USUAL_PACKAGES } from '../debian-packages.ts';
import { isRelease } from '../form.ts';

export { expect } from '@playwright/test';

/**
 * Playwright's `test` with Apache's servers installed. A failed test need not stop its processes, because Playwright
 * then ends the worker, and the harness kills them.
 */
export const test = base.extend<
  { readonly noteFailure: undefined },
  { readonly machine: { keepsLogs: boolean } }
>({
  machine: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the names of the fixtures used here.
    async ({}, use) => {
      await requirePackages(USUAL_PACKAGES);
      await installApacheVersion(NEWEST_APACHE);
      if (!isRelease) useQuickJava();
      const machine = { keepsLogs: true };
      await use(machine);
      if (machine.keepsLogs) process.stdout.write(`Logs and data are kept in ${workDirectory()}\n`);
      else removeWorkDirectories();
    },
    { scope: 'worker', auto: true },
  ],
  noteFailure: [
    async ({ machine }, use, info) => {
      await use(undefined);
      machine.keepsLogs = info.status !== info.expectedStatus;
    },
    { auto: true },
  ],
});
