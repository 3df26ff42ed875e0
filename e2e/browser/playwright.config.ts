import { availableParallelism } from 'node:os';
import { defineConfig } from '@playwright/test';
import { isWindows } from '@vivarium/platform';
import { chromiumOptions } from '../harness/chromium.ts';

/** Each of these workers runs a `vivarium up`, which uses CPU time even while it is idle. So more workers are slower. */
const sharingWorkers = Math.max(2, Math.floor(availableParallelism() / 2));
/** These workers run the tests that start their own servers, and use the time in which the other workers wait. */
const ownWorkers = Math.floor(sharingWorkers / 2);
const OWN_SERVERS = 'own-servers/*.spec.ts';

export default defineConfig({
  testDir: '.',
  outputDir: '../../test-results',
  // Do not transpile the compiled packages again; that would take seconds in each new clone.
  build: { external: ['**/packages/*/dist/**', '**/apps/*/dist/**'] },
  fullyParallel: false,
  workers: ownWorkers + sharingWorkers,
  projects: [
    { name: 'own servers', testMatch: OWN_SERVERS, workers: ownWorkers },
    { name: 'shared server', testIgnore: OWN_SERVERS, workers: sharingWorkers },
  ],
  // Windows has no SIGSTOP.
  ...(isWindows() ? { grepInvert: /@needs-posix/ } : {}),
  forbidOnly: true,
  timeout: 480_000,
  expect: { timeout: 120_000 },
  reporter: [['list']],
  use: {
    browserName: 'chromium',
    headless: true,
    actionTimeout: 120_000,
    locale: 'en-US',
    colorScheme: 'dark',
    viewport: { width: 1440, height: 900 },
    // Turn animations off, because without a GPU they take most of the run time. Tests of animations turn them on.
    contextOptions: { reducedMotion: 'reduce' },
    launchOptions: chromiumOptions(),
  },
});
