import { appendFile, mkdir, mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { AuditLog, firstBrokenLine, type WriteIntent } from '../../../src/storage/audit/audit-log.ts';
import { checkAudit } from '../../../src/storage/audit/audit-search.ts';
import { auditText } from '../../audit-text.ts';
import { releasedLines } from './released-log.ts';

const DECEMBER = Date.parse('2026-12-31T23:59:59Z');
const JANUARY = Date.parse('2027-01-01T00:00:00Z');

let dir: string;
let path: string;
let december: string;
const about = { who: 'page-1', from: '127.0.0.1', connection: 'test' };
const entry = (znode: string): WriteIntent => ({
  op: 'setData',
  path: znode,
  expectsVersion: 1,
  oldSha256: null,
  newSha256: 'ab',
});
const write = async (wallMs: number, ...znodes: string[]): Promise<number[]> => {
  const log = await AuditLog.open(path, () => wallMs);
  const numbers: number[] = [];
  for (const znode of znodes) numbers.push(await log.begin([entry(znode)], about));
  await log.close();
  return numbers;
};

beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'vivarium-audit-'));
  path = join(dir, 'audit.jsonl');
  december = join(dir, 'audit-2026-12.jsonl');
});
afterEach(() => rm(dir, { recursive: true }));

describe('audit log', () => {
  // A reopened file would leak its handle, and another process may own the directory by then.
  it('rejects a write that arrives after it was closed, and leaves its file alone', async () => {
    const log = await AuditLog.open(path, () => DECEMBER);
    const seq = await log.begin([entry('/a')], about);
    await log.close();
    const closed = await readFile(december, 'utf8');
    await expect(log.begin([entry('/b')], about)).rejects.toThrow('AUDIT_FAILED');
    await expect(log.check()).rejects.toThrow('AUDIT_FAILED');
    await log.end([[seq, 'ok']]);
    await log.close();
    expect(await readFile(december, 'utf8')).toBe(closed);
  });

  it('stores a record on disk before `begin` resolves, readable by its owner only', {
    tags: ['needs-posix'],
  }, async () => {
    const log = await AuditLog.open(path, () => DECEMBER);
    await log.begin([entry('/a\nforged line')], about);
    const text = await readFile(december, 'utf8');
    expect(text.trimEnd().split('\n').length).toBe(1);
    expect(JSON.parse(text)).toMatchObject({ v: 3, seq: 1, path: '/a\nforged line' });
    expect((await stat(december)).mode & 0o777).toBe(0o600);
    await log.close();
  });

  it('chains records across restarts and concurrent writers', async () => {
    for (let run = 0; run < 3; run += 1) {
      const log = await AuditLog.open(path, () => DECEMBER);
      const records = await Promise.all(['/a', '/b', '/c'].map((znode) => log.begin([entry(znode)], about)));
      await Promise.all(records.map((record) => log.end([[record, 'ok']])));
      await log.close();
    }
    const text = await auditText(dir);
    expect(text.trimEnd().split('\n').length).toBe(18);
    expect(firstBrokenLine(text)).toBeNull();
  });

  it('says whether records can be written, without writing one', async () => {
    const log = await AuditLog.open(path, () => DECEMBER);
    await log.check();
    expect(await readFile(december, 'utf8')).toBe('');
    await log.begin([entry('/a')], about);
    expect(JSON.parse(await readFile(december, 'utf8'))).toMatchObject({ seq: 1, opens: true });
    await rm(dir, { recursive: true });
    await expect(log.check()).rejects.toMatchObject({ fault: { code: 'DATA_FOLDER_MISSING' } });
    await mkdir(dir);
    await log.check();
    await log.close();
  });

  it('detects a changed or removed line', async () => {
    await write(DECEMBER, '/a', '/b', '/c');
    const text = await auditText(dir);
    expect(firstBrokenLine(text.replace('"/b"', '"/x"'))).toBe(2);
    expect(firstBrokenLine(text.split('\n').toSpliced(1, 1).join('\n'))).toBe(2);
  });

  it('continues after a line that a crash cut off', async () => {
    await write(DECEMBER, '/a');
    await appendFile(december, '{"seq":2,"kind":"wri');
    expect(await write(DECEMBER, '/b')).toEqual([2]);
    const lines = (await auditText(dir)).trimEnd().split('\n');
    expect(lines.length).toBe(3);
    expect(firstBrokenLine(lines.join('\n'))).toBeNull();
    // A damaged record breaks the hash of the record after it.
    const garbled = [(lines[0] as string).slice(5), ...lines.slice(1)];
    expect(firstBrokenLine(garbled.join('\n'))).toBe(1);
  });

  it('opens a log that ends with zeros after a power loss', async () => {
    await write(DECEMBER, '/a');
    await appendFile(december, new Uint8Array(600_000));
    expect(await write(DECEMBER, '/b')).toEqual([2]);
    expect(await checkAudit(path)).toMatchObject({ lines: 3, torn: 1, firstBrokenLine: null });
  });
});

