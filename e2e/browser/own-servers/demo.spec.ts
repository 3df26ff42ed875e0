import type { Page } from '@playwright/test';
import { openPage } from '../menu.ts';
import { branchAt, overlappingNames } from '../overlaps.ts';
import { test } from '../reused-page.ts';
import { expect, Vivarium } from '../vivarium.ts';

/**
 * All tests in this file share one `vivarium up` with the demo. It is not a worker fixture, because Playwright would
 * then run this file last, with no other file in parallel.
 */
let withDemo: Vivarium;
test.beforeAll(async () => {
  withDemo = await Vivarium.up();
});
test.afterAll(() => withDemo.discard());

/** Locates the client count (`running/all`) that the demo menu shows for an actor, such as "Work queue". */
const clientsOf = (page: Page, actor: string) =>
  page
    .getByRole('listitem')
    .filter({ hasText: actor })
    .getByText(/^Clients/);

test('the demo’s locks, leaders and waiting clients are shown @release', async ({ page }) => {
  await withDemo.open(page, '/c/local/recipes/locks?path=/demo/locks/orders');
  const recipe = page.getByTestId('recipe');
  await expect(recipe.getByText(/^held for/).first()).toBeVisible();
  await expect(recipe.getByText(/^lock-\d{4}$/).first()).toBeVisible();
  await openPage(page, 'Elections');
  await expect(page).toHaveURL(/\/c\/local\/recipes\/elections$/);
  await expect(recipe.getByText(/^leading for/)).toBeVisible();
  await expect(recipe.getByRole('list', { name: 'Leader history' })).toContainText('master-');
  await openPage(page, 'Queues');
  await expect(recipe.getByText('Queue length')).toBeVisible();
  await openPage(page, 'Groups');
  await page
    .getByRole('link', { name: /\/demo\/group\/search/ })
    .first()
    .click();
  await expect(recipe.getByRole('row', { name: /^search-\d .* 0x/ }).first()).toBeVisible();
  await openPage(page, 'Config');
  await expect(recipe.getByText(/^version \d+, written/)).toBeVisible();
  await expect(recipe.getByRole('link', { name: /^0x/ }).first()).toBeVisible();
});

test('a scenario runs and lists its events as they happen @release', async ({ page }) => {
  await withDemo.open(page, '/c/local/recipes/elections');
  await page.getByRole('button', { name: 'Run', exact: true }).click();
  const facts = page.getByRole('table', { name: 'Example events' });
  await expect(facts).toContainText('A leads as master-0000');
  // The page automatically opens the election znode that the scenario created.
  await expect(page).toHaveURL(/path=\/demo\/scenarios\/masterElection-/);
  await expect(facts).toContainText('A crashes');
  await expect(facts).toContainText('B leads as master-0001');
  await expect(page.getByTestId('scenario-state')).toHaveAttribute('data-state', 'done');
});

test('a demo client is switched off and on, and the demo is paused and resumed @release', async ({
  page,
}) => {
  await withDemo.open(page, '/c/local');
  await page.getByRole('button', { name: 'Demo clients' }).click();
  await expect(clientsOf(page, 'Work queue')).toHaveText('Clients 3/3');
  const work = page.getByRole('switch', { name: 'Run Work queue' });
  await work.click();
  await expect(work).toHaveAttribute('aria-checked', 'false');
  await expect(clientsOf(page, 'Work queue')).toHaveText('Clients 0/3');
  await work.click();
  await expect(clientsOf(page, 'Work queue')).toHaveText('Clients 3/3');
  await page.keyboard.press('Escape');
  await expect(work).toHaveCount(0);
  await page.getByRole('button', { name: 'Pause demo' }).click();
  await page.getByRole('button', { name: 'Resume demo' }).click();
  await expect(page.getByRole('button', { name: 'Pause demo' })).toBeVisible();
});

