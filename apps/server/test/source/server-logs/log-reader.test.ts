import { describe, expect, it } from 'vitest';
import type { LogProblem } from '../../../src/source/server-logs/log-event.ts';
import { memberOfLog, UNKNOWN_IDENTITY } from '../../../src/source/server-logs/log-identity.ts';
import { LogReader, readLogText } from '../../../src/source/server-logs/log-reader.ts';
import type { LoggedProblem } from '../../../src/source/server-logs/member-log.ts';

const problemsIn = (...lines: string[]): LoggedProblem[] =>
  readLogText(lines.join('\n')).flatMap(({ problems }) => problems);
const eventsIn = (...lines: string[]): LogProblem[] => problemsIn(...lines).map(({ event }) => event);

/** A line in the layout of Apache's distribution. */
const line = (message: string): string =>
  `2026-03-04 10:45:59,123 [myid:] - WARN  [main:Main@1] - ${message}`;
const ours = (text: string): string => `2026-03-04T10:45:59.123Z ${text}`;

const TORN_LOG = [
  line('Reading snapshot /data/version-2/snapshot.0'),
  line('Unable to load database on disk'),
  'java.io.EOFException',
  '\tat java.base/java.io.DataInputStream.readInt(DataInputStream.java:386)',
  '\tat org.apache.zookeeper.server.persistence.FileTxnLog$FileTxnIterator.inStreamCreated(FileTxnLog.java:747)',
];
const NO_CHANNEL = [
  line('Cannot open channel to 2 at election address /10.0.0.2:3888'),
  'java.net.ConnectException: Connection refused',
  '\tat java.base/sun.nio.ch.Net.pollConnect(Native Method)',
];
const REFUSED: LogProblem = {
  kind: 'peer-unreachable',
  peerId: 2,
  address: '10.0.0.2:3888',
  cause: 'refused',
};
const EXITS = line('Unexpected exception, exiting abnormally');
const tooMany = (host: string): string => line(`Too many connections from ${host} - max is 60`);

