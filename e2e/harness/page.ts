import { type Browser, type BrowserContextOptions, expect as expectSoon, type Page } from '@playwright/test';

/** Timeout for waits. It is long because dashboards, a browser and JVMs share the CPU. */
export const PATIENCE_MS = 90_000;

/** Playwright's `expect` for code outside its runner, where no configuration sets the timeout. */
export const expect = expectSoon.configure({ timeout: PATIENCE_MS });

/** Opens a page outside Playwright's runner, in English and without animations. */
export async function newPage(browser: Browser, options: BrowserContextOptions = {}): Promise<Page> {
  const page = await browser.newPage({ locale: 'en-US', reducedMotion: 'reduce', ...options });
  page.setDefaultTimeout(PATIENCE_MS);
  return page;
}
