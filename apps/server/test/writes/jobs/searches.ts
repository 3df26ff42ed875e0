// Searches that must give the same results on the ensemble and on the replica.
import { gzipSync } from 'node:zlib';
import type { SearchBody } from '@vivarium/contract';

/** `数据库地址=db9` in GBK. */
export const GBK = Buffer.from('cafdbeddbfe2b5d8d6b73d646239', 'hex');
/** Ends with 臺, whose second byte is that of `_`. */
const WITH_TRAIL = Buffer.concat([...Array(3).fill(GBK.subarray(0, 10)), Buffer.from('c55f', 'hex')]);

export const SEARCHED: readonly [string, string | Buffer][] = [
  ['/s', ''],
  ['/s/db-1', 'main'],
  ['/s/mydb-2', 'uses DB-1'],
  ['/s/gbk', GBK],
  ['/s/trail', WITH_TRAIL],
  ['/s/packed', gzipSync('inside gzip')],
  ['/s/base64', btoa('a secret message')],
  ['/s/json', '{"port":2181}'],
  ['/s/colon', String.raw`{"addr":":8080","c:\\" :"\":x"}`],
  ['/s/url&version=*&side=consumer', ''],
  ['/s/utf16', Buffer.from('\ufeffwide', 'utf16le')],
  ['/s-beside', 'db-1'],
];

export const SEARCHES: readonly [string, Partial<SearchBody>, string[]][] = [
  ['finds names and data in any case', { query: 'db-1' }, ['data /s/mydb-2 uses DB-1', 'name /s/db-1']],
  ['finds only names', { query: 'db-1', in: ['name'] }, ['name /s/db-1']],
  ['finds only data', { query: 'db-1', in: ['data'] }, ['data /s/mydb-2 uses DB-1']],
  ['matches case on request', { query: 'DB-1', matchCase: true }, ['data /s/mydb-2 uses DB-1']],
  ['matches the case of values too', { query: 'db-1', matchCase: true }, ['name /s/db-1']],
  ['matches wildcards with the whole name', { query: 'db-*', as: 'glob' }, ['name /s/db-1']],
  ['takes a star in plain text literally', { query: 'db-*' }, []],
  ['finds Chinese text in GBK', { query: '地址=' }, ['data /s/gbk 数据库地址=db9']],
  ['finds GBK text with its case', { query: '地址=', matchCase: true }, ['data /s/gbk 数据库地址=db9']],
  ['shows the GBK text around an ASCII match', { query: 'db9' }, ['data /s/gbk 数据库地址=db9']],
  ['finds no letter inside a GBK character', { query: '_' }, []],
  ['finds UTF-16 text', { query: 'wide' }, ['data /s/utf16 \ufeffwide']],
  ['looks inside gzip', { query: 'inside' }, ['data /s/packed inside gzip']],
  ['looks inside base64', { query: 'secret' }, ['data /s/base64 a secret message']],
  ['finds base64 as it is stored', { query: 'YSBzZWNy' }, [`data /s/base64 ${btoa('a secret message')}`]],
  ['finds JSON as the page lays it out', { query: '"port": 2181' }, ['data /s/json {"port": 2181}']],
  ...['"addr": ":8080"', String.raw`\\": "\":x"`].map((query): (typeof SEARCHES)[number] => [
    `lays out no colon inside a string: ${query}`,
    { query },
    [String.raw`data /s/colon {"addr": ":8080","c:\\": "\":x"}`],
  ]),
  ['takes no star of a glob literally', { query: 'version=*', as: 'glob' }, []],
  [
    'takes a glob as text too on request',
    { query: 'version=*', as: 'glob', orText: true },
    ['name /s/url&version=*&side=consumer'],
  ],
  ['still matches such a glob', { query: 'db-*', as: 'glob', orText: true }, ['name /s/db-1']],
];