const CASES: readonly (readonly [string, readonly string[], ...Partial<LogProblem>[]])[] = [
  [
    'a torn log',
    TORN_LOG,
    {
      kind: 'cannot-load',
      part: 'log',
      damage: 'truncated',
      file: null,
      snapshot: '/data/version-2/snapshot.0',
    },
  ],
  [
    'a torn log at level DEBUG',
    [line('Created new input stream: /log/log.5'), ...TORN_LOG],
    { kind: 'cannot-load', file: '/log/log.5' },
  ],
  [
    'a torn log of a standalone server',
    [
      EXITS,
      ...TORN_LOG.slice(2),
      '\tat org.apache.zookeeper.server.ZKDatabase.loadDataBase(ZKDatabase.java:290)',
    ],
    { kind: 'cannot-load', damage: 'truncated' },
  ],
  [
    'a bad checksum',
    [EXITS, 'java.io.IOException: CRC check failed'],
    { kind: 'cannot-load', part: 'log', damage: 'checksum' },
  ],
  [
    'a bad header',
    ['java.io.IOException: Transaction log: /my log/log.1 has invalid magic number 0 != 1514884167'],
    { kind: 'cannot-load', damage: 'header', file: '/my log/log.1' },
  ],
  [
    'a missing snapshot',
    [EXITS, 'java.io.IOException: No snapshot found, but there are log entries. Something is broken!'],
    { kind: 'cannot-load', part: 'snapshot', damage: 'missing' },
  ],
  [
    'a corrupt snapshot',
    [
      line('Reading snapshot /d/snapshot.0'),
      line('problem reading snap file /d/snapshot.0'),
      'java.io.IOException: Unreasonable length = 16711680',
      EXITS,
      'java.io.IOException: Not able to find valid snapshots in /d',
    ],
    { kind: 'snapshot-skipped', file: '/d/snapshot.0' },
    { kind: 'cannot-load', part: 'snapshot', file: '/d/snapshot.0' },
  ],
  [
    'a damaged log of ours',
    ['vivarium server: /d/log.1, offset 65: the checksum does not match'],
    { kind: 'cannot-load', part: 'log', damage: 'checksum', file: '/d/log.1' },
  ],
  [
    'a damaged log of ours, with advice',
    ['vivarium server: /d/log.1, offset 65: the end mark is missing. Leave the files as they are, and run'],
    { kind: 'cannot-load', part: 'log', file: '/d/log.1', cause: 'the end mark is missing' },
  ],
  [
    'a damaged snapshot of ours',
    [ours('WARN snapshot.0 was skipped: snapshot truncated at offset 424')],
    { kind: 'snapshot-skipped', file: 'snapshot.0' },
  ],
  [
    'an old currentEpoch',
    [
      line('Unable to load database on disk'),
      'java.io.IOException: The current epoch, a, is older than the last zxid, 47244640291',
    ],
    { kind: 'epoch-files', file: 'currentEpoch', epoch: 10, atLeast: 11 },
  ],
  [
    'an old acceptedEpoch',
    ['Caused by: java.io.IOException: The accepted epoch, f is less than the current epoch, 10'],
    { kind: 'epoch-files', file: 'acceptedEpoch', epoch: 15, atLeast: 16 },
  ],
  [
    'an empty epoch file',
    [line('Unable to load database on disk'), 'java.io.IOException: Found null in /d/currentEpoch'],
    { kind: 'epoch-files', file: 'currentEpoch', epoch: null },
  ],
  [
    'an old currentEpoch of ours',
    [
      'vivarium server: /d/currentEpoch says epoch 0, but the last transaction 0x100000023 is of a later one: …',
    ],
    { kind: 'epoch-files', epoch: 0, atLeast: 1 },
  ],
  [
    "an epoch above the leader's",
    ['java.io.IOException: Leaders epoch, 2 is less than accepted epoch, 12'],
    { kind: 'epoch-ahead', epoch: 12, leaderEpoch: 2 },
  ],
  ['a peer that refuses', NO_CHANNEL, REFUSED],
  [
    'an unresolved peer',
    [line('Cannot open channel to 3 at election address zk-2.zk/<unresolved>:3888')],
    { kind: 'peer-unreachable', address: 'zk-2.zk:3888', cause: 'unresolved' },
  ],
  [
    'an unresolved name',
    [line('Failed to resolve address: zk-2.zk'), 'java.net.UnknownHostException: zk-2.zk'],
    { kind: 'peer-unreachable', peerId: null, address: 'zk-2.zk', cause: 'unresolved' },
  ],
  [
    'a silent peer',
    [
      line('Cannot open channel to 3 at election address zk3/10.0.0.3:3888'),
      'java.net.SocketTimeoutException: connect timed out',
    ],
    { kind: 'peer-unreachable', address: 'zk3:3888', cause: 'timeout' },
  ],
  [
    'an oversized request on 3.9',
    [
      line('Close of session 0x10000c0146b0006'),
      'java.io.IOException: Len error. A message from /127.0.0.66:49267 with advertised length of 1200034 is either a malformed message or too large to process (length is greater than jute.maxbuffer=1048575)',
    ],
    {
      kind: 'oversized-request',
      client: '127.0.0.66',
      session: '0x10000c0146b0006',
      bytes: 1_200_034,
      maxBytes: 1_048_575,
    },
  ],
  [
    'an oversized request on 3.6',
    [line('Close of session 0x16'), 'java.io.IOException: Len error 1200034'],
    { kind: 'oversized-request', client: null, session: '0x16', bytes: 1_200_034 },
  ],
  [
    'an oversized request on 3.4',
    [
      line('Exception causing close of session 0x16: Len error 1200034'),
      line('Closed socket connection for client /127.0.0.66:44715 which had sessionid 0x16'),
    ],
    { kind: 'oversized-request', client: '127.0.0.66' },
  ],
  [
    'an oversized request with Netty',
    [line('Closing connection to /[0:0:0:0:0:0:0:1]:4711'), 'java.io.IOException: Len error 1200034'],
    { kind: 'oversized-request', client: '0:0:0:0:0:0:0:1' },
  ],
  [
    'an oversized request to ours',
    [
      ours(
        'INFO closing the connection from 127.0.0.66:38379: a request of 1200034 bytes exceeds jute.maxbuffer (1048575)',
      ),
    ],
    { kind: 'oversized-request', client: '127.0.0.66', bytes: 1_200_034 },
  ],
  [
    '"help" on 3.4 as no oversized request',
    [line('Exception causing close of session 0x0: Len error 1751477360')],
    { kind: 'wrong-protocol', sent: 'text' },
  ],
  [
    'TLS on the plain port as no oversized request',
    ['java.io.IOException: Len error 369296129'],
    { kind: 'wrong-protocol', sent: 'tls' },
  ],
  [
    'HTTP on the quorum port as no oversized transaction',
    ['java.io.IOException: Unreasonable length = 1195725856'],
    { kind: 'wrong-protocol', sent: 'text' },
  ],
  [
    'an oversized transaction',
    [
      line('Exception when following the leader'),
      'java.io.IOException: Unreasonable length = 2300048',
      '\tat org.apache.zookeeper.server.quorum.QuorumPacket.deserialize(QuorumPacket.java:95)',
    ],
    { kind: 'oversized-transaction', bytes: 2_300_048 },
  ],
  [
    'a malformed request as no oversized transaction',
    [
      'java.io.IOException: Unreasonable length = 2300048',
      '\tat org.apache.zookeeper.proto.CreateRequest.deserialize(CreateRequest.java:88)',
    ],
  ],
  [
    'a later zxid on 3.9',
    [
      line(
        'Refusing session(0x10000c060880005) request for client /127.0.0.106:56025 as it has seen zxid 0x10000041d our last zxid is 0x0 client must try another server',
      ),
    ],
    { kind: 'later-zxid', client: '127.0.0.106', seen: '0x10000041d', last: '0x0' },
  ],
  [
    'a later zxid on 3.4',
    [
      line(
        'Refusing session request for client /127.0.0.101:36543 as it has seen zxid 0x4b our last zxid is 0x9 client must try another server',
      ),
    ],
    { kind: 'later-zxid', client: '127.0.0.101', last: '0x9' },
  ],
  [
    'a later zxid on ours',
    [
      ours(
        'INFO closing the connection from 127.0.0.101:39499: the client has seen zxid 0x4b, but this member is only at 0x0',
      ),
    ],
    { kind: 'later-zxid', seen: '0x4b', last: '0x0' },
  ],
  [
    'too many connections',
    [
      line(
        'Message:Error accepting new connection: Too many connections from /127.0.0.66 - max is 60 Value:null',
      ),
    ],
    { kind: 'too-many-connections', client: '127.0.0.66', limit: 60 },
  ],
  [
    'too many connections to ours',
    [ours('WARN closing a new connection: too many connections from ::1: maxClientCnxns is 60')],
    { kind: 'too-many-connections', client: '::1' },
  ],
  [
    'too many connections in all',
    [line('Too many connections 500 - max is 499')],
    { kind: 'too-many-connections', client: null, limit: 499 },
  ],
  [
    'a slow fsync',
    [
      line(
        'fsync-ing the write ahead log in SyncThread:0 took 1501ms which will adversely effect operation latency.',
      ),
    ],
    { kind: 'slow-fsync', ms: 1_501 },
  ],
  [
    'a slow fsync of ours',
    [ours('WARN writing the transaction log took 1502 ms; is the disk overloaded?')],
    { kind: 'slow-fsync', ms: 1_502 },
  ],
  [
    'a pause',
    [
      line(
        'Detected pause in JVM or host machine (eg GC): pause of approximately 2580 ms, total pause: info level: 1, warn level: 0 ',
      ),
      'No GCs detected',
    ],
    { kind: 'pause', ms: 2_580 },
  ],
  [
    'an expired session',
    [
      line('Established session 0x16 with negotiated timeout 18000 for client /10.0.0.7:4711'),
      line('Expiring session 0x16, timeout of 18000ms exceeded'),
    ],
    { kind: 'session-expired', session: '0x16', client: '10.0.0.7', timeoutMs: 18_000 },
  ],
  ['purging that is off', [line('Purge task is not scheduled.')], { kind: 'purge-off' }],
  [
    'a digest mismatch',
    [line('Message:Digests are not matching. Value is Zxid. Value:8589934593')],
    { kind: 'digest-mismatch', zxid: '0x200000001' },
  ],
  [
    'a full disk',
    [
      line('Severe unrecoverable error, from thread : SyncThread:1'),
      'java.io.IOException: No space left on device',
    ],
    { kind: 'disk-full' },
  ],
  [
    'a full heap',
    ['Exception in thread "SyncThread:1" java.lang.OutOfMemoryError: Java heap space'],
    { kind: 'out-of-memory', what: 'Java heap space' },
  ],
  [
    'a failed handshake',
    [line('Unsuccessful handshake with session 0x0')],
    { kind: 'tls-failed', cause: null },
  ],
  [
    'plain text on the TLS port',
    [
      line('Exception caught'),
      'io.netty.handler.codec.DecoderException: io.netty.handler.ssl.NotSslRecordException: not an SSL/TLS record: 737276720a0a',
    ],
    { kind: 'tls-failed', cause: 'not an SSL/TLS record' },
  ],
  [
    'a client port in use',
    [
      line('binding to port 0.0.0.0/0.0.0.0:2181'),
      EXITS,
      'java.net.BindException: Address already in use',
      '\tat org.apache.zookeeper.server.NIOServerCnxnFactory.configure(NIOServerCnxnFactory.java:662)',
    ],
    { kind: 'cannot-listen', port: 2181, cause: 'in-use' },
  ],
  [
    'an election address of another machine',
    [
      line('Exception while listening to address zk1/10.0.0.1:3888'),
      'java.net.BindException: Cannot assign requested address (Bind failed)',
    ],
    { kind: 'cannot-listen', port: 3888, cause: 'no-such-address' },
  ],
  [
    'a port of ours in use',
    [
      'vivarium server: cannot open port 2181 on 127.0.0.1 (clientPort): it is in use: stop the server that is using it',
    ],
    { kind: 'cannot-listen', port: 2181, cause: 'in-use' },
  ],
  [
    "a client's path as nothing",
    [
      line(
        'Got user-level KeeperException when processing sessionid:0x16 Error Path:/No space left on device',
      ),
    ],
  ],
];

