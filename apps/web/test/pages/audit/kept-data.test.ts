import { describe, expect, it } from 'vitest';
import { textOfBytes } from '../../../src/shared/wire/bytes.ts';

describe('data in an audit record', () => {
  it('are shown as text only if they are UTF-8', () => {
    expect(textOfBytes(new TextEncoder().encode('中文 ☂'))).toBe('中文 ☂');
    expect(textOfBytes(new Uint8Array([0xff, 0xfe]))).toBeNull();
    expect(textOfBytes(new Uint8Array())).toBe('');
  });
});
