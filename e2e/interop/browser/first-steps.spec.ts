import { fileURLToPath } from 'node:url';
import type { Page } from '@playwright/test';
import { ZooKeeper } from '@vivarium/client';
import { openPage } from '../../browser/menu.ts';
import { press, row } from '../../browser/vivarium.ts';
import {
  type Ensemble,
  freshDirectory,
  NEWEST_KIND,
  run,
  spawnGroup,
  startEnsemble,
} from '../../harness/index.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import { example, localised } from '../suites/documented-shell.ts';
import { expect, test } from './test.ts';

const PAGE = 'guide/first-steps.md';
const ROOT = fileURLToPath(new URL('../../..', import.meta.url));
const MANY_PASSED = /\d\d checks passed/;
/** An unrelated server may listen at the AdminServer's default port. */
const NO_ADMIN = '--admin-port 0';
const [WHITELIST_KEY = '', WHITELIST = ''] = example(PAGE, '4lw.commands').trim().split('=');

let ensemble: Ensemble;
let other: ZooKeeper;

test.beforeAll(async () => {
  const members = [NEWEST_KIND, NEWEST_KIND, NEWEST_KIND];
  ensemble = await startEnsemble({ members, config: { [WHITELIST_KEY]: WHITELIST }, label: 'first-steps' });
  other = new ZooKeeper(ensemble.address);
  await other.connect();
  await other.create('/flag', 'before');
});

test.afterAll(async () => {
  await other.close();
  await ensemble.end();
});

test('npm start, kill the leader, read the failover @release', ({ page }) =>
  started(page, `${example(PAGE, 'npm start\n').trim()} --`, killLeader));

test('connect locked, read Health, change a znode and undo it @release', ({ page }) =>
  started(page, command('locked\n'), changeAndUndo));

test('doctor checks the ensemble, and no command is blocked @release', async () => {
  // The short report can leave out the line about a blocked command.
  const doctor = (time: string) =>
    run('bash', ['-c', `${command('doctor')} --for ${time} --verbose`], { cwd: ROOT });
  const brief = await doctor('5s');
  // On a busy machine, the brief run can end before the members have answered.
  const isEarly = brief.stdout.includes('no member is responding.') || !MANY_PASSED.test(brief.stdout);
  const { code, stdout } = isEarly ? await doctor('40s') : brief;
  // Findings are possible and true: the last dashboard was killed with its sessions, and other suites use the disk.
  expect(stdout.includes('checks are still running') ? [3] : [0, 1, 2], stdout).toContain(code);
  expect(stdout).toMatch(MANY_PASSED);
  expect(stdout).not.toContain(WHITELIST_KEY);
});

test('with the tap, a deleted subtree is restored as the manual says @release', ({ page }) =>
  started(page, command('--tap'), restoreSubtree));

/** Returns a command as the manual prints it, with the addresses of the test's ensemble. */
const command = (containing: string): string =>
  `${localised(example(PAGE, containing), { 'zk1:2181,zk2:2181,zk3:2181': ensemble.address }).trim()} ${NO_ADMIN}`;

/** Runs a command that serves the page, and opens the address that it prints. */
async function started(page: Page, line: string, use: (page: Page) => Promise<void>): Promise<void> {
  const dataDir = freshDirectory('first-steps');
  const child = spawnGroup('bash', ['-c', `exec ${line} --port 0 --data '${dataDir}'`], {
    cwd: ROOT,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const vivarium = await Vivarium.of(child, dataDir);
  await page.goto(vivarium.url);
  await use(page);
  await vivarium.stop();
}

async function valueAt(client: ZooKeeper, path: string): Promise<string | null> {
  await client.sync(path);
  if ((await client.exists(path)) === null) return null;
  return Buffer.from((await client.getData(path)).data ?? []).toString();
}

async function killLeader(page: Page): Promise<void> {
  await openPage(page, 'Failover');
  await press(page, 'Kill the leader');
  await page.getByRole('dialog').getByRole('button').last().click();
  await expect(page.getByTestId('gap-ms')).toHaveAttribute('data-ms', /\d/);
  await expect(page.getByRole('main')).toContainText('was killed');
}

async function unlock(page: Page): Promise<void> {
  // The Settings page has a second one.
  const guard = page.getByTestId('guard').first();
  await expect(guard).toHaveText('Writes: locked');
  await guard.click();
  const dialog = page.getByRole('dialog');
  const asked = await dialog.getByText(/^Type .+ to unlock/).innerText();
  await dialog.getByLabel(/to unlock/).fill(/^Type (.+) to unlock/.exec(asked)?.[1] ?? '');
  await press(page, 'Unlock');
  await expect(guard).toHaveText(/\d:\d\d/);
  await page.keyboard.press('Escape');
}

async function changeAndUndo(page: Page): Promise<void> {
  await openPage(page, 'Health');
  await expect(page.getByRole('region', { name: /checks? passed/ })).toContainText(/^[1-9]/);
  await unlock(page);
  await openPage(page, 'Tree');
  await row(page, '/flag').click();
  await expect(page.locator('.cm-content')).toHaveText('before');
  await page.locator('.cm-content').fill('after');
  await press(page, 'Save all');
  await press(page, 'Save');
  await expect(page.getByTestId('node-version')).toHaveText('version 1');
  await press(page, 'Undo');
  await expect(page.getByTestId('node-version')).toHaveText('version 2');
  expect(await valueAt(other, '/flag')).toBe('before');
}

async function restoreSubtree(page: Page): Promise<void> {
  await openPage(page, 'Settings');
  await expect(page.getByTestId('data-source-observer-tap')).toHaveAttribute('data-state', 'on');
  const paths = ['/shop', ...[1, 2, 3, 4, 5].map((at) => `/shop/item${at}`)];
  for (const path of paths) await other.create(path, `data of ${path}`);
  // Send the deletes together, because a pause between them would split their entry on Activity.
  await Promise.all(paths.toReversed().map((path) => other.delete(path)));
  await unlock(page);
  await openPage(page, 'Activity');
  await page.getByTestId('activity-list').getByText('and 5 descendants deleted').click();
  await page.keyboard.press('t');
  await page.getByRole('button', { name: /^Restore .*descendants…$/ }).click();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Restore/ })
    .click();
  await expect.poll(() => valueAt(other, '/shop/item5')).toBe('data of /shop/item5');
}
