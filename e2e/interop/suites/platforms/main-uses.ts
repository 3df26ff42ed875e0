import { expect } from '@playwright/test';
import type { Locator, WebDriver } from 'selenium-webdriver';
import { modeWordOf } from '../../../browser/member-actions.ts';
import type { Vivarium } from '../../../harness/vivarium-up.ts';
import type { SuiteReport } from '../../report.ts';

/** WebDriver's code of the key End. */
const END_KEY = '\uE010';

const PATIENCE = { timeout: 120_000 };

/** Checks the modes, edits a znode and watches a failover on a new `vivarium up`. */
export async function checkMainUses(
  report: SuiteReport,
  browser: WebDriver,
  vivarium: Vivarium,
): Promise<void> {
  const open = (page: string) => browser.get(`${vivarium.origin}/c/local/${page}`);
  const click = (by: Locator) =>
    expect(async () => {
      await browser.findElement(by).click();
    }).toPass(PATIENCE);
  const press = (name: string) => click({ xpath: `//button[not(@disabled)][normalize-space()="${name}"]` });
  const textsOf = (selector: string): Promise<string[]> =>
    browser.executeScript(
      'return [...document.querySelectorAll(arguments[0])].map((e) => e.textContent)',
      selector,
    );
  const expectTexts = (selector: string) => expect.poll(() => textsOf(selector), PATIENCE);

  const capabilities = await browser.getCapabilities();
  report.note(`${capabilities.getBrowserName()} ${capabilities.getBrowserVersion()}`);
  await browser.get(vivarium.url);
  // The link opens a page that forwards to the dashboard, and WebKit fails a script that runs at that moment.
  await expect(async () => {
    expect(await textsOf('[data-testid=verdict]')).toEqual([expect.stringContaining('3 of 3 voters')]);
  }).toPass(PATIENCE);

  await report.check('the page shows the modes that the members report', async () => {
    await open('ensemble');
    await expect(async () => {
      const answers = await Promise.all(vivarium.members.map((member) => vivarium.ask('srvr', member)));
      const modes = answers.map((answer) => modeWordOf(/Mode: \w+/.exec(answer)?.[0] ?? answer));
      expect(await textsOf('[data-testid^=member-card-] [data-testid=mode]')).toEqual(modes);
    }).toPass(PATIENCE);
  });
  await report.check('a typed value is saved', async () => {
    const other = await vivarium.client();
    try {
      await other.create('/flag', 'before');
      await open('tree?path=/flag');
      await click({ css: '.cm-content[contenteditable=true] .cm-line' });
      await browser.actions().sendKeys(END_KEY, ' and after').perform();
      await expectTexts('.cm-content').toEqual(['before and after']);
      await click({ css: '#save-all:enabled' });
      await press('Save');
      await expectTexts('[data-testid=node-version]').toEqual(['version 1']);
      expect(Buffer.from((await other.getData('/flag')).data ?? []).toString()).toBe('before and after');
    } finally {
      await other.close();
    }
  });
  await report.check('a killed leader is shown as a failover with its outage', async () => {
    await open('failover');
    await press('Kill the leader');
    // The button ignores clicks in its first moment.
    await expect(async () => {
      for (const button of await browser.findElements({ xpath: '(//dialog//button)[last()]' }))
        await button.click();
      expect(await textsOf('[data-testid=verdict]')).toEqual([expect.stringContaining('2 of 3 voters')]);
    }).toPass(PATIENCE);
    await expectTexts('[data-state=ended] [data-testid=gap-ms]').toEqual([expect.stringMatching(/\d/)]);
  });
}
