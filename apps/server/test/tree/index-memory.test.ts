import { expect, it } from 'vitest';
import { IndexEntry } from '../../src/tree/index/entry.ts';
import type { TreeReader } from '../../src/tree/tree-reader.ts';

it.each([0, 1, 100, 65_536])(
  'keeps a value of %i bytes without the reply that it came in',
  async (length) => {
    const data = new Uint8Array(65_536).fill(7).subarray(0, length);
    const entry = new IndexEntry('/a');
    await entry.read('data', { data: async () => ({ data, stat: {} }) } as unknown as TreeReader);
    expect(Buffer.from((entry.data as Uint8Array).buffer).equals(data)).toBe(true);
  },
);
