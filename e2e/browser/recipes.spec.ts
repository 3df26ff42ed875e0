import { Lock } from '@vivarium/client';
import { mayRepeat } from './may-repeat.ts';
import { expectClean, inBothStyles, PHONE, WIDE } from './page-checks.ts';
import { expect, test } from './vivarium.ts';

mayRepeat('waits for watch events and elections');

const recipes = (kind: string, path?: string) =>
  `/c/local/recipes/${kind}${path === undefined ? '' : `?path=${encodeURIComponent(path)}`}`;

test('a lock is found, and the next client is shown when its holder releases it @journey', async ({
  page,
  vivarium,
  other,
}) => {
  const second = await vivarium.client();
  const held = await new Lock(other, '/kiosk/locks/till').acquire({ data: 'first' });
  const waiting = new Lock(second, '/kiosk/locks/till').acquire({ data: 'second' });
  await vivarium.open(page, recipes('locks'));
  await page
    .getByRole('link', { name: /\/kiosk\/locks\/till/ })
    .first()
    .click();
  const recipe = page.getByTestId('recipe');
  await expect(recipe).toContainText('If lock-0000 goes away, lock-0001 gets the lock.');
  const [holder, next] = [recipe.getByRole('listitem').nth(0), recipe.getByRole('listitem').nth(1)];
  await expect(holder).toContainText('first');
  await expect(holder).toContainText(/127\.0\.0\.1:\d+/);
  await expect(next).toContainText('watches lock-0000');
  await held.release();
  const lease = await waiting;
  await expect(recipe).toContainText('lock-0001 holds the lock, nobody is waiting.');
  await lease.release();
  await expect(recipe.getByText(/Nobody holds the lock|This node was deleted/)).toBeVisible();
  await second.close();
});

test('several clients that watch one node are shown as a thundering herd', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/crowded');
  await other.create('/crowded/locks');
  for (const name of ['__WRIT__0000000000', '__READ__0000000001', '__READ__0000000002'])
    await other.create(`/crowded/locks/_c_0b0f6b5e-6d0e-4c57-8b7e-0d8a0c3e5f1a-${name}`, null, {
      mode: 'ephemeral',
    });
  await vivarium.open(page, recipes('locks', '/crowded/locks'));
  await expect(page.getByTestId('recipe')).toContainText('2 clients watch __WRIT__0000');
});

test('the recipes page says that it found nothing, and shows a given node as a chosen recipe', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/pointed');
  await other.create('/pointed/a', 'x', { mode: 'ephemeral' });
  await vivarium.open(page, recipes('queues'));
  await expect(page.getByText('Nothing here looks like a queue.').first()).toBeVisible();
  await page.getByLabel('Path to inspect').fill('/pointed');
  await page.getByRole('button', { name: 'Inspect' }).click();
  await expect(page).toHaveURL(/path=\/pointed$/);
  await expect(page.getByTestId('recipe')).toContainText('This looks like a different recipe: Group.');
  await page.getByLabel('Recipe type').selectOption('queue');
  await expect(page).toHaveURL(/as=queue/);
  await expect(page.getByTestId('recipe')).toContainText('Queue length');
});

test('the holder of a lock is shown as unconfirmed without a quorum', async ({ page, vivarium, other }) => {
  const lease = await new Lock(other, '/unsure/locks/one').acquire({ data: 'me' });
  await vivarium.open(page, recipes('locks', '/unsure/locks/one'));
  const recipe = page.getByTestId('recipe');
  await expect(recipe).toContainText('holds');
  await page.goto(`${vivarium.origin}/c/local/ensemble?member=2`);
  await expect(page.getByTestId('verdict')).toContainText('Quorum held');
  const kill = (member: number) =>
    page.request.post(`${vivarium.origin}/api/ensemble/control`, {
      headers: { origin: vivarium.origin },
      data: { action: 'kill', member },
    });
  const start = (member: number) =>
    page.request.post(`${vivarium.origin}/api/ensemble/control`, {
      headers: { origin: vivarium.origin },
      data: { action: 'restart', member },
    });
  await page.goto(`${vivarium.origin}${recipes('locks', '/unsure/locks/one')}`);
  await expect(recipe).toContainText('holds');
  expect((await kill(2)).ok()).toBe(true);
  expect((await kill(3)).ok()).toBe(true);
  await expect(recipe).toContainText('last known holder');
  await expect(recipe).toContainText('as of');
  expect((await start(2)).ok()).toBe(true);
  expect((await start(3)).ok()).toBe(true);
  await expect(page.getByTestId('verdict')).toHaveAttribute('data-kind', 'led');
  await expect(recipe).not.toContainText('last known');
  await lease.release().catch(() => undefined);
});

