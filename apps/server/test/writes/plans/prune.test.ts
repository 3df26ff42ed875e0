import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import { type Fault, type JobView, UPLOAD_TYPE, type UploadResult } from '@vivarium/contract';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readSource, unpackExport } from '../../../../cli/src/index.ts';
import { ZipWriter } from '../../../src/read-jobs/export/zip-writer.ts';
import { convertUpload } from '../../../src/writes/transfer/upload-file.ts';
import { type Asker, countOf } from '../../asker.ts';
import { declared, line, signedIn, TestSettings } from '../../auth/access/team.ts';
import { startTeamPage, type TeamPage } from '../../auth/access/team-page.ts';
import { seeded } from '../../seeded.ts';
import { entriesOf, exportOf, OPEN, readTree } from './trees.ts';

const SEEDS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12];
const settings = new TestSettings(
  [declared('here', { mask: [...SEEDS.map((seed) => `/t${seed}/secret`), '/masked/secret'] })],
  [line('editor', ['local:eve', 'local:bob'], ['here'])],
);
const scratch = mkdtempSync(join(tmpdir(), 'vivarium-prune-'));
let page: TeamPage;
let zk: ZooKeeper;
let eve: Asker;

beforeAll(async () => {
  page = await startTeamPage(settings);
  zk = new ZooKeeper(page.member);
  await zk.connect();
  // Starting a process for each upload would take most of the time.
  page.server.ensembles[0]!.deps.uploads.convert = convertUpload;
  eve = page.as(signedIn('local:eve'));
});
afterAll(async () => {
  await zk.close();
  await page.close();
  rmSync(scratch, { recursive: true });
});

type Values = Record<string, string>;

async function plant(top: string, values: Values): Promise<void> {
  for (const [path, data] of Object.entries(values)) await zk.create(top + path, data);
}

async function valuesAt(top: string): Promise<Values> {
  const tree = await readTree(zk, top);
  return Object.fromEntries(Object.entries(tree).map(([path, { data }]) => [path.slice(top.length), data]));
}

async function upload(file: string | Buffer, query = ''): Promise<UploadResult> {
  const headers = { ...eve.headers, 'content-type': UPLOAD_TYPE };
  const sent = await fetch(`${page.base}/api/transfer/upload?${query}`, {
    method: 'POST',
    headers,
    body: file as string,
  });
  expect(sent.status).toBe(200);
  return sent.json() as Promise<UploadResult>;
}

const uploadDirectory = async (dir: string) =>
  upload((await readSource(dir, '/')).file, 'packed=folder&keepFolders=true');

/** Returns the finished preview, or the code that refuses it. */
async function preview({ upload: id }: UploadResult, target: string, more = {}): Promise<JobView | string> {
  const sent = await eve.post('/api/transfer/import-plan', { upload: id, target, prune: true, ...more });
  if (sent.status !== 200) return sent.json<Fault>().code;
  const job = await eve.until(sent.json<{ job: JobView }>().job.id);
  return job.fault?.code ?? job;
}

async function planned(...args: Parameters<typeof preview>): Promise<JobView> {
  const job = await preview(...args);
  if (typeof job === 'string') throw new Error(job);
  return job;
}

const apply = ({ id, target }: JobView, more = {}) =>
  eve.run('/api/transfer/import', {
    plan: id,
    overwrite: true,
    typedName: target?.split('/').at(-1),
    guard: { reviewed: true },
    ...more,
  });

async function exported(body: object): Promise<Buffer> {
  const { id } = await eve.run('/api/transfer/export', body);
  return Buffer.from(
    await (await fetch(`${page.base}/api/jobs/file?id=${id}`, { headers: eve.headers })).arrayBuffer(),
  );
}

function zipOf(files: Values): Buffer {
  const zip = new ZipWriter();
  return Buffer.concat([
    ...Object.entries(files).map(([name, text]) => zip.entry(name, new Date(), Buffer.from(text))),
    zip.end(),
  ]);
}

function generate(draw: (below: number) => number, names: readonly string[], path = '', depth = 0): Values {
  const children = depth === 3 ? [] : names.filter(() => draw(depth + 2) === 0);
  return Object.assign(
    { [path]: ['', 'x', 'y', '数据'][draw(4)] },
    ...children.map((name) => generate(draw, names, `${path}/${name}`, depth + 1)),
  );
}

