import { existsSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { delimiter, join } from 'node:path';
import { defineConfig } from '@playwright/test';

/**
 * Finds the browser: the one named by the environment, else a Chromium on the PATH, else the one Playwright
 * installed. The headless shell comes first, because it needs half the CPU time.
 */
function chromium(): string | undefined {
  const named = process.env.VIVARIUM_CHROMIUM;
  if (named !== undefined && named !== '') return named;
  const folders = (process.env.PATH ?? '').split(delimiter);
  const paths = ['chromium-headless-shell', 'chromium'].flatMap((name) =>
    folders.map((folder) => join(folder, name)),
  );
  return paths.find((path) => existsSync(path));
}

const executablePath = chromium();

export default defineConfig({
  testDir: '.',
  outputDir: '../../test-results',
  // Do not transpile the compiled packages again; that would take seconds in each new clone.
  build: { external: ['**/packages/*/dist/**', '**/apps/*/dist/**'] },
  fullyParallel: false,
  // Each worker starts its own `vivarium up` and spends part of its time waiting for it.
  workers: Math.max(3, Math.floor(availableParallelism() / 2)),
  // CI repeats a failed test once and lists it as flaky.
  retries: process.env.CI === undefined ? 0 : 1,
  forbidOnly: true,
  timeout: 480_000,
  expect: { timeout: 120_000 },
  reporter: [['list']],
  use: {
    browserName: 'chromium',
    headless: true,
    locale: 'en-US',
    colorScheme: 'dark',
    viewport: { width: 1440, height: 900 },
    // Turn animations off, because without a GPU they take most of the run time. Tests of animations turn them on.
    contextOptions: { reducedMotion: 'reduce' },
    // Reset the page between tests instead of opening a new one, whose process would compile all scripts again.
    reuseContext: true,
    launchOptions: {
      ...(executablePath === undefined ? {} : { executablePath }),
      args: [
        '--no-sandbox',
        '--disable-gpu',
        '--disable-dev-shm-usage',
        '--disable-background-networking',
        '--disable-component-update',
        '--disable-sync',
        '--no-first-run',
        // Keep one renderer process across navigations, and start no spare one.
        '--disable-site-isolation-trials',
        '--renderer-process-limit=1',
      ],
    },
  },
});
