import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import { convertUpload } from '@vivarium/server';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { declared, line, TestSettings } from '../../../server/test/auth/access/team.ts';
import { startTeamPage, type TeamPage } from '../../../server/test/auth/access/team-page.ts';
import { exportTree } from '../../src/commands/export/export-tree.ts';
import { type ImportOptions, importTree } from '../../src/commands/import/import-tree.ts';

const settings = new TestSettings(
  [declared('here', { mask: ['/app/*/secrets'], maskSecrets: false }), declared('prod', { tag: 'PROD' })],
  [
    line('admin', ['token:admin'], ['*']),
    line('editor', ['token:editor'], ['*']),
    line('editor', ['token:shop'], ['*'], ['/app/shop']),
  ],
);
const SECRETS = {
  '/app/pay/secrets': 'hunter1',
  '/app/pay/secrets/db': 'hunter2',
  '/app/config/users/alice': 'SCRAM hunter3',
};
const scratch = mkdtempSync(join(tmpdir(), 'vivarium-commands-'));
const tokens = new Map<string, string>();
let page: TeamPage;
let zk: ZooKeeper;

beforeAll(async () => {
  page = await startTeamPage(settings);
  zk = new ZooKeeper(page.member);
  for (const { deps } of page.server.ensembles) deps.uploads.convert = convertUpload;
  for (const name of ['admin', 'editor', 'shop'])
    tokens.set(name, (await page.server.shared.login?.tokens.add(name, 3_600_000)) ?? '');
  for (const path of ['', '/pay', '/pay/pool', '/config', '/config/users'])
    await zk.create(`/app${path}`, '1');
  for (const [path, data] of Object.entries(SECRETS)) await zk.create(path, data);
});
afterAll(async () => {
  await zk.close();
  await page.close();
  rmSync(scratch, { recursive: true });
});

function terminal(who: string, ensemble = 'here') {
  const lines: string[] = [];
  const print = (text: string): void => void lines.push(text);
  const via = { url: new URL(page.base), ensemble, token: tokens.get(who) ?? '' };
  return { lines, via, print, notify: print, showProgress() {}, signal: new AbortController().signal };
}

/** Returns the outcome, followed by the output. */
async function imported(by: ReturnType<typeof terminal>, source: string, more: Partial<ImportOptions>) {
  const outcome = await importTree({
    ...by,
    source,
    target: '/app',
    reading: {},
    mode: 'write',
    prunes: false,
    showsValues: false,
    flags: [],
    unlockReason: undefined,
    guard: {},
    confirm: async () => true,
    ...more,
  }).then(
    (report) => report.outcome,
    (error: Error) => `rejected ${error.message}`,
  );
  return [outcome, ...by.lines].join('\n');
}

function files(name: string, contents: Record<string, string>): string {
  for (const [file, text] of Object.entries(contents)) {
    mkdirSync(dirname(join(scratch, name, file)), { recursive: true });
    writeFileSync(join(scratch, name, file), text);
  }
  return join(scratch, name);
}

it('exports no secret to a directory, and an import of it leaves them as they are', async () => {
  const to = join(scratch, 'git');
  const report = await exportTree({ ...terminal('admin'), path: '/app', to });
  const contents = readdirSync(to, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'utf8'));
  expect(contents.join()).not.toContain('hunter');
  expect(report).toMatchObject({ outcome: 'incomplete', notes: [expect.stringContaining('.zip or .jsonl')] });
  expect(report.omitted.map(({ path }) => path).sort()).toEqual(Object.keys(SECRETS).sort());

  expect(await imported(terminal('admin'), to, { prunes: true })).toMatch(/^rejected/);
  rmSync(join(to, '.vivarium-partial'));
  for (const prunes of [false, true]) {
    expect(await imported(terminal('admin'), to, { prunes })).toMatch(/^done[\s\S]* 0 to change/);
    for (const [path, data] of Object.entries(SECRETS))
      expect(Buffer.from((await zk.getData(path)).data ?? []).toString()).toBe(data);
  }
});

it.each(['zip', 'jsonl'])(
  'keeps secrets in a .%s file, and rejects unmasking them in a dry run',
  async (type) => {
    const to = join(scratch, `app.${type}`);
    expect(await exportTree({ ...terminal('admin'), path: '/app', to })).toMatchObject({
      omitted: [],
      notes: [expect.stringMatching(`known secrets .* clear text: ${Object.keys(SECRETS).length}.$`)],
    });
    for (const mode of ['preview', 'write'] as const)
      expect(await imported(terminal('editor'), to, { target: '/copy', mode })).toMatch(
        /^rejected[\s\S]*vivarium\.yaml.*--connect-config/,
      );
  },
);

it('names the flag for a file that is not UTF-8', async () => {
  const source = join(scratch, 'latin.properties');
  writeFileSync(source, 'name=café\n', 'latin1');
  const output = await imported(terminal('admin'), source, { mode: 'preview' }).catch(String);
  expect(output).toContain(
    'Line 1 is not UTF-8. Save the file as UTF-8, or add --encoding gbk or --encoding latin1.',
  );
});

it.each(['preview', 'write'] as const)('names the path limit of a role in mode %s', async (mode) => {
  const output = await imported(terminal('shop'), files('shop', { 'shop/rps': '1' }), { mode });
  expect(output).toMatch(/^rejected[\s\S]*only below \/app\/shop/);
  expect(output).not.toContain('editor role');
});

it('requires the confirmations of a write in a dry run, but no unlock', async () => {
  const source = files('plain', { rps: '1' });
  const dryRun = (target: string, guard = {}) =>
    imported(terminal('editor', 'prod'), source, { target, mode: 'preview', guard });
  expect(await dryRun('/new')).toMatch(/^done/);
  expect(await dryRun('/zookeeper/new')).toMatch(/^rejected[\s\S]*--confirm \/zookeeper/);
  expect(await dryRun('/zookeeper/new', { confirm: '/zookeeper' })).toMatch(/^done/);
  expect([await zk.exists('/new'), await zk.exists('/zookeeper/new')]).toEqual([null, null]);
});

it('says that a protected znode will be skipped only if its path is not confirmed', async () => {
  const guard = page.server.ensembles.find(({ deps }) => deps.name === 'here')?.deps.writes.safeMode;
  await guard?.protect(['/guarded/inner']);
  const source = files('guarded', { 'inner/k': '1', other: '1' });
  const dryRun = (more = {}) =>
    imported(terminal('admin'), source, { target: '/guarded', mode: 'preview', guard: more });
  expect(await dryRun()).toMatch(/^incomplete[\s\S]*will be skipped[\s\S]*add --confirm \/guarded\/inner/);
  const confirmed = await dryRun({ confirm: '/guarded/inner' });
  expect([confirmed.startsWith('done'), confirmed.includes('skipped')]).toEqual([true, false]);
});

it('reports a dry run as incomplete if an ACL forbids a write', async () => {
  await zk.create('/sealed', '', { acl: [{ scheme: 'world', id: 'anyone', perms: 1 }] });
  const source = files('sealed', { rps: '1' });
  expect(await imported(terminal('editor'), source, { target: '/sealed', mode: 'preview' })).toMatch(
    /^incomplete/,
  );
});

it("names a skipped file by the user's path", async () => {
  const source = files('checkout', { '.git/HEAD': 'x', rps: '1' });
  expect(await imported(terminal('editor'), source, { mode: 'check' })).toContain(
    `skipped: ${join(source, '.git')}.`,
  );
});
