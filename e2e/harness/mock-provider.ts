import { createHash, createHmac, generateKeyPairSync, type KeyObject, randomUUID, sign } from 'node:crypto';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';

/** A fault that a test can inject into the provider's response. */
export type ProviderFault = 'state' | 'nonce' | 'expired' | 'key' | 'denied' | 'HS256' | 'HS512';

/** `rawBasic` does not decode percent signs, like Google (github.com/panva/oauth4webapi/issues/165). */
export type ClientForm = 'basic' | 'rawBasic' | 'post';

export interface MockProvider {
  readonly issuer: string;
  /** Claims of the person who signs in next. */
  claims: Readonly<Record<string, unknown>>;
  fault: ProviderFault | null;
  /** Response of the userinfo endpoint: its status, its `WWW-Authenticate` header, and claims that the ID token lacks. */
  userinfo: { readonly status: number; readonly challenge?: string; readonly claims?: object };
  /** Client id and secret, and the only form in which the token endpoint accepts them. */
  client: { readonly id: string; readonly secret: string; readonly form: ClientForm };
  /**
   * Scopes that are assigned to the client. Like Keycloak, the provider lists the scopes of all clients in its discovery
   * document, and refuses the others with `invalid_scope` before anybody signs in.
   */
  assignedScopes: readonly string[];
  /** Scopes of the last request that was not refused. */
  grantedScopes: readonly string[];
  /** Number of sign-outs at the provider. */
  ended: number;
  close(): Promise<void>;
}

interface Grant {
  readonly nonce: string;
  readonly challenge: string;
  readonly redirect: string;
}

export const CLIENT_ID = 'vivarium';
export const CLIENT_SECRET = 'a secret of the client';
const LIFETIME_S = 300;
const SCOPES = ['openid', 'email', 'profile', 'groups'];

