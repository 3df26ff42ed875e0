import { once } from 'node:events';
import { createServer, request as httpRequest } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test, Vivarium } from './vivarium.ts';

/** Returns the status of a request that has exactly these headers. */
function status(url: string, headers: Record<string, string>, method = 'GET'): Promise<number> {
  return new Promise((resolve, reject) => {
    const outgoing = httpRequest(url, { method, headers }, (answer) => {
      answer.resume();
      resolve(answer.statusCode ?? 0);
    });
    outgoing.on('error', reject);
    outgoing.end();
  });
}

test('nothing is shown without a token, and a token works once @ci', async ({ page, vivarium, browser }) => {
  await vivarium.open(page);
  const stranger = await browser.newContext();
  const theirs = await stranger.newPage();
  expect((await theirs.goto(`${vivarium.origin}/`))?.status()).toBe(401);
  await expect(theirs.getByRole('heading', { name: 'No session' })).toBeVisible();
  expect((await theirs.goto(vivarium.url))?.status()).toBe(401);
  await stranger.close();
});

test('the printed URL signs a browser in, and other ports cannot use its cookie @ci', async ({ page }) => {
  const vivarium = await Vivarium.start('--members', '1');
  try {
    await page.goto(vivarium.url);
    await page.waitForURL('**/c/local');
    await expect(page.locator('[data-link=live]').first()).toBeVisible();
    // Browsers send a host's cookies to all its ports, so another local server can capture the dashboard's cookie.
    let cookie = '';
    const other = createServer((request, answer) => {
      cookie = request.headers.cookie ?? cookie;
      answer.end();
    });
    other.listen(0, '127.0.0.1');
    await once(other, 'listening');
    const second = await page.context().newPage();
    await second.goto(`http://127.0.0.1:${(other.address() as AddressInfo).port}/`);
    other.close();
    expect(cookie).toContain('vivarium-');
    const { origin } = vivarium;
    expect(await status(`${origin}/api/tree/node?path=/`, { cookie, origin })).toBe(401);
    expect(await status(`${origin}/api/ticket`, { cookie, origin }, 'POST')).toBe(401);

    await page.getByTestId('preferences').click();
    await page.getByRole('button', { name: 'Sign out' }).click();
    await page.locator('dialog').getByRole('button', { name: 'Sign out' }).click();
    await expect(page.getByRole('heading', { name: 'No session' })).toBeVisible();
    await expect(page.context().cookies()).resolves.toEqual([]);
  } finally {
    await vivarium.discard();
  }
});

test('other Host and Origin headers are refused even with a valid session @ci', async ({
  page,
  vivarium,
}) => {
  await vivarium.open(page);
  const cookie = vivarium.cookieHeader();
  const { origin } = vivarium;
  const node = `${origin}/api/tree/node?path=/`;
  expect(await status(node, { cookie })).toBe(200);
  expect(await status(node, { cookie, host: 'evil.example' })).toBe(421);
  expect(await status(`${origin}/api/ticket`, { cookie, origin: 'http://evil.example' }, 'POST')).toBe(403);
  const upgrade = { connection: 'Upgrade', upgrade: 'websocket', 'sec-websocket-version': '13' };
  const handshake = { ...upgrade, 'sec-websocket-key': 'dGhlIHNhbXBsZSBub25jZQ==', cookie };
  expect(await status(`${origin}/api/stream`, { ...handshake, origin: 'http://evil.example' })).toBe(403);
});
