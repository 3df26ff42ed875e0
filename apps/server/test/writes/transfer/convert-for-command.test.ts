import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, it, onTestFinished, vi } from 'vitest';
import { convertForCommand } from '../../../src/writes/transfer/convert-apart.ts';

function exportOf(nodes: number): string {
  const head = { format: 'vivarium-znodes', version: 2, root: '/app' };
  const node = (at: number) => ({ path: `/app/${at}`, text: 'x'.repeat(100_000), acl: [] });
  const lines = [head, ...Array.from({ length: nodes }, (_, at) => node(at)), { end: true }];
  return lines.map((line) => JSON.stringify(line)).join('\n');
}

it.each([
  { name: 'an export of 1 MB', file: exportOf(10), nodes: 10, processes: 0 },
  { name: 'an export of 9 MB', file: exportOf(90), nodes: 90, processes: 1 },
  { name: 'a gzipped export of 1 MB', file: gzipSync(exportOf(10), { level: 0 }), nodes: 10, processes: 1 },
  { name: 'JSON of 20 KB', file: JSON.stringify({ key: 'x'.repeat(20_000) }), nodes: 1, processes: 1 },
])('starts $processes processes to read $name', async ({ file, nodes, processes }) => {
  const dir = mkdtempSync(join(tmpdir(), 'vivarium-convert-'));
  const onProcess = vi.fn();
  subscribe('child_process', onProcess);
  onTestFinished(() => {
    unsubscribe('child_process', onProcess);
    rmSync(dir, { recursive: true });
  });
  writeFileSync(join(dir, 'from'), file);

  expect(await convertForCommand(join(dir, 'from'), join(dir, 'to'), {})).toMatchObject({ nodes });
  expect(onProcess).toHaveBeenCalledTimes(processes);
});
