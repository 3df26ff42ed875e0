import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { devNull, tmpdir } from 'node:os';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import { convertUpload } from '@vivarium/server';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { declared, line, TestSettings } from '../../../server/test/auth/access/team.ts';
import { startTeamPage, type TeamPage } from '../../../server/test/auth/access/team-page.ts';
import { exportTree } from '../../src/commands/export/export-tree.ts';
import type { ImportOptions } from '../../src/commands/import/import-tree.ts';
import { type Files, plantTree, runImport, terminalFor, valuesBelow, writeFiles } from './terminal.ts';

const CHECK = { mode: 'check', prunes: true } as const;
const POINTER = `version https://git-lfs.github.com/spec/v1\noid sha256:${'4d'.repeat(32)}\nsize 12345\n`;
const scratch = mkdtempSync(join(tmpdir(), 'vivarium-git-'));
let page: TeamPage;
let zk: ZooKeeper;
let via: ImportOptions['via'];

beforeAll(async () => {
  page = await startTeamPage(new TestSettings([declared('here')], [line('editor', ['token:ci'], ['*'])]));
  zk = new ZooKeeper(page.member);
  for (const { deps } of page.server.ensembles) deps.uploads.convert = convertUpload;
  const token = (await page.server.shared.login?.tokens.add('ci', 3_600_000)) ?? '';
  via = { url: new URL(page.base), ensemble: 'here', token };
});
afterAll(async () => {
  await zk.close();
  await page.close();
  rmSync(scratch, { recursive: true });
});

const dirOf = (files: Files): string => writeFiles(mkdtempSync(join(scratch, 'dir-')), files);
const fileOf = (name: string, content: string): string => join(dirOf({ [name]: content }), name);
const deploy = (sources: readonly string[], target: string, more?: Partial<ImportOptions>) =>
  runImport(via, sources, target, more);

async function exported(path: string, to: string, exclude: readonly string[] = []) {
  const terminal = terminalFor(via);
  return { ...(await exportTree({ ...terminal, path, to, exclude })), output: terminal.lines.join('\n') };
}

function git(dir: string, ...args: readonly string[]): void {
  const identity = ['-c', 'user.name=Test', '-c', 'user.email=test@example.com'];
  const env = { PATH: process.env.PATH, GIT_CONFIG_GLOBAL: devNull, GIT_CONFIG_NOSYSTEM: '1' };
  execFileSync('git', ['-C', dir, ...identity, ...args], { env, stdio: 'pipe' });
}

function repositoryOf(files: Files): string {
  const dir = dirOf(files);
  git(dir, 'init');
  return dir;
}

/** Commits everything and returns a clone, both with the conversion of line breaks that Git for Windows sets. */
function commitAndClone(repository: string): string {
  git(repository, '-c', 'core.autocrlf=true', 'add', '.');
  git(repository, 'commit', '-m', 'Add the configuration');
  const clone = dirOf({});
  git(clone, 'clone', '-c', 'core.autocrlf=true', repository, '.');
  return clone;
}

