import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, it, onTestFinished } from 'vitest';
import { FollowedLog } from '../../../src/source/server-logs/followed-log.ts';
import { readLogText } from '../../../src/source/server-logs/log-reader.ts';

const MESSAGE = 'Cannot open channel to 2 at election address zk2/10.0.0.2:3888';
const THREAD = 'QuorumConnectionThread-[myid=1]-3';
const NAME = 'java.net.ConnectException';
const TRACE = `${NAME}: Connection refused\n${'\tat java.base/sun.nio.ch.Net.pollConnect(Native Method)\n'.repeat(60)}`;
const AT = '2026-03-04T10:45:59.000Z';
const AT_MS = Date.parse(AT);
const PLAIN = `2026-03-04 10:45:59,000 [myid:1] - WARN  [main:QuorumCnxManager@1] - ${MESSAGE}\n${TRACE}`;
const REFUSED = { kind: 'peer-unreachable', peerId: 2, address: 'zk2:3888', cause: 'refused' };
const LOGSTASH = {
  '@timestamp': AT,
  level: 'WARN',
  thread_name: THREAD,
  message: MESSAGE,
  stack_trace: TRACE,
};

it.each([
  ['Logstash', LOGSTASH],
  [
    'ECS',
    {
      '@timestamp': AT,
      log: { level: 'warn' },
      'process.thread.name': THREAD,
      message: MESSAGE,
      'error.stack_trace': TRACE,
    },
  ],
  [
    'Log4j 2',
    {
      instant: { epochSecond: AT_MS / 1_000 },
      level: 'WARN',
      thread: THREAD,
      message: MESSAGE,
      thrown: { name: 'java.io.IOException', cause: { name: NAME, message: 'Connection refused' } },
    },
  ],
  [
    'Logback',
    {
      timestamp: AT_MS,
      level: 'WARN',
      threadName: THREAD,
      message: 'Cannot open channel to {} at election address {}',
      arguments: ['2', 'zk2/10.0.0.2:3888'],
      throwable: {
        className: NAME,
        message: 'Connection refused',
        stepArray: [{ className: 'a.B', methodName: 'c' }],
      },
    },
  ],
  ['Logstash inside Docker', { log: `${JSON.stringify(LOGSTASH)}\n`, time: AT }],
  ['journald', { MESSAGE: PLAIN, __REALTIME_TIMESTAMP: `${AT_MS}000` }],
])('reads the message, exception, time and server id of a record of %s', (_, record) => {
  expect(readLogText(JSON.stringify(record))).toMatchObject([
    { identity: { serverId: 1 }, problems: [{ event: REFUSED, recentAtMs: [AT_MS] }] },
  ]);
});

it.each(['{"message":null}', '{"message":"x","timestamp":1e99,"thrown":[1],"arguments":{}}', '{no json}'])(
  'finds no problem in the line %s',
  (line) => expect(readLogText(line)).toMatchObject([{ problems: [] }]),
);

it.each(['12月 27', '1月 05', 'déc. 27', 'Dec 27'])("removes journald's prefix with the date %s", (date) => {
  const lines = PLAIN.split('\n').map((line) => `${date} 10:45:59 zk1 zkServer.sh[812]: ${line}`);
  expect(readLogText(lines.join('\n'))).toMatchObject([{ origin: 'zk1', problems: [{ event: REFUSED }] }]);
});

it('reads a gzipped log, and reports one that is cut off', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'layouts-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [whole, cut] = [gzipSync(PLAIN), gzipSync(PLAIN).subarray(0, 40)].map((bytes, index) => {
    writeFileSync(join(folder, `${index}.gz`), bytes);
    const log = new FollowedLog(join(folder, `${index}.gz`), 5);
    onTestFinished(() => log.close());
    return log;
  });
  await Promise.all([whole?.caughtUp, cut?.caughtUp]);
  expect(whole?.reports()).toMatchObject([{ problems: [{ event: REFUSED }] }]);
  expect(cut?.fault).not.toBeNull();
});
