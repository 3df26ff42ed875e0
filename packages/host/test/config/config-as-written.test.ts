// @module-tag needs-posix
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ConfigError } from '@vivarium/config';
import { afterAll, beforeEach, describe, expect, it } from 'vitest';
import { readZooConfig } from '../../src/config/read-zoo-config.ts';

const folder = mkdtempSync(join(tmpdir(), 'zoo-written-'));
const data = join(folder, 'data');
const file = join(folder, 'zoo.cfg');
afterAll(() => rmSync(folder, { recursive: true }));

const BYTE_ORDER_MARK = '\ufeff';
const servers = [1, 2, 3].map((sid) => `server.${sid}=127.0.0.1:300${sid}1:300${sid}2\n`).join('');
/** Three members, configured as in most guides. */
const ensemble = `tickTime=2000\ninitLimit=10\nsyncLimit=5\nclientPort=30100\n${servers}`;

beforeEach(() => {
  rmSync(data, { recursive: true, force: true });
  mkdirSync(data);
  writeFileSync(join(data, 'myid'), '1\n');
});

function read(text: string | Buffer, env: Record<string, string> = {}) {
  writeFileSync(file, text);
  return readZooConfig(file, env);
}

function refusal(text: string | Buffer): string {
  try {
    read(text);
  } catch (error) {
    expect(error).toBeInstanceOf(ConfigError);
    return (error as Error).message;
  }
  throw new Error('accepted');
}

function utf16(text: string): Buffer {
  return Buffer.from(`${BYTE_ORDER_MARK}${text}`, 'utf16le');
}

