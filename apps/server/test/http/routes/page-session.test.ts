import type { Fault, TicketResult } from '@vivarium/contract';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { enter, startTestDashboard, type TestDashboard } from '../../dashboard.ts';
import { send } from '../../send.ts';

let page: TestDashboard;
let cookie: string;

beforeAll(async () => {
  page = await startTestDashboard();
  cookie = await enter(page);
});
afterAll(() => page.close());

describe('access to the server', () => {
  it('without a session is limited to the health check', async () => {
    expect((await send(`${page.base}/healthz`)).status).toBe(200);
    for (const path of ['/', '/c/local/tree', '/theme.js', '/api/tree/node?path=/', '/api/nothing']) {
      const answer = await send(`${page.base}${path}`);
      expect([path, answer.status]).toEqual([path, 401]);
      expect(answer.text).not.toContain('zookeeper');
    }
  });

  it('is granted once for each token', async () => {
    const { pathname, search } = new URL(page.serving.newUrl());
    const first = await send(`${page.base}${pathname}${search}`);
    expect(first.status).toBe(200);
    expect(first.headers['set-cookie']?.[0]).toMatch(/; Path=\/; HttpOnly; SameSite=Strict$/);
    const second = await send(`${page.base}${pathname}${search}`);
    expect([second.status, second.json<Fault>().code]).toEqual([401, 'NO_SESSION']);
    expect(second.headers['set-cookie']).toBeUndefined();
  });

  it('is refused in the browser’s language, without repeating anything from the request', async () => {
    const visit = (path: string, more: Record<string, string> = {}) =>
      send(`${page.base}${path}`, { headers: { accept: 'text/html', ...more } });
    const english = await visit('/c/local');
    expect([english.status, english.headers['content-type']]).toEqual([401, 'text/html; charset=utf-8']);
    expect(english.text).toContain('No session');
    expect((await visit('/', { 'accept-language': 'zh-CN,zh;q=0.9' })).text).toContain('没有会话');
    const elsewhere = await visit('/', { host: 'evil.example' });
    expect([elsewhere.status, elsewhere.text.includes('evil')]).toEqual([421, false]);
    const nowhere = await visit('/<script>alert(1)</script>', { cookie });
    expect([nowhere.status, nowhere.text.includes('alert')]).toEqual([404, false]);
    expect((await visit('/enter?token=used')).status).toBe(401);
    for (const answer of [english, elsewhere, nowhere])
      expect(answer.headers['content-security-policy']).toMatch(/style-src 'self' 'nonce-[\w+/=]+'/);
  });

  it('is refused for other host names, whatever the session', async () => {
    const { port } = page.serving;
    const asked = (host: string) => send(`${page.base}/api/tree/node?path=/`, { headers: { host, cookie } });
    expect((await asked(`127.0.0.1:${port}`)).status).toBe(200);
    expect((await asked(`localhost:${port}`)).status).toBe(200);
    for (const host of [
      'evil.example',
      `evil.example:${port}`,
      '127.0.0.1',
      `127.0.0.1.evil.example:${port}`,
    ]) {
      const answer = await asked(host);
      expect([host, answer.status, answer.json<Fault>().code]).toEqual([host, 421, 'BAD_HOST']);
    }
  });

  it('for writes is limited to the server’s own page', async () => {
    const body = { path: '/from-elsewhere', data: '', kind: 'persistent' };
    for (const origin of [
      undefined,
      'null',
      'http://evil.example',
      `${page.base}.evil.example`,
      'http://127.0.0.1',
    ]) {
      const headers = { cookie, ...(origin === undefined ? {} : { origin }) };
      const answer = await send(`${page.base}/api/tree/create`, { method: 'POST', headers, body });
      expect([origin, answer.status, answer.json<Fault>().code]).toEqual([origin, 403, 'BAD_ORIGIN']);
    }
    const answer = await send(`${page.base}/api/tree/node?path=/from-elsewhere`, { headers: { cookie } });
    expect(answer.status).toBe(404);
  });

  it('to the API is refused for pages of other sites, even for reads', async () => {
    const headers = { cookie, 'sec-fetch-site': 'cross-site' };
    const answer = await send(`${page.base}/api/tree/node?path=/`, { headers });
    expect([answer.status, answer.json<Fault>().code]).toEqual([403, 'BAD_ORIGIN']);
  });

  it('is answered with a policy that forbids other origins and inline code', async () => {
    const { headers } = await send(`${page.base}/healthz`);
    const policy = String(headers['content-security-policy']);
    for (const part of [
      "default-src 'none'",
      "script-src 'self'",
      "style-src 'self'",
      "frame-ancestors 'none'",
    ]) {
      expect(policy).toContain(part);
    }
    expect(policy).not.toMatch(/unsafe|\*|https?:/);
    expect(headers['x-content-type-options']).toBe('nosniff');
    expect(headers['referrer-policy']).toBe('no-referrer');
  });

  it('from a browser session needs the secret that only its page has', async () => {
    const { pathname, search } = new URL(page.serving.newUrl());
    const entered = await send(`${page.base}${pathname}${search}`, {
      headers: { 'sec-fetch-dest': 'document' },
    });
    // Browsers send the cookie to every port of this host, so a server on another port could steal it.
    const stolen = {
      cookie: String(entered.headers['set-cookie']).split(';', 1)[0] ?? '',
      origin: page.base,
    };
    const key = /data-key="([\w-]{43})"/.exec(entered.text)?.[1] ?? '';
    const whole = { ...stolen, 'x-vivarium-key': key };
    const body = { path: '/by-cookie', data: '', kind: 'persistent' };
    const write = (headers: Record<string, string>) =>
      send(`${page.base}/api/tree/create`, { method: 'POST', headers, body });
    const refused = await write(stolen);
    expect([refused.status, refused.json<Fault>().code]).toEqual([401, 'NO_SESSION']);
    for (const path of ['/api/tree/node?path=/', '/api/jobs', '/api/audit', '/api/jobs/file?id=x'])
      expect([path, (await send(`${page.base}${path}`, { headers: stolen })).status]).toEqual([path, 401]);
    for (const path of ['/api/ticket', '/api/leave'])
      expect((await send(`${page.base}${path}`, { method: 'POST', headers: stolen, body: {} })).status).toBe(
        401,
      );
    expect((await write(whole)).status).toBe(200);
    // A download is a plain link and cannot send the header, so it uses a one-time ticket instead.
    const ticket = async () =>
      (
        await send(`${page.base}/api/ticket`, { method: 'POST', headers: whole, body: {} })
      ).json<TicketResult>().ticket;
    const file = `${page.base}/api/jobs/file?id=x&ticket=${await ticket()}`;
    expect((await send(file, { headers: stolen })).status).toBe(404);
    expect((await send(file, { headers: stolen })).status).toBe(401);
  });

  it('with a ticket needs a session to request it', async () => {
    const headers = { origin: page.base };
    const without = await send(`${page.base}/api/ticket`, { method: 'POST', headers, body: {} });
    expect(without.status).toBe(401);
    const withOne = await send(`${page.base}/api/ticket`, {
      method: 'POST',
      headers: { ...headers, cookie },
      body: {},
    });
    expect(withOne.json<TicketResult>().ticket).toMatch(/^[\w-]{43}$/);
  });
});
