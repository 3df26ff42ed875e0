// @module-tag ci
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { create, type ServedFile, serveFile } from '../../server/test/main/team/team-server.ts';
import { examplesOf } from './manual/blocks.ts';
import { isOutputShown } from './manual/output.ts';

const LAUNCHER = join(import.meta.dirname, '../bin/vivarium.js');
const YAML = `ensembles:
  - { name: prod, connect: MEMBER, watch: { adminPort: 0 } }
access:
  - { role: admin, to: token:ops, on: '*' }
  - { role: viewer, to: token:guest, on: '*' }
`;
let served: ServedFile;

beforeAll(async () => {
  served = await serveFile(YAML, ['ops', 'guest']);
  await create(served.as('ops'), 'prod', '/connected');
});
afterAll(() => served?.close());

/** Returns the exit code, followed by the output. */
function maintenance(args: readonly string[], who = 'ops', ensemble = 'prod'): Promise<string> {
  const env = { ...process.env, VIVARIUM_TOKEN: served.tokenOf(who) };
  const all = [LAUNCHER, 'maintenance', ...args, '--url', served.url, '--ensemble', ensemble];
  return new Promise((resolve) =>
    execFile(process.execPath, all, { env }, (error, stdout, stderr) =>
      resolve(`${error?.code ?? 0} ${stdout}${stderr}`.trim()),
    ),
  );
}

it('starts, lists and ends the windows of a member and of the ensemble', async () => {
  expect(await maintenance(['start', '127.0.0.1', '--reason', 'new\u001b[2Jdisk', '--for', '30m'])).toMatch(
    /^0 Started maintenance window \w+ for 127\.0\.0\.1:\d+ until 20\S+Z\.$/,
  );
  const whole = JSON.parse((await maintenance(['start', '--reason', 'upgrade', '--json'])).slice(2));
  expect(whole).toMatchObject({ member: null, untilMs: whole.atMs + 3_600_000 });
  const listed = await maintenance([], 'guest');
  expect(listed).toMatch(/all members .* token:ops +upgrade\n.*127\.0\.0\.1:\d+ .*disk$/);
  expect(listed).not.toContain('\u001b');
  expect(await maintenance(['end', whole.id])).toBe(
    `0 Ended maintenance window ${whole.id} for all members.`,
  );
  expect(await maintenance(['end'])).toMatch(
    /^1 .*No maintenance window is active for all members\. Specify one of/,
  );
  expect(await maintenance(['end', '127.0.0.1'])).toMatch(/^0 Ended/);
  expect(await maintenance(['--json'])).toBe('0 {"active":[]}');
});

it.each<[string[], RegExp, ...string[]]>([
  [['start', 'zk9', '--reason', 'x'], /^1 .*zk9 is not a member: use one of 127/],
  [['start', '', '--reason', 'x'], /^2 .*usage/],
  [['start', '--reason', 'x', '--for', '8d'], /^2 .*--for 8d: must be a duration from 1m to 7d/],
  [['start', '--reason', 'x'], /^1 .*requires the operator role/, 'guest'],
  [['start', '--reason', 'x'], /^1 .*no ensemble "prd"/, 'ops', 'prd'],
])('rejects %j with %s', async (args, message, ...caller) => {
  expect(await maintenance(args, ...caller)).toMatch(message);
  expect((await served.as('ops').get('/api/c/prod/maintenance')).json()).toMatchObject({ active: [] });
});

it.each(['guide', 'zh'])('prints the output that docs/%s/maintenance.md shows', async (folder) => {
  const [example] = examplesOf(`docs/${folder}/maintenance.md`, 'console');
  let printed = '';
  for (const [, written = ''] of example?.commands.matchAll(/^vivarium maintenance(.*) --url/gm) ?? []) {
    const words = written.replace('zk2', '127.0.0.1').match(/'[^']*'|\S+/g) ?? [];
    const result = await maintenance(words.map((word) => word.replaceAll("'", '')));
    printed += `${result.replace(/^0 /, '').replace(/127\.0\.0\.1:\d+/g, 'zk2:2181')}\n`;
  }
  expect(isOutputShown(printed, example?.output ?? 'no output'), printed).toBe(true);
});
