import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freshDirectory, run } from '../harness/index.ts';

/**
 * Creates a folder of test certificates with openssl. It holds a CA (ca.crt) and an unrelated CA (other.crt). The first
 * CA signs a server and a client certificate, each stored as NAME.crt, NAME.key and NAME.pem (both in one file).
 */
export async function makeCertificates(): Promise<string> {
  const folder = freshDirectory('certificates');
  const openssl = async (...args: string[]): Promise<void> => {
    const finished = await run('openssl', args, { cwd: folder });
    if (finished.code !== 0) throw new Error(`openssl ${args.join(' ')}\n${finished.stderr}`);
  };
  const newKey = ['-newkey', 'rsa:2048', '-nodes'];
  for (const authority of ['ca', 'other']) {
    const files = ['-keyout', `${authority}.key`, '-out', `${authority}.crt`];
    await openssl('req', '-x509', ...newKey, '-days', '2', '-subj', `/CN=${authority}`, ...files);
  }
  writeFileSync(join(folder, 'names'), 'subjectAltName=DNS:localhost,IP:127.0.0.1\n');
  for (const [serial, name] of ['server', 'client'].entries()) {
    const files = ['-keyout', `${name}.key`, '-out', `${name}.csr`];
    await openssl('req', ...newKey, '-subj', `/O=Vivarium/CN=${name}`, ...files);
    const authority = ['-CA', 'ca.crt', '-CAkey', 'ca.key', '-set_serial', String(serial + 1)];
    const result = ['-days', '2', '-extfile', 'names', '-in', `${name}.csr`, '-out', `${name}.crt`];
    await openssl('x509', '-req', ...authority, ...result);
    const pem = ['key', 'crt'].map((part) => readFileSync(join(folder, `${name}.${part}`), 'utf8'));
    writeFileSync(join(folder, `${name}.pem`), pem.join(''));
  }
  return folder;
}

export const STORE_PASSWORD = 'changeit';

/**
 * Adds key stores to a folder from `makeCertificates`. server.p12 and server.jks hold the server's certificate.
 * trust.p12 and trust.jks hold the CA. other.p12 holds the unrelated CA's certificate, for use as a server certificate.
 */
export async function makeStores(folder: string): Promise<string> {
  const make = async (file: string, ...args: string[]): Promise<void> => {
    const finished = await run(file, args, { cwd: folder });
    if (finished.code !== 0)
      throw new Error(`${file} ${args.join(' ')}\n${finished.stdout}${finished.stderr}`);
  };
  for (const [name, authority] of [
    ['server', 'ca'],
    ['other', 'other'],
  ] as const) {
    const pair = ['-in', `${name}.crt`, '-inkey', `${name}.key`, '-certfile', `${authority}.crt`];
    const target = ['-name', name, '-passout', `pass:${STORE_PASSWORD}`, '-out', `${name}.p12`];
    await make('openssl', 'pkcs12', '-export', ...pair, ...target);
  }
  const source = ['-srckeystore', 'server.p12', '-srcstorepass', STORE_PASSWORD];
  const jks = ['-deststoretype', 'JKS', '-destkeystore', 'server.jks', '-deststorepass', STORE_PASSWORD];
  await make('keytool', '-importkeystore', '-noprompt', ...source, ...jks);
  for (const [name, type] of Object.entries({ 'trust.p12': 'PKCS12', 'trust.jks': 'JKS' })) {
    const store = ['-keystore', name, '-storetype', type, '-storepass', STORE_PASSWORD];
    await make('keytool', '-importcert', '-noprompt', '-alias', 'ca', '-file', 'ca.crt', ...store);
  }
  return folder;
}
