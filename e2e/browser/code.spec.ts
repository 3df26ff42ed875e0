import type { Page, Route } from '@playwright/test';
import { openPage } from './menu.ts';
import { editor, expect, row, test, treeUrl } from './vivarium.ts';

const NEWER = 'A newer version of the dashboard is available.';

/** Simulates an upgrade: intercepts requests and serves the HTML of a newer build until the page is reloaded. */
async function serveNewer(page: Page, gone: RegExp): Promise<void> {
  let isReloaded = false;
  const unless = (answer: (route: Route) => Promise<void>) => (route: Route) => {
    isReloaded ||= route.request().isNavigationRequest();
    return isReloaded ? route.continue() : answer(route);
  };
  await page.route(
    (url) => !/^\/(api|assets)\//.test(url.pathname),
    unless((route) =>
      route.fulfill({
        contentType: 'text/html',
        body: '<script type="module" src="/assets/index-newer.js"></script><div id="root"></div>',
      }),
    ),
  );
  await page.route(
    gone,
    unless((route) => route.fulfill({ status: 404, json: { code: 'NOT_FOUND' } })),
  );
}

test('a page whose code was removed by an upgrade reloads at the requested address @release', async ({
  vivarium,
  page,
}) => {
  await vivarium.open(page);
  await expect(page.getByTestId('verdict')).toContainText('voters · leader');
  await serveNewer(page, /\/assets\/watches-page-.*\.js$/);
  const loaded = page.waitForEvent('load');
  await openPage(page, 'Watches');
  await loaded;
  await expect(page).toHaveURL(/\/c\/local\/watches/);
  await expect(page.getByRole('heading', { name: 'Watches' }).first()).toBeVisible();
  await expect(page.getByTestId('version-note')).toHaveCount(0);
});

test('a dialog whose code was removed by an upgrade reports that and keeps unsaved input @release', async ({
  vivarium,
  other,
  page,
}) => {
  await other.create('/gone-part', 'as it was');
  await vivarium.open(page, treeUrl('/gone-part'));
  await editor(page).fill('typed before');
  await serveNewer(page, /\/assets\/create-dialog-.*\.js$/);
  await page.getByRole('button', { name: 'Create child' }).click();
  await expect(page.getByTestId('version-note')).toContainText(NEWER);
  await expect(row(page, '/gone-part')).toBeVisible();
  await expect(editor(page)).toHaveText('typed before');
  const loaded = page.waitForEvent('load');
  await page.getByTestId('version-note').getByRole('button').click();
  await loaded;
  await expect(editor(page)).toHaveText('typed before');
  await expect(page.getByTestId('version-note')).toHaveCount(0);
  await page.getByRole('button', { name: 'Discard' }).click();
});

test('the code editor does not replace the plain field while the user is typing @release', async ({
  vivarium,
  other,
  page,
}) => {
  await other.create('/early', 'one\ntwo');
  let release: () => void = () => undefined;
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route(/\/assets\/code-area-.*\.js$/, async (route) => {
    await released;
    await route.continue();
  });
  await vivarium.open(page, treeUrl('/early'));
  const plain = page.locator('textarea#editor');
  await plain.click();
  await page.keyboard.press('Control+Home');
  await page.keyboard.type('before ');
  await page.keyboard.press('Shift+ArrowRight');
  const fetched = page.waitForResponse(/\/assets\/code-area-.*\.js$/);
  release();
  await (await fetched).finished();
  await page.keyboard.type('O');
  await expect(plain).toBeFocused();
  await expect(plain).toHaveValue('before One\ntwo');
  await page.keyboard.press('Escape');
  await expect(editor(page).locator('.cm-line')).toHaveText(['before One', 'two']);
  await page.getByRole('button', { name: 'Discard' }).click();
});

test('in YAML, the line after a comment at the end of a block keeps its indentation @release', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/app.yaml', 'name: shop\nhttp:\n  timeout: 2000 # ms');
  await vivarium.open(page, treeUrl('/app.yaml'));
  await editor(page).locator('.cm-line span').first().click();
  await page.keyboard.press('Control+End');
  await page.keyboard.type('\npool: 3');
  await expect.poll(() => editor(page).locator('.cm-line').last().textContent()).toBe('  pool: 3');
});
