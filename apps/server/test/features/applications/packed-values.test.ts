import zlib from 'node:zlib';
import { storm } from '@vivarium/applications';
import { expect, it } from 'vitest';
import { healthy, ID, i32, struct } from '../../../../../packages/applications/test/kinds/storm-tree.ts';
import { modelOf, statusesOf } from '../../../../../packages/applications/test/model-of.ts';
import { sampleOf } from '../../../src/tree/tree-sample.ts';
import { readerOf } from './recorded-reader.ts';

it('reads a value that is packed with zstd if Node.js can unpack it, and else calls it unknown', async () => {
  const value = struct([2, 8, i32(1)]);
  // A frame of RFC 8878 with one raw block.
  const frame = Buffer.of(0x28, 0xb5, 0x2f, 0xfd, 0x20, value.length, 8 * value.length + 1, 0, 0, ...value);
  const tree = healthy().add(`/storm/storms/${ID}`, { base64: frame.toString('base64') });
  const model = await modelOf(storm, sampleOf(readerOf(tree)), '/storm');
  expect(Object.values(statusesOf(model))).toEqual(['zstdDecompressSync' in zlib ? 'ok' : 'unknown']);
});
