// @module-tag needs-posix
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ConfigError } from '@vivarium/config';
import { afterAll, describe, expect, it } from 'vitest';
import { readZooConfig, zooConfigFrom } from '../../src/config/read-zoo-config.ts';

const folder = mkdtempSync(join(tmpdir(), 'zoo-cfg-'));
afterAll(() => rmSync(folder, { recursive: true }));

let count = 0;

function read(text: string, env: Record<string, string> = {}) {
  count += 1;
  const file = join(folder, `zoo${count}.cfg`);
  writeFileSync(file, text, 'latin1');
  return readZooConfig(file, env);
}

const minimal = `dataDir=${folder}\nclientPort=2181\n`;

/** Returns the error message for an invalid configuration. Generated names such as `zoo7.cfg` become `zoo.cfg`. */
function refusal(text: string, env: Record<string, string> = {}): string {
  try {
    read(text, env);
  } catch (error) {
    expect(error).toBeInstanceOf(ConfigError);
    return (error as Error).message.replace(/zoo\d+\.cfg/, 'zoo.cfg');
  }
  throw new Error(`accepted: ${text}`);
}

it('keeps clientPort without TLS if client.portUnification has no certificate', () => {
  const config = zooConfigFrom({ dataDir: '/data', clientPort: '2181', 'client.portUnification': 'true' });
  expect(config).toMatchObject({ tls: null, hasUnifiedPort: false });
  expect(config.warnings.join()).toContain('without ssl.keyStore.location, clients cannot use TLS');
});

describe('the defaults of zoo.cfg', () => {
  const config = read(minimal);

  it('equal those of Apache, except where ours are stricter on purpose', () => {
    expect(config.member).toEqual({
      sid: 1,
      multiReadMaxOps: 0,
      multiReadMaxBytes: 0,
      tickTimeMs: 3000,
      minSessionTimeoutMs: 6000,
      maxSessionTimeoutMs: 60_000,
      maxBufferBytes: 1_048_575,
      globalOutstandingLimit: 1000,
      snapCount: 100_000,
      snapSizeLimitBytes: 4_294_967_296,
      extendedTypesEnabled: false,
      enforceQuota: false,
      skipAcl: false,
      reconfigEnabled: false,
      readOnlyEnabled: false,
      containerCheckIntervalMs: 60_000,
      containerMaxPerMinute: 10_000,
      containerMaxNeverUsedIntervalMs: 0,
      superDigest: null,
      superCertificate: null,
      digestAlgorithm: 'SHA1',
      digestAuthEnabled: true,
      enforceAuthEnabled: false,
      enforceAuthSchemes: [],
      saslAclsEnabled: false,
      ensembleNames: null,
      anySaslUser: null,
      sessionlessTimeoutMs: 10_000,
      hasHistograms: false,
    });
    expect(config).toMatchObject({
      dataDir: folder,
      dataLogDir: folder,
      clientPort: { address: null, port: 2181 },
      secureClientPort: null,
      listenBacklog: -1,
      maxClientCnxns: 60,
      maxCnxns: 20_000,
      tls: null,
      metrics: null,
      warnings: [],
    });
    expect(config.storage).toEqual({
      preAllocBytes: 67_108_864,
      txnLogSizeLimitBytes: 0,
      fsyncWarningMs: 1000,
      forceSync: true,
      trustEmptySnapshot: false,
      snapRetainCount: 3,
      purgeIntervalMs: 0,
    });
  });

  it('allow only the command srvr', () => expect([...config.fourLetterWords]).toEqual(['srvr']));
});

