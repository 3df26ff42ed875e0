import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { freePort } from '../harness/free-port.ts';
import { CLIENT_ID, CLIENT_SECRET, type MockProvider, startMockProvider } from '../harness/mock-provider.ts';
import { expectClean, PHONE } from './page-checks.ts';
import { runCli, serve } from './team-server.ts';
import { expect, test } from './vivarium.ts';

const PASSWORD = 'correct horse battery';

let folder: string;
let config: string;
let origin: string;
let provider: MockProvider;
let stop: () => Promise<void>;

const account = (verb: string, name: string): Promise<string> => runCli(config, ['account', verb, name]);

async function start(): Promise<void> {
  stop = await serve(config, { OIDC_SECRET: CLIENT_SECRET });
}

test.beforeAll(async ({ vivarium }) => {
  folder = mkdtempSync(join(tmpdir(), 'vivarium-sign-in-'));
  config = join(folder, 'vivarium.yaml');
  provider = await startMockProvider();
  const port = await freePort();
  origin = `http://127.0.0.1:${port}`;
  writeFileSync(
    config,
    `version: 1
server: { listen: '127.0.0.1:${port}' }
login:
  oidc: { issuer: '${provider.issuer}', clientId: ${CLIENT_ID}, clientSecret: { env: OIDC_SECRET }, title: Example SSO }
  local: true
ensembles:
  - name: prod
    connect: ${vivarium.members.join(',')}
    watch: { adminPort: 0 }
access:
  - { role: operator, to: [group:sre], on: ['*'] }
  - { role: viewer, to: [local:bob], on: ['*'] }
`,
  );
  await start();
});
test.afterAll(async () => {
  await stop();
  await provider.close();
  rmSync(folder, { recursive: true, force: true });
});

async function signInAtProvider(page: Page): Promise<void> {
  await page.getByRole('link', { name: 'Continue with Example SSO' }).click();
  await page.getByRole('link', { name: 'Sign in as Ada' }).click();
}

const isLive = (page: Page) => expect(page.locator('[data-link=live]').first()).toBeVisible();

test('a person signs in at an OpenID provider, opens the wanted page, and signs out of both @ci', async ({
  page,
}) => {
  await page.goto(`${origin}/c/prod/tree?path=%2Fzookeeper`);
  await expect(page.getByRole('heading', { name: 'Sign in' })).toBeVisible();
  await expect(page.locator('body')).not.toContainText('prod');
  await expectClean(page);
  await signInAtProvider(page);
  await page.waitForURL('**/c/prod/tree?path=%2Fzookeeper');
  await isLive(page);

  // After Vivarium restarts, a real OpenID provider signs the user in again silently. The mock provider needs a click.
  await stop();
  await start();
  await page.goto(`${origin}/c/prod`);
  await page.getByRole('link', { name: 'Sign in as Ada' }).click();
  await page.waitForURL('**/c/prod');

  await page.getByTestId('preferences').click();
  await page.getByRole('button', { name: 'Ada: Sign out' }).click();
  await page.locator('dialog').getByRole('button', { name: 'Sign out' }).click();
  await expect(page.getByText('You are signed out.')).toBeVisible();
  expect(provider.ended).toBe(1);
  await page.goto(`${origin}/c/prod`);
  await expect(page.getByRole('heading', { name: 'Sign in' })).toBeVisible();
});

test('a wrong answer of the provider is explained on the page for signing in @release', async ({ page }) => {
  provider.fault = 'expired';
  await page.goto(origin);
  await signInAtProvider(page);
  await expect(page.getByRole('alert')).toHaveText(
    'The token from Example SSO has expired. Check that the clocks on both servers are in sync.',
  );
  provider.fault = null;
});

test('a local account is invited by a link, signs in, and loses its page when it is removed @ci', async ({
  page,
}) => {
  const printed = await account('add', 'bob');
  const link = /http\S+/.exec(printed)?.[0] ?? '';
  await page.goto(link);
  await page.getByLabel('Password', { exact: true }).fill(PASSWORD);
  await page.getByLabel('Confirm password').fill(PASSWORD);
  await page.getByRole('button', { name: 'Save and sign in' }).click();
  await isLive(page);
  await page.goto(link);
  await expect(page.getByRole('alert')).toContainText('This link has expired or was already used.');

  await page.context().clearCookies();
  await page.goto(`${origin}/c/prod`);
  await page.getByLabel('Name').fill('bob');
  await page.getByLabel('Password').fill('wrong');
  await page.getByRole('button', { name: 'Sign in', exact: true }).click();
  await expect(page.getByRole('alert')).toHaveText('Incorrect name or password.');
  await page.getByLabel('Password').fill(PASSWORD);
  await page.getByRole('button', { name: 'Sign in', exact: true }).click();
  await isLive(page);
  expect(await account('remove', 'bob')).toBe('Removed bob\n');
  await expect(
    page.getByText('You have been signed out. Your unsaved edits are still in this tab.'),
  ).toBeVisible();
  await page.getByRole('button', { name: 'Sign in' }).click();
  await expect(page.getByRole('status')).toHaveText(
    'You have been signed out. Sign in as the same user to keep your unsaved edits.',
  );
});

test('the page for signing in is clean in both themes and languages, and on a phone @release', async ({
  browser,
}) => {
  for (const [locale, colorScheme] of [
    ['en-US', 'light'],
    ['zh-CN', 'dark'],
  ] as const) {
    const context = await browser.newContext({ locale, colorScheme, viewport: PHONE });
    const page = await context.newPage();
    await page.goto(`${origin}/sign-in?after=end`);
    await expect(page.getByRole('heading', { name: locale === 'zh-CN' ? '登录' : 'Sign in' })).toBeVisible();
    await expectClean(page);
    await context.close();
  }
});