function writeDirectory(dir: string, values: Values): void {
  for (const [path, data] of Object.entries(values)) {
    const isParent = path === '' || Object.keys(values).some((each) => each.startsWith(`${path}/`));
    if (isParent) mkdirSync(dir + path);
    if (!isParent || data !== '') writeFileSync(dir + path + (isParent ? '/zknode.data' : ''), data);
  }
}

/** Leaves what a commit and a checkout would. */
function dropEmptyDirectories(dir: string): void {
  for (const entry of readdirSync(dir, { withFileTypes: true })) {
    if (!entry.isDirectory()) continue;
    const path = join(dir, entry.name);
    dropEmptyDirectories(path);
    if (readdirSync(path).length === 0) rmSync(path, { recursive: true });
  }
}

const NAMES = ['a', 'b', 'c d', '配置', 'secret'];
const UNFILEABLE = ['.dot', 'zknode.data', 'back\\slash', '__MACOSX', 'n'.repeat(256)];

describe.each(SEEDS)('with the trees of seed %i', (seed) => {
  const top = `/t${seed}`;
  const draw = seeded(seed);
  const isDirectory = seed % 3 !== 0;
  const source = { ...generate(draw, NAMES), '/always': 'here' };
  const target: Values = {
    ...generate(draw, [...NAMES, UNFILEABLE[seed % 5] as string]),
    '/old': '',
    '/old/leaf': 'x',
  };
  // Every second target has no mask, so that its export is complete.
  for (const tree of seed % 2 === 0 ? [source, target] : [])
    for (const path of Object.keys(tree)) if (path.startsWith('/secret')) delete (tree as Values)[path];
  const ephemeral = `${Object.keys(target)[draw(Object.keys(target).length)]}/session`;
  const isMasked = (path: string) => /^\/secret(\/|$)/.test(path);

  it('makes the target match the source, changes nothing comparable in a second run, and undoes it', async () => {
    await plant(top, target);
    await zk.create(top + ephemeral, 'mine', { mode: 'ephemeral' });
    const original = await valuesAt(top);
    const dir = join(scratch, `source-${seed}`);
    writeDirectory(dir, source);
    const nodes = Object.entries(source).map(([path, data]) => [`/elsewhere${path}`, { data, acl: OPEN }]);
    const uploaded = await (isDirectory ? uploadDirectory(dir) : upload(exportOf(Object.fromEntries(nodes))));
    expect(countOf(await planned(uploaded, top, { prune: false }), 'delete')).toBe(0);

    const job = await apply(await planned(uploaded, top));
    expect(job).toMatchObject({ state: 'done', fault: null });
    const mustStay = Object.keys(original).filter(
      (path) =>
        path === ephemeral ||
        isMasked(path) ||
        (isDirectory && path.split('/').some((name) => UNFILEABLE.includes(name))),
    );
    const kept = Object.entries(original).filter(([path]) =>
      mustStay.some((each) => `${each}/`.startsWith(`${path}/`)),
    );
    const expected: Values = { ...Object.fromEntries(kept), ...source };
    // A directory without a data file does not clear a masked value.
    for (const [path, data] of Object.entries(source))
      if (
        isDirectory &&
        isMasked(path) &&
        data === '' &&
        Object.keys(source).some((each) => each.startsWith(`${path}/`))
      )
        expected[path] = original[path] ?? '';
    expect(await valuesAt(top)).toEqual(expected);

    const again = (await eve.rows((await planned(uploaded, top)).id)).filter(({ op }) => op !== 'none');
    expect(
      again.filter(({ isUncompared, path }) => !isUncompared || !isMasked(path.slice(top.length))),
    ).toEqual([]);

    const undo = await eve.post('/api/undo', { id: job.undo?.id, guard: { reviewed: true } });
    expect(await eve.until(undo.json<{ job: string }>().job)).toMatchObject({ state: 'done', fault: null });
    expect(await valuesAt(top)).toEqual(original);
  });

  it('deletes nothing when an export is imported with pruning', async () => {
    await zk.create(`${top}/locks`, '');
    await zk.create(`${top}/locks/holder`, '', { mode: 'ephemeral' });
    const archive = await exported({ path: top, format: 'zip' });
    const lines = await exported({ path: top });
    await zk.delete(`${top}/locks/holder`);
    const dir = join(scratch, `export-${seed}`);
    writeFileSync(`${dir}.zip`, archive);
    await unpackExport(`${dir}.zip`, dir);
    dropEmptyDirectories(dir);
    const hasMasked = Object.keys(target).some(isMasked);
    for (const uploaded of [await upload(lines), await upload(archive), await uploadDirectory(dir)]) {
      const plan = await preview(uploaded, top);
      if (typeof plan !== 'string')
        expect([countOf(plan, 'delete'), countOf(plan, 'change')]).toEqual([0, 0]);
      // An export that lacks a value is partial, and so is a directory that cannot have a long name.
      else
        expect([plan, hasMasked || (uploaded.format === 'folder' && seed % 5 === 4)]).toEqual([
          'PRUNE_PARTIAL',
          true,
        ]);
    }
  });
});