test('the overview acquires and releases a lock, and opens a configuration in the editor @release', async ({
  page,
}) => {
  await withDemo.open(page, '/c/local');
  const client = await withDemo.client();
  const taken = page.getByRole('button', {
    name: /^Stop waiting \(\d+ ahead\)$|^Release the lock$/,
  });
  await page.getByRole('button', { name: 'Take a lock' }).click();
  await expect(taken).toBeVisible();
  // The page's session gets the lock once the workers ahead of it have released it.
  const holds = page.getByRole('button', { name: 'Release the lock' });
  await expect(holds).toBeVisible();
  await expect(page).toHaveURL(/[?&]sel=\/demo\/locks\/orders\/lock-\d{10}$/);
  const place = new URL(page.url()).searchParams.get('sel') ?? '';
  expect(await client.exists(place)).not.toBeNull();
  await expect(branchAt(page, place)).toBeInViewport();
  await holds.click();
  await expect.poll(() => client.exists(place)).toBeNull();
  // The demo never rewrites the configuration that it offers for editing.
  expect(await client.exists('/demo/config/app.json')).toMatchObject({ version: 0 });
  await client.close();
  await page.getByRole('button', { name: 'Edit a config' }).click();
  await expect(page).toHaveURL(/\/tree\?path=\/demo\/config\/app\.json/);
});

test('names in the overview never cover each other, with the demo at any width @release', async ({
  page,
}) => {
  await withDemo.open(page, '/c/local');
  await expect(branchAt(page, '/demo/kafka')).toBeVisible();
  // Check several times, because the demo keeps changing the tree.
  for (let look = 0; look < 4; look += 1) {
    for (const width of [1024, 1280, 1440, 1920]) {
      await page.setViewportSize({ width, height: 900 });
      expect(await overlappingNames(page), `at ${width} px`).toEqual([]);
    }
    await page.waitForTimeout(1_000);
  }
});

test('the demo’s Kafka data are shown and labelled as simulated @release', async ({ page }) => {
  await withDemo.open(page, '/c/local/kafka?root=/demo/kafka&topic=orders');
  await expect(page.getByText('Simulated by the demo: Kafka is not actually running.')).toBeVisible();
  await expect(page.getByTestId('application-verdict')).toContainText(/\d is the controller/);
  const partitions = page.getByRole('region', { name: 'Partitions' });
  await expect(partitions.getByRole('row')).toHaveCount(4);
  // When a broker stops, the page shows that it left and that its replicas are out of sync.
  await page.getByRole('button', { name: 'Demo clients' }).click();
  await page
    .getByRole('listitem')
    .filter({ hasText: 'Kafka-style registry' })
    .getByText(/^Clients/)
    .click();
  const broker = page.getByRole('switch', { name: 'Run broker-2' });
  await broker.click();
  await expect(broker).toHaveAttribute('aria-checked', 'false');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('region', { name: 'Brokers' }).locator('tr[data-state=gone]')).toContainText(
    /^2/,
  );
  await expect(partitions).toContainText('2 (down)');
});

test('deleting the demo lists its data first and then removes them @release', async ({ page }) => {
  await withDemo.open(page, '/c/local');
  const client = await withDemo.client();
  await expect.poll(async () => (await client.exists('/demo')) !== null).toBe(true);
  await page.getByRole('button', { name: 'Demo clients' }).click();
  await page.getByRole('button', { name: 'Remove demo data' }).click();
  const dialog = page.getByRole('dialog', { name: 'Remove the demo and its data?' });
  await expect(dialog).toContainText('/demo/locks');
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await expect(dialog).toHaveCount(0);
  expect(await client.exists('/demo')).not.toBeNull();
  await page.getByRole('button', { name: 'Remove demo data' }).click();
  await dialog.getByRole('button', { name: 'Remove', exact: true }).click();
  await expect.poll(() => client.exists('/demo')).toBeNull();
  await client.close();
});
