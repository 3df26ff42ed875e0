import { defineConfig } from '@playwright/test';
import usual from '../../playwright.config.ts';
import { browserTimeoutMs } from '../harness/browser-timeout.ts';
import { PATIENCE_MS } from '../harness/page.ts';

const timeoutMs = browserTimeoutMs(PATIENCE_MS);

export default defineConfig(usual, {
  testDir: 'browser',
  outputDir: '../../test-results/interop/browser',
  workers: 1,
  timeout: 600_000,
  expect: { timeout: timeoutMs, toPass: { timeout: timeoutMs } },
  use: { actionTimeout: timeoutMs },
});