describe('the values of zoo.cfg', () => {
  it.each([
    ['tickTime=2000', (c: ReturnType<typeof read>) => c.member.minSessionTimeoutMs, 4000],
    ['tickTime=2000', (c: ReturnType<typeof read>) => c.member.maxSessionTimeoutMs, 40_000],
    [
      'minSessionTimeout=1\nmaxSessionTimeout=2',
      (c: ReturnType<typeof read>) => c.member.maxSessionTimeoutMs,
      2,
    ],
    ['minSessionTimeout=-1', (c: ReturnType<typeof read>) => c.member.minSessionTimeoutMs, 6000],
    ['maxClientCnxns=0', (c: ReturnType<typeof read>) => c.maxClientCnxns, 0],
    ['maxClientCnxns=5\nmaxClientCnxns=7', (c: ReturnType<typeof read>) => c.maxClientCnxns, 7],
    [' maxClientCnxns : 8 ', (c: ReturnType<typeof read>) => c.maxClientCnxns, 8],
    ['clientPortAddress=127.0.0.1', (c: ReturnType<typeof read>) => c.clientPort?.address, '127.0.0.1'],
    ['snapCount=10', (c: ReturnType<typeof read>) => c.member.snapCount, 10],
    ['zookeeper.snapCount=11', (c: ReturnType<typeof read>) => c.member.snapCount, 11],
    ['jute.maxbuffer=4096', (c: ReturnType<typeof read>) => c.member.maxBufferBytes, 4096],
    ['extendedTypesEnabled=TRUE', (c: ReturnType<typeof read>) => c.member.extendedTypesEnabled, true],
    ['preAllocSize=64', (c: ReturnType<typeof read>) => c.storage.preAllocBytes, 65_536],
    ['autopurge.purgeInterval=2', (c: ReturnType<typeof read>) => c.storage.purgeIntervalMs, 7_200_000],
    ['autopurge.snapRetainCount=1', (c: ReturnType<typeof read>) => c.storage.snapRetainCount, 3],
    [
      '4lw.commands.whitelist=ruok, mntr',
      (c: ReturnType<typeof read>) => [...c.fourLetterWords],
      ['ruok', 'mntr', 'srvr'],
    ],
    ['4lw.commands.whitelist=*', (c: ReturnType<typeof read>) => c.fourLetterWords.size, 18],
    ['readonlymode.enabled=true', (c: ReturnType<typeof read>) => [...c.fourLetterWords], ['isro', 'srvr']],
    [
      'metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider',
      (c: ReturnType<typeof read>) => c.metrics,
      { host: '0.0.0.0', port: 7000 },
    ],
    ['metricsProvider.httpPort=7001', (c: ReturnType<typeof read>) => c.metrics, null],
    ['server.1=localhost:2888:3888', (c: ReturnType<typeof read>) => c.servers.voters.length, 1],
  ])('are read as documented: %s', (line, pick, expected) => {
    expect(pick(read(`${minimal}${line}\n`))).toEqual(expected);
  });

  it('include the client port in the line of this server', () => {
    writeFileSync(join(folder, 'myid'), '3\n');
    const config = read(`dataDir=${folder}\nserver.3=h:2888:3888;[::1]:2182\n`);
    rmSync(join(folder, 'myid'));
    expect(config.clientPort).toEqual({ address: '::1', port: 2182 });
  });
});

describe('JVM flags', () => {
  it('set keys that the file does not contain', () => {
    const env = {
      SERVER_JVMFLAGS: '-Xmx1g -Dzookeeper.extendedTypesEnabled=true -Djute.maxbuffer=2048 -Djava.x=y',
      JVMFLAGS: '-Dzookeeper.snapCount="500"',
    };
    const { member, warnings } = read(`${minimal}snapCount=600\n`, env);
    expect(member).toMatchObject({ extendedTypesEnabled: true, maxBufferBytes: 2048, snapCount: 600 });
    expect(warnings).toEqual([]);
  });

  it('apply in the order of the command line', () => {
    const env = { SERVER_JVMFLAGS: '-Dzookeeper.snapCount=5', JVMFLAGS: '-Dzookeeper.snapCount=6' };
    expect(read(minimal, env).member.snapCount).toBe(6);
  });

  it('cause a warning if a value with blanks has no quotes', () => {
    const flag = '-Dzookeeper.4lw.commands.whitelist=stat, ruok';
    expect(read(minimal, { JVMFLAGS: `"${flag}" -Xmx1g` }).warnings).toEqual([]);
    expect(read(minimal, { JVMFLAGS: flag }).warnings).toEqual([
      'JVMFLAGS: the value of zookeeper.4lw.commands.whitelist ends at the first space; put the option in quotes',
    ]);
  });

  it('are named in the error if a value is wrong', () => {
    expect(refusal(minimal, { SERVER_JVMFLAGS: '-Dzookeeper.snapCount=many' })).toBe(
      'SERVER_JVMFLAGS: snapCount=many: must be a whole number (transactions) from 2 to 2147483647',
    );
  });
});

