import { deflateSync, gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { guessOf } from '../../../../../src/pages/tree/node/decode/guess.ts';
import { javaOutline } from '../../../../../src/pages/tree/node/decode/java-outline.ts';
import { UNPACKED_MAX, unpack } from '../../../../../src/pages/tree/node/decode/unpack.ts';
import { viewOfGuess } from '../../../../../src/pages/tree/node/decode/views.ts';

describe('compressed data', () => {
  it('are decompressed up to a limit', async () => {
    const small = await unpack(new Uint8Array(gzipSync('hello')));
    expect(new TextDecoder().decode(small?.bytes)).toBe('hello');
    const bomb = await unpack(new Uint8Array(gzipSync(Buffer.alloc(3 * UNPACKED_MAX))));
    expect([bomb?.bytes.length, bomb?.isCut]).toEqual([UNPACKED_MAX, true]);
    expect(await unpack(new Uint8Array([0x1f, 0x8b, 1, 2, 3]))).toBeNull();
    expect(await unpack(new Uint8Array([0x78, 0x9c, 1, 2, 3]))).toBeNull();
  });

  it('from Solr are recognized as zlib at any compression level', async () => {
    for (const level of [0, 1, 6, 9]) {
      const state = new Uint8Array(deflateSync('{"c":{"shards":{}}}', { level }));
      expect(viewOfGuess(guessOf(state))).toBe('gzip');
      expect(new TextDecoder().decode((await unpack(state))?.bytes)).toBe('{"c":{"shards":{}}}');
    }
  });
});

describe('serialized Java object', () => {
  const bytes = (hex: string) => new Uint8Array(Buffer.from(hex.replaceAll(' ', ''), 'hex'));

  it('is shown by its values', () => {
    expect(javaOutline(bytes('aced0005 74 0005 68656c6c6f'))).toBe('"hello"');
    // The bytes that Java's ObjectOutputStream writes for `new Integer(7)`.
    const integer =
      'aced0005 73 72 0011 6a6176612e6c616e672e496e7465676572 12e2a0a4f7818738 02 0001 49 0005 76616c7565' +
      '78 72 0010 6a6176612e6c616e672e4e756d626572 86ac951d0b94e08b 02 0000 78 70 00000007';
    expect(javaOutline(bytes(integer))).toBe('java.lang.Integer\n  value: 7');
  });

  it('is not shown if it cannot be parsed', () => {
    expect(javaOutline(bytes('aced0005 74 00ff 41'))).toBeNull();
    expect(javaOutline(bytes('aced0005 42'))).toBeNull();
    expect(javaOutline(bytes('ac'))).toBeNull();
  });
});
