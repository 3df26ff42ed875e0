import { describe, expect, it } from 'vitest';
import { membersOfLogs, UNKNOWN_IDENTITY } from '../../../src/source/server-logs/log-identity.ts';
import { readLogText } from '../../../src/source/server-logs/log-reader.ts';
import { withoutSecrets } from '../../../src/source/server-logs/quote-entry.ts';

const entry = (level: string, message: string, ...trace: string[]): string =>
  [`2026-03-04 10:45:59,123 [myid:1] - ${level} [main:Main@1] - ${message}`, ...trace].join('\n');
const reportOf = (...entries: string[]) => readLogText(entries.join('\n'))[0]!;
const START = entry('INFO', 'Reading configuration from: /conf/zoo.cfg');
const exit = (code: number): string => entry('ERROR', `Exiting JVM with code ${code}`);
const invalid = (cause: string): string =>
  entry(
    'ERROR',
    'Invalid config, exiting abnormally',
    'a.b.ConfigException: Error processing /conf/zoo.cfg',
    `Caused by: ${cause}`,
  );
const unexpected = (exception: string): string =>
  entry('ERROR', 'Unexpected exception, exiting abnormally', exception);
const LOADS = '\tat org.apache.zookeeper.server.ZKDatabase.loadDataBase(ZKDatabase.java:290)';
const READS =
  '\tat org.apache.zookeeper.server.persistence.FileTxnLog$FileTxnIterator.next(FileTxnLog.java:1)';

describe('the last fatal entry', () => {
  it.each([
    ['myid', invalid('java.lang.IllegalArgumentException: myid file is missing')],
    ['config-missing', invalid('java.lang.IllegalArgumentException: /conf/zoo.cfg file is missing')],
    ['setting-missing', invalid('java.lang.IllegalArgumentException: initLimit is not set')],
    ['not-a-number', invalid('java.lang.NumberFormatException: For input string: "2000 # ms"')],
    ['config', invalid('a.b.ConfigException: Invalid electionAlg value. Only 3 is supported.')],
    ['not-listed', unexpected('java.lang.RuntimeException: My id 4 not in the peer list')],
    ['threads', unexpected('java.lang.OutOfMemoryError: unable to create native thread')],
    [
      'permission',
      entry(
        'ERROR',
        'Unable to access datadir, exiting abnormally',
        'a.DatadirException: Cannot write to data directory /d',
      ),
    ],
    ['out-of-order', entry('ERROR', 'Committing zxid 0x5 but next pending txn 0x4')],
    ['jvm-start', "Unrecognized VM option 'UseCMS'\nError: Could not create the Java Virtual Machine."],
    [
      'class-missing',
      'Error: Could not find or load main class org.apache.zookeeper.server.quorum.QuorumPeerMain',
    ],
    [null, entry('ERROR', 'A message of a later release')],
  ])('means %s', (meaning, text) => {
    const { trouble, problems } = reportOf(START, text, 'Invalid config, exiting abnormally', exit(2));
    expect(problems).toEqual([]);
    // The line without a level is Apache's echo on stderr.
    if (meaning !== null) expect(trouble.fatal).toMatchObject({ meaning, exitCode: 2 });
    else expect(reportOf(START, text, exit(2)).trouble.fatal?.quote).toContain('later release');
  });

  it('stays during a restart, is replaced by the next, and ends when the member has loaded', () => {
    const first = [
      START,
      invalid('java.lang.IllegalArgumentException: myid file is missing'),
      exit(2),
      START,
    ];
    expect(reportOf(...first).trouble.fatal).toMatchObject({ meaning: 'myid', isRestarted: true });
    expect(reportOf(...first, unexpected('a.NovelException')).trouble.fatal).toMatchObject({ meaning: null });
    expect(reportOf(...first, entry('INFO', 'New election. My id = 1')).trouble.fatal).toBeNull();
  });

  it('is left to the rule that knows its cause', () => {
    const load = entry('ERROR', 'Unable to load database on disk', 'java.io.EOFException', READS);
    expect(
      reportOf(START, load, unexpected('java.lang.RuntimeException: x'), exit(1)).trouble.fatal,
    ).toBeNull();
  });

  it.each([0, 1, 2, 3])(
    'is left to the rule of a taken port if an election begins after %i failed binds',
    (at) => {
      const bind = entry(
        'ERROR',
        'Exception while listening',
        'java.net.BindException: Address already in use',
      );
      const election = entry('INFO', 'New election. My id = 1');
      const end = [entry('ERROR', "I won't be able to participate in leader election any longer."), exit(14)];
      const { trouble, problems } = reportOf(START, ...[bind, bind, bind].toSpliced(at, 0, election), ...end);
      expect(problems).toMatchObject([{ event: { kind: 'cannot-listen' }, isOver: false }]);
      expect(trouble.fatal).toBeNull();
      for (const later of [START, entry('INFO', 'Getting a snapshot from leader 0x1')])
        expect(reportOf(START, bind, election, later, ...end).trouble.fatal?.meaning).toBe('listener-gone');
    },
  );

  it('is the denied read of a snapshot, and not the missing snapshot that Apache concludes', () => {
    const { trouble, problems } = reportOf(
      START,
      entry(
        'WARN',
        'invalid snapshot /d/snapshot.5',
        'java.io.FileNotFoundException: /d/snapshot.5 (Permission denied)',
        LOADS,
      ),
      entry(
        'ERROR',
        'Unable to load database on disk',
        'java.io.IOException: No snapshot found, but there are log entries. Something is broken!',
        LOADS,
      ),
    );
    expect(problems).toEqual([]);
    expect(trouble.fatal).toMatchObject({
      meaning: 'permission',
      quote: expect.stringContaining('snapshot.5'),
    });
  });
});

