import { describe, expect, it } from 'vitest';
import { javaOutline } from '../../../../../src/pages/tree/node/decode/java-outline.ts';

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