test('the Kafka page explains missing data, and reads them from a given path', async ({
  page,
  vivarium,
  other,
}) => {
  await vivarium.open(page, '/c/local/kafka?root=/nothing');
  await expect(page.getByText('Kafka 4 and later do not use ZooKeeper.')).toBeVisible();
  for (const path of ['/old', '/old/brokers', '/old/brokers/ids', '/old/brokers/topics'])
    await other.create(path);
  await other.create('/old/brokers/ids/7', '{"version":99,"secret":1}', { mode: 'ephemeral' });
  await other.create('/old/brokers/topics/t', '{"version":1,"partitions":{"0":[7,8]}}');
  for (const path of ['/old/brokers/topics/t/partitions', '/old/brokers/topics/t/partitions/0'])
    await other.create(path);
  await other.create(
    '/old/brokers/topics/t/partitions/0/state',
    '{"controller_epoch":1,"leader":7,"version":1,"leader_epoch":0,"isr":[7]}',
  );
  await other.create('/old/brokers/topics/leaving', '{"version":1,"partitions":{"0":[7]}}');
  for (const path of ['/old/admin', '/old/admin/delete_topics', '/old/admin/delete_topics/leaving'])
    await other.create(path);
  await page.getByLabel('Kafka root path').fill('/old');
  await page.getByRole('button', { name: 'Open', exact: true }).click();
  await expect(page).toHaveURL(/kafka\?root=\/old$/);
  // Content in an unknown format is shown unchanged.
  await expect(page.getByText('{"version":99,"secret":1}')).toBeVisible();
  await expect(page.getByText('There is no controller.')).toBeVisible();
  await expect(page.getByRole('row', { name: /^leaving/ })).toContainText(/being deleted.*unknown/);
  await page.getByRole('link', { name: 't', exact: true }).click();
  await expect(page.getByRole('region', { name: 'Partitions of t' })).toContainText('broker 8 out of sync');

  // There are more topics than one page of children holds.
  const names = Array.from({ length: 600 }, (_, at) => `u-${1_000 + at}`);
  const moving = '{"version":2,"partitions":{"0":[9,7]},"adding_replicas":{"0":[9]}}';
  await Promise.all(names.map((name) => other.create(`/old/brokers/topics/${name}`, moving)));
  await other.create('/old/controller', '{"version":2,"brokerid":3000,"kraftControllerEpoch":5}');
  await other.create('/old/controller_epoch', '4');
  await vivarium.open(page, '/c/local/kafka?root=/old&topic=t&page=6');
  await expect(page.getByText('Node 3000 is the KRaft controller')).toBeVisible();
  await expect(page.getByText('raise controller_epoch (4) above the KRaft epoch (5)')).toBeVisible();
  await page.getByRole('button', { name: 'Next', exact: true }).click();
  await expect(page.getByText('601–602 of 602')).toBeVisible();
  await page.getByLabel('Filter topics').fill('U-155');
  await expect(page.getByText('1–10 of 10')).toBeVisible();
  await expect(page).toHaveURL(/q=U-155/);
  await expect(page.getByRole('row', { name: /^u-1559/ })).toContainText('1 partition being reassigned');
  await expect(page.getByRole('region', { name: 'Partitions of t' })).toContainText('broker 8 out of sync');
});

test('the demo is hidden if there is none', async ({ page, vivarium }) => {
  await vivarium.open(page, '/c/local/recipes/locks');
  await expect(page.getByText('Nothing here looks like a lock.').first()).toBeVisible();
  await expect(page.getByRole('button', { name: 'Pause demo' })).toHaveCount(0);
  await expect(page.getByText('Try an example')).toHaveCount(0);
});

test('recipes have no accessibility problems and fit the screen', async ({ page, vivarium, other }) => {
  test.slow();
  const base = '/axe';
  for (const path of [base, `${base}/locks`, `${base}/elections`, `${base}/queue`, `${base}/members`])
    await other.create(path);
  for (const path of ['brokers', 'brokers/ids', 'brokers/topics']) await other.create(`${base}/${path}`);
  await other.create(`${base}/brokers/ids/1`, '{"version":1,"host":"h","port":1}', { mode: 'ephemeral' });
  await other.create(`${base}/app.json`, '{}');
  await other.create(`${base}/queue/queue-`, 'item', { mode: 'persistentSequential' });
  await other.create(`${base}/members/one`, null, { mode: 'ephemeral' });
  for (const [folder, name] of [
    ['locks', 'lock-'],
    ['elections', 'latch-'],
  ])
    for (let at = 0; at < 3; at += 1)
      await other.create(`${base}/${folder}/${name}`, null, { mode: 'ephemeralSequential' });
  const recipe = page.getByTestId('recipe').locator('p.caption, dl').first();
  for (const [address, content] of [
    [recipes('locks', `${base}/locks`), recipe],
    [recipes('elections', `${base}/elections`), recipe],
    [recipes('queues', `${base}/queue`), recipe],
    [recipes('groups', `${base}/members`), recipe],
    [recipes('config', `${base}/app.json`), recipe],
    [`/c/local/kafka?root=${base}`, page.getByText('h:1')],
  ] as const) {
    await vivarium.open(page, address);
    await inBothStyles(page, async (style) => {
      await page.setViewportSize(style === 'Chinese, light' ? PHONE : WIDE);
      await expect(content).toBeVisible();
      await expectClean(page);
      await page.setViewportSize(WIDE);
    });
  }
});
