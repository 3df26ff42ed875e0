import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { OPEN_ACL, ZooKeeper } from '@vivarium/client';
import { LEFT_OUT_FILE } from '@vivarium/contract';
import { convertUpload, ZipWriter } from '@vivarium/server';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { declared, line, TestSettings } from '../../../server/test/auth/access/team.ts';
import { startTeamPage, type TeamPage } from '../../../server/test/auth/access/team-page.ts';
import { exportTree } from '../../src/commands/export/export-tree.ts';
import { importTree } from '../../src/commands/import/import-tree.ts';

const LOCAL = [{ scheme: 'ip', id: '127.0.0.1', perms: 31 }];
const LOOPBACK = [{ scheme: 'ip', id: '127.0.0.0/8', perms: 31 }];
const READ_BY_ALL = [...LOCAL, { scheme: 'world', id: 'anyone', perms: 1 }];
const OWNER = [{ scheme: 'auth', id: '', perms: 31 }];
const scratch = mkdtempSync(join(tmpdir(), 'vivarium-left-out-'));
let page: TeamPage;
let zk: ZooKeeper;
let token: string;

beforeAll(async () => {
  page = await startTeamPage(new TestSettings([declared('here')], [line('admin', ['token:ci'], ['*'])]));
  for (const { deps } of page.server.ensembles) deps.uploads.convert = convertUpload;
  token = (await page.server.shared.login?.tokens.add('ci', 3_600_000)) ?? '';
  zk = new ZooKeeper(page.member);
  await zk.addAuth('digest', 'owner:secret');
});
afterAll(async () => {
  await zk.close();
  await page.close();
  rmSync(scratch, { recursive: true });
});

function terminal() {
  const via = { url: new URL(page.base), ensemble: 'here', token };
  return { via, print() {}, notify() {}, showProgress() {}, signal: new AbortController().signal };
}

async function plant(root: string, acls: Record<string, typeof LOCAL | null>) {
  for (const [path, acl] of Object.entries(acls))
    await zk.create(root + path, `value${path}`, { acl: acl ?? OPEN_ACL });
}

/** Returns the values of a subtree by their relative paths. */
async function valuesAt(root: string, path = ''): Promise<Record<string, string>> {
  await zk.sync('/');
  const values = { [path]: Buffer.from((await zk.getData(root + path)).data ?? []).toString() };
  for (const name of (await zk.getChildren(root + path)).children)
    Object.assign(values, await valuesAt(root, `${path}/${name}`));
  return values;
}

async function exported(path: string, ending: string, more = {}) {
  const to = join(mkdtempSync(join(scratch, 'to-')), `export${ending}`);
  return exportTree({ ...terminal(), path, to, ...more });
}

function imported(source: string, target: string, prunes = false) {
  const flags = { showsValues: false, flags: [], unlockReason: undefined };
  const confirm = async () => true;
  return importTree({
    ...terminal(),
    ...flags,
    source,
    target,
    reading: {},
    mode: 'write',
    prunes,
    guard: {},
    confirm,
  });
}

describe.each([
  ['a directory', '', 'dir'],
  ['a ZIP archive', '.zip', 'zip'],
])('an export to %s', (_, ending, name) => {
  it('omits each value that an import could open, unless it is asked to drop ACLs', async () => {
    const root = `/open-${name}`;
    await plant(root, {
      '': null,
      '/a': null,
      '/read': READ_BY_ALL,
      '/key': LOCAL,
      '/db': LOCAL,
      '/db/host': null,
    });
    const safe = await exported(root, ending);
    expect([safe.outcome, safe.omitted.map(({ path }) => path).sort()]).toEqual([
      'incomplete',
      [`${root}/db`, `${root}/key`],
    ]);
    await expect(imported(safe.to, root, true)).rejects.toThrow(/only part/);
    await imported(safe.to, `${root}-copy`);
    const { '/key': _key, ...others } = await valuesAt(root);
    expect(await valuesAt(`${root}-copy`)).toEqual({ ...others, '/db': '' });

    const asked = await exported(root, ending, { dropsAcls: true });
    expect(asked).toMatchObject({ outcome: 'done', omitted: [] });
    await imported(asked.to, `${root}-asked`);
    expect(await valuesAt(`${root}-asked`)).toEqual(await valuesAt(root));
  });

  it("holds the values with a restricted root's ACL, and is incomplete unless it is asked to drop that", async () => {
    const root = `/shut-${name}`;
    await plant(root, { '': LOCAL, '/same': LOCAL });
    const whole = await exported(root, ending);
    expect(whole).toMatchObject({ outcome: 'incomplete', omitted: [], znodes: 2 });
    expect(whole.notes.join()).toContain('--drop-acls');
    expect((await imported(whole.to, root, true)).outcome).toBe('done');
    expect((await exported(root, ending, { dropsAcls: true })).outcome).toBe('done');
    await plant(root, { '/other': LOOPBACK, '/public': READ_BY_ALL, '/public/key': LOCAL });
    expect((await exported(root, ending)).omitted).toEqual([
      { path: `${root}/other`, reason: 'restricted by its own ACL' },
      { path: `${root}/public/key`, reason: 'restricted by its own ACL' },
    ]);
  });

  it('is complete if everyone may read every value', async () => {
    await plant(`/read-${name}`, { '': READ_BY_ALL, '/a': READ_BY_ALL });
    expect((await exported(`/read-${name}`, ending)).outcome).toBe('done');
  });
});

