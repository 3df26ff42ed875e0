import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { type Browser, chromium, type LaunchOptions } from '@playwright/test';
import { Scope } from './scope.ts';
import { recordTraces } from './traces.ts';

const FLAGS = [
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
  // A page lives for seconds, so the optimizing compiler and frequent garbage collection do not pay off.
  '--js-flags=--no-turbofan --no-flush-bytecode --single-threaded-gc --min-semi-space-size=32',
];

/**
 * Finds the browser: the one named by the environment, else a Chromium on the PATH, else the one Playwright
 * installed. The headless shell comes first, because it needs half the CPU time.
 */
function findChromium(): string | undefined {
  const named = process.env.VIVARIUM_CHROMIUM;
  if (named !== undefined && named !== '') return named;
  const folders = (process.env.PATH ?? '').split(delimiter);
  const paths = ['chromium-headless-shell', 'chromium'].flatMap((name) =>
    folders.map((folder) => join(folder, name)),
  );
  return paths.find((path) => existsSync(path));
}

/** Returns the options with which all tests start Chromium. `flags` are added to the usual ones. */
export function chromiumOptions(...flags: readonly string[]): LaunchOptions {
  const executablePath = findChromium();
  return {
    ...(executablePath === undefined ? {} : { executablePath }),
    args: [...FLAGS, ...flags],
    // Playwright hides scrollbars by default, and with them the faults of layout that they cause.
    ignoreDefaultArgs: ['--hide-scrollbars'],
  };
}

/** Starts Chromium. In a suite, it records traces and closes with the suite at the latest. */
export async function startChromium(...flags: readonly string[]): Promise<Browser> {
  const scope = Scope.current();
  const browser = await chromium.launch(chromiumOptions(...flags));
  if (scope !== undefined) {
    recordTraces(browser, scope.traces);
    scope.onEnd(() => browser.close());
  }
  return browser;
}
