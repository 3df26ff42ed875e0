import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { loadEnsemble } from '../src/index.ts';

const folder = mkdtempSync(join(tmpdir(), 'load-applications-'));
const file = join(folder, 'vivarium.yaml');
afterAll(() => rmSync(folder, { recursive: true }));

function load(...entries: string[]) {
  writeFileSync(
    file,
    `name: prod\nconnect: zk:2181\napplications:\n${entries.map((each) => `  - { ${each} }\n`).join('')}`,
  );
  return loadEnsemble(file, null, () => ({ chroot: '' }));
}

it('reads a declared application, which needs one member by default', async () => {
  const { applications } = await load('name: a, root: /a, election: /a, members: { path: /a/m }');
  expect(applications).toEqual([
    {
      name: 'a',
      root: '/a',
      leader: null,
      election: '/a',
      members: { path: '/a/m', atLeast: 1 },
      queues: [],
    },
  ]);
});

it.each([
  [
    'root: /b, leader: /b/l, election: /b/e',
    'election: an application has only one leader: remove either election or leader',
  ],
  ['root: /b, leader: /bb/l', 'leader: /bb/l is outside the root /b'],
  ['root: /b, queues: [{ path: /c, limit: 1 }]', 'queues[0].path: /c is outside the root /b'],
  ['root: /b, queues: [{ path: /b, limit: 1 }, { path: /b, limit: 2 }]', 'queues[1].path: /b is used twice'],
  ['root: /b, members: /b/workers', 'members: must be a mapping'],
  ['root: b', 'root: b is not a valid path: use /b'],
  ['root: /b/', 'root: /b/ is not a valid path'],
  ['root: /', "root: specify the application's znode"],
  ['root: /a', 'root: /a is used twice'],
])('names the line of the mistake in an application with %s', async (keys, message) => {
  const error = await load('name: a, root: /a', `name: b, ${keys}`).then(() => 'accepted', String);
  expect(error).toContain(`${file}:5:`);
  expect(error).toContain(`applications[1].${message}`);
});
