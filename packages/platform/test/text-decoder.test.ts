import { expect, it } from 'vitest';
import { decodeText, TextFileDecoder } from '../src/text-decoder.ts';

const TEXT = 'a: 杭州 😀\r\nb: \ufffd\n';
const utf16 = (text: string): Buffer => Buffer.from(`\ufeff${text}`, 'utf16le');

function decodeByByte(bytes: Buffer): string {
  const decoder = new TextFileDecoder();
  return [...[...bytes].map((byte) => decoder.write(Buffer.of(byte))), decoder.end()].join('');
}

it.each([
  ['UTF-8', Buffer.from(TEXT), TEXT],
  ['UTF-8 with a byte order mark', Buffer.from(`\ufeff${TEXT}`), TEXT],
  ['UTF-16LE', utf16(TEXT), TEXT],
  ['UTF-16BE', utf16(TEXT).swap16(), TEXT],
  ['a file of one byte', Buffer.from('a'), 'a'],
  ['an empty file', Buffer.alloc(0), ''],
])('decodes %s, whole and byte by byte', (_, bytes, text) => {
  expect([decodeText(bytes), decodeByByte(bytes)]).toEqual([text, text]);
});

it.each([
  ['Latin-1', Buffer.from('a\nb: Zürich\n', 'latin1'), 'utf-8', 2, 5],
  ['UTF-8 that ends within a character', Buffer.from('a\n\n州').subarray(0, -1), 'utf-8', 3, 1],
  ['UTF-16 with half of a surrogate pair', utf16('a\nb\ud83dc'), 'utf-16', 2, 2],
  ['UTF-16 without a byte order mark', Buffer.from('ab', 'utf16le'), 'zero', 1, 2],
  ['UTF-32', Buffer.from('fffe000061000000', 'hex'), 'zero', 1, 1],
])('refuses %s, and names the place', (_, bytes, problem, line, column) => {
  for (const decode of [decodeText, decodeByByte])
    expect(() => decode(bytes)).toThrow(expect.objectContaining({ problem, line, column }));
});
