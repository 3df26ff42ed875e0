import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ConfigError } from '@vivarium/config';
import { afterAll, describe, expect, it } from 'vitest';
import { readClientConfig, readClientTls } from '../../src/config/client-config.ts';

const folder = mkdtempSync(join(tmpdir(), 'client-config-'));
afterAll(() => rmSync(folder, { recursive: true }));

function written(name: string, ...lines: string[]): string {
  const path = join(folder, name);
  writeFileSync(path, `${lines.join('\n')}\n`);
  return path;
}

const pem = (what: string) => `-----BEGIN ${what}-----`;
const keyStore = written('client.pem', pem('PRIVATE KEY'));
const trustStore = written('trust.crt', pem('CERTIFICATE'));
const stores = [
  `zookeeper.ssl.keyStore.location=${keyStore}`,
  `zookeeper.ssl.trustStore.location=${trustStore}`,
  'zookeeper.ssl.trustStore.type=PEM',
];

describe('the configuration of a client', () => {
  it('uses plain TCP without a request limit by default', () => {
    expect(readClientConfig({})).toEqual({ tls: null, requestTimeoutMs: null });
    const file = written(
      'plain.cfg',
      ...stores,
      'zookeeper.client.secure=false',
      'zookeeper.request.timeout=0',
    );
    expect(readClientConfig({}, file)).toEqual({ tls: null, requestTimeoutMs: null });
  });

  it('uses TLS with the stores that the file names', () => {
    const more = ['zookeeper.client.secure=true', 'zookeeper.ssl.keyStore.password=open'];
    const file = written('tls.cfg', ...stores, ...more, 'zookeeper.request.timeout=700', 'some.other=key');
    const { tls, requestTimeoutMs } = readClientConfig({}, file);
    expect(requestTimeoutMs).toBe(700);
    expect(tls).toEqual({
      key: `${pem('PRIVATE KEY')}\n`,
      cert: `${pem('PRIVATE KEY')}\n`,
      passphrase: 'open',
      ca: `${pem('CERTIFICATE')}\n`,
      minVersion: 'TLSv1.2',
      maxVersion: 'TLSv1.3',
    });
  });

  it('prefers the file to JVM flags, and a later line to an earlier one', () => {
    const env = {
      CLIENT_JVMFLAGS: '-Dzookeeper.client.secure=true -Dzookeeper.request.timeout=1',
      JVMFLAGS: '-Xmx1g -Dzookeeper.ssl.hostnameVerification=false -Dzookeeper.request.timeout=2',
    };
    const { tls, requestTimeoutMs } = readClientConfig(env);
    expect(requestTimeoutMs).toBe(2);
    expect(tls?.checkServerIdentity?.('elsewhere', {} as never)).toBeUndefined();
    const file = written('both.cfg', 'zookeeper.client.secure=false', 'zookeeper.request.timeout=3');
    expect(readClientConfig(env, file)).toEqual({ tls: null, requestTimeoutMs: 3 });
    expect(Object.keys(readClientTls(env))).toContain('checkServerIdentity');
  });

  it.each([
    ['zookeeper.client.secure=perhaps', /^bad\.cfg line 1: client\.secure=perhaps: must be true or false$/],
    ['zookeeper.request.timeout=soon', /request\.timeout=soon: must be a whole number \(ms\)/],
    ['zookeeper.ssl.keyStore.location=/k.jks', /only PEM files are supported; convert the file and give it/],
    [
      'zookeeper.ssl.trustStore.location=/absent.pem',
      /ssl\.trustStore\.location=\/absent\.pem cannot be read/,
    ],
    [`zookeeper.ssl.keyStore.location=${written('empty.pem', '')}`, /contains no PEM data/],
    ['zookeeper.ssl.enabledProtocols=SSLv3', /TLSv1\.2 and TLSv1\.3 are supported/],
  ])('refuses %s with an explanation', (line, sentence) => {
    const file = written(
      'bad.cfg',
      line,
      ...(line.includes('.secure') ? [] : ['zookeeper.client.secure=true']),
    );
    expect(() => readClientConfig({}, file)).toThrow(ConfigError);
    expect(() => readClientConfig({}, file)).toThrow(sentence);
  });

  it('names a missing file', () => {
    expect(() => readClientConfig({}, join(folder, 'absent'))).toThrow(
      /cannot read the configuration .*ENOENT/,
    );
  });
});