describe('a directory in Git', () => {
  it('has no differences and no notes after a commit and a checkout with autocrlf', async () => {
    const values = {
      unix: 'a=1\nb=2\n',
      dos: 'a=1\r\nb=2\r\n',
      line: 'x\n',
      port: '1',
      db: 'own\n',
      'db/e': '',
    };
    await plantTree(zk, '/git', { ...values, jobs: '', 'jobs/gone': '1' });
    const repository = repositoryOf({ '.gitattributes': '* text=auto\n', readme: 'a\nb\n' });
    expect((await exported('/git', join(repository, 'config'), ['jobs/gone'])).outcome).toBe('done');
    expect(readFileSync(join(repository, 'config', '.gitattributes'), 'utf8')).toBe('* -text\n');
    expect(existsSync(join(repository, 'config', '.gitignore'))).toBe(false);
    const clone = commitAndClone(repository);
    expect(readFileSync(join(clone, 'readme'), 'utf8')).toBe('a\r\nb\r\n');
    const report = await deploy([join(clone, 'config')], '/git', { ...CHECK, keepsLineBreaks: true });
    expect(report).toMatchObject({ outcome: 'done', notes: [] });
  });

  it('names the exported files that Git would ignore, and is then incomplete', async () => {
    await plantTree(zk, '/ignored', { logs: '', 'logs/level': 'info', 'logs/级别': '1', port: '1' });
    const repository = repositoryOf({ '.gitignore': 'logs/\n/all/\n' });
    const to = join(repository, 'config');
    const report = await exported('/ignored', to);
    expect(report).toMatchObject({
      outcome: 'incomplete',
      ignored: [join(to, 'logs', 'level'), join(to, 'logs', '级别')],
    });
    expect(report.output).toContain(`  ignored  ${join(to, 'logs', 'level')}`);
    const inside = join(repository, 'all', 'config');
    expect((await exported('/ignored', inside)).ignored).toContain(join(inside, 'port'));
    const outside = join(dirOf({ '.gitignore': 'logs/\n' }), 'config');
    expect(await exported('/ignored', outside)).toMatchObject({ outcome: 'done', notes: [] });
  });

  it('does not let Git take the exported znodes for a repository', async () => {
    const repository = repositoryOf({ '.gitignore': 'logs/\n' });
    const mark = join(repository, 'mark');
    const config = `[core]\nrepositoryformatversion = 0\nworktree = .\nfsmonitor = "touch ${mark}"\n`;
    await plantTree(zk, '/bare', {
      HEAD: 'ref: refs/heads/main\n',
      objects: '',
      'objects/a': '',
      refs: '',
      'refs/a': '',
      config,
      logs: '',
      'logs/a': '1',
    });
    const to = join(repository, 'out');
    expect([(await exported('/bare', to)).ignored, existsSync(mark)]).toEqual([
      [join(to, 'logs', 'a')],
      false,
    ]);
  });

  it('writes no znode as a file that Git would obey', async () => {
    await plantTree(zk, '/rules', { '.gitattributes': '* text', a: '', 'a/.gitignore': '*', 'a/b': '1' });
    const to = join(dirOf({}), 'config');
    const { omitted } = await exported('/rules', to);
    expect(omitted.map(({ path }) => path).sort()).toEqual(['/rules/.gitattributes', '/rules/a/.gitignore']);
    expect(readFileSync(join(to, '.gitattributes'), 'utf8')).toBe('* -text\n');
  });

  it.each([POINTER, POINTER.replaceAll('\n', '\r\n')])('rejects an LFS pointer: %j', async (pointer) => {
    await expect(deploy([dirOf({ a: '1', 'lang/words.txt': pointer })], '/lfs')).rejects.toThrow(
      /“lang\/words.txt” is a Git LFS pointer/,
    );
    await expect(deploy([fileOf('app.properties', pointer)], '/lfs')).rejects.toThrow(
      /The file is a Git LFS/,
    );
    expect(await zk.exists('/lfs')).toBeNull();
  });

  it('prunes below a submodule only once that is initialized', async () => {
    const shared = repositoryOf({ rate: '1' });
    commitAndClone(shared);
    const repository = repositoryOf({ 'config/port': '1' });
    const local = ['-c', 'protocol.file.allow=always', 'submodule'];
    git(repository, ...local, 'add', shared, 'config/lib/共享 #1');
    const clone = commitAndClone(repository);
    const kept = {
      port: '1',
      lib: '',
      'lib/共享 #1': 'own',
      'lib/共享 #1/rate': '1',
      'lib/共享 #1/old': '1',
    };
    await plantTree(zk, '/modules', { config: '' });
    for (const [name, value] of Object.entries({ ...kept, gone: '1' }))
      await zk.create(`/modules/config/${name}`, value);
    const report = await deploy([join(clone, 'config')], '/modules/config', { prunes: true });
    expect([report.outcome, await valuesBelow(zk, '/modules/config')]).toEqual(['done', kept]);
    expect(report.output).toContain('in an uninitialized Git submodule');
    expect((await deploy([clone], '/modules', CHECK)).outcome).toBe('done');
    await expect(deploy([join(clone, 'config/lib/共享 #1')], '/x')).rejects.toThrow(/git submodule update/);
    git(clone, ...local, 'update', '--init');
    await deploy([join(clone, 'config')], '/modules/config', { prunes: true });
    expect(await valuesBelow(zk, '/modules/config/lib')).toEqual({ '共享 #1': '', '共享 #1/rate': '1' });
  });
});

