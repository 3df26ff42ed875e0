import type { Socket } from 'node:net';
import type { Route, WebSocketRoute } from '@playwright/test';
import { FAULT_TEXTS } from '@vivarium/contract';
import { Relay } from '../harness/relay.ts';
import { expect, row, test, treeUrl } from './vivarium.ts';

test('the page reconnects after a lost connection and shows the changes made meanwhile @ci', async ({
  page,
  vivarium,
  other,
}) => {
  const lines: WebSocketRoute[] = [];
  let reconnect = (): void => undefined;
  const isAllowed = new Promise<void>((resolve) => {
    reconnect = resolve;
  });
  await page.routeWebSocket('**/api/c/local/stream', async (line) => {
    lines.push(line);
    if (lines.length > 1) await isAllowed;
    line.connectToServer();
  });
  await other.create('/break');
  await vivarium.open(page, treeUrl('/break'));
  await row(page, '/break').dblclick();
  await other.create('/break/before');
  await expect(row(page, '/break/before')).toBeVisible();
  await lines[0]?.close({ code: 1001, reason: 'broken by the test' });
  await expect(page.getByRole('alert').filter({ hasText: 'Vivarium server unreachable' })).toBeVisible();
  await other.create('/break/meanwhile');
  reconnect();
  await expect(row(page, '/break/meanwhile')).toBeVisible();
  await expect(page.getByRole('alert')).toHaveCount(0);
  expect(lines.length).toBe(2);
});

test('a link reads its znode first and once, and misses no change before its socket opens @ci', async ({
  page,
  vivarium,
  other,
}) => {
  for (const path of ['/once', '/once/value']) await other.create(path, 'before');
  let admit = (): void => undefined;
  const isAdmitted = new Promise<void>((resolve) => {
    admit = resolve;
  });
  await page.routeWebSocket('**/api/c/local/stream', (line) => isAdmitted.then(() => line.connectToServer()));
  const reads: string[] = [];
  page.on('request', (request) => {
    const [, route] = decodeURIComponent(request.url()).split('/api/c/local/');
    if (route !== undefined && route !== 'ticket') reads.push(route);
  });
  await vivarium.open(page, treeUrl('/once/value'));
  await expect(page.locator('.cm-content')).toHaveText('before');
  await expect(row(page, '/once/value')).toBeVisible();
  await other.setData('/once/value', 'after');
  await other.create('/once/meanwhile');
  admit();
  await expect(page.locator('.cm-content')).toHaveText('after');
  await expect(row(page, '/once/meanwhile')).toBeVisible();
  expect(reads.lastIndexOf('tree/node?path=/once/value')).toBe(0);
});

test('a znode is read once while its row is pressed, and a change during the press is shown @ci', async ({
  page,
  vivarium,
  other,
}) => {
  const reads: string[] = [];
  page.on('request', (request) => reads.push(decodeURIComponent(request.url())));
  const press = async (path: string): Promise<void> => {
    await row(page, path).hover();
    const answer = page.waitForResponse(`**/tree/node?path=${encodeURIComponent(path)}`);
    await Promise.all([answer, page.mouse.down()]);
  };
  for (const path of ['/changed', '/same']) await other.create(path, 'before');
  await vivarium.open(page, treeUrl('/'));
  await press('/changed');
  await other.setData('/changed', 'after');
  await page.mouse.up();
  await expect(page.locator('.cm-content')).toHaveText('after');
  await press('/same');
  await page.mouse.up();
  await expect(page.locator('.cm-content')).toHaveText('before');
  expect(reads.filter((url) => url.endsWith('/tree/node?path=/same'))).toHaveLength(1);
});

test('the page is live again after the network has silently dropped all its connections @ci', async ({
  page,
  vivarium,
  other,
}) => {
  const network = await Relay.before(Number(new URL(vivarium.origin).port));
  const sockets: Socket[] = [];
  network.onJoin = (...ends) => sockets.push(...ends);
  try {
    await other.create('/silent', 'before');
    await vivarium.open(page, '/favicon.svg');
    await page.goto(`http://${network.address}${treeUrl('/silent')}`);
    await expect(page.locator('.cm-content')).toHaveText('before');
    await expect(page.getByText('Live', { exact: true })).toBeVisible();
    for (const socket of sockets) socket.removeAllListeners('data').removeAllListeners('end');
    await other.setData('/silent', 'after');
    // Chromium itself gives the socket up only after 75 s.
    await expect(page.locator('.cm-content')).toHaveText('after', { timeout: 60_000 });
    await expect(page.getByText('Live', { exact: true })).toBeVisible();
  } finally {
    await network.close();
  }
});

test('the page connects again by itself after a busy server did not answer in time @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/patient');
  const { meaning, next } = FAULT_TEXTS.OPERATIONTIMEOUT;
  const json = { code: 'OPERATIONTIMEOUT', meaning, next };
  let refused = 0;
  const refuse = async (route: Route) => {
    refused += 1;
    await route.fulfill({ status: 503, json });
  };
  await page.route('**/api/c/local/ticket', refuse, { times: 1 });
  await vivarium.open(page, treeUrl('/patient'));
  await expect(page.getByText('Live', { exact: true })).toBeVisible();
  expect(refused).toBe(1);
  await expect(page.getByRole('alert')).toHaveCount(0);
});