it.each(CASES.map(([name, lines, ...events]) => ({ name, lines, events })))(
  'reads $name',
  ({ lines, events }) => {
    expect(eventsIn(...lines)).toMatchObject(events);
  },
);

describe('prefixes and layouts', () => {
  const NANOS = '2026-03-04T08:45:59.123456789Z';
  const AT_MS = Date.parse('2026-03-04T08:45:59.123Z');
  const LOCAL_MS = new Date(2026, 2, 4, 10, 45, 59, 123).getTime();
  const wrappers: readonly (readonly [string, (text: string) => string, string, number])[] = [
    ['no prefix', (text) => text, '', LOCAL_MS],
    ['a quotation with CRLF and blank lines', (text) => `    ${text}\r\n\r`, '', LOCAL_MS],
    ['docker logs --timestamps', (text) => `${NANOS} ${text}`, '', AT_MS],
    [
      "Docker's JSON",
      (text) => JSON.stringify({ log: `${text}\n`, stream: 'stdout', time: NANOS }),
      '',
      AT_MS,
    ],
    ['docker compose', (text) => `\u001b[36mzoo1-1  | \u001b[0m${text}`, 'zoo1-1', LOCAL_MS],
    ['kubectl --prefix', (text) => `[pod/zk-0/zookeeper] ${NANOS} ${text}`, 'zk-0', AT_MS],
    ['containerd', (text) => `${NANOS} stdout F ${text}`, '', AT_MS],
    ['journalctl', (text) => `Mar 04 10:45:59 zk1 zkServer.sh[812]: ${text}`, 'zk1', LOCAL_MS],
    [
      'journalctl -o short-iso',
      (text) => `2026-03-04T10:45:59+0200 zk1 java[812]: ${text}`,
      'zk1',
      AT_MS - 123,
    ],
  ];

  it.each(wrappers)('reads an entry with its exception and time from %s', (_, wrap, origin, atMs) => {
    expect(readLogText(NO_CHANNEL.map(wrap).join('\n'))).toMatchObject([
      { origin, entries: 1, problems: [{ event: REFUSED, recentAtMs: [atMs] }] },
    ]);
  });

  it.each([
    '-- Logs begin at Mon 2026-03-02 08:00:00 UTC, end at Wed 2026-03-04 10:46:00 UTC. --',
    '-- Journal begins at Mon 2026-03-02 08:00:00 UTC. --',
    '-- Boot 6d4c1f0e9b7a4c2d8e3f5a6b7c8d9e0f --',
    '-- Reboot --',
  ])("does not take journalctl's line %s for a second log", (remark) => {
    const lines = NO_CHANNEL.map((text) => `Mar 04 10:45:59 zk1 java[812]: ${text}`);
    expect(readLogText([remark, ...lines].join('\n'))).toEqual(readLogText(lines.join('\n')));
  });

  it("reads Kafka's layout, and one without a time", () => {
    const message = 'Failed to resolve address: zk2';
    const kafka = `[2026-03-04 10:45:59,123] WARN ${message} (org.apache.zookeeper.server.quorum.QuorumPeer)`;
    expect(problemsIn(kafka)).toMatchObject([{ event: { address: 'zk2' }, recentAtMs: [LOCAL_MS] }]);
    expect(problemsIn(`[main] WARN QuorumPeer - ${message}`)).toMatchObject([{ count: 1, recentAtMs: [] }]);
  });

  it('keeps the interleaved lines of two containers apart', () => {
    const text = [`a | ${NO_CHANNEL[0]}`, `b | ${line('Have quorum of supporters')}`, `a | ${NO_CHANNEL[1]}`];
    expect(readLogText(text.join('\n'))).toMatchObject([
      { origin: 'a', problems: [{ event: REFUSED, isOver: false }] },
      { origin: 'b', problems: [] },
    ]);
  });

  it("derives the server's zone from the time of the last write, but not from that of a copy", () => {
    const reader = new LogReader();
    reader.add(NO_CHANNEL.join('\n'), null);
    reader.flush();
    reader.lastWrittenAt(AT_MS + 100_000);
    expect(reader.reports()[0]?.untilMs).toBe(LOCAL_MS);
    reader.lastWrittenAt(AT_MS + 30);
    expect(reader.reports()[0]?.untilMs).toBe(AT_MS);
  });
});