it('counts warnings that differ only in numbers together, without the noise of elections', () => {
  const odd = [1, 22, 333].map((n) => entry('WARN', `Something odd at 0x${n}a`));
  const noise = new Array(9).fill(entry('WARN', 'Connection broken for id 2, my id = 1'));
  expect(
    reportOf(entry('WARN', 'Rare'), ...odd, ...noise).trouble.warnings.map(({ count }) => count),
  ).toEqual([3, 1]);
  expect(
    reportOf(...odd, entry('INFO', 'Peer state changed: following - broadcast')).trouble.warnings,
  ).toEqual([]);
});

it.each([
  [2_300_048, 'oversized', ['cannot-load', 'oversized-transaction']],
  [1_523_000_000, 'length', ['cannot-load']],
  [-5, 'length', ['cannot-load']],
  [Buffer.from('abcd').readInt32BE(), 'length', ['cannot-load']],
])('takes the length %d in a transaction log for %s', (length, damage, kinds) => {
  const text = entry(
    'ERROR',
    'Unable to load database on disk',
    `java.io.IOException: Unreasonable length = ${length}`,
    READS,
  );
  const events = reportOf(text).problems.map(({ event }) => event);
  expect(events.map(({ kind }) => kind)).toEqual(kinds);
  expect(events[0]).toMatchObject({ damage });
});

it.each([
  ['hash on 3.4', entry('WARN', 'Exception causing close of session 0x0: Len error 1751217000')],
  [
    'TLS greeting',
    entry('WARN', `Len error. A message from /10.0.0.9:1 with advertised length of ${0x1603012e} is bad`),
  ],
  [
    'connection to an election port',
    entry(
      'WARN',
      'Exception reading or writing challenge',
      'javax.net.ssl.SSLHandshakeException: Remote host terminated the handshake',
    ),
  ],
  ['session', entry('INFO', 'Expiring session 0x100000a2b3c0001, timeout of 4073ms exceeded')],
])("ignores Vivarium's own %s", (_, text) => {
  expect(reportOf(text)).toMatchObject({ problems: [], trouble: { warnings: [] } });
});

it('does not blame the port of the AdminServer for a member that goes on without it', () => {
  const text = entry(
    'WARN',
    'Problem starting AdminServer',
    'Caused by: java.net.BindException: Address already in use',
  );
  expect(reportOf(text).problems).toEqual([]);
});

it.each([
  'ssl.keyStore.password=hunter2 x',
  'DigestLoginModule required user_admin="hunter2 a" password="hunter2";',
  '{"password": "hunter2"}',
  '-Dzookeeper.DigestAuthenticationProvider.superDigest=super:hunter2',
  "v{s{31,s{'digest,'app:hunter2}}}",
  'https://me:hunter2@host/',
  'sessionid:0x100000a2b3c0001 type:ping',
  'Missing 0x100000a2b3c0001, 100000a2b3c0001 and 72057637712953345',
  'First packet 1,0,#100000a2b3c,',
])('removes the secret from %s', (text) => {
  expect(withoutSecrets(text)).not.toMatch(/hunter2|a2b3c|7205763/);
});

it('keeps zxids and file names in a quote', () => {
  const text = 'zxid 0x200000196 in /d/log.100001000: keystore password was incorrect';
  expect(withoutSecrets(text)).toBe(text);
});

describe('the members of several logs', () => {
  const members = [1, 2, 3].map((id) => ({ address: `localhost:218${id}`, serverId: id }));
  const log = (serverId: number | null, clientPort: number | null) => ({
    identity: { ...UNKNOWN_IDENTITY, serverId, clientPort },
    origin: '',
  });
  const idsOf = (isOut: boolean, ...logs: ReturnType<typeof log>[]) =>
    membersOfLogs(logs, members, members, () => isOut).map((each) => each?.serverId ?? null);

  it('follow the ports if a member has the myid of another', () => {
    expect(idsOf(true, log(1, 2181), log(2, 2182), log(2, 2183))).toEqual([1, 2, 3]);
  });

  it('follow the ids if containers all log the same port', () => {
    expect(idsOf(true, log(3, 2181), log(2, 2181), log(1, 2181))).toEqual([3, 2, 1]);
  });

  it('give a log without an identity to the only member that is left, if that one is out', () => {
    expect(idsOf(true, log(1, 2181), log(null, null), log(3, 2183))).toEqual([1, 2, 3]);
    expect(idsOf(false, log(1, 2181), log(null, null), log(3, 2183))).toEqual([1, null, 3]);
    expect(idsOf(true, log(1, 2181), log(null, null))).toEqual([1, null]);
  });
});

it('takes a refused certificate on the election port for a fault of TLS between the members', () => {
  const text = entry(
    'WARN',
    'Cannot open channel to 3 at election address /10.0.0.3:3888',
    'javax.net.ssl.SSLHandshakeException: No subject alternative names',
  );
  expect(reportOf(text).trouble.warnings).toMatchObject([{ meaning: 'quorum-tls' }]);
});
