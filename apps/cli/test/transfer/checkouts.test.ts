import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import { JOBS_KEPT, type JobResult, LEFT_OUT_FILE, UPLOAD_TYPE, type UploadResult } from '@vivarium/contract';
import { convertUpload, ZipWriter } from '@vivarium/server';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { declared, line, TestSettings } from '../../../server/test/auth/access/team.ts';
import { startTeamPage, type TeamPage } from '../../../server/test/auth/access/team-page.ts';
import { send } from '../../../server/test/send.ts';
import { exportTree } from '../../src/commands/export/export-tree.ts';
import type { ImportOptions } from '../../src/commands/import/import-tree.ts';
import { type Files, plantTree, runImport, terminalFor, valuesBelow, writeFiles } from './terminal.ts';

const settings = new TestSettings(
  [declared('here', { mask: ['/*/secret'] })],
  [line('editor', ['token:editor'], ['*']), line('viewer', ['token:viewer'], ['*'])],
);
const CHECK = { mode: 'check', prunes: true } as const;
const scratch = mkdtempSync(join(tmpdir(), 'vivarium-checkouts-'));
const tokens = { editor: '', viewer: '' };
let page: TeamPage;
let zk: ZooKeeper;

beforeAll(async () => {
  page = await startTeamPage(settings);
  zk = new ZooKeeper(page.member);
  for (const { deps } of page.server.ensembles) deps.uploads.convert = convertUpload;
  for (const name of ['editor', 'viewer'] as const)
    tokens[name] = (await page.server.shared.login?.tokens.add(name, 3_600_000)) ?? '';
  await plantTree(zk, '/solr', {
    live_nodes: '',
    collections: '',
    overseer_elect: '',
    configs: '',
    'configs/books': '{"trusted":false}',
    'configs/books/solrconfig.xml': '<config/>',
    'configs/books/old.txt': 'a',
  });
});
afterAll(async () => {
  await zk.close();
  await page.close();
  rmSync(scratch, { recursive: true });
});

type Role = keyof typeof tokens;
const via = (who: Role) => ({ url: new URL(page.base), ensemble: 'here', token: tokens[who] });
const dirOf = (files: Files): string => writeFiles(mkdtempSync(join(scratch, 'dir-')), files);
const fileOf = (name: string, content: string | Uint8Array): string => join(dirOf({ [name]: content }), name);
const deploy = (sources: readonly string[], target: string, more?: Partial<ImportOptions>) =>
  runImport(via('editor'), sources, target, more);

describe('the final line break of a file', () => {
  const BINARY = Buffer.from([0xff, 0x00]);
  /** The old value, the file, and the value that is stored. */
  const CASES: Readonly<Record<string, readonly [string | Buffer | null, string | Buffer, string]>> = {
    port: ['5432', '6543\n', '6543'],
    host: ['db1', '主机\r\n', '主机'],
    same: ['db1', 'db1\n', 'db1'],
    hadBreak: ['a\n', 'b\n', 'b\n'],
    hadLines: ['a\nb', 'c\n', 'c\n'],
    twoLines: ['a', 'b\nc\n', 'b\nc\n'],
    twoBreaks: ['a', 'b\n\n', 'b\n\n'],
    onlyBreak: ['a', '\n', '\n'],
    wasEmpty: ['', 'b\n', 'b\n'],
    wasBinary: [BINARY, 'b\n', 'b\n'],
    latin1: ['a', Buffer.from('é\n', 'latin1'), '\ufffd\n'],
    created: [null, 'b\r\n', 'b\r\n'],
    secret: ['a', 'b\n', 'b\n'],
  };
  const column = (index: 0 | 1 | 2): Files =>
    Object.fromEntries(
      Object.entries(CASES).flatMap(([name, row]) => (row[index] === null ? [] : [[name, row[index]]])),
    );

  it('is dropped only where it would be new in a readable one-line text, and is otherwise shown', async () => {
    await plantTree(zk, '/breaks', column(0));
    const source = dirOf(column(1));
    const report = await deploy([source], '/breaks', { showsValues: true });
    expect(await valuesBelow(zk, '/breaks')).toEqual(column(2));
    const shown = report.rows.flatMap(({ path, lineBreak }) =>
      lineBreak ? path.slice('/breaks/'.length) : [],
    );
    expect(shown.sort()).toEqual([
      'created',
      'hadBreak',
      'hadLines',
      'onlyBreak',
      'secret',
      'wasBinary',
      'wasEmpty',
    ]);
    expect(report.output).toContain('/breaks/created  (3 B; ends with a CRLF line break)');
    const { rows } = await deploy([source], '/breaks', CHECK);
    expect(rows).toMatchObject([{ path: '/breaks/secret', isUncompared: true }]);
  });

  it('is stored on request, and from an archive', async () => {
    await plantTree(zk, '/kept', { flag: '1', zip: '1' });
    const more = { keepsLineBreaks: true, showsValues: true };
    expect((await deploy([dirOf({ flag: '2\n' })], '/kept', more)).rows).toMatchObject([
      { lineBreak: '\n', diff: ['- 1', '+ 2\\n'] },
    ]);
    const zip = new ZipWriter();
    const archive = Buffer.concat([zip.entry('zip', new Date(), Buffer.from('2\n')), zip.end()]);
    expect((await deploy([fileOf('a.zip', archive)], '/kept')).output).toContain('ends with a line break');
    expect(await valuesBelow(zk, '/kept')).toEqual({ flag: '2\n', zip: '2\n' });
  });
});

