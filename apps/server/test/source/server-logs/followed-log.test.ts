import { appendFileSync, mkdtempSync, renameSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { FollowedLog } from '../../../src/source/server-logs/followed-log.ts';
import type { LoggedProblem } from '../../../src/source/server-logs/member-log.ts';

const ENTRY = [
  '2026-03-04 10:45:59,123 [myid:1] - ERROR [main:QuorumPeer@1200] - Unable to load database on disk',
  'java.io.IOException: Transaction log: /数据/log.1 has invalid magic number 0 != 1514884167',
];
const DAMAGED = { event: { kind: 'cannot-load', file: '/数据/log.1' }, isOver: false };

let folder: string;
let path: string;
let log: FollowedLog;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'followed-log-'));
  path = join(folder, 'zookeeper.log');
});
afterEach(async () => {
  await log.close();
  rmSync(folder, { recursive: true });
});

async function follow(file = path): Promise<void> {
  log = new FollowedLog(file, 5);
  await log.caughtUp;
}

const problems = (): LoggedProblem[] => log.reports().flatMap((report) => report.problems);
const hasReported = (expected: object[]): Promise<void> => expect.poll(problems).toMatchObject(expected);
const utf16 = (text: string): Buffer => Buffer.from(`\ufeff${text}`, 'utf16le');

it.each([
  ['UTF-8 without a last line end', Buffer.from(ENTRY.join('\n'))],
  ['UTF-8 with a byte order mark and CRLF', Buffer.from(`\ufeff${ENTRY.join('\r\n')}\r\n`)],
  ['UTF-8 with CR', Buffer.from(`${ENTRY.join('\r')}\r`)],
  ['no-break spaces', Buffer.from(ENTRY.join('\n').replaceAll(' ', '\u00a0'))],
  ['gzip', gzipSync(ENTRY.join('\n'))],
  ['UTF-16 within a long gzip', gzipSync(utf16(`${'x'.repeat(1_500_000)}\n${ENTRY.join('\n')}\n`))],
  [
    'a log that rotation has filled with zero bytes',
    Buffer.from(`${'\0'.repeat(99)}\n${ENTRY.join('\n')}\n`),
  ],
  ['UTF-16BE', utf16(`${ENTRY.join('\n')}\n`).swap16()],
  ['UTF-16LE after a huge line', utf16(`${'x'.repeat(2_000_000)}\r\n${ENTRY.join('\r\n')}\r\n`)],
])("reads %s, with the time in the server's zone", async (_, bytes) => {
  const writtenAt = new Date('2026-03-04T02:45:59.123Z');
  writeFileSync(path, bytes);
  utimesSync(path, writtenAt, writtenAt);
  await follow();
  expect(problems()).toMatchObject([{ ...DAMAGED, recentAtMs: [writtenAt.getTime()] }]);
});

it('waits for a file that does not exist yet, and follows it over rotation and truncation', async () => {
  await follow();
  expect(log.fault).toContain('ENOENT');
  writeFileSync(path, `${ENTRY.join('\n')}\n`);
  await hasReported([DAMAGED]);
  expect(log.fault).toBeNull();
  renameSync(path, `${path}.1`);
  writeFileSync(path, '[main] INFO QuorumPeer - Peer state changed: following - broadcast\n');
  await hasReported([{ isOver: true }]);
  writeFileSync(path, 'Purge task is not scheduled.\n');
  await hasReported([{ isOver: true }, { event: { kind: 'purge-off' } }]);
});

it('gives a line without a time the time of reading, unless the line was there before', async () => {
  const text = '[main] WARN NIOServerCnxnFactory - Too many connections from /10.0.0.7 - max is 60\n';
  writeFileSync(path, text);
  await follow();
  expect(problems()).toMatchObject([{ count: 1, recentAtMs: [] }]);
  appendFileSync(path, text);
  await hasReported([{ count: 2, recentAtMs: [expect.any(Number)] }]);
});

it('says that a folder is no log', async () => {
  await follow(folder);
  expect(log.fault).toBe('not a regular file');
});

it.each([
  ['a transaction log', Buffer.from('ZKLG\0\0\0\x02\0\0\0\0'), 'it is a transaction log'],
  ['a gzipped snapshot', gzipSync('ZKSN\0\0\0\x02\0\0\0\0'), 'it is a snapshot'],
  ['UTF-16 without a byte order mark', utf16(ENTRY.join('\n')).subarray(2), 'without a byte-order mark'],
  ['a ZIP archive', Buffer.from('PK\x03\x04 and so on'), 'extract it first'],
  ['a truncated gzip file', gzipSync(ENTRY.join('\n')).subarray(0, 40), 'corrupt or incomplete'],
])('says that %s cannot be read as a log', async (_, bytes, fault) => {
  writeFileSync(path, bytes);
  await follow();
  expect([log.fault, log.reports()]).toEqual([expect.stringContaining(fault), []]);
});

it('reads each entry of a growing gzip file once', async () => {
  const packed = gzipSync(
    '[main] WARN NIOServerCnxnFactory - Too many connections from /10.0.0.7 - max is 60\n',
  );
  writeFileSync(path, packed);
  await follow();
  appendFileSync(path, Buffer.concat([packed, gzipSync('Purge task is not scheduled.\n')]));
  await hasReported([{ count: 2 }, { event: { kind: 'purge-off' } }]);
});

it.each([
  [0, false],
  [1, true],
  [20, true],
  [30, true],
  [null, true],
])('calls a copy whose last entry is %s hours old stale: %s', async (hours, isStale) => {
  const time = hours === null ? '' : new Date(Date.now() - hours * 3_600_000).toISOString();
  writeFileSync(path, `${time} ERROR Unable to load database on disk\n`);
  await follow();
  expect(log.reports()).toMatchObject([{ isStale }]);
});
