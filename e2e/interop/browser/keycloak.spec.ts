// Signs in through a real Keycloak, which is set up as the team server's reference describes.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { serve } from '../../browser/team-server.ts';
import { freePort, freshDirectory, startServer } from '../../harness/index.ts';
import { type Keycloak, startKeycloak } from '../../harness/keycloak.ts';
import { expect, test } from './test.ts';

const PASSWORD = 'correct horse battery';
const CLIENT_SECRET = 'a-secret_with.marks+and/more';
const NO_ACCESS = 'You do not have access to prod';
const GROUPS = { operator: ['/sre'], viewer: ['/dev/backend'], outsider: [], leaver: ['/sre'] };

let keycloak: Keycloak;
let origin: string;
/** A second team server, whose sessions end after a few seconds. */
let shortOrigin: string;
const stops: (() => unknown)[] = [];

function describeRealm() {
  const groupMapper = {
    name: 'groups',
    protocol: 'openid-connect',
    protocolMapper: 'oidc-group-membership-mapper',
    config: { 'claim.name': 'groups', 'full.path': 'true', 'id.token.claim': 'true' },
  };
  const client = {
    clientId: 'vivarium',
    secret: CLIENT_SECRET,
    redirectUris: [`${origin}/*`, `${shortOrigin}/*`],
    protocolMappers: [groupMapper],
  };
  const users = Object.entries(GROUPS).map(([name, groups]) => ({
    id: name,
    username: name,
    firstName: name,
    lastName: 'user',
    email: `${name}@example.com`,
    emailVerified: true,
    enabled: true,
    credentials: [{ type: 'password', value: PASSWORD }],
    groups,
  }));
  const groups = [
    { id: 'sre', name: 'sre' },
    { name: 'dev', subGroups: [{ name: 'backend' }] },
  ];
  return { realm: 'ops', enabled: true, groups, users, clients: [client] };
}

function serveAt(address: string, connect: string, longest: string): Promise<() => Promise<void>> {
  const file = join(freshDirectory('keycloak-team'), 'vivarium.yaml');
  writeFileSync(
    file,
    `version: 1
server: { listen: '${new URL(address).host}' }
login:
  session: { longest: ${longest} }
  oidc: { issuer: '${keycloak.issuer}', clientId: vivarium, clientSecret: { env: OIDC_SECRET }, title: Keycloak }
ensembles: [{ name: prod, connect: '${connect}', watch: { adminPort: 0 } }]
access:
  - { role: operator, to: ['group:/sre'], on: ['*'] }
  - { role: viewer, to: ['group:/dev/backend'], on: ['*'] }
`,
  );
  return serve(file, { OIDC_SECRET: CLIENT_SECRET });
}

test.beforeAll(async () => {
  test.setTimeout(600_000);
  origin = `http://127.0.0.1:${await freePort()}`;
  shortOrigin = `http://127.0.0.1:${await freePort()}`;
  keycloak = await startKeycloak(describeRealm());
  const member = await startServer({ kind: 'vivarium' });
  stops.push(await serveAt(origin, member.address, '12h'), await serveAt(shortOrigin, member.address, '10s'));
  stops.push(keycloak.stop, () => member.stop());
});
test.afterAll(async () => {
  for (const stop of stops) await stop();
});

async function enterPassword(page: Page, name: keyof typeof GROUPS): Promise<void> {
  await page.locator('#username').fill(name);
  await page.locator('#password').fill(PASSWORD);
  await page.locator('#kc-login').click();
}

async function signIn(page: Page, url: string, name: keyof typeof GROUPS): Promise<void> {
  await page.goto(url);
  await page.getByRole('link', { name: 'Continue with Keycloak' }).click();
  await enterPassword(page, name);
}

async function signOut(page: Page): Promise<void> {
  await page.getByTestId('preferences').click();
  await page.getByRole('button', { name: /: Sign out$/ }).click();
  await page.locator('dialog').getByRole('button', { name: 'Sign out' }).click();
  await expect(page.getByText('You are signed out.')).toBeVisible();
}

const expectLive = (page: Page) => expect(page.locator('[data-link=live]').first()).toBeVisible();
const countSessions = async (name: string) =>
  ((await keycloak.admin('GET', `/users/${name}/sessions`)) as unknown[]).length;

/** Signs in, and returns the role that the server reports to the page. */
async function getRole(page: Page, name: keyof typeof GROUPS): Promise<string | undefined> {
  let role: string | undefined;
  page.on('websocket', (socket) =>
    socket.on('framereceived', ({ payload }) => {
      role ??= /"role":"(viewer|editor|operator|admin)"/.exec(String(payload))?.[1];
    }),
  );
  await signIn(page, `${origin}/c/prod/tree?path=%2Fzookeeper`, name);
  await page.waitForURL('**/c/prod/tree?path=%2Fzookeeper');
  await expectLive(page);
  return role;
}

test("a user's Keycloak groups decide the role @release", async ({ browser }) => {
  expect(await getRole(await browser.newPage(), 'operator')).toBe('operator');
  expect(await getRole(await browser.newPage(), 'viewer')).toBe('viewer');
  const page = await browser.newPage();
  await signIn(page, `${origin}/c/prod`, 'outsider');
  await expect(page.getByText(NO_ACCESS)).toBeVisible();
  await expect(page.locator('[data-link=live]')).toHaveCount(0);
});

test('signing out ends the Keycloak session, and a group change applies at the next sign-in @release', async ({
  page,
}) => {
  await signIn(page, `${origin}/c/prod`, 'leaver');
  await expectLive(page);
  expect(await countSessions('leaver')).toBe(1);
  await signOut(page);
  expect(await countSessions('leaver')).toBe(0);
  await keycloak.admin('DELETE', '/users/leaver/groups/sre');
  await signIn(page, `${origin}/c/prod`, 'leaver');
  await expect(page.getByText(NO_ACCESS)).toBeVisible();
  await expect(page.locator('[data-link=live]')).toHaveCount(0);
});

test('an expired session is renewed without a password only while Keycloak still has its own @release', async ({
  page,
}) => {
  const url = `${shortOrigin}/c/prod/tree?path=/zookeeper`;
  const signInAfterExpiry = async (): Promise<void> => {
    await expect(page.getByText('You have been signed out.')).toBeVisible();
    await page.getByRole('button', { name: 'Sign in' }).click();
    await page.getByRole('link', { name: 'Continue with Keycloak' }).click();
  };
  await signIn(page, url, 'viewer');
  await expectLive(page);
  await signInAfterExpiry();
  await page.waitForURL(url);
  await expectLive(page);
  await keycloak.admin('POST', '/users/viewer/logout');
  await signInAfterExpiry();
  await enterPassword(page, 'viewer');
  await page.waitForURL(url);
  await expectLive(page);
});
