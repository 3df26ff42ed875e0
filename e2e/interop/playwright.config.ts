import { defineConfig } from '@playwright/test';
import usual from '../../playwright.config.ts';
import { PATIENCE_MS } from '../harness/page.ts';

export default defineConfig(usual, {
  testDir: 'browser',
  outputDir: '../../test-results/interop/browser',
  workers: 1,
  timeout: 600_000,
  expect: { timeout: PATIENCE_MS, toPass: { timeout: PATIENCE_MS } },
  use: { actionTimeout: PATIENCE_MS },
});