describe('problems over time', () => {
  const over = (...lines: string[]): boolean[] => problemsIn(...lines).map(({ isOver }) => isOver);

  it.each([
    line('Peer state changed: following - broadcast'),
    line('Getting a diff from the leader 0x100000023'),
    line('Using checkIntervalMs=60000 maxPerMinute=10000'),
    ours('INFO leading in epoch 3'),
  ])('ends the problems of a start at "%s", until they return', (serves) => {
    expect(over(...TORN_LOG, ...NO_CHANNEL, tooMany('/10.0.0.7'), serves)).toEqual([true, true, false]);
    expect(over(...TORN_LOG, serves, ...TORN_LOG)).toEqual([false]);
  });

  it('ends a failure to load at the next election, but not at the next start', () => {
    expect(over(...TORN_LOG, line('Reading configuration from: /conf/zoo.cfg'))).toEqual([false]);
    expect(over(...TORN_LOG, ...NO_CHANNEL, line('New election. My id = 1'))).toEqual([true, false]);
  });

  it('says that purging is off until a purge starts', () => {
    const off = [line('Purge task is not scheduled.'), line('Reading configuration from: /conf/zoo.cfg')];
    expect(over(...off, line('Have quorum of supporters'))).toEqual([false]);
    expect(over(...off, line('Purge task started.'))).toEqual([true]);
  });

  it('counts by subject within limits, and a flood of one kind displaces no other', () => {
    const flood = Array.from({ length: 300 }, (_, index) => tooMany(`/10.0.${index}.1`));
    const problems = problemsIn(...TORN_LOG, ...flood, ...new Array<string>(50).fill(tooMany('/10.9.9.9')));
    expect(problems).toHaveLength(101);
    expect(problems[0]?.event.kind).toBe('cannot-load');
    expect(problems.at(-1)).toMatchObject({ count: 50, recentAtMs: { length: 20 } });
  });

  it('cuts huge lines, and keeps the data of a transaction out of the excerpt', () => {
    const head = line('First digest mismatch on txn: 216173611465441280,0,8589934593,1798282045358,5');
    expect(problemsIn(head, `, '/secret,#${'61'.repeat(1_000_000)}`)).toMatchObject([
      { excerpt: head.replace('216173611465441280', '…') },
    ]);
    expect(problemsIn(`${tooMany('/10.0.0.7')} ${'x'.repeat(2_000_000)}`)[0]?.excerpt).toHaveLength(500);
  });
});

