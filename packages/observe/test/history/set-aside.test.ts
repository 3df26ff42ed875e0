import { mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { setAside } from '../../src/history/set-aside.ts';

it('keeps an earlier history whose size cannot be read', { tags: ['needs-posix'] }, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'set-aside-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const logs = join(folder, 'logs');
  mkdirSync(logs);
  mkdirSync(join(folder, 'earlier', 'unreadable'), { recursive: true });
  // A link to itself cannot be listed, even by root.
  symlinkSync('logs', join(folder, 'earlier', 'unreadable', 'logs'));
  for (let round = 0; round < 12; round++) {
    writeFileSync(join(logs, 'log.1'), 'data');
    await setAside(logs, Date.now(), Number.POSITIVE_INFINITY);
  }
  const kept = readdirSync(join(folder, 'earlier'));
  expect(kept).toContain('unreadable');
  expect(kept.length).toBeLessThan(12);
});
