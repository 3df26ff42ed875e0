import type { LeaveResult, Me } from '@vivarium/contract';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import {
  CLIENT_ID,
  CLIENT_SECRET,
  type MockProvider,
  startMockProvider,
} from '../../../../../e2e/harness/mock-provider.ts';
import { type Sent, send } from '../../send.ts';
import { startTeamServer, type TeamServer } from '../../team.ts';

let provider: MockProvider;
let page: TeamServer;

beforeAll(async () => {
  process.env.OIDC_TEST_SECRET = CLIENT_SECRET;
  provider = await startMockProvider();
  page = await startTeamServer({
    signIn: {
      oidc: {
        issuer: new URL(provider.issuer),
        clientId: CLIENT_ID,
        clientSecret: { env: 'OIDC_TEST_SECRET' },
        groupsClaim: 'groups',
        title: 'Example SSO',
      },
    },
  });
});
afterAll(async () => {
  await page.close();
  await provider.close();
});
beforeEach(() => {
  provider.fault = null;
});

const cookiesOf = ({ headers }: Sent): string[] =>
  [headers['set-cookie'] ?? []].flat().map((each) => each.split(';', 1)[0] ?? '');

/** Follows the redirects of a browser: to the provider, through its button, and back. */
async function signIn(to = '/'): Promise<Sent> {
  const begun = await send(`${page.base}/sign-in/oidc?to=${encodeURIComponent(to)}`);
  expect(begun.status).toBe(302);
  const atProvider = await send(String(begun.headers.location));
  const back = /href="([^"]+)"/.exec(atProvider.text)?.[1]?.replaceAll('&amp;', '&') ?? '';
  return send(back, { headers: { cookie: cookiesOf(begun).join('; '), accept: 'text/html' } });
}

describe('signing in at an OpenID provider', () => {
  it('opens a session with the name and the groups of the person, at the wanted page', async () => {
    const entered = await signIn('/c/prod/tree?path=%2Fa');
    expect([entered.status, entered.text]).toEqual([
      200,
      expect.stringContaining('data-to="/c/prod/tree?path=%2Fa"'),
    ]);
    const key = /data-key="([\w-]{43})"/.exec(entered.text)?.[1] ?? '';
    const headers = { cookie: cookiesOf(entered).join('; '), 'x-vivarium-key': key, origin: page.base };
    const me = await send(`${page.base}/api/server/me`, { headers });
    expect(me.json<Me>()).toMatchObject({
      id: 'user:ada@example.com',
      name: 'Ada',
      groups: ['sre'],
      how: 'oidc',
    });

    const left = await send(`${page.base}/api/leave`, { method: 'POST', headers, body: {} });
    const next = new URL(left.json<LeaveResult>().next ?? '');
    expect([next.origin, next.pathname]).toEqual([provider.issuer, '/end']);
    expect(next.searchParams.get('post_logout_redirect_uri')).toBe(`${page.base}/sign-in?after=leave`);
    expect((await send(`${page.base}/api/server/me`, { headers })).status).toBe(401);
  });

  it('uses a cookie of its own that other sites may trigger, for 10 minutes', async () => {
    const begun = await send(`${page.base}/sign-in/oidc`);
    expect(String(begun.headers['set-cookie'])).toMatch(/; Path=\/; HttpOnly; SameSite=Lax; Max-Age=600$/);
    const { searchParams } = new URL(String(begun.headers.location));
    for (const name of ['state', 'nonce', 'code_challenge'])
      expect(searchParams.get(name)).toMatch(/^[\w-]{43}$/);
  });

  it.each([
    ['state', 'began in another browser, or more than 10 minutes ago. Sign in again'],
    ['nonce', 'belongs to another sign-in. Sign in again'],
    ['expired', 'has expired. Compare the clocks'],
    ['key', 'signed with a key that it does not publish. Try again'],
    ['denied', 'Example SSO refused: access_denied. Ask the people who run it'],
  ] as const)('with a wrong answer (%s) names the cause and the next step', async (fault, text) => {
    provider.fault = fault;
    const refused = await signIn();
    expect([refused.status, refused.text]).toEqual([401, expect.stringContaining(text)]);
    expect(cookiesOf(refused).filter((each) => /^vivarium-\d+=./.test(each))).toEqual([]);
  });

  it('does not use an unverified email address as the user name', async () => {
    const { claims } = provider;
    provider.claims = { ...claims, sub: 'x-17', email_verified: false };
    const entered = await signIn();
    provider.claims = claims;
    const key = /data-key="([\w-]{43})"/.exec(entered.text)?.[1] ?? '';
    const headers = { cookie: cookiesOf(entered).join('; '), 'x-vivarium-key': key };
    expect((await send(`${page.base}/api/server/me`, { headers })).json<Me>().id).toBe('user:x-17');
  });

  it('is repeated automatically by a browser after a restart', async () => {
    const entered = await signIn();
    const cookie = cookiesOf(entered).find((each) => each.includes('-by=')) ?? '';
    const visit = await send(`${page.base}/c/prod`, { headers: { accept: 'text/html', cookie } });
    expect([visit.status, visit.headers.location]).toEqual([302, '/sign-in/oidc?to=%2Fc%2Fprod']);
    const stranger = await send(`${page.base}/c/prod`, { headers: { accept: 'text/html' } });
    expect(stranger.headers.location).toBe('/sign-in?to=%2Fc%2Fprod');
  });
});
