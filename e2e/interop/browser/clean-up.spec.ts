import { setTimeout as delay } from 'node:timers/promises';
import { type Page, expect as plainExpect } from '@playwright/test';
import { ZooKeeper, ZooKeeperError } from '@vivarium/client';
import { LISTING_UNASKED_MAX } from '@vivarium/contract';
import { keepMessages } from '../../browser/vivarium.ts';
import { startEnsemble } from '../../harness/index.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import { isRelease } from '../form.ts';
import { test } from './test.ts';

const PARENTS = isRelease ? 100_000 : 5_000;
/** Locks that are taken after the preview: as many are held throughout as are released before the job starts. */
const TAKEN = 25;
const WITH_DATA = [PARENTS - 1, 2_500, 7];
const PATIENCE_MS = 120_000 + 10 * PARENTS;
const expect = plainExpect.configure({ timeout: PATIENCE_MS });

const nameAt = (at: number): string => `order-${String(at).padStart(6, '0')}`;
const parentAt = (at: number): string => `/locks/${nameAt(at)}`;

test.use({ actionTimeout: PATIENCE_MS });

test('leaked lock parents are cleaned up while a client takes locks among them @release', async ({
  page,
}) => {
  test.setTimeout(5 * PATIENCE_MS);
  const ensemble = await startEnsemble({
    members: ['apache', 'apache'],
    tickTimeMs: 2_000,
    label: 'clean-up',
  });
  const vivarium = await Vivarium.connectedTo(ensemble.address);
  const client = new ZooKeeper(ensemble.address, { sessionTimeoutMs: 40_000 });
  await client.connect();
  await leak(client);
  await vivarium.open(page);
  const address = await vivarium.pageUrl('/c/local/tree?path=/locks');
  await test.step('the table filters, sorts, selects and deletes; undo restores', () =>
    useTable(page, address, client));
  await test.step('no lock in use is touched', () => cleanUp(page, address, client));
  await client.close();
  await vivarium.discard();
  await ensemble.end();
});

/** Creates the parents that a lock library leaves behind: each has had one child. */
async function leak(client: ZooKeeper): Promise<void> {
  await client.create('/locks', '');
  for (let from = 0; from < PARENTS; from += 500) {
    const paths = Array.from({ length: 500 }, (_, at) => parentAt(from + at));
    await Promise.all(
      paths.flatMap((path) => [
        client.create(path, ''),
        client.create(`${path}/lock`, '', { mode: 'ephemeral' }),
        client.delete(`${path}/lock`),
      ]),
    );
  }
}

async function lock(client: ZooKeeper, at: number): Promise<string> {
  return (await client.create(`${parentAt(at)}/lock-`, '', { mode: 'ephemeralSequential' })).path;
}

async function useTable(page: Page, address: string, client: ZooKeeper): Promise<void> {
  for (const [nth, at] of WITH_DATA.entries()) await client.setData(parentAt(at), `Needle ${nth}`);
  await keepMessages(page);
  await page.goto(address);
  if (PARENTS > LISTING_UNASKED_MAX)
    await page.getByRole('button', { name: /^Read [\d,]+ children$/ }).click();
  const grid = page.getByRole('grid', { name: 'Child znodes' });
  const rows = grid.locator('[data-child]');
  await grid.press('End');
  await expect(rows.last()).toContainText(nameAt(PARENTS - 1));
  await page.getByRole('searchbox', { name: 'Find children' }).fill('needle');
  await expect(rows).toHaveCount(3);
  for (const order of ['ascending', 'descending']) {
    await grid.getByRole('button', { name: 'Value' }).click();
    await expect(grid.getByRole('columnheader', { name: 'Value' })).toHaveAttribute('aria-sort', order);
  }
  await expect(rows.first()).toContainText(nameAt(7));
  await expect(page).toHaveURL(/has=needle.*by=value.*desc=1/);
  await expect(grid).toHaveAttribute('aria-busy', 'false');
  await grid.press('Shift+ArrowDown');
  await expect(page.getByTestId('selection')).toContainText('2 selected');
  await grid.press('Control+a');
  await expect(page.getByTestId('selection')).toContainText('3 selected');
  await client.setData(parentAt(7), 'changed after the table was read');
  await grid.press('Delete');
  const dialog = page.getByRole('dialog');
  await expect(dialog.locator('[data-what=changedSince]')).toHaveAttribute('data-path', parentAt(7));
  await dialog.getByRole('button', { name: 'Delete 2 znodes' }).click();
  await expect.poll(() => client.exists(parentAt(2_500))).toBeNull();
  expect(await client.exists(parentAt(7))).not.toBeNull();
  await page.getByRole('button', { name: 'Undo', exact: true }).click();
  await expect.poll(async () => (await client.exists('/locks'))?.numChildren).toBe(PARENTS);
}

