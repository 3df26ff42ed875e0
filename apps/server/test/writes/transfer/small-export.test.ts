import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { UploadChoice } from '../../../src/writes/transfer/parsed-node.ts';
import { isSmallExport } from '../../../src/writes/transfer/small-export.ts';

const HEAD = '{"format":"vivarium-znodes","version":2,"root":"/"}\n';
const lineOf = (path: string, text = ''): string => `{"path":"${path}","text":"${text}","acl":[]}\n`;

it.each<[string, boolean, string, UploadChoice?]>([
  ['an export', true, HEAD + lineOf('/a')],
  ['an export that is read as YAML', false, HEAD + lineOf('/a'), { format: 'yaml' }],
  ['JSON that only begins like an export', false, '{"format":"vivarium-znodes",\n"a":1}\n'],
  ['a large export', false, HEAD + lineOf('/a', 'x'.repeat(100_000)).repeat(90)],
  ['an export with a long line', false, HEAD + lineOf('/a', 'x'.repeat(300_000))],
  ['an export with deep paths', false, HEAD + lineOf('/a'.repeat(100)).repeat(1_001)],
  ['an export with escaped deep paths', false, HEAD + lineOf('\\u002Fa'.repeat(100)).repeat(1_001)],
])('decides whether the server may read %s itself: %s', async (_, isSmall, text, choice = {}) => {
  const dir = await mkdtemp(join(tmpdir(), 'vivarium-small-'));
  await writeFile(join(dir, 'file'), text);
  expect(await isSmallExport(join(dir, 'file'), choice).finally(() => rm(dir, { recursive: true }))).toBe(
    isSmall,
  );
});
