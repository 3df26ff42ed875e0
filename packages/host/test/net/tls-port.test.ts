// @module-tag needs-linux
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type ConnectionOptions, connect, type TLSSocket } from 'node:tls';
import { afterAll, afterEach, describe, expect, it } from 'vitest';
import type { TlsConfig } from '../../src/config/zoo-config.ts';
import { makeAuthority } from './certificates.ts';
import { dial, openFixture, type PortFixture, readSome, readToEnd } from './port-fixture.ts';

const folder = mkdtempSync(join(tmpdir(), 'tls-port-'));
afterAll(() => rmSync(folder, { recursive: true }));

const ours = makeAuthority(folder, 'ours');
const foreign = makeAuthority(folder, 'foreign');
const server = ours.issue('server', '/CN=localhost');
const client = ours.issue('client', '/C=CH/O=Zoo, Inc./OU=Cages/CN=keeper');
const stranger = foreign.issue('client', '/CN=keeper');

const tls: TlsConfig = {
  prefix: 'ssl',
  keyStorePath: server.store,
  keyStorePassword: null,
  trustStorePath: ours.trustStore,
  trustStorePassword: null,
  clientAuth: 'need',
  minVersion: 'TLSv1.2',
  maxVersion: 'TLSv1.3',
  ciphers: null,
  handshakeTimeoutMs: 5000,
  reload: false,
  checksAddresses: false,
  maxHandshakes: 250,
};

const open: PortFixture[] = [];
const sockets: TLSSocket[] = [];

async function fixture(changes: Partial<TlsConfig> = {}): Promise<PortFixture> {
  const opened = await openFixture({ tls: { ...tls, ...changes } });
  open.push(opened);
  return opened;
}

afterEach(async () => {
  for (const socket of sockets.splice(0)) socket.destroy();
  for (const opened of open.splice(0)) await opened.stop();
});

function dialTls(port: number, options: ConnectionOptions = {}): TLSSocket {
  const socket = connect({ host: '127.0.0.1', port, ca: ours.pem, ...options });
  socket.on('error', () => {});
  sockets.push(socket);
  return socket;
}

const withCertificate = { key: client.pem, cert: client.pem };

/** Returns the name in the certificate of the server. */
async function subjectSeenAt(port: number): Promise<string | string[] | undefined> {
  const socket = dialTls(port, withCertificate);
  await once(socket, 'secureConnect');
  return socket.getPeerCertificate().subject.CN;
}

