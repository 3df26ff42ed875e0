import type { DeclaredSignIn } from '@vivarium/config';
import type { AccessPage, LeaveResult, Me } from '@vivarium/contract';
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
type Oidc = { -readonly [K in keyof Declared]: Declared[K] };
type Declared = NonNullable<DeclaredSignIn['oidc']>;
/** The server reads this object for each sign-in, so a test can change the settings. */
let oidc: Oidc;
let defaults: { readonly oidc: Oidc; readonly provider: MockProvider };

beforeAll(async () => {
  provider = await startMockProvider();
  oidc = {
    issuer: new URL(provider.issuer),
    clientId: CLIENT_ID,
    clientSecret: { env: 'OIDC_TEST_SECRET' },
    clientAuth: null,
    scopes: [],
    userClaim: null,
    groupsClaim: 'groups',
    title: 'Example SSO',
  };
  defaults = { oidc: { ...oidc }, provider: { ...provider } };
  page = await startTeamServer({ signIn: { oidc } });
});
afterAll(async () => {
  await page.close();
  await provider.close();
});
beforeEach(() => {
  process.env.OIDC_TEST_SECRET = CLIENT_SECRET;
  Object.assign(oidc, defaults.oidc);
  Object.assign(provider, defaults.provider);
});

const cookiesOf = ({ headers }: Sent): string[] =>
  [headers['set-cookie'] ?? []].flat().map((each) => each.split(';', 1)[0] ?? '');

/** Follows the redirects of a browser: to the provider, through its button, and back. */
async function signIn(to = '/'): Promise<Sent> {
  let answer = await send(`${page.base}/sign-in/oidc?to=${encodeURIComponent(to)}`);
  expect(answer.status).toBe(302);
  for (let visits = 0; answer.status === 302; visits += 1) {
    expect(visits, 'visits to the provider').toBeLessThan(2);
    const { headers, text } = await send(String(answer.headers.location));
    const back =
      headers.location?.toString() ?? /href="([^"]+)"/.exec(text)?.[1]?.replaceAll('&amp;', '&') ?? '';
    answer = await send(back, { headers: { cookie: cookiesOf(answer).join('; '), accept: 'text/html' } });
  }
  return answer;
}

/** Signs in, and requests a route in the new session. */
async function getSignedIn<T>(route: string): Promise<T> {
  const entered = await signIn();
  expect(entered.status).toBe(200);
  const key = /data-key="([\w-]{43})"/.exec(entered.text)?.[1] ?? '';
  const headers = { cookie: cookiesOf(entered).join('; '), 'x-vivarium-key': key };
  return (await send(`${page.base}${route}`, { headers })).json<T>();
}
const me = (): Promise<Me> => getSignedIn('/api/server/me');

