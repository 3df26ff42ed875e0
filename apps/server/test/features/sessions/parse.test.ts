import { readAnswer } from '@vivarium/observe';
import { expect, it } from 'vitest';
import { parseCons } from '../../../src/source/four-letter/parse-cons.ts';
import { parseDump } from '../../../src/source/four-letter/parse-dump.ts';
import { parseWchc, parseWchs } from '../../../src/source/four-letter/parse-watches.ts';

it('parses cons of Apache 3.8, with and without sessions', () => {
  const text = [
    ' /127.0.0.1:42426[0](queued=0,recved=1,sent=0)',
    ' /0:0:0:0:0:0:0:1:42420[1](queued=0,recved=10,sent=11,sid=0x1000a2f6b2b0000,lop=PING,est=1700000000000,to=30000,lcxid=0x4,lzxid=0x5,lresp=77,llat=0,minlat=0,avglat=0,maxlat=13)',
    '',
  ].join('\n');
  expect(parseCons(text)).toEqual([
    {
      address: '0:0:0:0:0:0:0:1:42420',
      session: 0x1000a2f6b2b0000n,
      timeoutMs: 30_000,
      establishedMs: 1_700_000_000_000,
      lastOp: 'PING',
      received: 10,
      sent: 11,
    },
  ]);
});

it('parses unknown values in cons as null, not as zero', () => {
  expect(parseCons(' /10.0.0.1:5[1](queued=0,recved=-1,sid=0x7,est=,to=x)')).toEqual([
    {
      address: '10.0.0.1:5',
      session: 7n,
      timeoutMs: null,
      establishedMs: null,
      lastOp: null,
      received: null,
      sent: null,
    },
  ]);
});

it('parses dump of a leader: expiry times and ephemeral nodes, without the connections', () => {
  const text = `SessionTracker dump:
Session Sets (2)/(2):
1 expire at Sun Nov 22 16:46:58 UTC 2026:
	0x1000a2f6b2b0000
1 expire at Sun Nov 22 16:47:00 CEST 2026:
	0x2
ephemeral nodes dump:
Sessions with Ephemerals (1):
0x1000a2f6b2b0000:
	/locks/a b
	/locks/0x3:
Connections dump:
Connections Sets (1)/(1):
1 expire at Sun Nov 22 16:46:58 UTC 2026:
	ip: /127.0.0.1:42420 sessionId: 0x1000a2f6b2b0000
`;
  const dump = parseDump(text);
  expect([...dump.expiries]).toEqual([
    [0x1000a2f6b2b0000n, { ms: Date.UTC(2026, 10, 22, 16, 46, 58), zone: 'UTC' }],
    [2n, { ms: Date.UTC(2026, 10, 22, 16, 47, 0), zone: 'CEST' }],
  ]);
  expect([...dump.ephemerals]).toEqual([[0x1000a2f6b2b0000n, ['/locks/a b', '/locks/0x3:']]]);
});

it('parses dump of a follower, which has no expiry times', () => {
  const text =
    'SessionTracker dump:\nGlobal Sessions(2):\n0x100001\t30000ms\n0x100002\t4000ms\nephemeral nodes dump:\nSessions with Ephemerals (0):\nConnections dump:\n';
  const { expiries, timeouts } = parseDump(text);
  expect([...expiries]).toEqual([
    [0x100001n, null],
    [0x100002n, null],
  ]);
  expect([...timeouts]).toEqual([
    [0x100001n, 30_000],
    [0x100002n, 4_000],
  ]);
});

it('parses cons and dump of ClickHouse Keeper', () => {
  const cons = [
    ' 192.168.1.1:52163(recved=0,sent=0,sid=0xffffffffffffffff,lop=NA,est=1636454787393,to=30000,lzxid=0xffffffffffffffff,lresp=0)',
    ' [::1]:52042(recved=9,sent=18,sid=0x0000000000000001,lop=List,est=1636454739887,to=30000,lcxid=0x0000000000000005,lzxid=0x0000000000000005)',
  ].join('\n');
  expect(parseCons(cons)).toMatchObject([
    { address: '[::1]:52042', session: 1n, timeoutMs: 30_000, lastOp: 'List', received: 9 },
  ]);
  const text = `Sessions dump (2):
0x0000000000000001
0x0000000000000006
Sessions with Ephemerals (1):
0x0000000000000001
\t/clickhouse/task_queue/ddl
`;
  const { expiries, ephemerals } = parseDump(text);
  expect([...expiries]).toEqual([
    [1n, null],
    [6n, null],
  ]);
  expect([...ephemerals]).toEqual([[1n, ['/clickhouse/task_queue/ddl']]]);
});

it('parses wchc and wchs', () => {
  expect([...parseWchc('0x1\n\t/a\n\t/b c\n0x2\n\t/a\n')]).toEqual([
    [1n, ['/a', '/b c']],
    [2n, ['/a']],
  ]);
  expect(parseWchs('2 connections watching 3 paths\nTotal watches:4\n')).toEqual({
    sessions: 2,
    paths: 3,
    watches: 4,
  });
  expect(parseWchs('wchs is not executed because it is not in the whitelist.')).toBeNull();
});

it('finds ephemeral nodes, expiry times and watches in the answers of a server on Windows', () => {
  const received = (...lines: string[]): string => {
    const answer = readAnswer(`${lines.join('\r\n')}\r\n`, { host: 'zk1', port: 2181 });
    return answer.outcome === 'text' ? answer.text : '';
  };
  const dump = parseDump(
    received(
      'SessionTracker dump:',
      'Session Sets (1)/(1):',
      '1 expire at Sun Nov 22 16:46:58 UTC 2026:',
      '\t0x7',
      'ephemeral nodes dump:',
      'Sessions with Ephemerals (1):',
      '0x7:',
      '\t/locks/a',
    ),
  );
  expect([...dump.ephemerals]).toEqual([[7n, ['/locks/a']]]);
  expect([...dump.expiries]).toEqual([[7n, { ms: Date.UTC(2026, 10, 22, 16, 46, 58), zone: 'UTC' }]]);
  expect([...parseWchc(received('0x7', '\t/app'))]).toEqual([[7n, ['/app']]]);
});