it('says that a value starts with a byte order mark, and stores its bytes', async () => {
  await plantTree(zk, '/marks', { utf8: 'a', little: 'a', big: 'a', secret: 'a', plain: 'a' });
  const little = Buffer.from('\ufeffb\r\n', 'utf16le');
  const marked = {
    utf8: '\ufeffb',
    little,
    big: Buffer.from(little).swap16(),
    secret: '\ufeffb',
    new: '\ufeffb\n',
  };
  const { output } = await deploy([dirOf({ ...marked, plain: 'b' })], '/marks');
  const named = [...output.matchAll(/\/marks\/(\w+) .*starts with a byte order mark/g)].map(
    ([, name]) => name,
  );
  expect(named.sort()).toEqual(Object.keys(marked).sort());
  expect(Buffer.from((await zk.getData('/marks/little')).data ?? [])).toEqual(little);
});

describe('an import from several sources', () => {
  it('takes each value from the last source that has one, and prunes what none has', async () => {
    await plantTree(zk, '/envs', { port: '1', gone: '1' });
    const sources = [
      dirOf({ port: '2\n', 'db/zknode.data': 'base', 'db/host': 'base', 'db/user': 'base', leaf: 'base' }),
      dirOf({ port: '3\n', 'db/host': 'prod', 'leaf/child': 'prod', 'new/deep/key': 'prod' }),
      dirOf({ '.gitkeep': '' }),
      fileOf('last.properties', 'db/host=last\nnew=last\n'),
      fileOf('paths.txt', '/envs/new/deep/more=paths\n'),
    ];
    const report = await deploy(sources, '/envs', { prunes: true });
    const expected = {
      port: ['3', 1],
      db: ['base', 0],
      'db/host': ['last', 3],
      'db/user': ['base', 0],
      leaf: ['base', 0],
      'leaf/child': ['prod', 1],
      new: ['last', 3],
      'new/deep': ['', 1],
      'new/deep/key': ['prod', 1],
      'new/deep/more': ['paths', 4],
    } as const;
    const values = await valuesBelow(zk, '/envs');
    const sourceOf = (name: string): number =>
      sources.indexOf(report.rows.find(({ path }) => path === `/envs/${name}`)?.source ?? '');
    expect(
      Object.fromEntries(Object.entries(values).map(([name, value]) => [name, [value, sourceOf(name)]])),
    ).toEqual(expected);
    expect(report.output).toContain(`/envs/port  (1 → 1 B; from ${sources[1]})`);
    expect([report.outcome, (await deploy(sources, '/envs', CHECK)).outcome]).toEqual(['done', 'done']);
  });

  it('prunes a name that only an overriding .env file could not contain', async () => {
    await plantTree(zk, '/names', { 'old.json': '{}', '.hidden': '1' });
    await deploy([dirOf({ PORT: '1' }), fileOf('.env', 'PORT="2"\n')], '/names', { prunes: true });
    expect(await valuesBelow(zk, '/names')).toEqual({ PORT: '2', '.hidden': '1' });
  });

  it('creates the target with a later value although the first source has only deeper paths', async () => {
    const sources = [fileOf('a.txt', '/deep/a/b=1\n'), dirOf({ 'zknode.data': 'top', a: '2' })];
    expect((await deploy(sources, '/deep')).outcome).toBe('done');
    expect(await valuesBelow(zk, '/deep')).toEqual({ a: '2', 'a/b': '1' });
    expect(Buffer.from((await zk.getData('/deep')).data ?? []).toString()).toBe('top');
  });

  it.each([
    ['partial', () => dirOf({ '.vivarium-partial': '', b: '1' })],
    ['joined at a byte order mark', () => fileOf('b.properties', 'a=1\n\ufeffb=2\n')],
    ['joined within a line', () => fileOf('b.properties', 'a=1\ufeffb=2\n')],
    ['written with an invisible character', () => fileOf('b.yaml', 'db\u2060host: 1\n')],
    ['misread', () => fileOf('b.properties', 'db host=1\n')],
  ])('does not prune if any source is %s, and names it', async (_, make) => {
    const [good, bad] = [dirOf({ a: '1' }), make()];
    for (const sources of [
      [good, bad],
      [bad, good],
    ]) {
      await expect(deploy(sources, '/unpruned', CHECK)).rejects.toThrow(`${bad}: `);
      expect((await deploy(sources, '/unpruned', { mode: 'preview' })).outcome).toBe('done');
    }
  });

  it('writes no earlier value where a later source has left one out or cannot be read', async () => {
    const live = { key: 'live', db: 'live', 'db/host': 'live', skip: 'live' };
    await plantTree(zk, '/holes', live);
    const base = dirOf({ key: 'base', 'db/zknode.data': 'base', 'db/host': 'base', skip: 'base' });
    const record = { version: 1, omitted: ['key', 'db/zknode.data'], excluded: ['skip'] };
    const prod = dirOf({ [LEFT_OUT_FILE]: JSON.stringify(record), 'db/host': 'prod' });
    const report = await deploy([base, prod], '/holes', { prunes: true });
    expect([report.outcome, await valuesBelow(zk, '/holes')]).toEqual([
      'done',
      { ...live, 'db/host': 'prod' },
    ]);
    await deploy([base, prod, dirOf({ key: 'vault', skip: 'vault' })], '/holes', { prunes: true });
    const broken = fileOf('prod.yaml', 'key: *nothing\nskip: prod\n');
    await expect(deploy([base, broken], '/holes')).rejects.toThrow(`${broken} has errors`);
    expect(await valuesBelow(zk, '/holes')).toEqual({
      key: 'vault',
      db: 'live',
      'db/host': 'prod',
      skip: 'vault',
    });
  });

  it('keeps the ACL of an export when a directory overrides the value', async () => {
    const acl = [{ scheme: 'ip', id: '127.0.0.1', perms: 31 }];
    await zk.create('/acls', '');
    await zk.create('/acls/key', 'old', { acl });
    const { to } = await exportTree({
      ...terminalFor(via('editor')),
      path: '/acls',
      to: join(dirOf({}), 'acls.jsonl'),
      exclude: [],
    });
    await deploy([to, dirOf({ key: 'new' })], '/acls-copy');
    expect([await valuesBelow(zk, '/acls-copy'), (await zk.getACL('/acls-copy/key')).acl]).toEqual([
      { key: 'new' },
      acl,
    ]);
  });

  it('applies a profile to the sources that have profiles', async () => {
    const spring = fileOf(
      'application.yml',
      'a: base\n---\nspring.config.activate.on-profile: prod\na: prod\n',
    );
    const [dir, more] = [dirOf({ b: '1' }), { reading: { profile: 'prod' } }];
    await deploy([spring, dir], '/profiles', more);
    expect(await valuesBelow(zk, '/profiles')).toMatchObject({ a: 'prod', b: '1' });
    await expect(deploy([dir, dir], '/profiles', more)).rejects.toThrow(/no Spring profiles/);
  });
});