describe('a sparse checkout', () => {
  const FILES = { 'base/db/host': 'base', 'prod/db/host': 'prod', 'prod/sub/a': '1', 'prod/sub/old': '1' };
  const cloned = (): string => commitAndClone(repositoryOf(FILES));

  it.each(['--sparse-index', '--no-cone', 'worktree'])(
    'is rejected where it lacks files: %s',
    async (kind) => {
      let top = cloned();
      if (kind === 'worktree') {
        git(top, 'worktree', 'add', `${top}-linked`);
        top = `${top}-linked`;
      }
      git(top, 'sparse-checkout', 'set', kind === 'worktree' ? '--cone' : kind, 'base', 'prod/sub');
      const [base, prod, target] = [join(top, 'base'), join(top, 'prod'), `/sparse${kind}`];
      const live = { db: '', 'db/host': 'prod' };
      await plantTree(zk, target, live);
      const cause = `${join(prod, 'db', 'host')} is not checked out`;
      await expect(deploy([prod], target, { prunes: true })).rejects.toThrow(cause);
      await expect(deploy([base, prod], target)).rejects.toThrow(cause);
      expect(await valuesBelow(zk, target)).toEqual(live);
      rmSync(join(prod, 'sub', 'old'));
      await deploy([join(prod, 'sub')], target, { prunes: true });
      expect(await valuesBelow(zk, target)).toEqual({ a: '1' });
    },
  );

  it('is rejected inside the imported directory', async () => {
    const outer = dirOf({ port: '1' });
    git(outer, 'clone', '--sparse', cloned(), 'inner');
    await expect(deploy([outer], '/nested')).rejects.toThrow('is not checked out');
  });

  it('is the only kind of checkout whose import needs Git', async () => {
    const [whole, sparse] = [cloned(), cloned()];
    git(sparse, 'sparse-checkout', 'set', 'base');
    vi.stubEnv('PATH', dirOf({}));
    onTestFinished(() => void vi.unstubAllEnvs());
    expect((await deploy([join(whole, 'base')], '/whole')).outcome).toBe('done');
    await expect(deploy([join(sparse, 'base')], '/whole')).rejects.toThrow('Git could not list');
  });
});

it('rejects a symbolic link that Git has checked out as a file', async () => {
  const repository = repositoryOf({ 'shared/host': 'db1', 'config/port': '1' });
  symlinkSync('../shared', join(repository, 'config', 'db'));
  const top = commitAndClone(repository);
  rmSync(join(top, 'config', 'db'));
  git(top, '-c', 'core.symlinks=false', 'checkout', '.');
  await expect(deploy([join(top, 'config')], '/linked')).rejects.toThrow('db is a symbolic link');
});

describe('a merge conflict', () => {
  it('without markers is rejected', async () => {
    const top = commitAndClone(repositoryOf({ 'config/port': '1', 'other/port': '1' }));
    writeFiles(top, { 'config/port': '2' });
    git(top, 'stash');
    git(top, 'rm', 'config/port');
    git(top, 'commit', '--message', 'Remove the port');
    expect(() => git(top, 'stash', 'pop')).toThrow();
    await expect(deploy([join(top, 'config')], '/merged')).rejects.toThrow(
      'port has an unresolved merge conflict',
    );
    expect((await deploy([join(top, 'other')], '/merged')).outcome).toBe('done');
  });

  const conflict = (ours: string, theirs: string): string =>
    `<<<<<<< HEAD\r\n${ours}\r\n=======\r\n${theirs}\r\n>>>>>>> 1a2b3c4 (Move the database)\r\n`;

  it.each([
    ['a.properties', 'a=1\n', 1, 'host=a'],
    ['a.yaml', 'a: 1\n', 1, 'host: a'],
    ['a.env', 'A=1\n', 1, 'HOST=a'],
    ['a.tsv', 'a\t1\n', 1, 'host\ta'],
    ['a.txt', '/conflict/a=1\n', 1, '/conflict/host=a'],
    // The marker lies across the first two pieces in which the file is read.
    ['long.properties', '#23456789\n', 26_214, 'host=a'],
  ])('in %s is named, and nothing is written', async (name, before, lines, entry) => {
    const file = fileOf(name, before.repeat(lines) + conflict(entry, `${entry}2`));
    await expect(deploy([file], '/conflict')).rejects.toThrow(`Line ${lines + 1} is a Git conflict marker`);
    expect(await zk.exists('/conflict')).toBeNull();
  });

  it.each(['host', 'empty', 'new', 'a.json'])('in the value %s needs --allow-broken', async (name) => {
    const [target, live] = [`/conflict-${name}`, { host: 'db', empty: '', 'a.json': '{}' }];
    await plantTree(zk, target, live);
    const dir = dirOf({ [name]: conflict('a', 'b'), banner: '>>>>>>> Welcome <<<<<<<\n=======\n' });
    const output = await deploy([dir], target).then((report) => report.output, String);
    expect(output).toMatch(/1 value would get a conflict marker.*--allow-broken/);
    expect(await valuesBelow(zk, target)).toEqual(live);
    expect((await deploy([dir], target, { flags: ['allow-broken'] })).outcome).toBe('done');
  });
});
