import { ARCHIVE_ENTRIES_MAX } from '@vivarium/contract';
import { describe, expect, it } from 'vitest';
import { type Packed, zip } from '../../../../../packages/backups/test/archives.ts';
import { read, refusal } from './read-upload.ts';

const named = { name: 'books.zip' };
const files = (...names: string[]): Packed[] =>
  names.map((name) => ({ name, content: /[/\\]$/.test(name) ? '' : 'x' }));
const readZipLines = async (entries: readonly Packed[]) =>
  [...(await read(zip(entries), named)).lines].sort();

describe('a ZIP archive', () => {
  it('gives a znode for each file and folder, and zknode.data to its folder', async () => {
    const entries = [
      ...files('lang/en.txt', 'lang/zknode.data', 'zknode.data', 'none/', 'only/.keep'),
      { name: 'empty.txt' },
      { name: 'windows.txt', content: '\ufeffa\r\n' },
    ];
    expect(await readZipLines(entries)).toEqual([
      '/books = x',
      '/books/empty.txt = ',
      '/books/lang = x',
      '/books/lang/en.txt = x',
      '/books/none',
      '/books/only',
      '/books/windows.txt = \ufeffa\r\n',
    ]);
  });

  it.each([
    ['without a folder', files('solrconfig.xml', 'lang/en.txt')],
    ['with ./', files('./', './solrconfig.xml', './lang/', './lang/en.txt')],
    ['in a folder', files('books/', 'books/solrconfig.xml', 'books/lang/en.txt')],
    ['with backslashes', files('books\\solrconfig.xml', 'books\\lang\\', 'books\\lang\\en.txt')],
    ['by macOS', files('books/solrconfig.xml', 'books/lang/en.txt', '.DS_Store', '__MACOSX/books/._lang')],
    ['as conf', files('conf/solrconfig.xml', 'conf/lang/en.txt')],
    ['with conf inside', files('books/conf/solrconfig.xml', 'books/conf/lang/en.txt', 'books/README')],
  ])('gives the same znodes if it is packed %s', async (_, entries) => {
    expect(await readZipLines(entries)).toEqual([
      '/books',
      '/books/lang',
      '/books/lang/en.txt = x',
      '/books/solrconfig.xml = x',
    ]);
  });

  it('says what it leaves out', async () => {
    const large = { name: 'large', content: Buffer.alloc(1_048_576) };
    const result = await read(zip([...files('a', 'a', '😀', '.git/HEAD', '.git/x', 'b/.env'), large]), named);
    expect(result.notes).toEqual([{ code: 'HIDDEN_FILES', line: 0, about: '.git', times: 2 }]);
    expect(result.failures).toEqual(['REPEATED 0 /books/a', 'PATH 0 /books/😀', 'DATA_BYTES 0 /books/large']);
  });

  it.each([
    ['停用词', 'e5819ce794a8e8af8d', 3, undefined],
    ['停用词', 'e5819ce794a8e8af8d', 0, undefined],
    ['café', '636166c3a9', 3, undefined],
    ['停用词', 'cda3d3c3b4ca', 0, 'gbk'],
    ['目录', 'c4bfc2bc', 0, 'gbk'],
    ['Müller', '4d816c6c6572', 0, 'latin1'],
  ])('reads the name %s from the bytes %s, packed on system %i', async (name, hex, system, encoding) => {
    const result = await read(zip([{ name, nameBytes: Buffer.from(hex, 'hex'), system }]), named);
    expect([result.lines.at(-1), result.encoding?.name]).toEqual([`/books/${name} = `, encoding]);
  });

  it('reads names in the encoding that the user chose', async () => {
    const archive = zip([{ name: '', nameBytes: Buffer.from('4d816c', 'hex') }]);
    expect((await read(archive, { encoding: 'gbk' })).lines.at(-1)).toBe('/files/M乴 = ');
  });

  it.each<[string, Packed]>([
    ['ZIP_OUTSIDE ../up', { name: '../up' }],
    ['ZIP_OUTSIDE a/../../up', { name: 'a\\..\\..\\up' }],
    ['ZIP_OUTSIDE /top', { name: '/top' }],
    ['ZIP_OUTSIDE C:/top', { name: 'C:\\top' }],
    ['ZIP_LINK a link', { name: 'a link', type: 'symlink', content: 'a' }],
    ['ZIP_PASSWORD b', { name: 'b', content: 'x', flags: 1 }],
    ['ZIP_METHOD b', { name: 'b', content: 'x', method: 12 }],
    ['ZIP_SIZE b', { name: 'b', content: Buffer.alloc(5_000_000), size: 10 }],
    ['ZIP_ENTRY b', { name: 'b', content: 'x', size: 10 }],
  ])('is refused whole with %s', async (about, entry) => {
    expect(await refusal(zip([...files('a'), entry]))).toMatchObject({ code: 'BAD_UPLOAD', about });
  });

  it('is refused if it is empty, cut or past a limit', async () => {
    const many = zip(files('a'));
    many.writeUInt16LE(ARCHIVE_ENTRIES_MAX + 1, many.length - 12);
    const large = zip([{ name: 'a', content: 'x', size: 2 ** 28 + 1 }]);
    const causes = [];
    for (const archive of [zip([]), zip(files('.a')), zip(files('a')).subarray(0, -5), many, large])
      causes.push((await refusal(archive)).about);
    expect(causes).toEqual(['EMPTY', 'EMPTY', 'ZIP', 'ARCHIVE_ENTRIES', 'UPLOAD']);
  });
});
