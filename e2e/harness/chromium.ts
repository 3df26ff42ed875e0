import { existsSync } from 'node:fs';
import { type Browser, chromium } from '@playwright/test';

/** Starts the browser that `VIVARIUM_CHROMIUM` names, or Debian's Chromium. */
export async function startChromium(...args: readonly string[]): Promise<Browser> {
  const executablePath = [process.env.VIVARIUM_CHROMIUM, '/usr/bin/chromium'].find(
    (path) => path !== undefined && path !== '' && existsSync(path),
  );
  if (executablePath === undefined) throw new Error("Debian's chromium is not installed");
  return chromium.launch({ executablePath, args: ['--no-sandbox', '--disable-gpu', ...args] });
}