describe("a viewer's token", () => {
  const review = (source: string, target: string, more: Partial<ImportOptions>) =>
    runImport(via('viewer'), [source], target, more);
  const post = (who: Role, route: string, body: object | string) => {
    const headers: Record<string, string> = { authorization: `Bearer ${tokens[who]}` };
    if (typeof body === 'string') headers['content-type'] = UPLOAD_TYPE;
    return send(`${page.base}/api/c/here/transfer/${route}`, { method: 'POST', headers, body });
  };
  const uploaded = async (who: Role) => (await post(who, 'upload', '{"a":"1"}')).json<UploadResult>().upload;
  async function planned(who: Role, upload: string): Promise<string> {
    const { job } = (await post(who, 'import-plan', { upload, target: '/pool' })).json<JobResult>();
    await page.server.ensembles[0]?.deps.jobs.ended(job.id);
    return job.id;
  }

  it('runs a dry run and a check, learns the confirmations that a deploy needs, and cannot write', async () => {
    await plantTree(zk, '/review', { port: '1' });
    const source = dirOf({ port: '2' });
    expect(await review(source, '/review', { mode: 'preview', showsValues: true })).toMatchObject({
      outcome: 'done',
      rows: [{ diff: ['- 1', '+ 2'] }],
    });
    expect((await review(source, '/review', CHECK)).outcome).toBe('differs');
    const harmful = await review(source, '/solr/configs/books', { mode: 'preview', prunes: true });
    expect([harmful.outcome, harmful.output]).toEqual([
      'rejected',
      expect.stringContaining('--allow-harmful'),
    ]);
    await expect(review(source, '/review', {})).rejects.toThrow(/editor role/);
    expect(await valuesBelow(zk, '/review')).toEqual({ port: '1' });
  });

  it('gets the same output whatever a masked value is', async () => {
    await plantTree(zk, '/guess', { secret: '' });
    const source = dirOf({ secret: '[12]\n' });
    const outputs = new Set<string>();
    for (const value of ['[12]\n', '[123]', 'other']) {
      await zk.setData('/guess/secret', value);
      const modes = (['preview', 'check'] as const).map((mode) =>
        review(source, '/guess', { mode, showsValues: true }),
      );
      outputs.add(JSON.stringify(await Promise.all(modes)));
    }
    expect([...outputs]).toEqual([expect.not.stringContaining('[12]')]);
  });

  it("displaces neither an editor's upload nor their plan, and its own plans cannot be run", async () => {
    const upload = await uploaded('editor');
    const plan = await planned('editor', upload);
    let own = '';
    for (let number = 0; number < 25; number += 1) own = await uploaded('viewer');
    let ownPlan = '';
    for (let number = 0; number <= JOBS_KEPT; number += 1) ownPlan = await planned('viewer', own);
    const request = { overwrite: true, guard: { reviewed: true } };
    expect((await post('viewer', 'rehearse', { ...request, plan })).status).toBe(403);
    expect((await post('editor', 'import', { ...request, plan: ownPlan })).text).toContain('PLAN_NOT_READY');
    expect((await post('editor', 'import', { ...request, plan })).status).toBe(200);
    expect((await post('editor', 'import-plan', { upload })).status).toBe(200);
  });
});

