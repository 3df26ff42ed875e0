// @module-tag needs-linux
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { lineLogger, startServer, zooConfigFrom } from '@vivarium/host';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { ZooKeeper, type ZooKeeperOptions } from '../src/index.ts';

let folder: string;
const ends: (() => Promise<unknown>)[] = [];

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'client-tls-'));
  const run = (...args: string[]) => execFileSync('openssl', args, { cwd: folder, stdio: 'pipe' });
  const key = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1', '-nodes', '-keyout', 'key.pem'];
  const name = ['-subj', '/CN=localhost', '-addext', 'subjectAltName=DNS:localhost,IP:127.0.0.1'];
  run('req', '-x509', ...key, ...name, '-out', 'certificate.pem');
  execFileSync('sh', ['-c', 'cat key.pem certificate.pem > store.pem'], { cwd: folder });
  run(
    'pkcs12',
    '-export',
    '-inkey',
    'key.pem',
    '-in',
    'certificate.pem',
    '-passout',
    'pass:changeit',
    '-out',
    'store.p12',
  );
});

afterEach(async () => {
  for (const end of ends.splice(0).reverse()) await end();
});

afterAll(() => rmSync(folder, { recursive: true }));

const read = (name: string) => readFileSync(join(folder, name));

/**
 * Starts a member and returns its TLS port and its plain port. `clientAuth` says whether it requires a client
 * certificate.
 */
async function portsOf(clientAuth: 'none' | 'need'): Promise<{ secure: number; plain: number }> {
  const config = zooConfigFrom({
    dataDir: mkdtempSync(join(folder, 'data-')),
    clientPort: '0',
    clientPortAddress: '127.0.0.1',
    secureClientPort: '0',
    secureClientPortAddress: '127.0.0.1',
    'ssl.keyStore.location': join(folder, 'store.pem'),
    'ssl.trustStore.location': join(folder, 'certificate.pem'),
    'ssl.clientAuth': clientAuth,
  });
  const server = await startServer(config, { logger: lineLogger(() => undefined) });
  ends.push(() => server.stop());
  return { secure: server.secureClientPort as number, plain: server.clientPort as number };
}

function clientOf(connectString: string, options: ZooKeeperOptions): ZooKeeper {
  const client = new ZooKeeper(connectString, options);
  ends.push(() => client.close({ deadlineMs: 500 }));
  return client;
}

/** Resolves with the reason why the first connection failed. */
function causeOf(connectString: string, options: ZooKeeperOptions): Promise<string> {
  const client = clientOf(connectString, options);
  return new Promise((resolve) => {
    client.subscribe((state) => {
      if ('cause' in state && state.cause !== null) resolve(state.cause);
      if (state.name === 'connected') resolve('connected');
    });
    client.connect().catch(() => undefined);
  });
}

describe('TLS', () => {
  it('connects by host name and by address', async () => {
    const { secure } = await portsOf('none');
    for (const host of ['localhost', '127.0.0.1']) {
      const client = clientOf(`${host}:${secure}`, { tls: { ca: read('certificate.pem') } });
      expect((await client.getChildren('/')).children).toContain('zookeeper');
    }
  });

  it('presents a client certificate from PEM or PKCS#12, which identifies the session', async () => {
    const { secure } = await portsOf('need');
    const ca = read('certificate.pem');
    for (const own of [
      { cert: read('store.pem'), key: read('store.pem') },
      { pfx: read('store.p12'), passphrase: 'changeit' },
    ]) {
      // `tls` may be a function, which is called for each connection, so that certificates can be renewed.
      const client = clientOf(`localhost:${secure}`, { tls: () => ({ ca, ...own }) });
      expect(await client.whoAmI()).toContainEqual({ scheme: 'x509', user: 'CN=localhost' });
    }
  });

  it('explains what is wrong with a certificate, a password or a port', async () => {
    const { secure, plain } = await portsOf('need');
    const ca = read('certificate.pem');
    const own = { cert: read('store.pem'), key: read('store.pem') };
    const at = `127.0.0.1:${secure}`;
    const causes = await Promise.all([
      causeOf(at, { tls: { ca, ...own, servername: 'zk1.example.com' } }),
      causeOf(at, { tls: own }),
      causeOf(at, { tls: { ca } }),
      causeOf(at, { tls: { ca, pfx: read('store.p12'), passphrase: 'wrong' } }),
      causeOf(at, { tls: () => ({ ca: read('missing.pem') }) }),
      causeOf(at, {}),
      causeOf(`127.0.0.1:${plain}`, { tls: { ca } }),
    ]);
    const expected = [
      `${at} has a certificate for localhost, 127.0.0.1, not for zk1.example.com`,
      `${at} has a self-signed certificate`,
      `${at} requires a trusted client certificate`,
      'the password of the key store or private key is wrong',
      'missing.pem',
      `${at} closed the connection without responding; the port may require TLS`,
      `127.0.0.1:${plain} closed the connection instead of speaking TLS`,
    ];
    for (const [i, cause] of causes.entries()) expect(cause).toContain(expected[i]);
  });
});