describe('errors in zoo.cfg name file, line, key, value and what is allowed', () => {
  it.each([
    ['tickTime=abc', 'zoo.cfg line 3: tickTime=abc: must be a whole number (ms) from 1 to 2147483647'],
    [
      'metricsProvider.className=PrometheusMetricsProvider',
      'zoo.cfg line 3: metricsProvider.className=PrometheusMetricsProvider: must be the full name org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider',
    ],
    ['tickTime=0', 'zoo.cfg line 3: tickTime=0: must be a whole number (ms) from 1 to 2147483647'],
    ['tickTime=2000ms', 'zoo.cfg line 3: tickTime=2000ms: must be a whole number (ms) from 1 to 2147483647'],
    ['clientPort=65536', 'zoo.cfg line 3: clientPort=65536: must be a whole number (a port) from 0 to 65535'],
    [
      'maxClientCnxns=',
      'zoo.cfg line 3: maxClientCnxns=: must be a whole number (connections, 0 = no limit) from 0 to 2147483647',
    ],
    ['extendedTypesEnabled=yes', 'zoo.cfg line 3: extendedTypesEnabled=yes: must be true or false'],
    ['forceSync=true', 'zoo.cfg line 3: forceSync=true: must be yes or no'],
    ['electionAlg=1', 'zoo.cfg line 3: electionAlg=1: must be 3'],
    ['peerType=boss', 'zoo.cfg line 3: peerType=boss: must be participant or observer'],
    ['skipACL=true', 'zoo.cfg line 3: skipACL=true: must be yes or no'],
    [
      'secureClientPortAddress=::1',
      'zoo.cfg line 3: secureClientPortAddress=::1: it requires secureClientPort to be set',
    ],
    [
      'secureClientPort=2281',
      'secureClientPort requires ssl.keyStore.location: a file with the private key and its certificates',
    ],
    [
      'minSessionTimeout=90000',
      'minSessionTimeout (90000 ms) must not be larger than maxSessionTimeout (60000 ms)',
    ],
    [
      'DigestAuthenticationProvider.superDigest=hush',
      'zoo.cfg line 3: DigestAuthenticationProvider.superDigest=(hidden): must be user:base64(sha1(user:password))',
    ],
    [
      'server.1=localhost:2888',
      'zoo.cfg line 3: server.1=localhost:2888: must be server.N=host:quorumPort:electionPort[:participant|observer][;[clientHost:]clientPort][;[clientHost:]secureClientPort]',
    ],
    [
      'server.1=h:2888:2888',
      'zoo.cfg line 3: server.1=h:2888:2888: the quorum port and the election port must differ',
    ],
    ['server.1=h:2888:x', 'zoo.cfg line 3: server.1=h:2888:x: ports must be integers from 0 to 65535'],
    ['server.a=h:2888:3888', 'zoo.cfg line 3: server.a=h:2888:3888: the key must end in a whole number'],
    [
      'server.1=h:2888:3888:king',
      'zoo.cfg line 3: server.1=h:2888:3888:king: the role "king" is neither participant nor observer',
    ],
    [
      'server.1=h:1:2|i:3:4',
      'zoo.cfg line 3: server.1=h:1:2|i:3:4: multiple addresses require multiAddress.enabled=true',
    ],
    ['weight.1=1', 'zoo.cfg line 3: weight.1=1: there is no server.1'],
    ['server.1=h:2888:3888\ngroup.1=1:1', 'zoo.cfg line 4: group.1=1:1: server 1 is in more than one group'],
    [
      'server.1=h:2888:3888\ngroup.1=2',
      'server.1 is not in a group: when groups are defined, every voter must be in one',
    ],
    [
      'server.1=h:2888:3888:observer',
      'the server lines list only observers: at least one participant is required',
    ],
    ['standaloneEnabled=false', 'standaloneEnabled=false requires server lines, but there are none'],
    [
      'ssl.keyStore.location=/x\nclientPort=\\u12',
      'zoo.cfg line 4 contains a \\u that is not followed by four hexadecimal digits',
    ],
  ])('for %s', (line, message) => {
    expect(refusal(`${minimal}${line}\n`)).toBe(message);
  });

  it('for a missing dataDir, client port or file', () => {
    expect(refusal('clientPort=2181')).toBe('dataDir is not set: specify the data directory');
    expect(refusal(`dataDir=${folder}`)).toMatch('neither clientPort nor secureClientPort is set');
    expect(() => readZooConfig(join(folder, 'none.cfg'), {})).toThrow(/cannot read .*none\.cfg: ENOENT/);
  });

  it('for a myid that is not a number', () => {
    writeFileSync(join(folder, 'myid'), 'one\n');
    expect(refusal(minimal)).toBe(`${folder}/myid contains "one", which is not a number`);
    rmSync(join(folder, 'myid'));
  });

  it('for server lines outside the dynamic file', () => {
    const dynamic = join(folder, 'zoo.cfg.dynamic');
    writeFileSync(dynamic, 'server.1=h:2888:3888\nversion=1\n');
    expect(refusal(`${minimal}dynamicConfigFile=${dynamic}\nserver.1=h:2888:3888\n`)).toMatch(
      /zoo\.cfg line 4: server\.1 must be in/,
    );
    expect(refusal(`${minimal}dynamicConfigFile=${dynamic}\n`)).toMatch(/line 2: version is not allowed in/);
  });
});

