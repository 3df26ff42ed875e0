import { join } from 'node:path';
import type { AccessPage, GuardView, NodeView } from '@vivarium/contract';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { rulesOfOne } from '../../../src/auth/access/rules.ts';
import { protectedBelow } from '../../../src/base/chroot.ts';
import { startDashboard } from '../../../src/main/start-dashboard.ts';
import { checkTeam } from '../../../src/team/check-team.ts';
import { send } from '../../send.ts';
import { create, type ServedFile, serveFile } from './team-server.ts';

const YAML = `ensembles:
  - { name: plain, connect: MEMBER, mask: [/app/x/**], writes: { mode: review, protect: [/p /q] } }
  - { name: lower, connect: MEMBER, tag: prod }
  - { name: rooted, connect: MEMBER/app, mask: [/app/x, /y], writes: { mode: review } }
access:
  - { role: admin, to: token:root, on: '*' }
  - { role: editor, to: token:empty, on: plain, below: [] }
  - { role: editor, to: token:outside, on: rooted, below: [/x] }
  - { role: editor, to: token:inside, on: [rooted, tag:PROD], below: [/app/x] }
`;

let served: ServedFile;
beforeAll(async () => {
  served = await serveFile(YAML, ['root', 'empty', 'outside', 'inside']);
  for (const path of ['/app', '/app/x', '/app/x/key', '/app/y', '/x'])
    expect(await create(served.as('root'), 'plain', path)).toBe('ok');
});
afterAll(() => served.close());

const guardOf = async (token: string, ensemble: string): Promise<GuardView> =>
  (await served.as(token).get(`/api/c/${ensemble}/guard`)).json();

it('says at startup and after a reload which values a mask with a * leaves visible, and how to hide them', async () => {
  const own = await serveFile(
    'ensembles:\n  - { name: a, connect: MEMBER, mask: [/config/*/secrets] }\n',
    [],
  );
  onTestFinished(() => own.close());
  const text = expect.stringMatching(/^Visible: all other values in \/config, .* add \/config to mask\.$/);
  expect(own.events).toContainEqual(expect.objectContaining({ event: 'notice', ensemble: 'a', text }));
  const visible = () => own.events.filter(({ text }) => text?.startsWith('Visible')).length;
  await own.reload('ensembles:\n  - { name: a, connect: MEMBER, mask: [/config/*/secrets] }\n');
  expect(visible()).toBe(1);
  await own.reload('ensembles:\n  - { name: a, connect: MEMBER, mask: [/apps/*/keys] }\n');
  expect(visible()).toBe(2);
  const twins = ['a, mask: [/other/*/keys]', 'b, mask: [/other]'].map(
    (each) => `  - { connect: MEMBER, name: ${each} }\n`,
  );
  await own.reload(`ensembles:\n${twins.join('')}`);
  expect(visible()).toBe(2);
});

it('locks an ensemble whose tag is PROD in any letter case', async () => {
  expect(await guardOf('inside', 'lower')).toMatchObject({ mode: 'locked', tag: 'PROD' });
  expect(await create(served.as('root'), 'lower', '/no')).toBe('LOCKED');
  expect(rulesOfOne('Prod')).toMatchObject({ tag: 'PROD', isPersonal: true });
});

it('allows writes below a path that includes the chroot', async () => {
  expect(await create(served.as('inside'), 'rooted', '/x/new')).toBe('ok');
  expect(await create(served.as('inside'), 'rooted', '/y/new')).toBe('NO_RIGHT');
  expect((await guardOf('inside', 'rooted')).access?.below).toEqual(['/x']);
});

it.each([
  ['plain', '/app/x/key'],
  ['rooted', '/x/key'],
  ['rooted', '/y'],
])('masks in %s the znode %s', async (ensemble, path) => {
  const node = (await served.as('root').get(`/api/c/${ensemble}/tree/node?path=${path}`)).json<NodeView>();
  expect(node).toMatchObject({ isMasked: true, data: '' });
});

it('protects both of two paths that lack the comma', async () => {
  expect(await create(served.as('root'), 'plain', '/q')).toBe('PROTECTED');
});

it.each([
  ['empty', 'plain', []],
  ['outside', 'rooted', ['/x']],
])('refuses all writes of the editor %s, and says so', async (token, ensemble, below) => {
  expect(await create(served.as(token), ensemble, '/x/no')).toBe('NO_RIGHT');
  const { access } = await guardOf(token, ensemble);
  expect(access).toEqual({
    id: `token:${token}`,
    role: 'editor',
    rights: ['view', 'export'],
    below: [],
    writesNowhere: true,
  });
  const page = (
    await served.as(token).get(`/api/server/access?right=edit&on=${ensemble}`)
  ).json<AccessPage>();
  expect(page.answer?.steps.at(-1)).toEqual({ kind: 'path', isMet: false, below });
});

it('logs the warnings of the check at the start and at a reload', async () => {
  const { warnings = [] } = await checkTeam(served.file);
  const places = warnings.map((warning) => warning.slice(served.file.length).split(':')[1]);
  expect(places).toEqual(['5', '5', '10', '11']);
  await served.reload(YAML);
  const logged = served.events
    .filter(({ event, ensemble }) => event === 'config-warning' && ensemble === undefined)
    .map(({ text }) => text);
  expect(logged).toEqual([...warnings, ...warnings]);
});

it.each([
  ['/x', '/x'],
  ['/app/a/x', '/x'],
  ['/app/a', '/'],
  ['/app', '/'],
])('protects for %s below the chroot /app/a the path %s', (path, seen) => {
  expect(protectedBelow('/app/a', [path])).toContain(seen);
});

it('warns about a mistyped --protect and an alert rule for another ensemble', async () => {
  const { team } = await checkTeam(served.file);
  await served.reload(`${YAML}alerts: { rules: { when: no-leader, on: plain } }`);
  const printed: string[] = [];
  const dashboard = await startDashboard({
    dataDir: join(served.dataDir, '../up'),
    port: 0,
    connect: team.ensembles[0]!.connect,
    name: 'mine',
    protectedPrefixes: ['/x/*'],
    alertsFile: served.file,
    print: (line) => printed.push(line),
  });
  try {
    const cookie = (await send(dashboard.url)).headers['set-cookie']?.[0]?.split(';', 1)[0] ?? '';
    const guard = await send(`http://127.0.0.1:${dashboard.port}/api/guard`, { headers: { cookie } });
    expect(guard.json<GuardView>().prefixes).toContain('/x');
    expect(printed.filter((line) => line.startsWith('Warning'))).toEqual([
      'Warning: --protect: "/x/*" is not treated as a pattern; a path already includes its whole subtree: use /x. Until then, all of those paths are protected',
      'Warning: alerts.rules[0].on: this entry for no-leader has no effect here because it applies only to plain: add mine',
    ]);
  } finally {
    await dashboard.close();
  }
});