async function cleanUp(page: Page, address: string, client: ZooKeeper): Promise<void> {
  await page.goto(`${address}&tab=children&cleanup=1`);
  const dialog = page.getByRole('dialog');
  const plan = dialog.getByTestId('cleanup-plan');
  await dialog.getByLabel('Unchanged for (days)').fill('0');
  await dialog.getByRole('button', { name: 'Preview' }).click();
  await expect(dialog.getByTestId('will-delete')).toContainText(
    `${(PARENTS - WITH_DATA.length).toLocaleString('en')} znodes`,
  );
  await expect(plan).toContainText(`${WITH_DATA.length} znodes that do not look like leftover locks`);
  await dialog.getByLabel('Include all znodes without children').check();
  await expect(dialog).toContainText('An old znode without children may still be in use.');
  await dialog.getByLabel('Only znodes without data').uncheck();
  await dialog.getByRole('button', { name: 'Preview' }).click();
  await expect(dialog.getByTestId('will-delete')).toContainText(`${PARENTS.toLocaleString('en')} znodes`);
  await expect(dialog.getByTestId('cleanup-samples')).toContainText('Needle');
  await expect(plan).toContainText('resets its sequence counter');
  const spread = Array.from({ length: TAKEN }, (_, nth) => (nth * PARENTS) / TAKEN);
  const held = await Promise.all(spread.map((at) => lock(client, at)));
  for (const at of spread) await client.delete(await lock(client, at + 1));
  await dialog.getByLabel('Deletes per second').fill('2000');
  await dialog.getByLabel('Type locks to delete').fill('locks');
  const stop = new AbortController();
  const locking = keepLocking(client, stop.signal);
  const job = dialog.locator('[data-testid=job][data-kind=cleanup]');
  try {
    await dialog.getByRole('button', { name: /^Delete [\d,]+ znodes$/ }).click();
    await expect(job).toHaveAttribute('data-state', 'done');
  } finally {
    stop.abort();
  }
  const { used, lost } = await locking;
  expect(lost).toEqual([]);
  expect(used.size).toBeGreaterThan(0);
  await client.sync('/locks');
  for (const path of held) expect(await client.exists(path), path).not.toBeNull();
  const left = await remaining(client, [...spread.flatMap((at) => [at, at + 1]), ...used]);
  for (const at of spread) expect(left.kept, 'a parent that was used since the preview').toContain(at + 1);
  expect(left.others).toBe(0);
  const deleted = (PARENTS - left.kept.length).toLocaleString('en');
  await expect(job.locator('[data-count=deleted]')).toHaveText(`${deleted} deleted`);
  await expect(job.getByRole('button', { name: `Undo ${deleted} writes` })).toBeVisible();
  console.log(`${deleted} deleted, ${left.kept.length} kept, locks taken in ${used.size} parents meanwhile`);
}

/** Returns which of the `used` parents exist, and how many others do. */
async function remaining(
  client: ZooKeeper,
  used: readonly number[],
): Promise<{ kept: number[]; others: number }> {
  const kept: number[] = [];
  for (const at of new Set(used)) if ((await client.exists(parentAt(at))) !== null) kept.push(at);
  return { kept, others: ((await client.exists('/locks'))?.numChildren ?? -1) - kept.length };
}

/** Takes and releases locks all over the range until `signal` aborts. `lost` lists those that vanished while held. */
async function keepLocking(
  client: ZooKeeper,
  signal: AbortSignal,
): Promise<{ used: Set<number>; lost: string[] }> {
  const used = new Set<number>();
  const lost: string[] = [];
  for (let turn = 0; !signal.aborted; turn += 1) {
    const at = (turn * 7_919) % PARENTS;
    const path = await lock(client, at).catch((error: unknown) => {
      // The parent is already cleaned up; a lock library would create it again.
      if (!(error instanceof ZooKeeperError && error.codeName === 'NONODE')) lost.push(String(error));
      return null;
    });
    await delay(10);
    if (path === null) continue;
    used.add(at);
    await client.delete(path).catch(() => lost.push(path));
  }
  return { used, lost };
}
