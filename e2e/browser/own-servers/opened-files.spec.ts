import { mkdtempSync, readdirSync, readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { ZooKeeper } from '@vivarium/client';
import { lineLogger, startServer, zooConfigFrom } from '@vivarium/host';
import { expectClean, inBothStyles, PHONE } from '../page-checks.ts';
import { row, Vivarium } from '../vivarium.ts';

/** Writes a folder whose log ends inside the third value of `/app/release`. */
async function tornFolder(dataDir: string): Promise<void> {
  const config = zooConfigFrom({ dataDir, clientPortAddress: '127.0.0.1', clientPort: '0' });
  const server = await startServer(config, { logger: lineLogger(() => undefined) });
  const client = new ZooKeeper(`127.0.0.1:${server.clientPort}`);
  await client.connect();
  await client.create('/app', '');
  await client.create('/app/release', 'forty-one');
  for (const value of ['forty-two', 'forty-three']) await client.setData('/app/release', value);
  await client.close();
  await server.stop();
  const log = join(dataDir, 'version-2', 'log.1');
  truncateSync(log, readFileSync(log).indexOf('forty-three'));
}

test('a damaged folder is shown read-only up to its last good transaction, with its past @release', async ({
  page,
}) => {
  const dir = mkdtempSync(join(tmpdir(), 'vivarium-opened-'));
  await tornFolder(join(dir, 'zk-1'));
  const vivarium = await Vivarium.onFiles(dir, [dir]);
  const faults: string[] = [];
  page.on('response', (answer) => answer.status() >= 400 && faults.push(answer.url()));
  page.on('pageerror', ({ message }) => faults.push(message));
  try {
    await vivarium.open(page);
    await expect(page).toHaveURL(/\/c\/zk-1\/files$/);
    const menu = page.getByRole('navigation').first().getByRole('link');
    await expect(menu).toHaveText(['Files', 'Tree', 'Applications', 'Activity']);

    await menu.nth(1).click();
    await expect(page.getByTestId('files-band')).toContainText('zk-1 at its last valid transaction');
    await expect(page.getByTestId('files-note')).toContainText('log.1 is unreadable from byte');
    await row(page, '/app').dblclick();
    await row(page, '/app/release').click();
    await expect(page.getByRole('main')).toContainText('forty-two');
    await expect(page.getByRole('button', { name: /Create|Recreate|Delete|Save|Restore/ })).toHaveCount(0);
    await expect(page.locator('body')).not.toContainText(/\b(live|leader|connect\w*)\b/i);
    await expectClean(page);

    await page.getByLabel('Go to a time or zxid').fill('0x3');
    await page.keyboard.press('Enter');
    await expect(row(page, '/app/release')).toContainText('changed');
    await expect(page.getByRole('main')).toContainText('forty-one');
    await expect(page.getByRole('button', { name: /Restore/ })).toHaveCount(0);

    await menu.nth(3).click();
    await expect(page.getByRole('tab', { name: /^Znodes/ })).toContainText('3');
    expect(faults).toEqual([]);
  } finally {
    await vivarium.discard();
  }
});

test('the Files page names a wrong checksum, lists what a repair loses, and writes the copy @release', async ({
  page,
}) => {
  const dir = mkdtempSync(join(tmpdir(), 'vivarium-opened-'));
  await tornFolder(join(dir, 'zk-1'));
  const log = join(dir, 'zk-1', 'version-2', 'log.1');
  writeFileSync(log, readFileSync(log, 'latin1').replace('forty-one', 'forty-ONE'), 'latin1');
  const vivarium = await Vivarium.onFiles(dir, ['zk-1']);
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  try {
    await vivarium.open(page);
    await expect(page.getByTestId('files-verdict')).toHaveText(/^zk-1 cannot start: .*checksum mismatch/);
    await page.getByRole('button', { name: /^\d+ files$/ }).click();
    await expect(page.getByRole('row', { name: /^log\.1 / })).toContainText(/checksum mismatch, at byte \d+/);

    await press('Repair into a copy…');
    const dialog = page.getByRole('dialog');
    await expect(dialog.getByRole('list', { name: '1 lost transaction' })).toContainText(
      /setData.*\/app\/release/,
    );
    await expectClean(page);
    await dialog.getByLabel('New directory').fill(join(dir, 'zk-1', 'inside'));
    await press('Write the copy');
    await expect(dialog.getByRole('alert')).toContainText('Nothing was written.');
    await dialog.getByLabel('New directory').fill(join(dir, 'copy'));
    await press('Write the copy');
    await expect(page.getByTestId('repaired')).toContainText('Restore the ensemble');
    expect(readdirSync(join(dir, 'copy', 'version-2')).join()).toContain('snapshot.');

    await inBothStyles(page, async (style) => {
      if (style === 'Chinese, light') await page.setViewportSize(PHONE);
      await expectClean(page);
    });
  } finally {
    await vivarium.discard();
  }
});
