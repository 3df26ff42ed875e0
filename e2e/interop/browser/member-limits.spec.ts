import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { ZooKeeper } from '@vivarium/client';
import { isAnswering } from '@vivarium/timeline';
import { expectClean } from '../../browser/page-checks.ts';
import { press, treeUrl } from '../../browser/vivarium.ts';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import { type Ensemble, type EnsembleOptions, startEnsemble } from '../../harness/ensemble.ts';
import { NEWEST_KIND } from '../../harness/index.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import { User } from './everyday/user.ts';
import { expect, test } from './test.ts';

/** A member with the default limit cannot follow a write of this value. */
const HARMFUL = 'a line of a value\n'.repeat(170_000);
const LOGIN = 'ann:secret';
/** Member 2 keeps the default. Member 3 leads. */
const LIMITS = [['-Djute.maxbuffer=6000000'], [], ['-Djute.maxbuffer=8000000']];

const start = (options: Partial<EnsembleOptions> = {}): Promise<Ensemble> =>
  startEnsemble({ members: LIMITS.map(() => NEWEST_KIND), flagsOf: (sid) => LIMITS[sid - 1]!, ...options });

const confirmation = (page: Page) =>
  page.getByRole('dialog', { name: 'Write without checking every member?' });

/** Opens a dashboard that is given these members. */
async function connect(page: Page, ensemble: Ensemble, sids: number[], hasLogin = false) {
  const { dir, address } = ensemble.member(3).server;
  const file = join(dir, 'connection.yaml');
  writeFileSync(join(dir, 'login'), LOGIN, { mode: 0o600 });
  const auth = hasLogin ? 'auth: [{ scheme: digest, secret: { file: login } }]\n' : '';
  const servers = sids.map((sid) => ensemble.member(sid).server.address).join();
  writeFileSync(file, `name: limits\nconnect: ${servers}\n${auth}`);
  const vivarium = await Vivarium.up('--connect-config', file);
  const zk = new ZooKeeper(address, { auth: [{ scheme: 'digest', auth: LOGIN }] });
  await zk.create('/app');
  await vivarium.open(page, treeUrl('/app'));
  const membersUp = async (): Promise<number> =>
    (await DashboardClient.beside(vivarium).view()).members.filter(isAnswering).length;
  const close = async (): Promise<void> => {
    await zk.close();
    await vivarium.discard();
    await ensemble.end();
  };
  return { user: new User(page, zk), zk, membersUp, close };
}

async function fillCreateDialog(user: User): Promise<void> {
  await user.choose('/app', 'Create child…');
  await user.dialog.getByLabel('Name', { exact: true }).fill('large');
  const file = { name: 'large.txt', mimeType: 'text/plain', buffer: Buffer.from(HARMFUL) };
  await user.dialog.locator('input[type=file]').setInputFiles(file);
}

async function answer(page: Page, member: string, button: 'Cancel' | 'Write anyway'): Promise<void> {
  await expect(confirmation(page)).toContainText(`could not check jute.maxbuffer on ${member}. `);
  await press(confirmation(page), button);
  await expect(confirmation(page)).toHaveCount(0);
}

async function expectUnharmed(ensemble: Ensemble): Promise<void> {
  expect([...(await ensemble.modes()).values()]).toEqual(['follower', 'follower', 'leader']);
  expect(ensemble.member(2).server.logs()).not.toContain('Unreasonable length');
}

test('an undiscovered member is named, and is harmed only after a confirmation @release', async ({
  page,
}) => {
  const ensemble = await start();
  const { user, zk, close } = await connect(page, ensemble, [1, 3]);
  const member = 'server.2 (127.0.0.1)';
  await fillCreateDialog(user);
  await expect(user.dialog).toContainText(member);
  await user.press('Create', user.dialog);
  await expect(confirmation(page).getByRole('button', { name: 'Write anyway' })).toBeEnabled();
  await expectClean(page);
  // Cancel has the focus.
  await page.keyboard.press('Enter');
  await expect(confirmation(page)).toHaveCount(0);
  expect(await zk.exists('/app/large')).toBeNull();
  await expectUnharmed(ensemble);

  await user.press('Create', user.dialog);
  await answer(page, member, 'Write anyway');
  await expect.poll(() => ensemble.member(2).server.logs()).toContain('Unreasonable length');
  await close();
});