it.each(['', '.zip', '.jsonl'])(
  'neither writes nor prunes what an export%s excludes, at any target',
  async (ending) => {
    const [root, other] = [`/skip${ending}`, `/skip${ending}-other`];
    const tree = { '': null, '/a': null, '/a/secrets': LOCAL, '/a/secrets/k': LOCAL, '/b': null };
    await plant(root, tree);
    const report = await exported(root, ending, { exclude: ['secrets', 'secrest'] });
    expect(report).toMatchObject({
      outcome: 'done',
      omitted: [],
      excluded: [`${root}/a/secrets`],
      notes: ['--exclude secrest did not exclude any znode.'],
    });
    await plant(other, { ...tree, '/b/secrets': null, '/old': null, '/old/secrets': null, '/extra': null });
    const { '/extra': _extra, ...kept } = await valuesAt(other);
    if (ending === '') {
      mkdirSync(join(report.to, 'a/secrets'));
      writeFileSync(join(report.to, 'a/secrets/k'), 'overwritten');
    }
    const { outcome, rows } = await imported(report.to, other, true);
    expect(outcome).toBe('done');
    for (const { op, reason } of rows) if (op === 'skip') expect(reason).toContain('excluded');
    if (ending === '') {
      await expect(imported(join(report.to, 'a/secrets'), `${other}/a/secrets`, true)).rejects.toThrow(
        'is excluded',
      );
      await plant(other, { '/a/new': null, '/a/new/secrets': null });
      writeFileSync(join(report.to, 'a/k'), '');
      await imported(join(report.to, 'a'), `${other}/a`, true);
      Object.assign(kept, { '/a/k': '', '/a/new': 'value/a/new', '/a/new/secrets': 'value/a/new/secrets' });
    }
    expect(await valuesAt(other)).toEqual(kept);
  },
);

it('never prunes or clears what a directory omits, also without its partial marker or through a subdirectory', async () => {
  await plant('/git', {
    '': null,
    '/app': null,
    '/app/key': LOCAL,
    '/app/db': LOCAL,
    '/app/db/host': null,
    '/app/db/gone': null,
    '/app/private': OWNER,
    '/app/private/k': null,
    '/app/tmp': null,
    '/app/.git': null,
  });
  const { to } = await exported('/git', '', { exclude: ['app/tmp'] });
  expect(JSON.parse(readFileSync(join(to, 'app', LEFT_OUT_FILE), 'utf8'))).toEqual({
    version: 1,
    excluded: ['tmp'],
    omitted: ['db/zknode.data', 'key', 'private', '.git'],
  });
  rmSync(join(to, '.vivarium-partial'));
  rmSync(join(to, 'app/db/gone'));
  // This znode was unreadable during the export, and is now readable.
  await zk.setACL('/git/app/private', OPEN_ACL);
  const { '/app/db/gone': _gone, ...kept } = await valuesAt('/git');
  for (const below of ['', '/app']) {
    const { outcome, notes } = await imported(to + below, `/git${below}`, true);
    expect([outcome, notes.join().includes(LEFT_OUT_FILE)]).toEqual(['done', false]);
    expect(await valuesAt('/git')).toEqual(kept);
  }
});

it('keeps what was omitted below a directory that is removed from the source', async () => {
  await plant('/removed', {
    '': null,
    '/a': null,
    '/db': null,
    '/db/host': null,
    '/db/key': LOCAL,
    '/tls': LOCAL,
    '/tls/ca': null,
  });
  const { to } = await exported('/removed', '');
  for (const name of ['.vivarium-partial', 'db', 'tls']) rmSync(join(to, name), { recursive: true });
  expect((await imported(to, '/removed', true)).outcome).toBe('done');
  const values = await valuesAt('/removed');
  expect([values['/db/key'], values['/tls'], values['/db/host']]).toEqual([
    'value/db/key',
    'value/tls',
    undefined,
  ]);
});

it('keeps a directory that holds only its record, also in an archive without entries for directories', async () => {
  await plant('/only', { '': null, '/a': null, '/db': LOCAL, '/db/key': LOCAL });
  const { to } = await exported('/only', '');
  rmSync(join(to, '.vivarium-partial'));
  await zk.delete('/only/db/key');
  const zip = new ZipWriter();
  const entries = [
    zip.entry('a', new Date(), Buffer.from('zipped')),
    zip.entry(`db/${LEFT_OUT_FILE}`, new Date(), readFileSync(join(to, 'db', LEFT_OUT_FILE))),
  ];
  writeFileSync(`${to}.zip`, Buffer.concat([...entries, zip.end()]));
  for (const [source, a] of [
    [`${to}.zip`, 'zipped'],
    [to, 'value/a'],
  ] as const) {
    expect((await imported(source, '/only', true)).outcome).toBe('done');
    expect(await valuesAt('/only')).toMatchObject({ '/a': a, '/db': 'value/db' });
  }
});

it.each([
  ['a conflict marker', '<<<<<<< HEAD\n{"version":1}\n'],
  ['a later version', '{"version":2}'],
  ['a mistyped list', '{"version":1,"exlcuded":["a"]}'],
])('rejects a directory whose record has %s', async (_, text) => {
  const dir = mkdtempSync(join(scratch, 'record-'));
  writeFileSync(join(dir, 'a'), '1');
  writeFileSync(join(dir, LEFT_OUT_FILE), text);
  await expect(imported(dir, '/never')).rejects.toThrow(LEFT_OUT_FILE);
});

it('writes no record if nothing is left out', async () => {
  await plant('/plain', { '': null, '/a': null });
  expect(existsSync(join((await exported('/plain', '')).to, LEFT_OUT_FILE))).toBe(false);
});
