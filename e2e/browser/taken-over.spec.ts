import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import { lineLogger, type RunningServer, startServer, zooConfigFrom } from '@vivarium/host';
import { freePort } from '../harness/index.ts';
import { expect, test, Vivarium } from './vivarium.ts';

function standalone(dataDir: string, port: number): Promise<RunningServer> {
  const address = { clientPortAddress: '127.0.0.1', clientPort: String(port) };
  return startServer(zooConfigFrom({ dataDir, ...address }), { logger: lineLogger(() => undefined) });
}

/** Creates a znode with a separate client, then writes it `times` times. */
async function write(port: number, path: string, times: number): Promise<void> {
  const client = new ZooKeeper(`127.0.0.1:${port}`);
  await client.connect();
  await client.create(path, 'x');
  for (let at = 0; at < times; at += 1) await client.setData(path, `${at}`);
  await client.close();
}

test('if another ensemble answers at the known address, the page stops writing and asks which it is @ci', async ({
  page,
}) => {
  const folder = mkdtempSync(join(tmpdir(), 'vivarium-taken-over-'));
  const port = await freePort();
  let server = await standalone(join(folder, 'ours'), port);
  await write(port, '/app', 1);
  const vivarium = await Vivarium.connectedTo(`127.0.0.1:${port}`);
  try {
    await vivarium.open(page);
    await expect(page.getByTestId('guard')).toBeVisible();
    await expect(page.getByTestId('doubt')).toHaveCount(0);
    // Retry, because Vivarium refuses writes until it has checked which ensemble it is connected to.
    const create = () =>
      page.request.post(`${vivarium.origin}/api/tree/create`, {
        headers: { origin: vivarium.origin },
        data: { path: '/known', data: '', kind: 'persistent', guard: { reviewed: true } },
      });
    await expect.poll(async () => (await create()).status()).toBe(200);
    await server.stop();
    server = await standalone(join(folder, 'theirs'), port);
    await write(port, '/theirs', 100);
    const doubt = page.getByTestId('doubt');
    await expect(doubt).toContainText('This is not the ensemble you were connected to. Writes are disabled.');
    await expect(doubt.locator('dd').nth(0)).toContainText(/\/app created .* by transaction 0x/);
    await expect(doubt.locator('dd').nth(1)).toContainText('/app does not exist');
    await doubt.getByRole('button', { name: 'Accept as a new ensemble' }).click();
    await expect(doubt).toHaveCount(0);
    await expect(page.getByTestId('guard')).toBeVisible();
  } finally {
    await vivarium.discard();
    await server.stop();
    rmSync(folder, { recursive: true, force: true });
  }
});

test('resuming a job needs another review of what it does and where @release', async ({
  page,
  vivarium,
  other,
}) => {
  await vivarium.open(page, '/c/local/jobs');
  // This job fails, because its source does not exist yet.
  const started = await page.request.post(`${vivarium.origin}/api/bulk/copy`, {
    headers: { origin: vivarium.origin },
    data: { kind: 'copy', path: '/later', target: '/copied' },
  });
  expect(started.status(), await started.text()).toBe(200);
  await page.getByRole('link', { name: 'Copy /later to /copied' }).click();
  await expect(page.getByTestId('job')).toHaveAttribute('data-state', 'failed');
  await other.create('/later');
  await other.create('/later/one');
  await page.getByRole('button', { name: 'Resume' }).click();
  const dialog = page.getByRole('dialog', { name: 'Resume this job?' });
  await expect(dialog).toContainText('Copy /later to /copied');
  await expect(dialog).toContainText('Ensemble: local');
  await dialog.getByText('Add a reason or ticket').click();
  await dialog.getByLabel('Reason').fill('went on after lunch');
  await dialog.getByRole('button', { name: 'Resume' }).click();
  await expect(page.getByTestId('job')).toHaveAttribute('data-state', 'done');
  expect((await other.getChildren('/copied')).children).toEqual(['one']);
});
