import type { Me } from '@vivarium/contract';
import { afterEach, describe, expect, it } from 'vitest';
import { ApiTokens } from '../../../src/auth/login/api-tokens.ts';
import { AttemptLimit } from '../../../src/auth/login/attempt-limit.ts';
import { send } from '../../send.ts';
import { startTeamServer, type TeamServer } from '../../team.ts';

let page: TeamServer | null = null;
afterEach(async () => {
  await page?.close();
  page = null;
});

describe('wrong passwords', () => {
  it('cause growing pauses for an account after five, and none for others', () => {
    let nowMs = 0;
    const attempts = new AttemptLimit(() => nowMs);
    const pauses: number[] = [];
    for (let tries = 0; tries < 9; tries += 1) {
      expect(attempts.begin('ada', '192.0.2.1')).toBe(0);
      pauses.push(attempts.waitMs('ada', '192.0.2.1') / 60_000);
      expect(attempts.waitMs('bob', '192.0.2.1')).toBe(0);
      nowMs += attempts.waitMs('ada', '192.0.2.1');
    }
    expect(pauses).toEqual([0, 0, 0, 0, 1, 2, 4, 8, 15]);
    nowMs += 15 * 60_000;
    expect(attempts.left('ada')).toBe(5);
  });

  it('cause a pause for an address after thirty over all accounts, and for its whole IPv6 network', () => {
    const attempts = new AttemptLimit(() => 0);
    for (let tries = 0; tries < 30; tries += 1) attempts.begin(`name-${tries}`, `2001:db8::${tries}`);
    expect(attempts.begin('ada', '2001:db8::ffff')).toBe(60_000);
    expect(attempts.begin('ada', '2001:db8:0:1::1')).toBe(0);
  });

  it('are counted per IPv6 network if `::` is inside its prefix', () => {
    const attempts = new AttemptLimit(() => 0);
    for (let tries = 0; tries < 30; tries += 1) attempts.begin(`name-${tries}`, `fd00::1:a:b:c:${tries}`);
    expect(attempts.begin('ada', 'fd00:0:0:1::1')).toBe(60_000);
    expect(attempts.begin('ada', 'fd00::2:a:b:c:1')).toBe(0);
  });

  it('do not count against the address of somebody who then signs in', () => {
    const attempts = new AttemptLimit(() => 0);
    for (let tries = 0; tries < 100; tries += 1) {
      expect(attempts.begin('ada', '192.0.2.1')).toBe(0);
      attempts.succeeded('ada', '192.0.2.1');
    }
  });

  it('are answered alike for known and unknown names, and the page counts the pause down', async () => {
    page = await startTeamServer();
    const { base } = page;
    const origin = { origin: base, 'content-type': 'application/x-www-form-urlencoded' };
    const wrong = () =>
      send(`${base}/sign-in`, { method: 'POST', headers: origin, body: 'name=nobody&password=wrong' });
    const answers = [];
    for (let tries = 0; tries < 6; tries += 1) answers.push(await wrong());
    expect(answers.map(({ status }) => status)).toEqual([401, 401, 401, 401, 401, 429]);
    expect(answers[2]?.text).toContain(
      'Incorrect name or password. After 2 more failed attempts, you will have to wait 1 minute.',
    );
    expect(answers[4]?.text).toContain('data-pause="60"');
    const audit = await send(`${base}/sign-in`);
    expect(audit.text).not.toContain('nobody');
  });
});

describe('headers of a proxy', () => {
  const secretly = {
    'x-vivarium-proxy-secret': 'between us',
    'x-forwarded-user': 'Ada',
    accept: 'text/html',
  };
  const visit = (headers: Record<string, string>) => send(`${page?.base}/sign-in`, { headers });
  const proxy = { user: 'X-Forwarded-User', groups: 'X-Groups', secret: { env: 'PROXY_TEST_SECRET' } };

  it('sign somebody in from a trusted address with the secret', async () => {
    process.env.PROXY_TEST_SECRET = 'between us';
    page = await startTeamServer({ signIn: { proxy }, trustedProxies: ['127.0.0.0/30'] });
    const entered = await visit({ ...secretly, 'x-groups': 'sre, dba' });
    const cookie = String(entered.headers['set-cookie']).split(';', 1)[0] ?? '';
    const key = /data-key="([\w-]{43})"/.exec(entered.text)?.[1] ?? '';
    const me = (more: Record<string, string>) =>
      send(`${page?.base}/api/server/me`, { headers: { cookie, 'x-vivarium-key': key, ...more } });
    const answer = await me({ ...secretly, 'x-groups': 'sre, dba' });
    expect(answer.json<Me>()).toMatchObject({
      id: 'user:ada',
      name: 'Ada',
      groups: ['sre', 'dba'],
      how: 'proxy',
    });
    expect((await me({ ...secretly, 'x-forwarded-user': 'Bob' })).status).toBe(401);

    for (const wrong of [{ 'x-vivarium-proxy-secret': 'guessed' }, { 'x-forwarded-user': 'Bob, Ada' }])
      expect((await visit({ ...secretly, ...wrong })).headers['set-cookie']).toBeUndefined();
  });

  it('are ignored from any other address', async () => {
    process.env.PROXY_TEST_SECRET = 'between us';
    page = await startTeamServer({ signIn: { proxy }, trustedProxies: ['10.0.3.0/28'] });
    const answer = await visit({ ...secretly, 'x-forwarded-for': '10.0.3.1' });
    expect([answer.status, answer.headers['set-cookie']]).toEqual([200, undefined]);
    expect(answer.text).not.toContain('Ada');
  });
});

describe('API tokens', () => {
  it('need no cookie and no Origin, and end when they are removed or expire', async () => {
    page = await startTeamServer();
    const { base, dataDir } = page;
    const tokens = new ApiTokens(dataDir, Date.now);
    const token = await tokens.add('ci', 3_600_000);
    const ask = (secret: string) =>
      send(`${base}/api/server/me`, { headers: { authorization: `Bearer ${secret}` } });
    expect((await ask(token)).json<Me>()).toMatchObject({ id: 'token:ci', name: 'ci', how: 'token' });
    const ticket = await send(`${base}/api/ticket`, {
      method: 'POST',
      headers: { authorization: `Bearer ${token}` },
      body: {},
    });
    expect(ticket.status).toBe(200);
    expect(
      (
        await send(`${base}/api/server/me`, {
          headers: { cookie: `vivarium-${new URL(base).port}=${token}` },
        })
      ).status,
    ).toBe(401);
    expect((await ask(`${token}x`)).status).toBe(401);
    await tokens.add('ci', -1);
    await new Promise((resolve) => setTimeout(resolve, 1_000));
    expect((await ask(token)).json<{ code: string }>().code).toBe('BAD_TOKEN');
  });
});