test('a member that is down is named for an import, saves, an undo and a copy @release', async ({ page }) => {
  const ensemble = await start();
  const { user, zk, membersUp, close } = await connect(page, ensemble, [1, 2, 3]);
  const { server } = ensemble.member(2);
  await expect.poll(membersUp).toBe(3);
  await server.kill();
  await expect.poll(membersUp).toBe(2);
  const sizeOf = async (path: string) => (await zk.exists(path))?.dataLength;
  const cancelThenConfirm = async (path: string, send: () => Promise<void>): Promise<void> => {
    const before = await sizeOf(path);
    await send();
    await answer(page, server.address, 'Cancel');
    expect(await sizeOf(path)).toBe(before);
    await send();
    await answer(page, server.address, 'Write anyway');
    await expect.poll(() => sizeOf(path)).not.toBe(before);
  };

  await user.choose('/app', 'Import…');
  const buffer = Buffer.from(JSON.stringify({ large: HARMFUL }));
  await user.dialog
    .getByLabel('File', { exact: true })
    .setInputFiles({ name: 'a.json', mimeType: 'text/plain', buffer });
  await expect(user.dialog.locator('[data-warning=limitUnknown]')).toContainText(server.address);
  await cancelThenConfirm('/app/large', () => user.press('Import (1 write)'));
  await expect(user.dialog).toHaveCount(0);

  await user.open('/app/large');
  await user.editor.locator('.cm-line').first().click();
  await page.keyboard.type('!');
  await user.press('Save all');
  await expect(user.dialog).toContainText(server.address);
  await cancelThenConfirm('/app/large', () => user.press('Save'));
  await expect(page.getByTestId('editor-state')).toHaveAttribute('data-state', 'clean');
  await user.press('Undo');
  await answer(page, server.address, 'Write anyway');
  await expect.poll(() => sizeOf('/app/large')).toBe(HARMFUL.length);

  await user.given({ '/app/port': '6379' });
  await user.editor.locator('.cm-line').first().click();
  await expect(user.editor).not.toContainText('!');
  await page.keyboard.type('?');
  await user.open('/app', 'Children');
  await user.press('6379');
  await page.keyboard.type('80');
  await page.keyboard.press('Control+s');
  await expect(user.dialog).toContainText(server.address);
  await cancelThenConfirm('/app/large', () => user.press('Save 2 changes'));
  await user.stored('/app/port', '80');
  await expect(user.dialog).toHaveCount(0);

  await user.choose('/app/large', 'Copy to…');
  await user.dialog.getByLabel('Destination path').fill('/copy');
  await expect(user.dialog.locator('[data-warning=limitUnknown]')).toContainText(server.address);
  await cancelThenConfirm('/copy', () => user.press('Copy', user.dialog));
  await close();
});

test('with credentials, discovered members are asked without them @release', async ({ page }) => {
  const jvmFlags = '-Dzookeeper.enforce.auth.enabled=true -Dzookeeper.enforce.auth.schemes=digest';
  const lowFlags: string[] = [];
  const flagsOf = (sid: number): string[] => (sid === 2 ? lowFlags : LIMITS[sid - 1]!);
  const ensemble = await start({ listsClientPorts: true, jvmFlags, flagsOf });
  const { user, zk, membersUp, close } = await connect(page, ensemble, [3], true);
  await expect.poll(membersUp).toBe(3);
  await fillCreateDialog(user);
  await user.press('Create', user.dialog);
  await expect(user.dialog.getByRole('alert')).toContainText('TOO_LARGE');
  expect(await zk.exists('/app/large')).toBeNull();
  await expectUnharmed(ensemble);

  await test.step('the write needs no confirmation once the limit is raised', async () => {
    const { server } = ensemble.member(2);
    await server.kill();
    await expect.poll(membersUp).toBe(2);
    lowFlags.push('-Djute.maxbuffer=4000000');
    await server.start();
    await expect.poll(membersUp).toBe(3);
    await user.press('Create', user.dialog);
    await expect.poll(() => zk.exists('/app/large')).not.toBeNull();
    await expectUnharmed(ensemble);
  });
  const gotLogin = ensemble.members.map(({ server }) => /got auth packet|auth success/i.test(server.logs()));
  expect(gotLogin).toEqual([false, false, true]);
  await close();
});