describe('the TLS client port', () => {
  it('transmits data and reports the subject of the client certificate in RFC 2253 format', async () => {
    const { member, port } = await fixture();
    const socket = dialTls(port, withCertificate);
    socket.write('hello');
    expect(await readSome(socket)).toBe('hello');
    const { origin } = await member.next('clientConnected');
    expect(origin).toMatchObject({
      address: '127.0.0.1',
      secure: true,
      certificateSubject: 'CN=keeper,OU=Cages,O=Zoo\\, Inc.,C=CH',
    });
  });

  it('with clientAuth=need refuses clients without a certificate or with one of another authority', async () => {
    const { member, port, counters, log } = await fixture();
    await readToEnd(dialTls(port));
    await readToEnd(dialTls(port, { key: stranger.pem, cert: stranger.pem }));
    const good = dialTls(port, withCertificate);
    good.write('x');
    await readSome(good);
    expect(member.inputs.filter(({ type }) => type === 'clientConnected')).toHaveLength(1);
    expect(counters.unsuccessfulHandshakes).toBe(2);
    expect(log.join('')).toMatch(/TLS handshake with 127\.0\.0\.1 failed/);
  });

  it('with clientAuth=want accepts clients without a certificate, but none of another authority', async () => {
    const { member, port } = await fixture({ clientAuth: 'want' });
    await readToEnd(dialTls(port, { key: stranger.pem, cert: stranger.pem }));
    const anonymous = dialTls(port);
    anonymous.write('x');
    await readSome(anonymous);
    const { origin } = await member.next('clientConnected');
    expect(origin.certificateSubject).toBeUndefined();
  });

  it('with clientHostnameVerification refuses a certificate for another address', async () => {
    const { member, port, log } = await fixture({ checksAddresses: true });
    const { pem } = ours.issue('elsewhere', '/CN=elsewhere', 'IP:192.0.2.7');
    await readToEnd(dialTls(port, { key: pem, cert: pem }));
    expect(log.join('')).toContain('ssl.clientHostnameVerification=false would accept it');
    const good = dialTls(port, withCertificate);
    good.write('x');
    await readSome(good);
    expect(member.inputs.filter(({ type }) => type === 'clientConnected')).toHaveLength(1);
  });

  it('with clientAuth=none asks for no certificate', async () => {
    const { member, port } = await fixture({ clientAuth: 'none', trustStorePath: null });
    const socket = dialTls(port);
    socket.write('x');
    await readSome(socket);
    expect((await member.next('clientConnected')).origin.certificateSubject).toBeUndefined();
  });

  it('closes a connection that does not use TLS, without affecting others', async () => {
    const { member, port } = await fixture();
    const good = dialTls(port, withCertificate);
    good.write('before');
    expect(await readSome(good)).toBe('before');
    const plain = await dial(port);
    plain.write('ruok\n\n\n\n\n\n\n\n');
    await readToEnd(plain);
    good.write('after');
    expect(await readSome(good)).toBe('after');
    expect(member.inputs.filter(({ type }) => type === 'clientConnected')).toHaveLength(1);
  });

  it('disconnects a client that does not finish the handshake in time', async () => {
    const { port, counters } = await fixture({ handshakeTimeoutMs: 50 });
    await readToEnd(await dial(port));
    expect(counters.unsuccessfulHandshakes).toBe(1);
  });

  it('limits the number of handshakes in progress', async () => {
    const { port, counters } = await fixture({ maxHandshakes: 2 });
    const idle = [await dial(port), await dial(port)];
    await readToEnd(await dial(port));
    expect(counters.handshakesExceeded).toBe(1);
    for (const socket of idle) socket.destroy();
    await Promise.all(idle.map((socket) => socket.destroyed || once(socket, 'close')));
  });

  it('ends handshakes in progress when it closes', async () => {
    const opened = await openFixture({ tls });
    const idle = await dial(opened.port);
    const good = dialTls(opened.port, withCertificate);
    good.write('x');
    // `idle` connected before `good`. So once `good` gets a reply, the server has begun the handshake with `idle` too.
    await readSome(good);
    const cut = readToEnd(idle);
    await opened.stop();
    expect(await cut).toBe('');
  });

  it('uses renewed certificates for new connections, and keeps the earlier ones if the file is broken', async () => {
    const store = join(folder, 'renewed.pem');
    copyFileSync(server.store, store);
    const { port, log } = await fixture({ keyStorePath: store, reload: true });
    const subjectSeen = () => subjectSeenAt(port);
    expect(await subjectSeen()).toBe('localhost');
    const { pem } = ours.issue('renewed', '/CN=renewed');
    writeFileSync(store, pem.subarray(0, pem.length - 100));
    expect(await subjectSeen()).toBe('localhost');
    expect(await subjectSeen()).toBe('localhost');
    expect(log.filter((line) => line.includes('the previous certificates'))).toHaveLength(1);
    writeFileSync(store, pem);
    expect(await subjectSeen()).toBe('renewed');
  });

  it('reads the password file again with renewed certificates', async () => {
    const [store, passwordPath] = [join(folder, 'locked.pem'), join(folder, 'password')];
    const lock = (pem: Buffer, passphrase: string) => {
      const key = createPrivateKey(pem).export({
        type: 'pkcs8',
        format: 'pem',
        cipher: 'aes-256-cbc',
        passphrase,
      });
      writeFileSync(store, key + new X509Certificate(pem).toString());
      writeFileSync(passwordPath, `${passphrase}\n`);
    };
    lock(server.pem, 'first');
    const files = { keyStorePath: store, keyStorePassword: 'first', keyStorePasswordPath: passwordPath };
    const { port } = await fixture({ ...files, reload: true });
    expect(await subjectSeenAt(port)).toBe('localhost');
    lock(ours.issue('relocked', '/CN=relocked').pem, 'second');
    expect(await subjectSeenAt(port)).toBe('relocked');
  });

  it('with client.portUnification accepts clients with and without TLS', async () => {
    const opened = await openFixture({ tls, isUnified: true });
    open.push(opened);
    const plain = await dial(opened.port);
    plain.write('plain');
    expect(await readSome(plain)).toBe('plain');
    const secure = dialTls(opened.port, withCertificate);
    secure.write('secure');
    expect(await readSome(secure)).toBe('secure');
    const origins = opened.member.inputs.flatMap((input) =>
      input.type === 'clientConnected' ? [[input.origin.secure, input.origin.certificateSubject]] : [],
    );
    expect(origins).toEqual([
      [false, undefined],
      [true, 'CN=keeper,OU=Cages,O=Zoo\\, Inc.,C=CH'],
    ]);
    await readToEnd(dialTls(opened.port, { key: stranger.pem, cert: stranger.pem }));
    expect(opened.counters).toMatchObject({ unsuccessfulHandshakes: 1, plainLocal: 1, plainRemote: 0 });
  });

  it('explains what is wrong with a key store', async () => {
    const empty = join(folder, 'empty.pem');
    writeFileSync(empty, '');
    await expect(fixture({ keyStorePath: empty })).rejects.toThrow(
      `ssl.keyStore.location: ${empty} is empty`,
    );
    await expect(fixture({ keyStorePath: ours.trustStore })).rejects.toThrow(
      /contains no private key; it must have both/,
    );
    await expect(fixture({ trustStorePath: '/nowhere.pem' })).rejects.toThrow(
      'ssl.trustStore.location: /nowhere.pem cannot be read: ENOENT',
    );
  });
});
