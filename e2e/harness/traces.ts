import { join } from 'node:path';
import type { Browser } from '@playwright/test';

/** A trace has the page's DOM at each step only on request, because that takes a quarter of a test's CPU time. */
export const TRACE_CONTENT = {
  snapshots: process.env.VIVARIUM_TRACE === '1',
  screenshots: false,
  sources: false,
} as const;

let serial = 0;

/** Records a trace of each context of `browser`, and saves it in `folder` when the context or the browser closes. */
export function recordTraces(browser: Browser, folder: string): void {
  const newContext = browser.newContext.bind(browser);
  browser.newContext = async (options) => {
    const context = await newContext(options);
    serial += 1;
    const path = join(folder, `trace-${serial}.zip`);
    await context.tracing.start(TRACE_CONTENT);
    beforeClose(context, () => context.tracing.stop({ path }));
    return context;
  };
  beforeClose(browser, () => Promise.all(browser.contexts().map((context) => context.close())));
}

function beforeClose(owner: { close(): Promise<void> }, step: () => Promise<unknown>): void {
  const close = owner.close.bind(owner);
  let closed: Promise<unknown> | undefined;
  owner.close = async () => {
    closed ??= step().finally(close);
    await closed;
  };
}
