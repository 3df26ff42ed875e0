// @module-tag ci
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { type LocateOptions, locateFiles } from '../src/files/locate-files.ts';
import { type Packed, tarGz, zip } from './archives.ts';

const top = mkdtempSync(join(tmpdir(), 'vivarium-locate-'));
const temporary = join(top, 'temporary');
let dir = '';
mkdirSync(temporary);
vi.stubEnv('TMPDIR', temporary);
beforeEach(() => {
  dir = mkdtempSync(join(top, 'case-'));
});
afterAll(() => {
  vi.unstubAllEnvs();
  rmSync(top, { recursive: true });
});

function put(name: string, content: string | Buffer = 'x'): string {
  mkdirSync(dirname(join(dir, name)), { recursive: true });
  writeFileSync(join(dir, name), content);
  return join(dir, name);
}

/** Returns each member as `name: files`, with paths relative to the folder of the test. */
async function located(...paths: string[]): Promise<string[]> {
  const { members, close } = await locateFiles(
    paths.map((path) => `${dir}/${path.replace('|', `,${dir}/`)}`),
  );
  await close();
  return members.map(
    ({ name, snapshots, logs }) =>
      `${dir.endsWith(name) ? '.' : name}: ${[...snapshots, ...logs].map(({ shown }) => relative(dir, shown)).join(' ')}`,
  );
}

async function refusal(path: string, options?: LocateOptions): Promise<string> {
  const error = await locateFiles(path, options).then(
    ({ close }) => close(),
    (thrown: Error) => thrown,
  );
  expect(readdirSync(temporary)).toEqual([]);
  return error?.message ?? 'accepted';
}

describe('folders', () => {
  it('finds a member by its dataDir, its version-2 or its parent, among stray files', async () => {
    for (const name of ['snapshot.0', 'log.1', '._log.1', 'log.1.bak', 'currentEpoch'])
      put(`zk-1/version-2/${name}`);
    for (const name of ['log.1', 'zookeeper.out']) put(`zk-1/logs/${name}`);
    put('zk-1/myid', '\ufeff7\r\n');
    const expected = ['zk-1: zk-1/version-2/snapshot.0 zk-1/version-2/log.1'];
    for (const path of ['zk-1', 'zk-1/', 'zk-1/version-2', '']) expect(await located(path)).toEqual(expected);
    expect(await located('zk-1', 'zk-1/version-2')).toEqual(expected);
    const { members } = await locateFiles(dir);
    expect(members).toMatchObject([
      { myid: 7, currentEpoch: { bytes: 1 }, acceptedEpoch: null, kind: 'folder' },
    ]);
  });

  it.each([
    ['zk#/data', 'zk#/datalog', 'zk#'],
    ['data/zk#', 'txlog/zk#', 'zk#'],
    ['zk#/data', 'zk#/data/log', 'zk#'],
    ['zk#/disk-a', 'zk#/wal', 'zk#'],
  ])('joins %s with %s for each of two members', async (data, logs, name) => {
    const expected = ['1', '2'].map((id) => {
      const files = [`${data}/version-2/snapshot.0`, `${logs}/version-2/log.1`].map((each) =>
        each.replace('#', id),
      );
      for (const file of files) put(file);
      return `${name.replace('#', id)}: ${files.join(' ')}`;
    });
    expect(await located('')).toEqual(expected);
  });

  it("never gives one member's logs to another", async () => {
    for (const name of ['zk1/version-2/snapshot.0', 'zk2/version-2/log.1']) put(name);
    expect(await located('')).toEqual(['zk1: zk1/version-2/snapshot.0', 'zk2: zk2/version-2/log.1']);
    for (const name of ['more/east/version-2/snapshot.0', 'more/west/version-2/log.1']) put(name);
    put('more/west/myid', '2');
    expect(await located('more')).toHaveLength(2);
  });

  it('reads DATA,LOGS in either order, and names with commas', async () => {
    for (const name of ['a,1/version-2/snapshot.0', 'b,2/version-2/log.1']) put(name);
    const expected = ['a,1: a,1/version-2/snapshot.0 b,2/version-2/log.1'];
    expect(await located('a,1|b,2')).toEqual(expected);
    expect(await located('b,2|a,1')).toEqual(expected);
    expect(await located('a,1')).toEqual(['a,1: a,1/version-2/snapshot.0']);
    await expect(located('a,1|gone')).rejects.toThrow(`"${dir}/gone" does not exist`);
  });

  it('recognises a backup by its manifest', async () => {
    for (const name of ['b1/manifest.json', 'b1/version-2/snapshot.5']) put(name);
    expect((await locateFiles(dir)).members).toMatchObject([{ name: 'b1', kind: 'backup' }]);
  });
});