describe('pruning', () => {
  it('is refused for the root, and for a source that is empty, partial or has errors', async () => {
    await plant('/refused', { '': '', '/a': '1', '/b': '2' });
    const refusals = [
      await preview(await upload('a=1'), '/'),
      await preview(await upload(zipOf({ 'top/.gitkeep': '' }), 'packed=folder'), '/refused'),
      await preview(await upload(exportOf({ '/refused': { data: 'x', acl: OPEN } })), '/refused'),
      await preview(await upload(await exported({ path: '/refused', paths: ['/refused/a'] })), '/refused'),
      await preview(
        await upload(await exported({ path: '/refused', paths: ['/refused/a'], format: 'zip' })),
        '/refused',
      ),
      await preview(await upload('a: 1\nb: *nowhere\n', 'format=yaml'), '/refused'),
    ];
    expect(refusals).toEqual([
      'PRUNE_ROOT',
      'PRUNE_EMPTY',
      'PRUNE_EMPTY',
      'PRUNE_PARTIAL',
      'PRUNE_PARTIAL',
      'PRUNE_ERRORS',
    ]);
  });

  it('is refused if the ACLs would forbid its undo', async () => {
    await plant('/final', { '': '', '/a': '1', '/b': '2' });
    await zk.setACL('/final', entriesOf('world:anyone:drwa'));
    expect(await preview(await upload('a=1'), '/final')).toBe('PRUNE_NO_UNDO');
  });

  it('requires confirming a guessed root', async () => {
    await plant('/guess', { '': '', '/orders': '', '/orders/app': '1' });
    const archive = zipOf({ 'orders/app': '1' });
    const guessed = await upload(archive);
    expect([guessed.guessedRoot, await preview(guessed, '/guess')]).toEqual(['orders', 'ROOT_GUESSED']);
    expect(countOf(await planned(guessed, '/guess', { confirmRoot: 'orders' }), 'delete')).toBe(2);
    expect(countOf(await planned(await upload(archive, 'keepFolders=true'), '/guess'), 'delete')).toBe(0);
    const paths = await upload('/guess/orders/app=1');
    expect(await preview(paths, '/guess')).toBe('ROOT_GUESSED');
    expect(countOf(await planned(paths, '/guess/orders'), 'same')).toBe(1);
    expect(await preview(await upload('/guess=x\n/guess/orders/app=1'), '/guess')).toBe('ROOT_GUESSED');
  });

  it.each([
    ['yaml', 'db:\n  pool:\n    size: 5\nempty: {}\n'],
    ['json', '{"db": {"pool": {"size": 5}}, "empty": {}}'],
    ['properties', 'db/pool/size=5\nempty=\n'],
  ])('follows the nested names of a %s file', async (format, text) => {
    await plant(`/${format}`, { '': '', '/db': '', '/db/old': '1', '/empty': '' });
    const uploaded = await upload(text, `name=tree.${format}`);
    expect(uploaded.nodes).toBe(4);
    await apply(await planned(uploaded, `/${format}`));
    expect(Object.keys(await valuesAt(`/${format}`)).sort()).toEqual([
      '',
      '/db',
      '/db/pool',
      '/db/pool/size',
      '/empty',
    ]);
  });

  it('reports a target whose children cannot be listed', async () => {
    await plant('/unlisted', { '': '', '/a': '1', '/extra': '1' });
    await zk.setACL('/unlisted', entriesOf('world:anyone:cdwa'));
    const { id } = await planned(await upload('a=1'), '/unlisted');
    expect(await eve.rows(id)).toMatchObject([{ path: '/unlisted', what: 'failed', detail: 'NOAUTH' }]);
  });

  it('keeps unreadable znodes with their parents, and those that changed after the preview', async () => {
    await plant('/kept', {
      '': '',
      '/dir': '',
      '/dir/closed': '1',
      '/dir/open': '1',
      '/edited': '1',
      '/grown': '',
      '/gone': '1',
    });
    await zk.setACL('/kept/dir/closed', entriesOf('ip:192.0.2.1:cdrwa'));
    const plan = await planned(await upload('new=1'), '/kept');
    await zk.setData('/kept/edited', '2');
    await zk.create('/kept/grown/child', '');
    expect((await apply(plan)).fault?.code).toBe('PARTLY_DONE');
    expect((await zk.getChildren('/kept')).children.sort()).toEqual(['dir', 'edited', 'grown', 'new']);
    expect((await zk.getChildren('/kept/dir')).children).toEqual(['closed']);
  });

  it('requires the name for many deletes, and makes only those that are selected', async () => {
    await plant(
      '/many',
      Object.fromEntries([['', ''], ...Array.from({ length: 21 }, (_, n) => [`/${n}`, ''])]),
    );
    const plan = await planned(await upload('new=1'), '/many');
    await expect(apply(plan, { typedName: undefined })).rejects.toThrow('WRONG_NAME');
    const ticks = { deletes: false, subtrees: [{ path: '/many/7', isTicked: true }] };
    const job = await apply(plan, { typedName: undefined, ticks });
    expect([countOf(job, 'created'), countOf(job, 'deleted'), await zk.exists('/many/7')]).toEqual([
      1,
      1,
      null,
    ]);
  });

  it('deletes the chosen differences of a comparison, except what was written after it', async () => {
    await plant('/here', { '': '', '/old': '', '/old/a': '', '/busy': '', '/unchosen': '' });
    await plant('/there', { '': '' });
    const { id } = await eve.run('/api/transfer/compare', { path: '/here', otherPath: '/there' });
    await zk.create('/here/busy/late', '');
    const choice = { id, paths: ['/here/old', '/here/busy'], withAcls: false };
    const chosen = (await eve.post('/api/transfer/choose-differences', choice)).json<UploadResult>();
    expect(await preview(chosen, chosen.root)).toMatch(/^PRUNE_/);
    await apply(await planned(chosen, chosen.root, { prune: false }));
    expect(Object.keys(await valuesAt('/here'))).toEqual(['', '/busy', '/busy/late', '/unchosen']);
  });

  it("neither deletes nor copies the descendants that a comparison's filter excludes", async () => {
    const below = (top: string): Values =>
      Object.fromEntries(['', '/a', '/b', '/b/keys', '/b/keys/k', '/x.pem'].map((path) => [top + path, '']));
    await plant('/live', { '': '', ...below('/old') });
    await plant('/next', { '': '', ...below('/new') });
    const { id } = await eve.run('/api/transfer/compare', { path: '/live', otherPath: '/next' });
    const choice = {
      id,
      paths: ['/live/old', '/live/new'],
      withAcls: false,
      excluded: ['keys', '*.pem', 'live'],
    };
    const chosen = (await eve.post('/api/transfer/choose-differences', choice)).json<UploadResult>();
    await apply(await planned(chosen, '/live', { prune: false }));
    expect(
      Object.keys(await valuesAt('/live'))
        .sort()
        .join(' '),
    ).toBe(' /new /new/a /new/b /old /old/b /old/b/keys /old/b/keys/k /old/x.pem');
  });
});

