import { type FileHandle, mkdtemp, open, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it, onTestFinished } from 'vitest';
import { ExportWriter } from '../../src/read-jobs/export/export-writer.ts';
import { dataField } from '../../src/writes/transfer/node-line.ts';

it('writes each znode exactly as JSON.stringify does', async () => {
  const dir = await mkdtemp(join(tmpdir(), 'vivarium-export-'));
  onTestFinished(() => rm(dir, { recursive: true }));
  const text = fc.oneof(
    fc.string({ unit: 'binary' }),
    fc.string({ unit: fc.constantFrom(...'"\\\n\r\ta/配\u2028😀') }),
  );
  const value = fc.oneof(
    fc.constant(null),
    fc.uint8Array(),
    text.map((each) => Buffer.from(each)),
  );
  const nodes = await fc.sample(fc.tuple(text, value), { seed: 7, numRuns: 3_000 });
  nodes.push(
    ...Array.from({ length: 256 }, (_, byte): (typeof nodes)[0] => ['/byte', Uint8Array.of(97, byte)]),
  );
  nodes.push(['/quotes', Buffer.alloc(3_000_000, '"')], ['/binary', Buffer.alloc(3_000_000)]);
  const file = await open(join(dir, 'export'), 'w');
  const writer = new ExportWriter(file);
  for (const [path, data] of nodes) {
    writer.node(path, data, { acl: [path] });
    if (writer.isFull) await writer.flush();
  }
  await writer.flush();
  await file.close();
  const expected = nodes
    .map(([path, data]) => `${JSON.stringify({ path, ...dataField(data), acl: [path] })}\n`)
    .join('');
  expect((await readFile(join(dir, 'export'))).equals(Buffer.from(expected))).toBe(true);
  expect(writer.written).toBe(Buffer.byteLength(expected));
});

it('repeats nothing after a write that failed halfway', async () => {
  let stored = '';
  const appendFile = async (bytes: Buffer): Promise<void> => {
    const isFirst = stored === '';
    stored += isFirst ? bytes.subarray(0, 4) : bytes;
    if (isFirst) throw new Error('ENOSPC');
  };
  const writer = new ExportWriter({ appendFile } as unknown as FileHandle);
  writer.line({ path: '/a' });
  await expect(writer.flush()).rejects.toThrow('ENOSPC');
  await writer.flush();
  expect(stored).toBe('{"pa');
});