describe('a zoo.cfg as editors save it', () => {
  it('is refused with the reason if a byte-order mark precedes dataDir', () => {
    expect(refusal(`${BYTE_ORDER_MARK}dataDir=${data}\n${ensemble}`)).toBe(
      'dataDir is not set: a byte-order mark hides it at zoo.cfg line 1; save the file as UTF-8 without BOM',
    );
  });

  it('is read without the first key, with a warning, if a byte-order mark precedes it', () => {
    const { member, warnings } = read(`${BYTE_ORDER_MARK}tickTime=2000\ndataDir=${data}\nclientPort=1\n`);
    expect(member.tickTimeMs).toBe(3000);
    expect(warnings).toEqual([
      'zoo.cfg line 1: a byte-order mark hides tickTime, which has no effect; save the file as UTF-8 without BOM',
    ]);
  });

  it.each([
    ['enforce.auth.enabled', 'true'],
    ['sessionRequireClientSASLAuth', 'true'],
    ['quorum.auth.enableSasl', 'true'],
    ['quorum.auth.learnerRequireSasl', 'true'],
    ['quorum.auth.serverRequireSasl', 'true'],
    ['sslQuorum', 'true'],
    ['clientPortAddress', '127.0.0.1'],
    ['secureClientPortAddress', '127.0.0.1'],
  ])('is refused with the intended key if a typo leaves %s off', (key, value) => {
    const rest = `\ndataDir=${data}\n${ensemble}`;
    const swapped = key.slice(0, -3) + key.at(-2) + key.at(-3) + key.at(-1);
    for (const typo of [key.toUpperCase(), key.slice(0, -1), `${key}x`, key.replace(/./, '$&_'), swapped])
      expect(refusal(`${typo}=${value}${rest}`)).toBe(
        `zoo.cfg line 1: unknown key ${typo}: did you mean ${key}?`,
      );
    expect(refusal(`${BYTE_ORDER_MARK}${key}=${value}${rest}`)).toContain(
      `${key} is not set: a byte-order mark hides it at zoo.cfg line 1`,
    );
  });

  it.each([
    ['ssl.cipherSuites=TLS_AES_256_GCM_SHA384', 'ssl.ciphersuites'],
    ['ssl.enabledProtocol=TLSv1.3', 'ssl.enabledProtocols'],
    ['ssl.CRL=true', 'ssl.crl'],
    ['ssl.clientHostNameVerification=true', 'ssl.clientHostnameVerification'],
    ['ssl.quorum.enabledprotocols=TLSv1.3', 'ssl.quorum.enabledProtocols'],
    ['ssl.quorum.oscp=true', 'ssl.quorum.ocsp'],
  ])('is refused if the typo in %s weakens TLS that is in use', (line, key) => {
    const plain = `${line}\ndataDir=${data}\n${ensemble}`;
    const tls = key.startsWith('ssl.quorum') ? 'sslQuorum=true' : 'secureClientPort=30101';
    expect(refusal(`${plain}${tls}\n`)).toContain(`did you mean ${key}?`);
    expect(() => read(plain)).not.toThrow();
  });

  it('is refused if sslQuorum is spelled like the keys below ssl.quorum', () => {
    expect(refusal(`ssl.quorum=true\ndataDir=${data}\n${ensemble}`)).toContain('did you mean sslQuorum?');
  });

  it.each(['sslquorum=false', 'clientportaddress=0.0.0.0', 'clientportaddress=::1\nclientPortAddress=::1'])(
    'is read with a warning if the typo in %j changes nothing',
    (lines) => {
      expect(read(`${lines}\ndataDir=${data}\nclientPort=1\n`).warnings).toEqual([
        expect.stringContaining('line 1: unknown key'),
      ]);
    },
  );

  it('is accepted if a byte-order mark precedes a comment or a blank line', () => {
    for (const first of ['# written by hand', ''])
      expect(read(`${BYTE_ORDER_MARK}${first}\ndataDir=${data}\nclientPort=1\n`).warnings).toEqual([]);
  });

  it('is refused with the reason if it is UTF-16', () => {
    const text = `dataDir=${data}\nclientPort=1\n`;
    const reason = `${file} is UTF-16 text, which ZooKeeper cannot read: save it as UTF-8 without BOM`;
    expect(refusal(utf16(text))).toBe(reason);
    expect(refusal(Buffer.from(text, 'utf16le'))).toBe(reason);
    expect(refusal(Buffer.from(text, 'utf16le').swap16())).toBe(reason);
  });

  it('is refused or causes a warning, with the right spelling, if keys have another letter case', () => {
    expect(refusal(`datadir=${data}\n${ensemble}`)).toBe(
      'dataDir is not set: zoo.cfg line 1 has datadir, but keys are case-sensitive',
    );
    expect(refusal(`dataDir=${data}\nclientport=1\n`)).toBe(
      'clientPort is not set: zoo.cfg line 2 has clientport, but keys are case-sensitive',
    );
    expect(refusal(`dataDir=${data}\n${ensemble}`.replace('initLimit', 'initlimit'))).toBe(
      'initLimit is not set: zoo.cfg line 3 has initlimit, but keys are case-sensitive',
    );
    expect(read(`dataDir=${data}\nclientPort=1\nticktime=2000\n`).warnings).toEqual([
      'zoo.cfg line 3: unknown key ticktime has no effect; the correct spelling is tickTime',
    ]);
  });
});

describe('myid', () => {
  const withMyid = (bytes: string | Buffer) => {
    writeFileSync(join(data, 'myid'), bytes);
    return refusal(`dataDir=${data}\n${ensemble}`);
  };

  it('is refused with the reason if it is UTF-16, as PowerShell writes it', () => {
    expect(withMyid(utf16('1\r\n'))).toBe(
      `${data}/myid is UTF-16 text, which ZooKeeper cannot read: save it as UTF-8 without BOM`,
    );
  });

  it('is refused with the reason if it has a byte-order mark or blanks', () => {
    expect(withMyid(`${BYTE_ORDER_MARK}1\n`)).toBe(
      `${data}/myid begins with a byte-order mark, which ZooKeeper cannot read: save it as UTF-8 without BOM`,
    );
    expect(withMyid('1 \n')).toBe(`${data}/myid contains "1 ", which is not a number: remove the whitespace`);
  });
});

