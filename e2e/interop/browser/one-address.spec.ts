import type { Page } from '@playwright/test';
import { ZooKeeper } from '@vivarium/client';
import { openPage } from '../../browser/menu.ts';
import { LAPTOP } from '../../browser/page-checks.ts';
import { press, row } from '../../browser/vivarium.ts';
import { NEWEST_KIND } from '../../harness/index.ts';
import { whyNoNamespaces } from '../../harness/network.ts';
import { StatefulSet } from '../../harness/stateful-set.ts';
import { expectAllModes, laptopIn, npmStart } from './laptop.ts';
import { expect, test } from './test.ts';

test.use({ viewport: LAPTOP });

test('one address of stock members is enough, also while that member is down @release', async ({ page }) => {
  expect(await whyNoNamespaces()).toBeNull();
  const set = await StatefulSet.start(NEWEST_KIND, []);
  const typed = set.pods[0]!;
  await atLeader(set, (client) => client.create('/flag', 'before'));
  const laptop = await laptopIn(set);
  await test.step('an edit is saved while each member in turn is down', () =>
    npmStart(laptop, ['--saved'], async ({ url }) => {
      await page.goto(url);
      await add(page, typed.name, 'plain');
      for (const pod of set.pods) {
        await set.killServer(pod);
        await edit(page, set, `without ${pod.sid}`);
        await set.startServer(pod);
        await set.untilLed();
        await expectAllModes(page);
      }
      await add(page, typed.name, 'secured', 'ann');
    }));
  await set.killServer(typed);
  await set.untilLed();
  await npmStart(laptop, ['--saved'], async ({ url, origin }) => {
    await page.goto(url);
    await test.step("a restart while the typed member is down shows the others' modes", async () => {
      await page.goto(`${origin}/c/plain`);
      await expectSurvivors(page);
      await edit(page, set, 'after the restart');
    });
    await test.step('a connection with a login uses the other members after consent', async () => {
      await page.goto(`${origin}/c/secured`);
      await expectSurvivors(page);
      await press(page, 'Use these members…');
      await expect(page.getByRole('dialog')).toContainText(set.pods[1]!.name);
      await Promise.all([page.waitForEvent('load'), press(page, 'Send and save')]);
      await edit(page, set, 'with a login');
    });
  });
  await set.end();
});

async function atLeader<T>(set: StatefulSet, use: (client: ZooKeeper) => Promise<T>): Promise<T> {
  const { leader } = await set.untilLed();
  const client = new ZooKeeper(`127.0.0.1:${leader.port}`);
  try {
    return await use(client);
  } finally {
    await client.close();
  }
}

async function add(page: Page, address: string, title: string, user?: string): Promise<void> {
  await page.goto(new URL('/add', page.url()).href);
  await page.getByLabel(/^Connection string/).fill(address);
  await page.getByLabel(/^Display name/).fill(title);
  if (user !== undefined) {
    await page.locator('summary', { hasText: 'Credentials' }).click();
    await page.getByLabel(/^User/).fill(user);
    await page.getByLabel('Password', { exact: true }).fill('secret');
  }
  await press(page, 'Test and add');
  await page.waitForURL(new RegExp(`/c/${title}`));
  await expectAllModes(page);
}

/** Saves a value on the page, and reads it with another client. */
async function edit(page: Page, set: StatefulSet, value: string): Promise<void> {
  const read = () =>
    atLeader(set, async (client) => {
      const { data, stat } = await client.getData('/flag');
      return { text: Buffer.from(data ?? []).toString(), version: stat.version };
    });
  const before = await read();
  await openPage(page, 'Tree');
  await row(page, '/flag').click();
  await expect(page.locator('.cm-content')).toHaveText(before.text);
  await page.locator('.cm-content').fill(value);
  await press(page, 'Save all');
  await press(page, 'Save');
  await expect(page.getByTestId('node-version')).toHaveText(`version ${before.version + 1}`);
  expect((await read()).text).toBe(value);
}

async function expectSurvivors(page: Page): Promise<void> {
  await openPage(page, 'Ensemble');
  const cards = page.getByTestId(/^member-card-/);
  await expect(cards).toHaveCount(3);
  for (const hasText of ['Leader', 'Follower'])
    await expect(cards.getByTestId('mode').filter({ hasText })).toHaveCount(1);
  await expect(page.getByText('2 of 3').first()).toBeVisible();
}
