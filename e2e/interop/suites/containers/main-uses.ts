import type { Browser, Page } from '@playwright/test';
import { modeWordOf } from '../../../browser/member-actions.ts';
import { expect, newPage } from '../../../harness/page.ts';
import { until } from '../../../harness/until.ts';
import type { SuiteReport } from '../../report.ts';
import type { Engine } from './engine.ts';

export const PASSWORD = 'a-long-password';

/** An ensemble of three voters in containers, and the command lines that act on it. */
export interface Members {
  readonly names: readonly string[];
  readonly status: (name: string) => string;
  readonly stop: (name: string) => string;
  /** Runs the command of ZooKeeper's shell that follows it. */
  readonly cli: string;
}

/** Waits until all members serve, and returns their lines `Mode: …`. */
export function untilModes(engine: Engine, { names, status }: Members): Promise<string[]> {
  return until('all members report a mode', async () => {
    const answers = await Promise.all(names.map((name) => engine.run(status(name))));
    const modes = answers.flatMap(({ stdout }) => /^Mode: \w+/m.exec(stdout)?.[0] ?? []);
    return modes.length === names.length && modes;
  });
}

/** Opens the last address in the output of `logs`, exactly as it is printed. */
export async function signIn(engine: Engine, browser: Browser, logs: string): Promise<Page> {
  const address = await until(`an address in ${logs}`, async () =>
    (await engine.shell(logs)).match(/http:\S+token=\S+/g)?.at(-1),
  );
  const page = await newPage(browser);
  await page.goto(address);
  await page.waitForURL(/\/c\//);
  return page;
}

/** Signs in to a team server with `PASSWORD`, and expects a healthy ensemble. */
export async function signInAsAdmin(browser: Browser, address: string): Promise<void> {
  const page = await newPage(browser);
  await page.goto(address);
  await page.locator('[autocomplete=username]').fill('admin');
  await page.locator('[type=password]').fill(PASSWORD);
  await page.keyboard.press('Enter');
  await expect(page.locator('body')).toContainText('3 of 3 voters');
  await page.close();
}

/** Opens a page of the ensemble that is shown, such as `tree?path=/`. */
export async function open(page: Page, name: string): Promise<void> {
  await page.goto(`${/^.*?\/c\/[^/?]+/.exec(page.url())![0]}/${name}`);
}

/** Checks the modes, changes /flag to "after", and stops the leader, which stays down. */
export async function checkMainUses(
  report: SuiteReport,
  label: string,
  engine: Engine,
  page: Page,
  members: Members,
): Promise<void> {
  const modes = await untilModes(engine, members);
  await report.check(`${label}: the page shows the modes that the members report`, async () => {
    await open(page, 'ensemble');
    await expect(page.getByTestId(/^member-card-/).getByTestId('mode')).toHaveText(modes.map(modeWordOf));
  });
  await report.check(`${label}: an edit is saved`, async () => {
    await engine.shell(`${members.cli} create /flag before`);
    await open(page, 'tree?path=/flag');
    await expect(page.locator('.cm-content')).toHaveText('before');
    await page.locator('.cm-content').fill('after');
    for (const name of ['Save all', 'Save']) await page.getByRole('button', { name, exact: true }).click();
    await expect(page.getByTestId('node-version')).toHaveText('version 1');
    expect(await engine.shell(`${members.cli} get /flag`)).toMatch(/^after$/m);
  });
  await report.check(`${label}: stopping the leader is shown as a failover`, async () => {
    const leader = members.names[modes.indexOf('Mode: leader')]!;
    const names = members.names.filter((name) => name !== leader);
    await open(page, 'failover');
    await expect(page.getByTestId('verdict')).toContainText('3 of 3 voters');
    await engine.shell(members.stop(leader));
    const next = names[(await untilModes(engine, { ...members, names })).indexOf('Mode: leader')];
    await expect(page.getByTestId('verdict')).toContainText('2 of 3 voters');
    await expect(page.getByRole('main')).toContainText(
      new RegExp(`${leader}[^.]* ${next}\\S* became leader`),
    );
  });
}