/** Starts an OpenID provider on a free loopback port. Its sign-in page has one button, which redirects back. */
export async function startMockProvider(): Promise<MockProvider> {
  const published = newKeys();
  const grants = new Map<string, Grant>();
  const server = createServer((request, response) => void answer(request, response));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const issuer = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const provider: MockProvider = {
    issuer,
    claims: { sub: '1', email: 'ada@example.com', name: 'Ada', groups: ['sre'] },
    fault: null,
    userinfo: { status: 200 },
    client: { id: CLIENT_ID, secret: CLIENT_SECRET, form: 'basic' },
    assignedScopes: SCOPES,
    grantedScopes: [],
    ended: 0,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };

  const ways: Readonly<
    Record<string, (url: URL, request: IncomingMessage, response: ServerResponse) => unknown>
  > = {
    '/.well-known/openid-configuration': (_url, _request, response) =>
      json(response, {
        issuer,
        authorization_endpoint: `${issuer}/authorize`,
        token_endpoint: `${issuer}/token`,
        userinfo_endpoint: `${issuer}/userinfo`,
        jwks_uri: `${issuer}/keys`,
        end_session_endpoint: `${issuer}/end`,
        response_types_supported: ['code'],
        subject_types_supported: ['public'],
        id_token_signing_alg_values_supported: ['RS256', 'HS256'],
        token_endpoint_auth_methods_supported: ['client_secret_post', 'client_secret_basic'],
        scopes_supported: SCOPES,
      }),
    '/keys': (_url, _request, response) =>
      json(response, {
        keys: [{ ...published.publicKey.export({ format: 'jwk' }), kid: 'one', alg: 'RS256', use: 'sig' }],
      }),
    '/authorize': ({ searchParams: asked }, _request, response) => {
      const text = (name: string): string => asked.get(name) ?? '';
      if (text('client_id') !== provider.client.id || text('code_challenge_method') !== 'S256')
        return json(response, { error: 'invalid_request' }, 400);
      const code = randomUUID();
      const redirect = text('redirect_uri');
      grants.set(code, { nonce: text('nonce'), challenge: text('code_challenge'), redirect });
      const back = new URL(redirect);
      back.searchParams.set('state', provider.fault === 'state' ? 'another' : text('state'));
      const scopes = text('scope').split(' ');
      if (scopes.some((scope) => !provider.assignedScopes.includes(scope))) {
        back.searchParams.set('error', 'invalid_scope');
        back.searchParams.set('error_description', `Invalid scopes: ${text('scope')}`);
        return response.writeHead(302, { location: back.href }).end();
      }
      provider.grantedScopes = scopes;
      if (provider.fault === 'denied') back.searchParams.set('error', 'access_denied');
      else back.searchParams.set('code', code);
      response.setHeader('content-type', 'text/html');
      response.end(
        `<!doctype html><title>Example SSO</title><a href="${back.href.replaceAll('&', '&amp;')}">Sign in as Ada</a>`,
      );
    },
    '/token': async (_url, request, response) => {
      const form = new URLSearchParams(await bodyOf(request));
      const [id, secret] = clientIn(request, form, provider.client.form);
      if (id !== provider.client.id || secret !== provider.client.secret)
        return json(response, { error: 'invalid_client' }, 401);
      const code = form.get('code') ?? '';
      const grant = grants.get(code);
      grants.delete(code);
      const challenge = createHash('sha256')
        .update(form.get('code_verifier') ?? '')
        .digest('base64url');
      if (grant?.challenge !== challenge || grant.redirect !== form.get('redirect_uri'))
        return json(response, { error: 'invalid_grant' }, 400);
      const nowS = Math.floor(Date.now() / 1_000);
      const lateS = provider.fault === 'expired' ? 2 * LIFETIME_S : 0;
      const claims = {
        ...provider.claims,
        iss: issuer,
        aud: id,
        iat: nowS - lateS,
        exp: nowS - lateS + LIFETIME_S,
        nonce: provider.fault === 'nonce' ? 'another' : grant.nonce,
      };
      const isKnown = provider.fault !== 'key';
      json(response, {
        access_token: randomUUID(),
        token_type: 'Bearer',
        expires_in: LIFETIME_S,
        id_token: provider.fault?.startsWith('HS')
          ? hmacJwt(claims, provider.fault, secret)
          : jwt(claims, (isKnown ? published : newKeys()).privateKey, isKnown ? 'one' : 'two'),
      });
    },
    '/userinfo': (_url, _request, response) => {
      const { status, challenge, claims } = provider.userinfo;
      if (challenge !== undefined) response.setHeader('www-authenticate', challenge);
      json(response, { sub: provider.claims.sub, ...claims }, status);
    },
    '/end': ({ searchParams: asked }, _request, response) => {
      provider.ended += 1;
      response.writeHead(302, { location: asked.get('post_logout_redirect_uri') ?? '/' }).end();
    },
  };

  async function answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const url = new URL(request.url ?? '/', issuer);
    const way = ways[url.pathname];
    if (way === undefined) response.writeHead(404).end();
    else await way(url, request, response);
  }
  return provider;
}

function clientIn(request: IncomingMessage, body: URLSearchParams, form: ClientForm): (string | null)[] {
  if (form === 'post') return [body.get('client_id'), body.get('client_secret')];
  const basic = Buffer.from(request.headers.authorization?.slice('Basic '.length) ?? '', 'base64');
  const parts = basic.toString().split(':');
  return form === 'rawBasic' ? parts : parts.map((part) => decodeURIComponent(part.replaceAll('+', ' ')));
}

function json(response: ServerResponse, body: unknown, status = 200): void {
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
}

async function bodyOf(request: IncomingMessage): Promise<string> {
  let body = '';
  for await (const piece of request) body += String(piece);
  return body;
}

function newKeys() {
  return generateKeyPairSync('rsa', { modulusLength: 2_048 });
}

const part = (value: object): string => Buffer.from(JSON.stringify(value)).toString('base64url');

function hmacJwt(claims: object, alg: string, secret: string): string {
  const text = `${part({ alg })}.${part(claims)}`;
  return `${text}.${createHmac(alg.replace('HS', 'sha'), secret).update(text).digest('base64url')}`;
}

function jwt(claims: object, key: KeyObject, kid: string): string {
  const text = `${part({ alg: 'RS256', kid })}.${part(claims)}`;
  return `${text}.${sign('sha256', Buffer.from(text), key).toString('base64url')}`;
}