it.each([
  ['snapshot.1f', 'ZKSN', 'snapshot.1f', false],
  ['snapshot.1f (copy)', gzipSync('ZKSN'), 'snapshot.1f.gz', false],
  ['snapshot.1f.gz', 'damaged', 'snapshot.1f.gz', false],
  ['prod.bin', Buffer.from('\x82SNAPPY\0', 'latin1'), 'snapshot.0.snappy', true],
  ['log.2a', 'ZKLG', 'log.2a', false],
])('takes the single file %s for what it holds', async (file, content, name, isRenamed) => {
  const path = put(file, content);
  const { members } = await locateFiles(path);
  expect(members.flatMap(({ snapshots, logs }) => [...snapshots, ...logs])).toMatchObject([
    { name, path, isRenamed },
  ]);
});

it.each([
  ['keeper/snapshots/snapshot_100.bin.zstd', 'keeper', 'ClickHouse Keeper'],
  ['changelog_1_100000.bin', 'changelog_1_100000.bin', 'ClickHouse Keeper'],
  ['zoo.cfg', 'zoo.cfg', 'Specify the directory set in its dataDir'],
  ['notes.txt', 'notes.txt', 'is not a snapshot'],
  ['zk/myid', 'zk', 'has myid but no version-2'],
  ['zk/version-2/.keep', 'zk', 'contains no snapshots or transaction logs'],
  ['mail/zk1.tgz', 'mail', 'Specify the archives directly'],
  ['here', 'gone', 'does not exist'],
])('names the cause for %s', async (file, path, cause) => {
  put(file);
  expect(await refusal(join(dir, path))).toContain(cause);
});

describe.each([
  ['zk.tar.gz', tarGz],
  ['zk.zip', async (entries: readonly Packed[]) => zip(entries)],
])('%s', (file, packed) => {
  const log = { name: 'version-2/log.1', content: 'ZKLG' };

  it('is unpacked for the owner only, without the files of macOS, and removed', async () => {
    const padded = Buffer.concat([Buffer.from('ZKLG'), Buffer.alloc(1_000_000)]);
    const path = put(
      file,
      await packed([
        { name: './top/zk1/version-2/log.1', content: padded },
        { name: './top/zk1/version-2/._log.1' },
        { name: '__MACOSX/top/zk1/version-2/log.1' },
        { name: 'top\\zk2\\version-2\\snapshot.0', content: 'ZKSN' },
      ]),
    );
    const { members, close } = await locateFiles(path);
    expect(members).toMatchObject([{ name: 'zk1', archive: path }, { name: 'zk2' }]);
    const [unpacked] = members.flatMap(({ logs }) => logs);
    expect(unpacked?.shown).toBe(`${path}/top/zk1/version-2/log.1`);
    expect(readFileSync(unpacked!.path).equals(padded)).toBe(true);
    expect([unpacked!.path, dirname(unpacked!.path)].map((each) => statSync(each).mode & 0o777)).toEqual([
      0o600, 0o700,
    ]);
    await close();
    expect(readdirSync(temporary)).toEqual([]);
    expect(readdirSync(dir)).toEqual([file]);
  });

  it.each(['../out', 'a/../../out', '..\\out', 'C:\\out'])('is refused for the entry %s', async (name) => {
    expect(await refusal(put(file, await packed([log, { name }])))).toContain('points outside');
  });

  it('is refused for an absolute path and for a link', async () => {
    const name = join(dir, 'out');
    expect(await refusal(put(file, await packed([log, { name }])))).toContain('points outside');
    expect(existsSync(name)).toBe(false);
    const link = { name: 'data', type: 'symlink', linkname: dir } as const;
    expect(await refusal(put(file, await packed([log, link])))).toContain('"data" is a link');
  });

  it('is refused above the size limit, and accepted at it', async () => {
    const path = put(file, await packed([log, { name: 'more', content: Buffer.alloc(1_020) }]));
    expect(await refusal(path, { unpackedBytesMax: 1_023 })).toMatch(/more than 1023 bytes.*--max-unpacked/);
    expect(await refusal(path, { unpackedBytesMax: 1_024 })).toBe('accepted');
  });

  it('is reported as damaged if it was cut', async () => {
    const whole = await packed([log, { name: 'more', content: readFileSync(import.meta.filename) }]);
    expect(await refusal(put(file, whole.subarray(0, -200)))).toContain('corrupt or incomplete');
  });
});

it('refuses a zip file with too many entries, or with more content than it declares', async () => {
  const many = Array.from({ length: 20_001 }, (_, at) => ({ name: `${at}/` }));
  expect(await refusal(put('many.zip', zip(many)))).toContain('more than 20000 entries');
  const lying = zip([{ name: 'version-2/log.1', content: Buffer.alloc(100_000), size: 10 }]);
  expect(await refusal(put('lying.zip', lying))).toContain('too many bytes');
});
