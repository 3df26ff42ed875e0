// @module-tag ci
// @module-tag needs-linux
import { mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import { lineLogger, startServer, zooConfigFrom } from '@vivarium/host';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type Ended, launcher, run } from './built.ts';

const dir = mkdtempSync(join(tmpdir(), 'vivarium-import-'));
let server: Awaited<ReturnType<typeof startServer>>;
let zk: ZooKeeper;

beforeAll(async () => {
  const config = { dataDir: join(dir, 'member'), clientPortAddress: '127.0.0.1', clientPort: '0' };
  server = await startServer(zooConfigFrom(config), { logger: lineLogger(() => undefined) });
  zk = new ZooKeeper(`127.0.0.1:${server.clientPort}`);
});
afterAll(async () => {
  await zk.close();
  await server.stop();
  rmSync(dir, { recursive: true });
});

const vivarium = (...args: string[]) =>
  run(launcher, [
    ...args,
    '--connect',
    `127.0.0.1:${server.clientPort}`,
    '--admin-port',
    '0',
    '--data',
    join(dir, 'state'),
  ]);
const valueAt = async (path: string) => Buffer.from((await zk.getData(path)).data ?? []).toString();

function files(name: string, contents: Record<string, string>): string {
  for (const [file, text] of Object.entries(contents)) {
    mkdirSync(dirname(join(dir, name, file)), { recursive: true });
    writeFileSync(join(dir, name, file), text);
  }
  return join(dir, name);
}

it('strips no directory, and replaces valid JSON with a syntax error only on request', async () => {
  const source = files('solr', { 'conf/solrconfig.xml': '<config/>', 'conf/a.json': '{}', '.git/HEAD': 'x' });
  expect(await vivarium('import', source, '--target', '/solr/', '--write')).toMatchObject({
    code: 0,
    stderr: '',
  });
  expect((await zk.getChildren('/solr')).children).toEqual(['conf']);
  files('solr', { 'conf/a.json': '{,}' });
  const refused = await vivarium('import', source, '--target', '/solr', '--write');
  expect([refused.code, refused.stderr, await valueAt('/solr/conf/a.json')]).toEqual([
    1,
    expect.stringContaining('--allow-broken'),
    '{}',
  ]);
  const allowed = await vivarium(
    'import',
    source,
    '--target',
    '/solr',
    '--write',
    '--allow-broken',
    '--json',
  );
  expect(JSON.parse(allowed.stdout)).toMatchObject({
    outcome: 'done',
    rows: [{ op: 'change', path: '/solr/conf/a.json', oldBytes: 2, newBytes: 3, warnings: ['breaksJson'] }],
    job: { state: 'done', counts: { changed: 1 }, undo: expect.any(String) },
  });
});

it('shows no known secret with --diff, and writes nothing without an answer', async () => {
  const source = files('secrets', {
    'config/users/alice': 'SCRAM hunter2',
    plain: `visible\n${'x'.repeat(500)}\nlast`,
  });
  const { code, stdout } = await vivarium('import', source, '--target', '/kafka', '--diff');
  expect(stdout).toMatch(
    /alice {2}\(13 B\)[\s\S]*\| \+ visible[\s\S]*\| \+ last\n[\s\S]*Nothing was written/,
  );
  expect([code, stdout.includes('hunter2'), await zk.exists('/kafka')]).toEqual([1, false, null]);
});

it('neither prunes nor shows what the file of a direct connection masks', async () => {
  for (const path of ['/own', '/own/a', '/own/a/key', '/own/b', '/own/b/key', '/own/old'])
    await zk.create(path, '');
  const connect = `127.0.0.1:${server.clientPort}`;
  const ensembles = [{ name: 'own', connect, watch: { adminPort: 0 }, mask: ['/own/*/key'] }];
  const source = files('own', {
    'tree/b/key': 'hunter2',
    'vivarium.yaml': JSON.stringify({ version: 1, ensembles }),
  });
  const { code, stdout } = await run(launcher, [
    ...['import', join(source, 'tree'), '--target', '/own', '--prune', '--write', '--diff'],
    ...['--connect-config', join(source, 'vivarium.yaml'), '--data', join(source, 'state')],
  ]);
  expect(stdout).toMatch(/keep +\/own\/a\/key +\(masked\)/);
  expect([code, stdout.includes('hunter2'), await valueAt('/own/b/key')]).toEqual([0, false, 'hunter2']);
  expect((await zk.getChildren('/own')).children.sort()).toEqual(['a', 'b']);
});

