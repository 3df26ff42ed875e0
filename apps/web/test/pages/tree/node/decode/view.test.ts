import { deflateSync, gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { comparedTexts } from '../../../../../src/pages/tree/node/decode/compared-texts.ts';
import { openValue } from '../../../../../src/pages/tree/node/decode/view.ts';
import { validateTreeSearch } from '../../../../../src/shared/url/tree-search.ts';

const viewOf = (data: string | Uint8Array, view?: string): string =>
  openValue(new Uint8Array(Buffer.from(data)), view).view;

describe('the view of a value', () => {
  it.each([
    ['', 'text'],
    ['{"a": [1]}', 'json'],
    ['\ufeff{"a": [1]}\r\n', 'json'],
    ['{not json', 'text'],
    ['# c\nkey=value\nother.key = 2\n', 'properties'],
    ['key: value\nlist:\n  - a\n  - b\n', 'yaml'],
    ['<?xml version="1.0"?><a>1</a>', 'xml'],
    ['<not xml', 'text'],
    ['SGVsbG8gdGhlcmUsIHRoaXMgaXMgdGV4dA==', 'base64,text'],
    ['abcdefghijklmnop', 'text'],
    ['dubbo%3A%2F%2F10.0.0.1', 'url,text'],
    ['just words', 'text'],
  ])('is detected for %j as %s', (text, view) => {
    expect(viewOf(text)).toBe(view);
  });

  it.each([
    ['aced0005', 'java'],
    ['fffe4100', 'utf16le,text'],
    ['c5e4d6c3', 'gbk,text'],
    ['010203', 'hex'],
    ['0a01611203726d31', 'protobuf'],
    ['ff000000014150425546', 'hbase,protobuf'],
  ])('is detected for the bytes %s as %s', (hex, view) => {
    expect(viewOf(Buffer.from(hex, 'hex'))).toBe(view);
    expect(validateTreeSearch({ as: view })).toEqual({ as: view });
  });

  it('is JSON also at 1 MB', () => {
    expect(viewOf(JSON.stringify(Array(250_000).fill(100)))).toBe('json');
  });

  it('is completed by detection unless the address names a format', () => {
    const stored = gzipSync('{}').toString('base64');
    expect([viewOf(stored, 'base64'), viewOf(stored, 'base64,hex'), viewOf(stored, 'text')]).toEqual([
      'base64,gzip,json',
      'base64,hex',
      'text',
    ]);
    expect(viewOf(deflateSync('{}'), 'gzip')).toBe('zlib,json');
  });
});

it('two values are compared decoded, unless only their encoding differs', () => {
  expect(comparedTexts(gzipSync('old'), deflateSync('new'))).toEqual(['old', 'new']);
  expect(comparedTexts(Buffer.from('a%20b'), Buffer.from('a b'))).toEqual(['a%20b', 'a b']);
});
