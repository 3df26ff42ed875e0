import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ConfigError, parseClientText } from '@vivarium/config';
import { afterAll, describe, expect, it } from 'vitest';
import { clientFile, flagTexts, loadClientTls, loadConfigOf } from '../../src/config/client-config.ts';

const folder = mkdtempSync(join(tmpdir(), 'client-config-'));
afterAll(() => rmSync(folder, { recursive: true }));

function written(name: string, ...lines: string[]): string {
  const path = join(folder, name);
  writeFileSync(path, `${lines.join('\n')}\n`);
  return path;
}

const load = async (env: Record<string, string>, ...files: string[]) =>
  loadConfigOf([...flagTexts(env), ...files.map((file) => parseClientText(...clientFile(file)))]);

const pem = (what: string) => `-----BEGIN ${what}-----`;
const keyStore = written('client.pem', pem('PRIVATE KEY'), pem('CERTIFICATE'));
const trustStore = written('trust.crt', pem('CERTIFICATE'));
const stores = [
  `zookeeper.ssl.keyStore.location=${keyStore}`,
  `zookeeper.ssl.trustStore.location=${trustStore}`,
  'zookeeper.ssl.trustStore.type=PEM',
];

describe('the configuration of a client', () => {
  it('uses plain TCP without a request limit by default', async () => {
    expect(await load({})).toEqual({ tls: null, requestTimeoutMs: null });
    const file = written(
      'plain.cfg',
      ...stores,
      'zookeeper.client.secure=false',
      'zookeeper.request.timeout=0',
    );
    expect(await load({}, file)).toEqual({ tls: null, requestTimeoutMs: null });
  });

  it('uses TLS with the stores that the file names', async () => {
    const more = ['zookeeper.client.secure=true', 'zookeeper.ssl.keyStore.password=open'];
    const file = written('tls.cfg', ...stores, ...more, 'zookeeper.request.timeout=700', 'some.other=key');
    const { tls, requestTimeoutMs } = await load({}, file);
    expect(requestTimeoutMs).toBe(700);
    expect(tls).toEqual({
      key: `${pem('PRIVATE KEY')}\n${pem('CERTIFICATE')}\n`,
      cert: `${pem('PRIVATE KEY')}\n${pem('CERTIFICATE')}\n`,
      passphrase: 'open',
      ca: `${pem('CERTIFICATE')}\n`,
      minVersion: 'TLSv1.2',
      maxVersion: 'TLSv1.3',
    });
  });

  it('prefers the file to JVM flags, and a later line to an earlier one', async () => {
    const env = {
      CLIENT_JVMFLAGS: '-Dzookeeper.client.secure=true -Dzookeeper.request.timeout=1',
      JVMFLAGS: '-Xmx1g -Dzookeeper.ssl.hostnameVerification=false -Dzookeeper.request.timeout=2',
    };
    const { tls, requestTimeoutMs } = await load(env);
    expect(requestTimeoutMs).toBe(2);
    expect(tls?.checkServerIdentity?.('elsewhere', {} as never)).toBeUndefined();
    const file = written('both.cfg', 'zookeeper.client.secure=false', 'zookeeper.request.timeout=3');
    expect(await load(env, file)).toEqual({ tls: null, requestTimeoutMs: 3 });
    expect(Object.keys(await loadClientTls(env))).toContain('checkServerIdentity');
  });

  it.each([
    ['zookeeper.client.secure=perhaps', /^bad\.cfg line 1: client\.secure=perhaps: must be true or false$/],
    ['zookeeper.request.timeout=soon', /request\.timeout=soon: must be a whole number \(ms\)/],
    ['zookeeper.ssl.keyStore.location=/k.jks', /ssl\.keyStore\.location.*k\.jks/],
    [
      'zookeeper.ssl.trustStore.location=/absent.pem',
      /ssl\.trustStore\.location: \/absent\.pem cannot be read/,
    ],
    [`zookeeper.ssl.keyStore.location=${written('empty.pem', '')}`, /is not a PEM, PKCS#12 or JKS file/],
    ['zookeeper.ssl.enabledProtocols=SSLv3', /TLSv1\.2 and TLSv1\.3 are supported/],
  ])('refuses %s with an explanation', async (line, sentence) => {
    const file = written(
      'bad.cfg',
      line,
      ...(line.includes('.secure') ? [] : ['zookeeper.client.secure=true']),
    );
    await expect(load({}, file)).rejects.toThrow(ConfigError);
    await expect(load({}, file)).rejects.toThrow(sentence);
  });

  it('names a missing file', async () => {
    await expect(load({}, join(folder, 'absent'))).rejects.toThrow(/cannot read the configuration .*ENOENT/);
  });
});