describe('the member of a log', () => {
  it.each([
    ['[myid:2] - INFO  [NIOServerCxn.Factory:0.0.0.0/0.0.0.0:2181:NIOServerCnxn@908] - x', 2, 2181, null],
    [
      '[myid:] - INFO  [QuorumPeer[myid=3](plain=[0:0:0:0:0:0:0:0]:2183)(secure=disabled):o.a.z.Q@1] - x',
      3,
      2183,
      null,
    ],
    ['[QuorumPeer[myid=1]/10.0.0.1:2181] INFO QuorumPeer - FOLLOWING', 1, 2181, '10.0.0.1'],
    ['[main] INFO QuorumPeerConfig - clientPortAddress is 10.0.0.1:2182', null, 2182, '10.0.0.1'],
    ['[SyncThread:0] INFO FileTxnLog - Creating new log file: log.1', null, null, null],
    ['INFO member 1 of 3 on port 16792, electing a leader at zxid 0x0', 1, 16_792, null],
  ])('is read from %s', (text, serverId, clientPort, host) => {
    expect(readLogText(text)[0]?.identity).toEqual({ serverId, clientPort, host });
  });

  it('is the only one that fits the id, pod or port', () => {
    const down = { address: 'zk-1.zk:2182', serverId: null };
    const members = [
      { address: 'zk-0.zk:2181', serverId: 1 },
      down,
      { address: 'zk-2.zk:2183', serverId: 3 },
    ];
    const unknown = UNKNOWN_IDENTITY;
    expect(memberOfLog({ ...unknown, serverId: 3, clientPort: 2181 }, '', members)).toBe(members[2]);
    expect(memberOfLog({ ...unknown, serverId: 2, clientPort: 2181 }, '', members)).toBe(down);
    expect(memberOfLog({ ...unknown, clientPort: 2182 }, '', members)).toBe(down);
    expect(memberOfLog({ ...unknown, clientPort: 2181 }, 'zk-1', members)).toBe(down);
    expect(memberOfLog(unknown, '', [down])).toBe(down);
    expect(memberOfLog(unknown, '', members)).toBeNull();
    expect(memberOfLog({ ...unknown, serverId: 2 }, '', members.slice(0, 1))).toBeNull();
  });
});