describe('signing in at an OpenID provider', () => {
  it('opens a session with the name and the groups of the person, at the wanted page', async () => {
    const entered = await signIn('/c/prod/tree?path=%2Fa');
    expect([entered.status, entered.text]).toEqual([
      200,
      expect.stringContaining('data-to="/c/prod/tree?path=%2Fa"'),
    ]);
    const key = /data-key="([\w-]{43})"/.exec(entered.text)?.[1] ?? '';
    const headers = { cookie: cookiesOf(entered).join('; '), 'x-vivarium-key': key, origin: page.base };
    const own = await send(`${page.base}/api/server/me`, { headers });
    expect(own.json<Me>()).toMatchObject({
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
    ['state', 'was started in another browser or more than 10 minutes ago. Sign in again'],
    ['nonce', 'belongs to a different sign-in. Sign in again'],
    ['expired', 'has expired. Check that the clocks'],
    ['key', 'signed the token with an unpublished key. Try again'],
    ['HS256', 'with HS256, which Vivarium does not support. Ask its administrators to use RS256'],
    ['HS512', 'with HS512, which Vivarium does not support. Ask its administrators to use RS256'],
    ['denied', 'Example SSO rejected the sign-in: access_denied. Ask its administrators'],
  ] as const)('with a wrong answer (%s) names the cause and the next step', async (fault, text) => {
    provider.fault = fault;
    const refused = await signIn();
    expect([refused.status, refused.text]).toEqual([401, expect.stringContaining(text)]);
    expect(cookiesOf(refused).filter((each) => /^vivarium-\d+=./.test(each))).toEqual([]);
  });

  it.each([
    ['the standard', { email_verified: false }],
    ['Cognito', { email_verified: 'false' }],
    ['Entra ID', { xms_edov: false }],
  ])('does not use an email address that is unverified in the form of %s', async (_, mark) => {
    provider.claims = { ...provider.claims, sub: 'x-17', ...mark };
    expect((await me()).id).toBe('user:x-17');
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

describe('the userinfo endpoint', () => {
  it('supplies the groups that the ID token lacks', async () => {
    provider.claims = { sub: '1', email: 'ada@example.com' };
    provider.userinfo = { status: 200, claims: { groups: ['dba'] } };
    expect((await me()).groups).toEqual(['dba']);
  });

  it.each([
    { status: 401, challenge: 'Bearer error="invalid_token", error_description="MSIS9921"' },
    { status: 403, challenge: 'Bearer error="insufficient_scope"' },
    { status: 401 },
    { status: 400 },
  ])('is replaced by the ID token if it rejects the request: %o', async (userinfo) => {
    provider.userinfo = userinfo;
    expect(await me()).toMatchObject({ id: 'user:ada@example.com', groups: ['sre'] });
  });

  it.each([
    { status: 429 },
    { status: 500 },
    { status: 503, challenge: 'Bearer realm="sso"' },
    { status: 200, claims: { sub: 'another' } },
  ])('fails the sign-in if it is unavailable or describes another user: %o', async (userinfo) => {
    provider.userinfo = userinfo;
    expect((await signIn()).status).toBe(401);
  });
});

describe('the client secret', () => {
  it('is accepted by Google, which does not decode it', async () => {
    provider.client = { id: '123-abc.apps.googleusercontent.com', secret: 'GOCSPX-a_b', form: 'rawBasic' };
    oidc.clientId = provider.client.id;
    process.env.OIDC_TEST_SECRET = provider.client.secret;
    expect((await me()).id).toBe('user:ada@example.com');
  });

  it('may contain characters that a provider must decode', async () => {
    provider.client = { ...provider.client, secret: 'a+b:c%d~é' };
    process.env.OIDC_TEST_SECRET = provider.client.secret;
    expect((await me()).id).toBe('user:ada@example.com');
  });

  it('is sent in the body with clientAuth: post, which the refusal names', async () => {
    provider.client = { ...provider.client, form: 'post' };
    expect((await signIn()).text).toContain('check clientId, clientSecret and clientAuth');
    oidc.clientAuth = 'post';
    expect((await me()).id).toBe('user:ada@example.com');
  });
});

describe('the scopes', () => {
  it('omit groups if the provider offers that scope to other clients only', async () => {
    provider.assignedScopes = ['openid', 'email', 'profile'];
    expect((await signIn('/c/prod')).text).toContain('data-to="/c/prod"');
    expect(provider.grantedScopes).toEqual(['openid', 'email', 'profile']);
  });

  it('include groups again at the next sign-in', async () => {
    await me();
    expect(provider.grantedScopes).toEqual(['openid', 'email', 'profile', 'groups']);
  });

  it('are those of the configuration, with openid', async () => {
    provider.assignedScopes = ['openid', 'email', 'teams', 'groups'];
    oidc.scopes = ['email', 'teams'];
    await me();
    expect(provider.grantedScopes).toEqual(['openid', 'email', 'teams']);
  });

  it.each([[[]], [['groups']]])('are named if the provider refuses them (configured: %j)', async (scopes) => {
    provider.assignedScopes = ['openid'];
    oidc.scopes = scopes;
    const refused = await signIn();
    expect([refused.status, refused.text]).toEqual([401, expect.stringContaining('login.oidc.scopes')]);
  });
});

describe('a token of Entra ID', () => {
  const claims = { sub: 'AAAAAIkz', name: 'Ada', preferred_username: 'Ada@Example.com' };

  it('names the person by userClaim, even if it has another email address', async () => {
    provider.claims = { ...claims, email: 'boss@example.com' };
    oidc.userClaim = 'preferred_username';
    expect((await me()).id).toBe('user:ada@example.com');
  });

  it.each([
    ['upn', {}],
    ['email', { email: 'boss@example.com', xms_edov: false }],
  ])('is refused without a usable userClaim %s', async (claim, more) => {
    provider.claims = { ...claims, ...more };
    oidc.userClaim = claim;
    const refused = await signIn();
    expect([refused.status, refused.text]).toEqual([
      401,
      expect.stringContaining(`did not send a usable value for userClaim: ${claim}`),
    ]);
  });

  it.each([{ _claim_names: { groups: 'src1' } }, { hasgroups: true }])(
    'with too many groups (%j) makes the Access page say that they are unknown',
    async (overage) => {
      provider.claims = { ...claims, ...overage };
      const { who } = await getSignedIn<AccessPage>('/api/server/access');
      expect(who).toMatchObject({ groups: [], areGroupsOmitted: true });
    },
  );
});
