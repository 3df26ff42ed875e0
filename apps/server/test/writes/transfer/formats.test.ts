import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Fault } from '@vivarium/contract';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { convertUpload, type UploadHead } from '../../../src/writes/transfer/upload-file.ts';

let dir: string;
beforeAll(async () => {
  dir = await mkdtemp(join(tmpdir(), 'vivarium-formats-'));
});
afterAll(() => rm(dir, { recursive: true }));

interface Read extends UploadHead {
  /**
   * One string per node, in the order of creation: `path = data`, or just `path` if the file has no data for the node.
   */
  readonly lines: readonly string[];
  /** One string per skipped node: the error code, the line number and what the error is about. */
  readonly failures: readonly string[];
}

async function read(content: string | Buffer): Promise<Read> {
  const [from, to] = [join(dir, 'sent'), join(dir, 'kept')];
  await writeFile(from, content);
  const head = await convertUpload(from, to);
  const kept = (await readFile(to, 'utf8')).trimEnd().split('\n').slice(1);
  const values = kept.map((line) => JSON.parse(line));
  return {
    ...head,
    lines: values
      .filter(({ path }) => path !== undefined)
      .map(({ path, implied, text, base64 = null }) => (implied ? path : `${path} = ${text ?? base64}`)),
    failures: values.flatMap(({ failure }) =>
      failure === undefined ? [] : [`${failure.code} ${failure.line} ${failure.about}`],
    ),
  };
}

const refusal = (content: string | Buffer): Promise<Fault> =>
  read(content).then(
    () => Promise.reject(new Error('it was read')),
    (error) => error.fault,
  );

const OPEN = [{ scheme: 'world', id: 'anyone', perms: 31 }];
const base64 = (text: string) => Buffer.from(text).toString('base64');
const node = (path: string, text: string, more = {}) =>
  JSON.stringify({
    path,
    data: base64(text),
    acl: OPEN,
    kind: 'persistent',
    kindKnown: false,
    ttlMs: null,
    ...more,
  });
const first = (root: string) =>
  JSON.stringify({ format: 'vivarium-znodes', version: 1, root, connection: 'test', atMs: 1 });
const END = '{"end":true,"nodes":3,"missed":[]}';
const CLEAN = [first('/cfg'), node('/cfg', 'top'), node('/cfg/a', '中文'), node('/cfg/a/b', 'Zürich'), END];
const EXPECTED = ['/cfg = top', '/cfg/a = 中文', '/cfg/a/b = Zürich'];

describe('uploaded file', () => {
  const text = `${CLEAN.join('\n')}\n`;
  const wide = Buffer.from(`\ufeff${text}`, 'utf16le');
  it.each<[string, string | Buffer]>([
    ['clean', text],
    ['a byte-order mark', `\ufeff${text}`],
    ['blank lines', `\n${CLEAN.join('\n\n')}\n  \n\n`],
    ['Windows line ends', CLEAN.join('\r\n')],
    ['old Mac line ends', CLEAN.join('\r')],
    ['UTF-16', wide],
    ['UTF-16, the other byte order', Buffer.from(wide).swap16()],
    ['UTF-16 without a mark', wide.subarray(2)],
    ['gzip', gzipSync(text)],
    ['UTF-16 within gzip', gzipSync(wide)],
    ['children before parents', [CLEAN[0], ...CLEAN.slice(1, -1).reverse(), END].join('\n')],
    ['one JSON list', `[${CLEAN.join(',\n')}]`],
  ])('is read with the same result: %s', async (_, content) => {
    const { lines, failures, root, whole, source } = await read(content);
    expect({ lines, failures, root, whole, source }).toEqual({
      lines: EXPECTED,
      failures: [],
      root: '/cfg',
      whole: true,
      source: 'vivarium',
    });
  });

  it('is refused with the line number if it is not UTF-8', async () => {
    const latin = Buffer.from(`# notes\n/a=b=Zürich\n`, 'latin1');
    expect(await refusal(latin)).toMatchObject({ code: 'BAD_UPLOAD', about: 'ENCODING 2' });
  });
});

describe('export of Vivarium', () => {
  it('is imported without nodes outside of its root', async () => {
    const text = [first('/cfg'), node('/cfg', ''), node('/cfgold', ''), node('/config', ''), END].join('\n');
    const { lines, failures } = await read(text);
    expect(lines).toEqual(['/cfg = ']);
    expect(failures).toEqual(['OUTSIDE_ROOT 3 /cfgold', 'OUTSIDE_ROOT 4 /config']);
  });

  it('is completed with missing parents, highest first', async () => {
    const { lines } = await read([first('/cfg'), node('/cfg/a/b/c', 'x'), END].join('\n'));
    expect(lines).toEqual(['/cfg', '/cfg/a', '/cfg/a/b', '/cfg/a/b/c = x']);
  });

  it('is imported without invalid nodes and everything below them', async () => {
    const broken = node('/cfg/a', '', { data: 'AAAAA' });
    const { lines, failures } = await read(
      [first('/cfg'), node('/cfg', ''), broken, node('/cfg/a/b', '')].join('\n'),
    );
    expect(lines).toEqual(['/cfg = ']);
    expect(failures).toEqual(['BASE64 3 /cfg/a', 'PARENT 4 /cfg/a/b']);
  });

  it('is imported without the fields of a later version, which are reported', async () => {
    const newer = [node('/cfg', 'top', { comment: 'x' }), node('/cfg/a', 'a', { comment: 'x' })];
    const { lines, notes } = await read([first('/cfg'), ...newer, END].join('\n'));
    expect(lines).toEqual(['/cfg = top', '/cfg/a = a']);
    expect(notes).toEqual([{ code: 'UNKNOWN_FIELD', line: 2, about: 'comment', times: 2 }]);
  });

  it('can be imported without its first and last line', async () => {
    const { root, lines, whole } = await read([node('/cfg/a', 'a'), node('/cfg/b', 'b')].join('\n'));
    expect({ root, lines, whole }).toEqual({
      root: '/cfg',
      lines: ['/cfg', '/cfg/a = a', '/cfg/b = b'],
      whole: false,
    });
  });

  it('keeps Unicode line separators in its data', async () => {
    const { lines } = await read(
      `${JSON.stringify({ path: '/a', text: 'one\u2028two', acl: ['world:anyone:r'] })}\n`,
    );
    expect(lines).toEqual(['/a = one\u2028two']);
  });
});

