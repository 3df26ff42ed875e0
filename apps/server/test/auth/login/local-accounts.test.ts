// @module-tag ci
import { readdir, readFile, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Me } from '@vivarium/contract';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { Accounts } from '../../../src/auth/login/accounts.ts';
import { API_TOKEN_BEGIN } from '../../../src/auth/secrets.ts';
import { type Sent, send } from '../../send.ts';
import { startTeamServer, type TeamServer } from '../../team.ts';

const PASSWORD = 'correct horse battery';
let page: TeamServer;
/** The server's accounts file, opened separately as `vivarium account` does. */
let accounts: Accounts;

beforeAll(async () => {
  page = await startTeamServer();
  accounts = new Accounts(page.dataDir, Date.now);
});
afterAll(() => page.close());

const post = (path: string, form: Readonly<Record<string, string>>): Promise<Sent> =>
  send(`${page.base}${path}`, {
    method: 'POST',
    headers: { origin: page.base, 'content-type': 'application/x-www-form-urlencoded', accept: 'text/html' },
    body: new URLSearchParams(form).toString(),
  });
const signIn = (name: string, password: string): Promise<Sent> => post('/sign-in', { name, password });
/** Returns the headers that a page sends after signing in. */
const pageOf = ({ headers, text }: Sent): Record<string, string> => ({
  cookie: String(headers['set-cookie']).split(';', 1)[0] ?? '',
  'x-vivarium-key': /data-key="([\w-]{43})"/.exec(text)?.[1] ?? '',
  origin: page.base,
});
const me = (headers: Record<string, string>): Promise<Sent> =>
  send(`${page.base}/api/server/me`, { headers });

describe('local accounts', () => {
  it('sign in with their password, also if the account was added while the server runs', async () => {
    expect((await signIn('ada', PASSWORD)).status).toBe(401);
    await accounts.setPassword('ada', PASSWORD);
    await new Promise((resolve) => setTimeout(resolve, 1_000));
    const entered = await signIn(' Ada ', PASSWORD);
    expect(entered.status).toBe(200);
    const answer = await me(pageOf(entered));
    expect(answer.status).toBe(200);
    expect(answer.json<Me>()).toMatchObject({ id: 'local:ada', name: 'ada', groups: [], how: 'password' });
  });

  it('are stored with a version, readable by the owner only, without passwords', {
    tags: ['needs-posix'],
  }, async () => {
    const file = join(page.dataDir, 'accounts.json');
    expect((await stat(file)).mode & 0o777).toBe(0o600);
    const text = await readFile(file, 'utf8');
    expect(JSON.parse(text)).toMatchObject({ version: 1 });
    expect(text).toContain('$argon2id$v=19$m=19456,t=2,p=1$');
    expect(text).not.toContain(PASSWORD);
    expect((await readdir(page.dataDir)).filter((name) => name.includes('lock'))).toEqual([]);
  });

  it('lose their sessions when the password changes or the account is removed', async () => {
    const first = pageOf(await signIn('ada', PASSWORD));
    await accounts.setPassword('ada', `${PASSWORD}!`);
    await new Promise((resolve) => setTimeout(resolve, 1_000));
    expect((await me(first)).status).toBe(401);
    const second = pageOf(await signIn('ada', `${PASSWORD}!`));
    expect((await me(second)).status).toBe(200);
    expect(await accounts.remove('ada')).toBe(true);
    await new Promise((resolve) => setTimeout(resolve, 1_000));
    expect((await me(second)).status).toBe(401);
  });
});

it('ends sessions and names the file in refusals once the files of the logins are damaged', async () => {
  await accounts.setPassword('ada', PASSWORD);
  // The server reads the file again after a second, and the wrong password would count as an attempt.
  await new Promise((resolve) => setTimeout(resolve, 1_000));
  const headers = pageOf(await signIn('ada', PASSWORD));
  expect((await me(headers)).status).toBe(200);
  for (const name of ['accounts.json', 'api-tokens.json']) await writeFile(join(page.dataDir, name), '');
  await vi.waitFor(async () => expect((await me(headers)).status).toBe(401), 30_000);
  const refused = await signIn('ada', PASSWORD);
  expect([refused.status, refused.text]).toEqual([409, expect.stringContaining('accounts.json')]);
  const token = await me({ authorization: `Bearer ${API_TOKEN_BEGIN}${'a'.repeat(43)}` });
  expect(token.json()).toMatchObject({ code: 'FILE_DAMAGED', about: 'api-tokens.json' });
});
