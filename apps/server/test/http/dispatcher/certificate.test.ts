// @module-tag needs-linux
import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { Certificate } from '../../../src/http/dispatcher/certificate.ts';

const folder = mkdtempSync(join(tmpdir(), 'vivarium-certificate-'));
const files = { cert: join(folder, 'tls.crt'), key: join(folder, 'tls.key') };

/** Copies the certificate `name` and its key (or only the given `parts`) to the paths that the server reads. */
function install(name: string, parts: readonly ('cert' | 'key')[] = ['cert', 'key']): void {
  for (const part of parts) copyFileSync(join(folder, `${name}.${part}`), files[part]);
}

beforeAll(() => {
  const key = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1', '-nodes'];
  for (const name of ['old', 'new'])
    execFileSync(
      'openssl',
      ['req', '-x509', ...key, '-subj', `/CN=${name}`, '-keyout', `${name}.key`, '-out', `${name}.cert`],
      { cwd: folder, stdio: 'pipe' },
    );
});
afterAll(() => rmSync(folder, { recursive: true }));

it.each(['utf8', 'utf16le'] as const)('reads a certificate and key that Windows saved as %s', (encoding) => {
  install('old');
  const { pair } = new Certificate(files);
  for (const path of Object.values(files))
    writeFileSync(path, `\ufeff${readFileSync(path, 'utf8').replaceAll('\n', '\r\n')}`, encoding);
  expect(new Certificate(files).pair).toEqual(pair);
});

it('a renewed certificate is used once both of its files are there', async () => {
  install('old');
  const certificate = new Certificate(files);
  const server = createServer(certificate.pair);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  const shown = () =>
    new Promise<unknown>((resolve, reject) => {
      const socket = connect({ host: '127.0.0.1', port, rejectUnauthorized: false }, () => {
        resolve(socket.getPeerCertificate().subject.CN);
        socket.destroy();
      });
      socket.on('error', reject);
    });
  const reports: (string | null)[] = [];
  certificate.renewFor(server, (fault) => reports.push(fault), 10);
  try {
    expect(await shown()).toBe('old');
    install('new', ['cert']);
    await vi.waitFor(() => expect(reports).toHaveLength(1), { timeout: 60_000 });
    expect(reports[0]).toContain('does not match the certificate');
    expect(await shown()).toBe('old');
    install('new');
    await vi.waitFor(() => expect(reports).toHaveLength(2), { timeout: 60_000 });
    expect([reports[1], await shown()]).toEqual([null, 'new']);
  } finally {
    certificate.close();
    server.close();
  }
});

it('an unusable certificate names its key in the configuration', () => {
  install('old');
  copyFileSync(files.cert, files.key);
  expect(() => new Certificate(files)).toThrow(/^server\.tls\.key: .* contains no private key/);
  rmSync(files.cert);
  expect(() => new Certificate(files)).toThrow(/^server\.tls\.cert: .* cannot be read: ENOENT$/);
});
