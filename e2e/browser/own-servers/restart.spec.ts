import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort } from '../../harness/index.ts';
import { requestPage } from '../menu.ts';
import { test } from '../reused-page.ts';
import { editor, expect, row, treeUrl, Vivarium } from '../vivarium.ts';

/** Starts a server on a port from `freePort`, so that nothing else takes the port while the server restarts. */
async function start(): Promise<Vivarium> {
  const folder = mkdtempSync(join(tmpdir(), 'vivarium-restart-'));
  return Vivarium.on(await freePort(), folder, ['--no-demo', '--members', '1']);
}

test('after a server restart an open page keeps its draft and shows the changes made meanwhile @ci', async ({
  page,
}) => {
  const first = await start();
  let second: Vivarium | null = null;
  try {
    const client = await first.client();
    await client.create('/kept', 'as it was');
    await client.create('/kept/before');
    await client.close();
    await first.open(page, treeUrl('/kept'));
    await row(page, '/kept').dblclick();
    await expect(row(page, '/kept/before')).toBeVisible();
    await editor(page).fill('typed before the restart');
    await first.stop();
    await expect(page.getByRole('alert').filter({ hasText: 'Vivarium server unreachable' })).toBeVisible();
    await expect(page.getByRole('button', { name: 'Save all' })).toBeDisabled();
    await expect(editor(page)).toHaveText('typed before the restart');

    second = await Vivarium.on(Number(new URL(first.origin).port), first.dataDir, ['--no-demo']);
    const again = await second.client();
    await again.create('/kept/meanwhile');
    await again.close();
    // Each start prints a new sign-in link. Opening it in a second tab also signs in the first tab.
    await expect(page.getByRole('alert').filter({ hasText: 'NO_SESSION' })).toBeVisible();
    const tab = await page.context().newPage();
    await second.open(tab);
    await expect(tab.getByTestId('verdict')).toContainText('Standalone server, running.');
    await tab.close();
    await expect(page.getByRole('alert')).toHaveCount(0);
    await expect(row(page, '/kept/meanwhile')).toBeVisible();
    await expect(editor(page)).toHaveText('typed before the restart');
    await page.getByRole('button', { name: 'Save all' }).click();
    await page.getByRole('button', { name: 'Save', exact: true }).click();
    await expect(page.getByTestId('node-version')).toHaveText('version 1');
  } finally {
    await second?.stop();
    await first.discard();
  }
});

test('a page requested while the server is down loads when it returns, and names a damaged file @release', async ({
  page,
}) => {
  const first = await start();
  let second: Vivarium | null = null;
  try {
    await first.open(page);
    await expect(page.getByTestId('verdict')).toContainText('Standalone server, running.');
    await first.stop();
    const alert = page.getByRole('alert').filter({ hasText: 'Vivarium server unreachable' });
    await expect(alert).toBeVisible();
    await requestPage(page, 'Tree');
    await expect(alert).toBeVisible();
    await expect(page.getByTestId('verdict')).toBeVisible();

    writeFileSync(join(first.dataDir, 'ensembles/local/guard.json'), '{"version":2,"mo');
    second = await Vivarium.on(Number(new URL(first.origin).port), first.dataDir, ['--no-demo']);
    const tab = await page.context().newPage();
    await second.open(tab);
    await expect(tab.getByTestId('verdict')).toContainText('Standalone server, running.');
    await tab.close();
    await expect(row(page, '/zookeeper')).toBeVisible();
    const problems = page.getByTestId('file-problems');
    await expect(problems).toContainText(/ensembles\/local\/guard\.json is corrupt.*writes are locked/);
    await problems.getByRole('button', { name: 'Dismiss' }).click();
    await expect(page.getByRole('alert')).toHaveCount(0);
  } finally {
    await second?.stop();
    await first.discard();
  }
});
