import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { bin, must, run } from './run.mjs';

/** Chromium without its window, toolbar and extensions. The tests need half the CPU time with it. */
const SHELL = 'chromium-headless-shell';
const NAMES = ['chromium', 'chromium-browser', 'google-chrome', 'chrome'];

function onPath(names) {
  for (const folder of (process.env.PATH ?? '').split(delimiter)) {
    for (const name of names) {
      const file = join(folder, name);
      if (existsSync(file)) return file;
    }
  }
  return undefined;
}

/** Installs a Debian package and a Chinese font. Returns false if not root, not on Debian, or if apt-get fails. */
async function installedFromDebian(name) {
  if (process.getuid?.() !== 0 || !existsSync('/usr/bin/apt-get')) return false;
  console.log(`Installing ${name} for the browser tests…`);
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
  const quiet = { env, stdio: ['ignore', 'ignore', 'inherit'] };
  const packages = [name, 'fonts-wqy-microhei'];
  return (
    (await run('apt-get', ['update', '-qq'], quiet)) === 0 &&
    (await run('apt-get', ['install', '-y', '-qq', '--no-install-recommends', ...packages], quiet)) === 0
  );
}

/** Returns the path of a browser for the tests: $VIVARIUM_CHROMIUM, the headless shell, or else any Chromium. */
export async function ensureTestBrowser() {
  const found = process.env.VIVARIUM_CHROMIUM || onPath([SHELL]);
  if (found) return found;
  return ((await installedFromDebian(SHELL)) && onPath([SHELL])) || ensureBrowser();
}

/**
 * Returns the path of a full Chromium: $VIVARIUM_CHROMIUM, or one on the PATH. If neither exists, installs Chromium
 * from Debian's packages (needs root). If that fails, installs it with Playwright and returns an empty string.
 */
export async function ensureBrowser() {
  const found = process.env.VIVARIUM_CHROMIUM ?? onPath(NAMES);
  if (found) return found;
  const installed = (await installedFromDebian('chromium')) && onPath(NAMES);
  if (installed) return installed;
  await must('playwright install', process.execPath, [bin('@playwright/test/cli.js'), 'install', 'chromium']);
  return '';
}
