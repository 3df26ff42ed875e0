import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { folderUse } from '../../../src/storage/files/folder-use.ts';

it('divides a data folder into members, history, records, audit and log', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'use-'));
  const put = (name: string, bytes: number) => {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), Buffer.alloc(bytes, 1));
  };
  put('member-1/version-2/log.1', 400_000);
  put('member-2/version-2/log.1', 400_000);
  put('ensembles/local/history/log.1', 300_000);
  put('ensembles/local/undo/history', 100_000);
  put('events.json', 100_000);
  put('audit.jsonl', 30_000);
  put('audit-2026-12.jsonl', 30_000);
  put('vivarium.log', 20_000);
  put('vivarium.log.1', 20_000);
  const { freeBytes, ...use } = await folderUse(folder);
  rmSync(folder, { recursive: true });
  expect(freeBytes).toBeGreaterThan(0);
  const expected = { members: 800_000, history: 300_000, records: 200_000, audit: 60_000, log: 40_000 };
  expect(use.folder).toBe(folder);
  for (const [part, bytes] of Object.entries(expected)) {
    // Files occupy whole blocks.
    const used = use[part as keyof typeof expected];
    expect(used, part).toBeGreaterThanOrEqual(bytes);
    expect(used, part).toBeLessThan(bytes + 20_000);
  }
});
