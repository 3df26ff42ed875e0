import { mkdir, readFile, readlink, rm, stat, symlink, writeFile } from 'node:fs/promises';
import Type from 'typebox';
import { describe, expect, it } from 'vitest';
import { JsonLines } from '../../../src/storage/files/json-lines.ts';
import { storedFolder } from './stored-folder.ts';

const schema = Type.Object({ n: Type.Number() });
const FORMAT = { version: 2, schema };
const WITH_HEADER = { ...FORMAT, header: 'test' };
const HEADER = '{"format":"test","version":2}\n';

const numbers = async (file: JsonLines<typeof schema>) => (await file.read()).map(({ n }) => n);

describe('JsonLines', () => {
  it.each([
    [FORMAT, '{"v":2,"n":1}\n{"v":2,"n":2}\n'],
    [WITH_HEADER, `${HEADER}{"n":1}\n{"n":2}\n`],
    [{ schema }, '{"n":1}\n{"n":2}\n'],
  ])(
    'appends in order and replaces, for its owner only (format %#)',
    { tags: ['needs-posix'] },
    async (format, text) => {
      const { path, problems } = await storedFolder();
      const file = new JsonLines(path, format);
      const state = async () => [await readFile(path, 'utf8'), (await stat(path)).mode & 0o777, file.bytes];
      expect(await file.read()).toEqual([]);
      await Promise.all([file.append([{ n: 1 }]), file.append([{ n: 2 }])]);
      expect(await state()).toEqual([text, 0o600, text.length]);
      await file.replace([{ n: 1 }, { n: 2 }]);
      expect(await state()).toEqual([text, 0o600, text.length]);
      expect([await numbers(file), problems]).toEqual([[1, 2], []]);
    },
  );

  it('reads an empty file, older lines and a missing header without a report', async () => {
    const { path, problems } = await storedFolder();
    await writeFile(path, '');
    expect(await new JsonLines(path, FORMAT).read()).toEqual([]);
    await writeFile(path, '{"v":1,"count":1}\n\n{"n":2}');
    const file = new JsonLines(path, { ...WITH_HEADER, migrate: (line) => ({ n: line.count, ...line }) });
    expect([await numbers(file), problems]).toEqual([[1, 2], []]);
  });

  it('reports an empty file if its format has a header', async () => {
    const { path, problems } = await storedFolder();
    await writeFile(path, '');
    expect([await new JsonLines(path, WITH_HEADER).read(), problems]).toEqual([[], ['cut']]);
  });

  it('skips a cut last line, and sets it aside before it appends', async () => {
    const { path, problems } = await storedFolder();
    await writeFile(path, '{"v":2,"n":1}\n{"v":2,"n');
    const file = new JsonLines(path, FORMAT);
    expect([await numbers(file), problems]).toEqual([[1], ['cut']]);
    await file.append([{ n: 2 }]);
    expect(await readFile(path, 'utf8')).toBe('{"v":2,"n":1}\n{"v":2,"n":2}\n');
    expect(await readFile(`${path}.unreadable`, 'utf8')).toBe('{"v":2,"n\n');
  });

  it('keeps newer lines and unknown fields when it compacts, and sets damaged lines aside', async () => {
    const { path, problems } = await storedFolder();
    const [newer, last] = ['{"v":3,"n":7}\n', '{"v":2,"n":2,"more":true}\n'];
    await writeFile(path, `{"v":2,"n":1}\n\0\0\n${newer}{"v":2,"n":"x"}\n${last}`);
    const file = new JsonLines(path, FORMAT);
    expect(await numbers(file)).toEqual([1, 2]);
    expect(await file.compact((entries) => entries.slice(1))).toEqual([{ v: 2, n: 2, more: true }]);
    expect([await readFile(path, 'utf8'), file.bytes]).toEqual([newer + last, last.length]);
    expect(await readFile(`${path}.unreadable`, 'utf8')).toBe('\0\0\n{"v":2,"n":"x"}\n');
    await file.replace([{ n: 3 }]);
    expect(await readFile(path, 'utf8')).toBe(`${newer}{"v":2,"n":3}\n`);
    expect(problems).toEqual(['damaged', 'newer']);
  });

  it('neither reads nor changes a file with a newer header', async () => {
    const { path, problems } = await storedFolder();
    const text = '{"format":"test","version":3}\n{"n":1}\n';
    await writeFile(path, text);
    const file = new JsonLines(path, WITH_HEADER);
    expect(await file.read()).toEqual([]);
    for (const write of [() => file.append([{ n: 2 }]), () => file.replace([]), () => file.compact(() => [])])
      await expect(write()).rejects.toThrow('newer version of Vivarium');
    expect([await readFile(path, 'utf8'), problems]).toEqual([text, ['newer']]);
  });

  it('throws for an unreadable file, and does not replace it', { tags: ['needs-posix'] }, async () => {
    const { path, problems } = await storedFolder();
    await symlink(path, path);
    const file = new JsonLines(path, FORMAT);
    for (const use of [() => file.read(), () => file.replace([]), () => file.compact(() => [])])
      await expect(use()).rejects.toThrow(`${path} cannot be read (ELOOP)`);
    expect([await readlink(path), problems]).toEqual([path, ['unreadable']]);
  });

  it('reports failed appends once, and continues afterwards', async () => {
    const { path, problems } = await storedFolder();
    const file = new JsonLines(path, WITH_HEADER);
    await mkdir(path);
    for (const n of [1, 2]) await expect(file.append([{ n }])).rejects.toMatchObject({ code: 'EISDIR' });
    await rm(path, { recursive: true });
    await file.append([{ n: 3 }]);
    expect([await numbers(file), problems]).toEqual([[3], ['unwritable']]);
  });

  it('skips writes that exceed its size limit', async () => {
    const { path } = await storedFolder();
    const file = new JsonLines(path, { schema, maxBytes: 10 });
    expect([await file.append([{ n: 1 }]), await file.append([{ n: 2 }])]).toEqual([true, false]);
    expect(await file.replace([{ n: 3 }, { n: 4 }])).toBe(false);
    expect(await numbers(file)).toEqual([1]);
  });
});
