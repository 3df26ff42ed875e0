import { mkdir, mkdtemp, open, rename, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { AuditLog, type WriteIntent } from '../../../src/storage/audit/audit-log.ts';
import { checkAudit } from '../../../src/storage/audit/audit-search.ts';
import { auditText } from '../../audit-text.ts';

let top: string;
let dir: string;
let log: AuditLog;
const about = { who: 'page-1', from: '127.0.0.1', connection: 'test' };
const entry = (path: string): WriteIntent => ({
  op: 'create',
  path,
  expectsVersion: null,
  oldSha256: null,
  newSha256: null,
});
const pathsIn = (text: string) => [...text.matchAll(/"path":"([^"]*)"/g)].map(([, path]) => path);
const code = (wanted: string) => ({ fault: { code: wanted } });

beforeEach(async () => {
  top = await mkdtemp(join(tmpdir(), 'vivarium-audit-'));
  dir = join(top, 'data');
  await mkdir(dir);
  log = await AuditLog.open(join(dir, 'audit.jsonl'), () => Date.parse('2026-12-18T00:00:00Z'));
  await log.end([[await log.begin([entry('/before')], about), 'ok']]);
});
afterEach(async () => {
  vi.restoreAllMocks();
  await log.close();
  await rm(top, { recursive: true });
});

describe('audit log with a missing data folder', () => {
  it('refuses records while the data folder is missing, and continues when it returns', async () => {
    await rename(dir, join(top, 'away'));
    await expect(log.begin([entry('/refused')], about)).rejects.toMatchObject(code('DATA_FOLDER_MISSING'));
    await expect(log.begin([entry('/refused')], about)).rejects.toMatchObject(code('DATA_FOLDER_MISSING'));
    await rename(join(top, 'away'), dir);
    expect(await log.begin([entry('/after')], about)).toBe(3);
    expect(pathsIn(await auditText(dir))).toEqual(['/before', '/after']);
    expect((await checkAudit(log.path)).firstBrokenLine).toBeNull();
  });

  it('refuses records after the data folder was deleted, and shows the lost records in the chain', async () => {
    await rm(dir, { recursive: true });
    await expect(log.begin([entry('/refused')], about)).rejects.toMatchObject(code('DATA_FOLDER_MISSING'));
    await mkdir(dir);
    expect(await log.begin([entry('/after')], about)).toBe(3);
    expect(pathsIn(await auditText(dir))).toEqual(['/after']);
    expect((await checkAudit(log.path)).firstBrokenLine).toBe(1);
  });
});

describe('audit log on a full disk', () => {
  it('refuses records, and continues without a restart once there is space', async () => {
    const handle = await open(join(top, 'any'), 'w');
    const files = Object.getPrototypeOf(handle) as { appendFile(text: string): Promise<void> };
    await handle.close();
    const write = files.appendFile;
    vi.spyOn(files, 'appendFile').mockImplementation(async function (this: unknown, text: string) {
      await write.call(this, text.slice(0, text.length / 2));
      throw Object.assign(new Error('no space left on device'), { code: 'ENOSPC' });
    });
    await expect(log.begin([entry('/refused')], about)).rejects.toMatchObject(code('DISK_FULL'));
    await expect(log.begin([entry('/refused')], about)).rejects.toMatchObject(code('DISK_FULL'));
    // Even on a full disk, the outcome of a write that has already begun must not be lost.
    await log.end([[1, 'late']]);
    vi.restoreAllMocks();
    expect(await log.begin([entry('/after')], about)).toBe(4);
    expect(pathsIn(await auditText(dir))).toEqual(['/before', '/after']);
    expect(await checkAudit(log.path)).toMatchObject({ lines: 4, torn: 0, firstBrokenLine: null });
  });
});
