import { mkdir, readdir, readFile, readlink, rm, stat, symlink, writeFile } from 'node:fs/promises';
import Type from 'typebox';
import { describe, expect, it } from 'vitest';
import { JsonFile } from '../../../src/storage/files/json-file.ts';
import { KeyFile } from '../../../src/storage/files/key-file.ts';
import { SharedList } from '../../../src/storage/files/shared-list.ts';
import { storedFolder } from './stored-folder.ts';

const FORMAT = { version: 2, schema: Type.Object({ n: Type.Number() }) };
const NEWER = '{"version":3,"n":1}';

describe('JsonFile', () => {
  it('reads a missing file as null, and writes in order, for its owner only', {
    tags: ['needs-posix'],
  }, async () => {
    const { dir, path, problems } = await storedFolder();
    const file = new JsonFile(path, FORMAT);
    expect([await file.read(), file.readSync()]).toEqual([null, null]);
    for (let n = 1; n <= 10; n += 1) void file.save({ n });
    await file.settled();
    expect(await readFile(path, 'utf8')).toBe('{"version":2,"n":10}');
    expect([(await stat(path)).mode & 0o777, await readdir(dir), problems]).toEqual([0o600, ['file'], []]);
  });

  it.each(['{"n":1,"more":true}', '{"version":1,"n":1,"more":true}'])(
    'reads the older content %s with its unknown fields, and writes the current version',
    async (text) => {
      const { path, problems } = await storedFolder();
      await writeFile(path, text);
      const file = new JsonFile(path, { ...FORMAT, indent: 1 });
      await file.write((await file.read()) ?? { n: 0 });
      expect(await readFile(path, 'utf8')).toBe('{\n "version": 2,\n "n": 1,\n "more": true\n}\n');
      expect(problems).toEqual([]);
    },
  );

  it('migrates content before it checks it', async () => {
    const { path, problems } = await storedFolder();
    await writeFile(path, '{"count":4}');
    const file = new JsonFile(path, { ...FORMAT, migrate: ({ count }) => ({ n: count }) });
    expect([await file.read(), problems]).toEqual([{ n: 4 }, []]);
  });

  it.each(['', '{"version":2,"n', 'null', '{"version":2,"n":"x"}', '\xff\xfe\0'])(
    'reports the damaged content %j once, and sets it aside only when it is replaced',
    async (text) => {
      const { dir, path, problems } = await storedFolder();
      await writeFile(path, text, 'latin1');
      const file = new JsonFile(path, FORMAT);
      expect([await file.read(), file.readSync(), file.problem]).toEqual([null, null, 'damaged']);
      expect(await readdir(dir)).toEqual(['file']);
      await file.write({ n: 1 });
      await file.write({ n: 2 });
      expect([await file.read(), problems]).toEqual([{ version: 2, n: 2 }, ['damaged']]);
      expect(await readdir(dir)).toEqual(text === '' ? ['file'] : ['file', 'file.unreadable']);
      if (text !== '') expect(await readFile(`${path}.unreadable`, 'latin1')).toBe(text);
    },
  );

  it('does not overwrite content that was set aside earlier', async () => {
    const { path } = await storedFolder();
    await writeFile(`${path}.unreadable`, 'first');
    await writeFile(path, 'second');
    const file = new JsonFile(path, FORMAT);
    await file.read();
    await file.write({ n: 1 });
    expect(await readFile(`${path}.unreadable`, 'utf8')).toBe('first');
    expect(await readFile(`${path}.unreadable.2`, 'utf8')).toBe('second');
  });

  it('writes after the user has moved a damaged file away', async () => {
    const { path } = await storedFolder();
    await writeFile(path, '{');
    const file = new JsonFile(path, FORMAT);
    await file.read();
    await rm(path);
    await file.write({ n: 1 });
    expect(await file.read()).toMatchObject({ n: 1 });
  });

  it('reports newer content once, and never overwrites it', async () => {
    const { path, problems } = await storedFolder();
    await writeFile(path, NEWER);
    const file = new JsonFile(path, FORMAT);
    expect(await file.read()).toBeNull();
    await expect(file.write({ n: 2 })).rejects.toThrow(`${path} was written by a newer version of Vivarium`);
    await file.save({ n: 2 });
    expect([await readFile(path, 'utf8'), problems]).toEqual([NEWER, ['newer']]);
  });

  it('returns salvaged content only if it fits the schema', async () => {
    const { path } = await storedFolder();
    const file = new JsonFile(path, { ...FORMAT, salvage: ({ n }) => ({ n }) });
    await writeFile(path, NEWER);
    expect([await file.read(), file.problem]).toEqual([{ n: 1 }, 'newer']);
    await writeFile(path, '{"n":"x"}');
    expect([await file.read(), file.problem]).toEqual([null, 'damaged']);
  });

  it('throws for an unreadable file, and writes only after it could be read', {
    tags: ['needs-posix'],
  }, async () => {
    const { path, problems } = await storedFolder();
    // Not even root can read a link to itself, but a write could still replace it.
    await symlink(path, path);
    const file = new JsonFile(path, FORMAT);
    await expect(file.read()).rejects.toThrow(`${path} cannot be read (ELOOP)`);
    expect(() => file.readSync()).toThrow('ELOOP');
    await file.save({ n: 1 });
    expect([await readlink(path), problems]).toEqual([path, ['unreadable']]);
    await rm(path);
    await file.read();
    await file.write({ n: 2 });
    expect(await file.read()).toMatchObject({ n: 2 });
  });

  it('keeps the old content if a write fails, and reports each series of failures once', async () => {
    const { path, problems } = await storedFolder();
    const file = new JsonFile(path, FORMAT);
    for (const n of [1, 2]) {
      await file.write({ n });
      await mkdir(`${path}.part`);
      await expect(file.write({ n: 0 })).rejects.toMatchObject({ code: 'EISDIR' });
      await file.save({ n: 0 });
      expect(await file.read()).toMatchObject({ n });
      await rm(`${path}.part`, { recursive: true });
    }
    expect(problems).toEqual(['unwritable', 'unwritable']);
  });

  it('reports only to the listeners of its own folder', async () => {
    const [own, other] = [await storedFolder(), await storedFolder()];
    await writeFile(own.path, '{');
    await new JsonFile(own.path, FORMAT).read();
    expect([own.problems, other.problems]).toEqual([['damaged'], []]);
  });
});

it.each([
  ['', 'is corrupt'],
  ['{"version":1,"entries":[{"n":', 'is corrupt'],
  ['{"version":1,"entries":[{}]}', 'is corrupt'],
  ['{"version":2,"entries":[]}', 'was written by a newer version of Vivarium'],
])('a shared list with the content %j can be neither read nor changed', async (text, message) => {
  const { path, problems } = await storedFolder();
  await writeFile(path, text);
  const list = new SharedList(path, FORMAT.schema);
  expect(() => list.entries()).toThrow(`${path} ${message}`);
  expect(() => list.entries()).toThrow(`${path} ${message}`);
  await expect(list.change(() => [])).rejects.toThrow(`${path} ${message}`);
  expect([await readFile(path, 'utf8'), problems.length]).toEqual([text, 1]);
});

it('replaces a damaged key once, and sets it aside', async () => {
  const { path, problems } = await storedFolder();
  await writeFile(path, 'abc');
  const key = await new KeyFile(path).readOrCreate();
  expect(key).toMatch(/^[0-9a-f]{64}$/);
  expect(await new KeyFile(path).readOrCreate()).toBe(key);
  expect([await readFile(`${path}.unreadable`, 'utf8'), problems]).toEqual(['abc', ['damaged']]);
});
