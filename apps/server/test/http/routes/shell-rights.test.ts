import { ZooKeeper } from '@vivarium/client';
import type { Fault, Right } from '@vivarium/contract';
import { COMMAND_LIST } from '@vivarium/shell';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { authorizerForSession } from '../../../src/base/principal.ts';
import { enter, startTestDashboard, type TestDashboard } from '../../dashboard.ts';
import { send } from '../../send.ts';
import { SHELL_LINES } from './shell-lines.ts';

let page: TestDashboard;
let other: ZooKeeper;

beforeAll(async () => {
  page = await startTestDashboard();
  other = new ZooKeeper(page.member);
  await other.connect();
  await other.create('/seen', 'x');
});
afterAll(async () => {
  await other.close();
  await page.close();
});

const run = (cookie: string, line: string) =>
  send(`${page.base}/api/shell`, {
    method: 'POST',
    headers: { cookie, origin: page.base },
    body: { session: null, line },
  });

it('the rights test covers every command of the shell', () => {
  expect(Object.keys(SHELL_LINES).sort()).toEqual(COMMAND_LIST.map(({ name }) => name).sort());
});

it.each<Right[][]>([[['view']], [['view', 'edit']], [['view', 'operate']]])(
  'a session with the rights %j can run only the commands that these rights allow',
  async (rights) => {
    const cookie = await enter(page, new Set(rights));
    for (const [right, line] of Object.values(SHELL_LINES)) {
      // Skip writes that these rights allow; other tests cover them.
      if (right !== 'view' && authorizerForSession({ who: 'page', rights }, right, null)) continue;
      const sent = await run(cookie, line);
      const refused = [403, 'NO_RIGHT', right];
      const { code, about } = sent.json<Partial<Fault>>();
      if (right === 'view') expect([line, sent.status]).toEqual([line, 200]);
      else expect([line, sent.status, code, about]).toEqual([line, ...refused]);
    }
    expect(Buffer.from((await other.getData('/seen')).data ?? []).toString()).toBe('x');
    expect([(await other.exists('/seen'))?.aversion, await other.exists('/made')]).toEqual([0, null]);
    expect(await other.exists('/zookeeper/quota/seen')).toBeNull();
  },
);