it('rejects an override whose paths would miss those that it overrides', async () => {
  const [base, prod] = [
    fileOf('base.txt', '/app/db/host=base\n/app/size=1\n'),
    fileOf('prod.txt', '/app/db/host=prod\n'),
  ];
  await expect(deploy([base, prod], '/elsewhere')).rejects.toThrow('paths are below /app');
  await deploy([base, prod], '/app');
  expect(await valuesBelow(zk, '/app')).toMatchObject({ 'db/host': 'prod', size: '1' });
});

it('shows the line break of a masked value from any source', async () => {
  await plantTree(zk, '/later', { secret: 'abc' });
  const { output } = await deploy([fileOf('a.properties', 'x=1\n'), dirOf({ secret: 'abc\n' })], '/later', {
    mode: 'preview',
  });
  expect(output).toContain('ends with a line break');
});

describe('a Solr configset', () => {
  const CONFIGSET = '/solr/configs/books';
  const FILES = { 'solrconfig.xml': '<config>\n</config>\n', 'lang/stopwords.txt': 'a\nthe\n' };

  it('is rejected if its files are in conf', async () => {
    const core = dirOf({ 'core.properties': 'name=books\n', 'conf/solrconfig.xml': '<config/>' });
    await expect(deploy([core], CONFIGSET)).rejects.toThrow(`import ${join(core, 'conf')}`);
    expect((await deploy([core], '/cores/books')).outcome).toBe('done');
    const all = dirOf({ 'books/conf/solrconfig.xml': '<config/>' });
    await expect(deploy([all], '/solr/configs')).rejects.toThrow(`import ${join(all, 'books', 'conf')}`);
    const prod = dirOf({ 'conf/schema.xml': '<schema/>' });
    await expect(deploy([dirOf(FILES), prod], CONFIGSET)).rejects.toThrow(`import ${join(prod, 'conf')}`);
  });

  it("keeps Solr's own data, and needs a confirmation only to delete a file or to replace that data", async () => {
    const conf = dirOf(FILES);
    expect((await deploy([conf], CONFIGSET)).outcome).toBe('done');
    await expect(deploy([conf], CONFIGSET, { prunes: true })).rejects.toThrow(/--allow-harmful/);
    await deploy([conf], CONFIGSET, { prunes: true, flags: ['allow-harmful'] });
    expect(await valuesBelow(zk, '/solr/configs')).toMatchObject({ books: '{"trusted":false}' });
    expect(await valuesBelow(zk, CONFIGSET)).toEqual({ ...FILES, lang: '' });
    expect((await deploy([conf], CONFIGSET, CHECK)).outcome).toBe('done');
    const all = dirOf({});
    writeFiles(join(all, 'books'), FILES);
    expect((await deploy([all], '/solr/configs', CHECK)).outcome).toBe('done');
    writeFiles(conf, { 'zknode.data': '{"trusted":true}' });
    await expect(deploy([conf], CONFIGSET)).rejects.toThrow(/--allow-harmful/);
  });

  it('is told from the configuration of another application, whose parent data is pruned', async () => {
    await plantTree(zk, '/configs', { shop: 'old', 'shop/port': '1' });
    await deploy([dirOf({ port: '1' })], '/configs/shop', { prunes: true });
    expect(await valuesBelow(zk, '/configs')).toEqual({ shop: '', 'shop/port': '1' });
  });
});