describe('warnings about zoo.cfg', () => {
  const warnings = (text: string) =>
    read(minimal + text).warnings.map((line) => line.replaceAll(/zoo\d+/g, 'zoo'));

  it.each([
    ['colour=blue', 'zoo.cfg line 3: unknown key colour has no effect'],
    ['zookeeper.colour=blue', 'zoo.cfg line 3: unknown key colour has no effect'],
    ['forceSync=no', 'zoo.cfg line 3: forceSync=no: a machine crash can lose acknowledged writes'],
    [
      'DigestAuthenticationProvider.superDigest=super:abc',
      'DigestAuthenticationProvider.superDigest is set: anyone with its password can bypass all ACLs',
    ],
    [
      'authProvider.1=com.example.OwnProvider',
      'zoo.cfg line 3: authProvider.1=com.example.OwnProvider: JVM authentication plugins are not supported',
    ],
  ])('are given for %s', (line, warning) => {
    expect(warnings(line)).toEqual([warning]);
  });

  it('are given for a repeated key and for bytes that Java reads in another encoding than editors', () => {
    expect(warnings('snapCount=5\nsnapCount=6')[0]).toMatch(
      /line 4: snapCount is also set at zoo\.cfg line 3/,
    );
    expect(warnings('metricsProvider.x=\u00c3\u00a9')[0]).toMatch(/line 3: non-ASCII bytes/);
  });

  it('are not given for keys that only ensembles or a JVM need', () => {
    expect(warnings('initLimit=10\nsyncLimit=5\nadmin.serverPort=0\nadmin.enableServer=false')).toEqual([]);
  });
});
