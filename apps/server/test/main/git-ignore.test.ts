// @module-tag ci
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { Accounts } from '../../src/auth/login/accounts.ts';
import { startDashboard } from '../../src/main/start-dashboard.ts';
import { ignoreInGit } from '../../src/storage/files/git-ignore.ts';
import { create, serveFile } from './team/team-server.ts';

/** Files that Vivarium writes only when it is used. */
const LATER_FILES = [
  'added-ensembles.json',
  'added-ensembles.json.unreadable',
  'accounts.json.part',
  'api-tokens.json',
  'audit-2027-01.jsonl',
  'vivarium.log.1',
];

function repositoryWith(files: Readonly<Record<string, string>>): string {
  const root = mkdtempSync(join(tmpdir(), 'vivarium-git-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  execFileSync('git', ['init', '--quiet', root]);
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), text);
  }
  return root;
}

function untrackedIn(root: string): string[] {
  const args = ['ls-files', '--others', '--exclude-per-directory=.gitignore'];
  return execFileSync('git', args, { cwd: root, encoding: 'utf8' }).split('\n').filter(Boolean);
}

/** Runs the dashboard with its own member, and returns what `git add -A` would stage meanwhile. */
async function untrackedWhileUp(root: string, folder: string): Promise<string[]> {
  const dataDir = join(root, folder);
  const size = { voters: 1, observers: 0 };
  const dashboard = await startDashboard({ port: 0, dataDir, size, print: () => undefined });
  try {
    for (const name of LATER_FILES) writeFileSync(join(dataDir, name), '', { flag: 'a' });
    return untrackedIn(root);
  } finally {
    await dashboard.close();
    for (const name of LATER_FILES) rmSync(join(dataDir, name), { force: true });
  }
}

it('hides all of a new data directory from Git, and of one from an earlier release', async () => {
  const root = repositoryWith({ 'app.js': '' });
  expect(await untrackedWhileUp(root, '.vivarium')).toEqual(['app.js']);
  rmSync(join(root, '.vivarium/.gitignore'));
  expect(await untrackedWhileUp(root, '.vivarium')).toEqual(['app.js']);
});

it("hides all of a team server's data directory from Git", async () => {
  const yaml = `ensembles: { name: one, connect: MEMBER, watch: { adminPort: 0 } }
access: { role: admin, to: token:root, on: '*' }`;
  const served = await serveFile(yaml, ['root']);
  onTestFinished(() => served.close());
  await new Accounts(served.dataDir, Date.now).setPassword('ada', 'correct horse battery');
  expect(await create(served.as('root'), 'one', '/app')).toBe('ok');
  await served.restart();
  expect(readdirSync(served.dataDir)).toEqual(expect.arrayContaining(['accounts.json', 'roles.json']));
  execFileSync('git', ['init', '--quiet', served.dataDir]);
  expect(untrackedIn(served.dataDir)).toEqual([]);
});

it('hides every dashboard file that the reference lists', async () => {
  const page = readFileSync(new URL('../../../../docs/reference/stored-formats.md', import.meta.url), 'utf8');
  const table = page.split('## Dashboard files')[1]?.split('\n\n')[1] ?? '';
  const names = [...table.matchAll(/(?<=^\|[^|]*)`([^`|]+)`/gm)].map(([, name = '']) =>
    name.replace('YYYY-MM', '2027-01').replace('N/', '1/myid'),
  );
  expect(names).toContain('people.json');
  const root = repositoryWith(Object.fromEntries(names.map((name) => [name, ''])));
  await ignoreInGit(root);
  expect(untrackedIn(root).filter((name) => name !== '.gitignore')).toEqual([]);
});

it("hides none of the user's files if the data directory is the root of a repository", async () => {
  const root = repositoryWith({ 'app.js': '', 'src/accounts.json': '' });
  expect(await untrackedWhileUp(root, '.')).toEqual(['.gitignore', 'app.js', 'src/accounts.json']);
});

it("keeps the user's own rules, and adds Vivarium's only once", async () => {
  const root = repositoryWith({ '.gitignore': 'built.js', 'app.js': '', 'built.js': '' });
  expect(await untrackedWhileUp(root, '.')).toEqual(['.gitignore', 'app.js']);
  const rules = readFileSync(join(root, '.gitignore'), 'utf8');
  await untrackedWhileUp(root, '.');
  expect(readFileSync(join(root, '.gitignore'), 'utf8')).toBe(rules);
});