describe('numbers in zoo.cfg', () => {
  const minimal = `dataDir=${data}\nclientPort=2181\n`;

  it.each([
    ['jute.maxbuffer=0x9fffff', 0x9fffff],
    ['jute.maxbuffer=0X200000', 0x200000],
    ['jute.maxbuffer=#200000', 0x200000],
    ['jute.maxbuffer=010000', 0o10000],
  ])('are read like Java system properties: %s', (line, bytes) => {
    expect(read(`${minimal}${line}\n`).member.maxBufferBytes).toBe(bytes);
  });

  it('are decimal for keys that are no system properties', () => {
    expect(read(`${minimal}tickTime=02000\n`).member.tickTimeMs).toBe(2000);
    expect(refusal(`${minimal}tickTime=0x7d0\n`)).toMatch(
      'tickTime=0x7d0: must be a whole number (ms) from 1',
    );
  });

  it('disable a limit if they are negative', () => {
    const off = [
      'maxClientCnxns=-1',
      'maxCnxns=-1',
      'preAllocSize=-1',
      'txnLogSizeLimitInKb=-1',
      'clientPortListenBacklog=-2',
      'znode.container.maxNeverUsedIntervalMs=-1',
    ];
    const config = read(`${minimal}${off.join('\n')}\nautopurge.purgeInterval=-1\n`);
    expect(config).toMatchObject({ maxClientCnxns: 0, maxCnxns: 0, listenBacklog: -1 });
    expect(config.warnings).toHaveLength(off.length);
    expect(config.warnings).toContain(
      'zoo.cfg line 3: maxClientCnxns=-1: it is treated as 0 (connections, 0 = no limit)',
    );
    expect(config.storage).toMatchObject({ purgeIntervalMs: 0, preAllocBytes: 0, txnLogSizeLimitBytes: 0 });
  });

  it('are raised to the smallest allowed limit', () => {
    const { member, warnings } = read(`${minimal}snapCount=1\nglobalOutstandingLimit=0\n`);
    expect(member).toMatchObject({ snapCount: 2, globalOutstandingLimit: 1 });
    expect(warnings).toEqual([
      'zoo.cfg line 4: globalOutstandingLimit=0: it is treated as 1 (requests)',
      'zoo.cfg line 3: snapCount=1: it is treated as 2 (transactions)',
    ]);
  });

  it('may have a unit for autopurge.purgeInterval', () => {
    const intervalOf = (value: string) =>
      read(`${minimal}autopurge.purgeInterval=${value}\n`).storage.purgeIntervalMs;
    expect([intervalOf('2'), intervalOf('30m'), intervalOf('1D')]).toEqual([
      7_200_000, 1_800_000, 86_400_000,
    ]);
    expect(refusal(`${minimal}autopurge.purgeInterval=daily\n`)).toMatch(
      'autopurge.purgeInterval=daily: must be a whole number of hours, or a whole number followed by ms, s, m, h or d',
    );
  });
});