describe('monthly files of the audit log', () => {
  it('continue the chain of the first release in a new monthly file', async () => {
    const released = releasedLines([
      { kind: 'write', path: '/old' },
      { kind: 'outcome', of: 1, outcome: 'ok' },
    ]);
    await writeFile(path, released.text);
    expect(await write(DECEMBER, '/new')).toEqual([3]);
    expect(await readFile(path, 'utf8')).toBe(released.text);
    expect(JSON.parse(await readFile(december, 'utf8'))).toMatchObject({ v: 3, prev: released.last });
    expect(await checkAudit(path)).toMatchObject({ lines: 3, torn: 0, firstBrokenLine: null });
  });

  it('start with a new month, also while the server runs', async () => {
    let now = DECEMBER;
    const log = await AuditLog.open(path, () => now);
    const last = await log.begin([entry('/december')], about);
    now = JANUARY;
    await log.end([[last, 'ok']]);
    await log.begin([entry('/january')], about);
    await log.close();
    expect((await readdir(dir)).sort()).toEqual([
      'audit-2026-12.jsonl',
      'audit-2027-01.jsonl',
      'chain-end.json',
    ]);
    expect(await checkAudit(path)).toMatchObject({ lines: 3, firstBrokenLine: null });
  });

  it('stay in order when the clock is set back', async () => {
    await write(JANUARY, '/a');
    expect(await write(DECEMBER, '/b')).toEqual([2]);
    expect((await readdir(dir)).sort()).toEqual(['audit-2027-01.jsonl', 'chain-end.json']);
    expect((await checkAudit(path)).firstBrokenLine).toBeNull();
  });

  it('are named with the line at which the chain is broken', async () => {
    await write(DECEMBER, '/a', '/b');
    await write(JANUARY, '/c', '/d', '/e');
    const january = join(dir, 'audit-2027-01.jsonl');
    await writeFile(january, (await readFile(january, 'utf8')).replace('"/d"', '"/x"'));
    const brokenIn = { file: 'audit-2027-01.jsonl', line: 2 };
    expect(await checkAudit(path)).toMatchObject({ firstBrokenLine: 4, brokenIn });
    await rm(december);
    expect((await checkAudit(path)).firstBrokenLine).toBe(1);
  });
});

describe.each([
  ['emptied', () => writeFile(december, '')],
  ['deleted', () => rm(december)],
  ['cut between two lines', async () => writeFile(december, (await auditText(dir)).replace(/[^\n]*\n$/, ''))],
  ['cut inside a line', async () => writeFile(december, (await auditText(dir)).slice(0, -20))],
])('an audit log that was %s', (_, damage) => {
  const check = async (log: AuditLog) => checkAudit(path, await log.syncEnd());

  it('fails its check while the server runs, and after a restart', async () => {
    const log = await AuditLog.open(path, () => DECEMBER);
    await log.begin([entry('/a'), entry('/b')], about);
    await damage();
    expect(await check(log)).toMatchObject({ firstBrokenLine: expect.any(Number), isEndMissing: true });
    await log.close();
    const again = await AuditLog.open(path, () => DECEMBER);
    expect(await check(again)).toMatchObject({ firstBrokenLine: expect.any(Number), isEndMissing: true });
    await again.close();
  });

  it('still fails after new records, which do not reuse the lost numbers', async () => {
    await write(DECEMBER, '/a', '/b');
    await damage();
    expect(await write(DECEMBER, '/c')).toEqual([3]);
    expect((await checkAudit(path)).firstBrokenLine).not.toBeNull();
  });
});

it('notices the loss of a released audit log that it has only read', async () => {
  await writeFile(path, releasedLines([{ kind: 'write', path: '/old' }]).text);
  await write(DECEMBER);
  await writeFile(path, '');
  await write(DECEMBER, '/new');
  expect((await checkAudit(path)).firstBrokenLine).toBe(1);
});
