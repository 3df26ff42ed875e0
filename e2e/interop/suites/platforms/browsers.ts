import { createRequire } from 'node:module';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import type { WebDriver } from 'selenium-webdriver';
import { condaProgram } from '../../../harness/conda.ts';
import { freePort } from '../../../harness/free-port.ts';
import { spawnGroup } from '../../../harness/index.ts';
import { installOnce } from '../../../harness/install-once.ts';
import { terminate } from '../../../harness/vivarium-up.ts';
import { requirePackages } from '../../debian-packages.ts';

const SELENIUM = 'selenium-webdriver@4.46.0';

/** Starts a browser, and closes it after `use`. Playwright cannot drive the stock builds of these, so WebDriver does. */
export type WithBrowser = (use: (browser: WebDriver) => Promise<void>) => Promise<void>;

export const withFirefox: WithBrowser = async (use) => {
  await requirePackages({ 'firefox-esr': '/usr/bin/firefox-esr' });
  const driver = await condaProgram('geckodriver', 'geckodriver');
  const options = { binary: '/usr/bin/firefox-esr', args: ['-headless'] };
  await drive(driver, ['--websocket-port=0'], { browserName: 'firefox', 'moz:firefoxOptions': options }, use);
};

export const withWebKit: WithBrowser = async (use) => {
  await requirePackages({
    'webkit2gtk-driver': '/usr/bin/WebKitWebDriver',
    xvfb: '/usr/bin/xvfb-run',
    xauth: '/usr/bin/xauth',
  });
  await drive('xvfb-run', ['--auto-servernum', 'WebKitWebDriver'], { browserName: 'MiniBrowser' }, use);
};

/** Loads Selenium. Only these two suites need it, so it is installed at its first use. */
async function loadSelenium(): Promise<typeof import('selenium-webdriver')> {
  const install = ['npm', 'install', '--ignore-scripts', SELENIUM];
  const prefix = await installOnce(SELENIUM, (folder) => [...install, '--prefix', folder]);
  return createRequire(join(prefix, 'package.json'))('selenium-webdriver');
}

async function drive(
  file: string,
  args: readonly string[],
  capabilities: object,
  use: (browser: WebDriver) => Promise<void>,
): Promise<void> {
  const { Builder } = await loadSelenium();
  const port = await freePort();
  const driver = spawnGroup(file, [...args, `--port=${port}`], { stdio: 'ignore' });
  const address = `http://127.0.0.1:${port}`;
  try {
    await expect(() => fetch(`${address}/status`)).toPass({ timeout: 60_000 });
    const browser = await new Builder().usingServer(address).withCapabilities(capabilities).build();
    await use(browser).finally(() => browser.quit());
  } finally {
    await terminate(driver);
  }
}