describe('addresses and server lines in zoo.cfg', () => {
  it('take the last value of a repeated key', () => {
    const { servers: list, warnings } = read(`dataDir=${data}\n${ensemble}server.1=127.0.0.1:30991:30992\n`);
    expect(list.servers.map(({ addresses }) => addresses[0]!.quorum).sort()).toEqual([30021, 30031, 30991]);
    expect(warnings).toEqual([
      'zoo.cfg line 9: server.1 is also set at zoo.cfg line 6; this line takes precedence',
    ]);
  });

  it.each([
    ['0.0.0.0', '127.0.0.1', '127.0.0.1'],
    ['::', '127.0.0.1', '127.0.0.1'],
    ['0:0:0:0:0:0:0:1', '[::1]', '::1'],
    ['localhost', '127.0.0.1', '127.0.0.1'],
    ['0.0.0.0', '0.0.0.0', null],
  ])(
    'allow clientPortAddress=%s with the client address %s in the own server line',
    (own, listed, address) => {
      const line = `server.1=127.0.0.1:30011:30012;${listed}:2181`;
      const text = `dataDir=${data}\nclientPort=2181\nclientPortAddress=${own}\n${line}\n`;
      expect(read(text).clientPort).toEqual({ address, port: 2181 });
    },
  );

  it('treat clientPortAddress=0.0.0.0 as every interface', () => {
    expect(read(`dataDir=${data}\nclientPort=2181\nclientPortAddress=0.0.0.0\n`).clientPort).toEqual({
      address: null,
      port: 2181,
    });
  });

  it('are refused if they contain two client addresses for this server', () => {
    const line = 'server.1=127.0.0.1:30011:30012;127.0.0.1:2181';
    expect(refusal(`dataDir=${data}\nclientPort=2181\nclientPortAddress=127.0.0.2\n${line}\n`)).toBe(
      "zoo.cfg line 3: clientPortAddress=127.0.0.2: it differs from 127.0.0.1 in this server's line",
    );
    expect(refusal(`dataDir=${data}\nclientPort=2182\n${line}\n`)).toMatch(
      "clientPort=2182: it differs from the client port 2181 of this server's line",
    );
  });
});

describe('skipACL', () => {
  it('disables access control, with a warning', () => {
    const { member, warnings } = read(`dataDir=${data}\nclientPort=1\nskipACL=yes\n`);
    expect(member.skipAcl).toBe(true);
    expect(warnings).toEqual([
      'zoo.cfg line 3: skipACL=yes: every client may read and change every znode, whatever its ACL says',
    ]);
  });
});

describe('JVM flags', () => {
  const minimal = `dataDir=${data}\nclientPort=2181\n`;

  it('override zoo.cfg where Apache ignores the key in the file', () => {
    const { member, warnings } = read(`${minimal}jute.maxbuffer=0x100000\n`, {
      SERVER_JVMFLAGS: '-Djute.maxbuffer=0x9fffff -Dznode.container.checkIntervalMs=5000',
    });
    expect(member).toMatchObject({ maxBufferBytes: 0x9fffff, containerCheckIntervalMs: 5000 });
    expect(warnings).toEqual([
      'zoo.cfg line 3: jute.maxbuffer is also set by SERVER_JVMFLAGS, which takes precedence',
    ]);
  });
});

it('accepts a configuration as a Kubernetes operator writes it', () => {
  writeFileSync(
    join(data, 'zoo.cfg.dynamic.1000000b4'),
    'server.1=127.0.0.1:22891:23891:participant;127.0.0.1:22191\n',
  );
  const config = read(`4lw.commands.whitelist=cons, envi, conf, crst, srvr, stat, mntr, ruok
dataDir=${data}
standaloneEnabled=false
reconfigEnabled=true
skipACL=yes
metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
metricsProvider.httpHost=127.0.0.1
metricsProvider.httpPort=27000
metricsProvider.exportJvmInfo=true
initLimit=10
syncLimit=2
tickTime=2000
globalOutstandingLimit=1000
preAllocSize=65536
snapCount=10000
commitLogCount=500
snapSizeLimitInKb=4194304
maxCnxns=0
maxClientCnxns=60
minSessionTimeout=4000
maxSessionTimeout=40000
autopurge.snapRetainCount=3
autopurge.purgeInterval=1
quorumListenOnAllIPs=false
admin.serverPort=28080
admin.serverAddress=127.0.0.1
dynamicConfigFile=${data}/zoo.cfg.dynamic.1000000b4
`);
  expect(config.clientPort).toEqual({ address: '127.0.0.1', port: 22191 });
  expect(config.ensemble?.sid).toBe(1);
  expect(config.warnings).toHaveLength(1);
});
