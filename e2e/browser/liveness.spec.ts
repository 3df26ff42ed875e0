import type { Route, WebSocketRoute } from '@playwright/test';
import { FAULT_TEXTS } from '@vivarium/contract';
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

test('the page connects again by itself after a busy server did not answer in time @release', async ({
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
  await expect(page.getByText('live', { exact: true })).toBeVisible();
  expect(refused).toBe(1);
  await expect(page.getByRole('alert')).toHaveCount(0);
});
