import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { lineLogger, startServer, zooConfigFrom } from '@vivarium/host';

/** A test member with a TLS port and a plaintext port. `read` returns the content of a file in `folder`. */
export interface SecureMember {
  readonly folder: string;
  readonly secure: number;
  readonly plain: number;
  read(name: string): Buffer;
  stop(): Promise<void>;
}

/** Returns a port on which nothing listens. */
export async function closedPort(): Promise<number> {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as { port: number };
  await new Promise((resolve) => server.close(resolve));
  return port;
}

/**
 * Starts the member and creates `key.pem`, `certificate.pem`, and `other.pem`, a certificate of an unrelated
 * authority.
 */
export async function startSecureMember(clientAuth: 'none' | 'need' = 'none'): Promise<SecureMember> {
  const folder = mkdtempSync(join(tmpdir(), 'vivarium-secure-'));
  const key = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1', '-nodes'];
  const name = ['-subj', '/CN=localhost', '-addext', 'subjectAltName=DNS:localhost,IP:127.0.0.1'];
  for (const [keyFile, file] of [
    ['key.pem', 'certificate.pem'],
    ['other-key.pem', 'other.pem'],
  ] as const)
    execFileSync('openssl', ['req', '-x509', ...key, '-keyout', keyFile, ...name, '-out', file], {
      cwd: folder,
      stdio: 'pipe',
    });
  execFileSync('sh', ['-c', 'cat key.pem certificate.pem > store.pem'], { cwd: folder });
  const server = await startServer(
    zooConfigFrom({
      dataDir: join(folder, 'data'),
      clientPort: '0',
      clientPortAddress: '127.0.0.1',
      secureClientPort: '0',
      secureClientPortAddress: '127.0.0.1',
      'ssl.keyStore.location': join(folder, 'store.pem'),
      'ssl.trustStore.location': join(folder, 'certificate.pem'),
      'ssl.clientAuth': clientAuth,
      '4lw.commands.whitelist': '*',
    }),
    { logger: lineLogger(() => undefined) },
  );
  return {
    folder,
    secure: server.secureClientPort as number,
    plain: server.clientPort as number,
    read: (file) => readFileSync(join(folder, file)),
    async stop() {
      await server.stop();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