describe('files of other tools', () => {
  it('are read from zkui, without the passwords that it hides', async () => {
    const text = `#App Config Dashboard (ACD) dump created on :Wed Jan 01 00:00:00 UTC 2025
/appconfig/dev=db.url=jdbc:mysql://db/app?useUnicode=true&x=1
/appconfig/dev=motd=one\\ntwo
/appconfig/dev=db.password=SOPA/PIPA BLACKLISTED VALUE
-/appconfig/old
`;
    const { source, root, lines, failures, notes } = await read(text);
    expect([source, root]).toEqual(['zkui', '/appconfig/dev']);
    expect(lines).toEqual([
      '/appconfig/dev',
      '/appconfig/dev/db.url = jdbc:mysql://db/app?useUnicode=true&x=1',
      '/appconfig/dev/motd = one\ntwo',
    ]);
    expect(failures).toEqual(['HIDDEN_VALUE 4 /appconfig/dev/db.password']);
    expect(notes.map(({ code, about }) => [code, about])).toEqual([['DELETES', '/appconfig/old']]);
  });

  it('are read from ZooNavigator, packed and unpacked', async () => {
    const permissions = ['read', 'admin', 'delete', 'write', 'create'];
    const acl = [{ id: 'anyone', scheme: 'world', permissions }];
    const child = { h: { acl, path: '/test/a', data: 'MQ==' }, t: [] };
    const text = JSON.stringify([{ h: { acl, path: '/test', data: 'aGVsbG8=' }, t: [child] }]);
    for (const content of [text, gzipSync(text)]) {
      const { source, lines } = await read(content);
      expect([source, ...lines]).toEqual(['zoonavigator', '/test = hello', '/test/a = 1']);
    }
    expect(await readFile(join(dir, 'kept'), 'utf8')).toContain('"acl":["world:anyone:cdrwa"]');
  });

  it('are read from zk-shell and zoocreeper', async () => {
    const acls = [{ perms: 1, id: { scheme: 'ip', id: '::1' } }];
    const shell = JSON.stringify({
      '/app': { content: 'eA==', acls },
      '/app/b': { content: null, acls: [] },
    });
    expect(await read(shell)).toMatchObject({
      source: 'zk-shell',
      root: '/app',
      lines: ['/app = x', '/app/b = null'],
    });
    expect(await readFile(join(dir, 'kept'), 'utf8')).toContain('"acl":["ip:::1:r"]');
    const open = [{ id: 'anyone', scheme: 'world', perms: 31 }];
    const creeper = JSON.stringify({
      '/': { ephemeralOwner: 0, data: null, acls: open },
      '/a': { ephemeralOwner: 0, data: 'eA==', acls: open },
      '/zookeeper/quota': { ephemeralOwner: 0, data: null, acls: open },
    });
    const { source, lines, notes } = await read(creeper);
    expect([source, ...lines]).toEqual(['zoocreeper', '/ = null', '/a = x']);
    expect(notes.map(({ code }) => code)).toEqual(['SYSTEM_NODES']);
  });

  it('are read as plain trees in JSON and YAML, with numbers as they are written', async () => {
    const json = `{"app": {"": "own", "id": 12345678901234567890, "rate": 1.0, "hosts": ["a", 1.0], "none": {}}}`;
    const yaml = `app:\n  "": own\n  id: 12345678901234567890\n  rate: 1.0\n  hosts: [a, 1.0]\n  none: {}\n`;
    for (const [source, text] of [['json', json] as const, ['yaml', yaml] as const]) {
      const found = await read(text);
      expect([found.source, found.root]).toEqual([source, '/']);
      expect(found.lines).toEqual([
        '/app = own',
        '/app/id = 12345678901234567890',
        '/app/rate = 1.0',
        '/app/hosts = ["a",1.0]',
        '/app/none',
      ]);
      expect(found.notes.map(({ code, about }) => [code, about])).toEqual([['LIST', '/app/hosts']]);
    }
    expect(await read('/shop/db/host: db1\n/shop/db/port: 5432\n')).toMatchObject({
      root: '/shop/db',
      lines: ['/shop/db', '/shop/db/host = db1', '/shop/db/port = 5432'],
    });
  });

  it.each([
    ['{"a": {"b": 1}\n', 'SYNTAX 2'],
    ['{"a": tru}', 'SYNTAX 1'],
    ['a: 1\n\tb: 2\n', 'SYNTAX 2'],
    ['hello\n', 'SYNTAX 1'],
    ['["a"]', 'LIST 1'],
    ['', 'EMPTY'],
    ['PK\x03\x04 and so on', 'ZIP'],
    ['{"format":"vivarium-znodes","version":9}\n', 'VERSION 1'],
  ])('are refused with a reason: %j', async (text, about) => {
    expect(await refusal(text)).toMatchObject({ code: 'BAD_UPLOAD', about });
  });
});
