// @module-tag ci
import { once } from 'node:events';
import type { AccessPage, Fault, Right, Role, ServerMessage } from '@vivarium/contract';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { Accounts } from '../../../src/auth/login/accounts.ts';
import type { Asker } from '../../asker.ts';
import { SHELL_LINES } from '../../http/routes/shell-lines.ts';
import { declared, line, signedIn, TestSettings } from './team.ts';
import { startTeamPage, type TeamPage } from './team-page.ts';

/** The roles that have each right, as documented in docs/reference/team-reference.md. */
const TABLE: Readonly<Record<Right, readonly Role[]>> = {
  view: ['viewer', 'editor', 'operator', 'admin'],
  export: ['editor', 'operator', 'admin'],
  edit: ['editor', 'operator', 'admin'],
  operate: ['operator', 'admin'],
  maintain: ['operator', 'admin'],
  inspect: ['operator', 'admin'],
  unlock: ['operator', 'admin'],
  reveal: ['admin'],
  audit: ['admin'],
  connections: ['admin'],
  admin: ['admin'],
  backup: [],
};
const ENSEMBLES = ['pay', 'orders', 'sandbox'] as const;
type Ensemble = (typeof ENSEMBLES)[number];

/** Nobody has the same role on two ensembles, so the test fails if the server mixes up ensembles. */
const PEOPLE: Readonly<Record<string, Partial<Record<Ensemble, Role>>>> = {
  'local:ada': { pay: 'admin', orders: 'viewer' },
  'local:olga': { pay: 'operator', sandbox: 'editor' },
  'local:eve': { pay: 'editor', orders: 'admin' },
  'local:vic': { pay: 'viewer', orders: 'operator' },
  'local:nobody': {},
};

interface Operation {
  readonly 'x-right': Right | 'open';
  readonly 'x-messages'?: Readonly<Record<string, Right>>;
}

let page: TeamPage;
let paths: Readonly<Record<string, Readonly<Record<string, Operation>>>>;
const askers = new Map<string, Asker>();
const cases = Object.entries(PEOPLE).flatMap(([who, roles]) =>
  ENSEMBLES.map((ensemble) => ({ who, ensemble, role: roles[ensemble] ?? null })),
);
const allows = (role: Role | null, right: Right | 'open'): boolean =>
  right === 'open' || (role !== null && TABLE[right].includes(role));
const refusedRight = (text: string): string | null => {
  const { code, about } = JSON.parse(text.startsWith('{') ? text : '{}') as Partial<Fault>;
  return code === 'NO_RIGHT' ? (about ?? '') : null;
};

beforeAll(async () => {
  const lines = Object.entries(PEOPLE).flatMap(([who, roles]) =>
    Object.entries(roles).map(([on, role]) => line(role, [who], [on])),
  );
  page = await startTeamPage(
    new TestSettings(
      ENSEMBLES.map((name) => declared(name)),
      lines,
    ),
  );
  for (const { who, ensemble } of cases) askers.set(`${who} ${ensemble}`, page.as(signedIn(who)));
  const document = await page.as({ who: 'test', rights: ['view'] }).get('/api/openapi.json');
  paths = document.json<{ paths: typeof paths }>().paths;
});
afterAll(() => page.close());

const asker = (who: string, ensemble: string) => askers.get(`${who} ${ensemble}`) as Asker;

describe.each(cases)('$who, who is $role on $ensemble,', ({ who, ensemble, role }) => {
  it('may use exactly the routes of the role', async () => {
    let checked = 0;
    for (const [url, operations] of Object.entries(paths)) {
      // Skip routes that belong to the server as a whole and not to one ensemble.
      if (!url.startsWith('/api/') || /^\/api\/(server\/|ticket$|leave$|stream$)/.test(url)) continue;
      for (const [method, operation] of Object.entries(operations)) {
        const right = operation['x-right'];
        const path = url.replace('/api/', `/api/c/${ensemble}/`);
        const sent =
          method === 'get' ? await asker(who, ensemble).get(path) : await asker(who, ensemble).post(path, {});
        const expected = allows(role, right) ? null : right;
        expect([method, url, refusedRight(sent.text)]).toEqual([method, url, expected]);
        expect([url, sent.status === 403]).toEqual([url, expected !== null]);
        checked += 1;
      }
    }
    expect(checked).toBeGreaterThan(70);
  });

  it('may send exactly the messages of the role', async () => {
    const messages = Object.entries(paths['/api/stream']?.get?.['x-messages'] ?? {});
    expect(messages.map(([type]) => type)).toEqual(['hello', 'look', 'ping']);
    const { headers } = asker(who, ensemble);
    const url = `${page.base.replace('http', 'ws')}/api/c/${ensemble}/stream`;
    const socket = new WebSocket(url, { headers });
    const opened = await once(socket, 'open').then(
      () => true,
      () => false,
    );
    expect(opened).toBe(allows(role, messages[0]?.[1] ?? 'admin'));
    if (!opened) return;
    const ticket = (await asker(who, ensemble).post('/api/ticket', {})).json<{ ticket: string }>().ticket;
    const first = once(socket, 'message');
    socket.send(JSON.stringify({ type: 'hello', ticket }));
    const message = JSON.parse(String((await first)[0])) as ServerMessage;
    expect(message.type).toBe('reset');
    if (message.type === 'reset') expect(message.guard.access?.role).toBe(role);
    socket.close();
  });

  it('may run exactly the shell commands of the role', async () => {
    let session: string | null = null;
    for (const [right, text] of Object.values(SHELL_LINES)) {
      const sent = await asker(who, ensemble).post(`/api/c/${ensemble}/shell`, { session, line: text });
      session ??= sent.json<{ session?: string }>().session ?? null;
      const expected = allows(role, 'view') ? (allows(role, right) ? null : right) : 'view';
      expect([text, refusedRight(sent.text)]).toEqual([text, expected]);
    }
  });
});

it('people who signed in may ask what they may do, but only admins of all ensembles about others', async () => {
  // Only a local account that exists is named as somebody to ask.
  await new Accounts(page.dataDir, Date.now).invite('ada');
  const nobody = asker('local:nobody', 'pay');
  const asked = await nobody.get('/api/server/access?right=reveal&on=pay&at=/x');
  const { rows, answer } = asked.json<AccessPage>();
  expect(rows.map(({ role, ensembles }) => [role, ensembles.length])).toEqual([[null, 3]]);
  expect(answer?.isAllowed).toBe(false);
  expect(answer?.helpers.map(({ id }) => id)).toEqual(['local:ada']);
  const other = '/api/server/access?who=local:olga';
  expect(refusedRight((await asker('local:ada', 'pay').get(other)).text)).toBe('admin');
});
