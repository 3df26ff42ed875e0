import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { OidcProvider } from '../../src/auth/login/oidc-provider.ts';
import type { TeamSettings } from '../../src/base/team-settings.ts';
import { postOnce } from '../../src/health/alerts/post-once.ts';
import { causeOf } from '../../src/http/sign-in/oidc-cause.ts';

describe('with an outgoing proxy', () => {
  let proxy: Server;
  let host: string;
  let requests: string[] = [];
  const post = (url: string) =>
    postOnce(
      { address: new URL(url), body: {} },
      { chat: undefined, secret: null, stopped: new AbortController().signal },
    );
  const providerAt = (issuer: string): OidcProvider => {
    const team = { current: () => ({ signIn: { oidc: { issuer: new URL(issuer), clientId: 'zk' } } }) };
    return new OidcProvider(team as unknown as TeamSettings, Date.now);
  };

  beforeAll(async () => {
    proxy = createServer(({ method, url, headers }, response) => {
      requests.push(`${method} ${url} ${atob(headers['proxy-authorization']?.slice('Basic '.length) ?? '')}`);
      const issuer = 'http://sso.invalid';
      response.setHeader('content-type', 'application/json');
      response.end(JSON.stringify({ issuer, authorization_endpoint: `${issuer}/authorize` }));
    }).on('connect', ({ url }, socket) => {
      requests.push(`CONNECT ${url}`);
      socket.end('HTTP/1.1 403 Forbidden\r\n\r\n');
    });
    await new Promise<void>((resolve) => proxy.listen(0, '127.0.0.1', resolve));
    host = `127.0.0.1:${(proxy.address() as AddressInfo).port}`;
    for (const name of ['http_proxy', 'https_proxy']) vi.stubEnv(name, `http://ada:p%40ss@${host}`);
    vi.stubEnv('no_proxy', 'other.invalid');
  });
  afterEach(() => {
    requests = [];
  });
  afterAll(() => {
    vi.unstubAllEnvs();
    proxy.close().closeAllConnections();
  });

  it('an alert is sent through it, with its login', async () => {
    expect(await post('http://alerts.invalid:9093/hook')).toEqual({ fault: null });
    expect(requests).toEqual(['POST http://alerts.invalid:9093/hook ada:p@ss']);
  });

  it('the OpenID provider is discovered through it', async () => {
    const { url } = await providerAt('http://sso.invalid').begin(new URL('http://zk.invalid/back'), true);
    expect(url.pathname).toBe('/authorize');
    expect(requests).toEqual(['GET http://sso.invalid/.well-known/openid-configuration ada:p@ss']);
  });

  it('a refused tunnel names the proxy, but not its password', async () => {
    const text = `the proxy ${host}: Proxy response (403) !== 200 when HTTP Tunneling`;
    const { fault } = await post('https://alerts.invalid/secret');
    expect(fault).toEqual({ code: 'quoted', text });
    const begun = providerAt('https://sso.invalid').begin(new URL('http://zk.invalid/back'), true);
    expect(await begun.catch(causeOf)).toEqual({ text: 'oidcProxy', reason: `fetch failed: ${text}` });
    expect(requests).toEqual(['CONNECT alerts.invalid:443', 'CONNECT sso.invalid:443']);
  });
});