it('warns of each value that an import would break, as the editor does', async () => {
  const values = {
    json: ['{"a": 1}', '{"a": 1,, }', 'breaksJson'],
    yaml: ['a: 1\nb: 2', 'a: [1\nb: 2', 'breaksSyntax'],
    properties: ['a=1\nb=2', 'a=\\u12', 'breaksSyntax'],
    'emptied.json': ['{}', '', 'breaksJson'],
    'template.json': ['{"a": {{x}}}', '{"a": {{y}}}', undefined],
    valid: ['{"a": 1}', '{"a": 2}', undefined],
    text: ['on', '{', undefined],
    'new.yml': [null, 'a: [', 'badSyntax'],
    'spring.xml': [null, 'classpath:spring/h2.xml', undefined],
  } as const;
  await zk.create('/syntax', '');
  for (const [name, [old]] of Object.entries(values))
    if (old !== null) await zk.create(`/syntax/${name}`, old);
  const archive = zipOf(Object.fromEntries(Object.entries(values).map(([name, [, next]]) => [name, next])));
  const rows = await eve.rows((await planned(await upload(archive), '/syntax')).id);
  expect(rows.map(({ path, warnings }) => [path, warnings[0]])).toEqual(
    Object.entries(values).map(([name, [, , warning]]) => [`/syntax/${name}`, warning]),
  );
});