it('rejects a symbolic link, an ambiguous file and a directory that is not empty', async () => {
  const linked = files('linked', { a: '1', 'ambiguous.txt': '/app=key=value\n' });
  symlinkSync('a', join(linked, 'b'));
  const results = [
    await vivarium('import', linked, '--target', '/linked', '--write'),
    await vivarium('import', join(linked, 'ambiguous.txt'), '--target', '/app', '--write'),
    await vivarium('export', '/', '--to', linked),
  ];
  expect(results.map(({ code, stderr }) => `${code} ${stderr}`)).toEqual(
    [/^1 .*symbolic link/, /^1 .*--format/, /^1 .*new or empty/].map((each) => expect.stringMatching(each)),
  );
});

it('exits with 1 if an export omits a value, and with 3 if --check cannot compare one', async () => {
  await zk.create('/closed', '');
  await zk.create('/closed/open', '1');
  await zk.create('/closed/key', '1', { acl: [{ scheme: 'ip', id: '192.0.2.1', perms: 31 }] });
  const to = join(dir, 'closed');
  const { code, stdout } = await vivarium('export', '/closed', '--to', to, '--json');
  expect([code, JSON.parse(stdout).omitted[0].path, readdirSync(to).sort()]).toEqual([
    1,
    '/closed/key',
    ['.gitattributes', '.vivarium-left-out.json', '.vivarium-partial', 'open'],
  ]);
  expect(
    (await vivarium('import', files('closed', { key: '1' }), '--target', '/closed', '--check')).code,
  ).toBe(3);
});

it('says that the undo of a direct import exists only in its data directory', async () => {
  const { stdout } = await vivarium('import', files('undo', { a: '1' }), '--target', '/undo', '--write');
  expect(stdout).toContain(`The undo exists only in the data directory ${join(dir, 'state')},`);
});

function importWith(nodeOptions: string, source: string): Promise<Ended> {
  const connection = ['--connect', `127.0.0.1:${server.clientPort}`, '--admin-port', '0'];
  const args = ['import', source, '--target', '/limits', '--write', '--data', join(dir, 'state')];
  return run(launcher, [...args, ...connection], { NODE_OPTIONS: nodeOptions });
}

it('rejects a full disk with a sentence', async () => {
  const source = files('full', {
    'tree/a': '1',
    'disk.cjs': `const fs = require('node:fs/promises');
      const { mkdir } = fs;
      fs.mkdir = (path, options) => path.endsWith('uploads')
        ? Promise.reject(Object.assign(new Error('no space left on device'), { code: 'ENOSPC' }))
        : mkdir(path, options);`,
  });
  const { code, stderr } = await importWith(`--require ${join(source, 'disk.cjs')}`, join(source, 'tree'));
  expect([code, stderr]).toEqual([1, expect.stringMatching(/^vivarium import: .* is full\. .*\n$/)]);
});

it.each([2_700_000, 6_000_000])(
  'rejects a line of %i objects, which exceeds the heap, with a sentence',
  async (objects) => {
    const lines = [
      '{"format":"vivarium-znodes","version":2,"root":"/limits"}',
      `{"path":"/limits/a","padding":[${'{},'.repeat(objects)}{}]}`,
      '{"end":true}',
    ];
    const source = join(files(`large-${objects}`, { 'export.jsonl': lines.join('\n') }), 'export.jsonl');
    const { code, stderr } = await importWith('--max-old-space-size=128', source);
    expect([code, stderr]).toEqual([1, expect.stringMatching(/^vivarium import: .* more memory .*\n$/)]);
  },
);
