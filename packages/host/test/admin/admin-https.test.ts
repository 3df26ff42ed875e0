// @module-tag needs-linux
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { request } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { afterAll, afterEach, describe, expect, it } from 'vitest';
import { makeAuthority } from '../net/certificates.ts';
import { RawClient } from '../server/raw-client.ts';
import { type AdminFixture, startWithAdmin } from './admin-fixture.ts';

const folder = mkdtempSync(join(tmpdir(), 'admin-https-'));
afterAll(() => rmSync(folder, { recursive: true }));
const authority = makeAuthority(folder, 'ca');
const member = authority.issue('member', '/CN=member');
const stores = {
  'ssl.quorum.keyStore.location': member.store,
  'ssl.quorum.trustStore.location': authority.trustStore,
};

let fixture: AdminFixture | null = null;
afterEach(async () => {
  await fixture?.end();
  fixture = null;
});

/** Returns the status of `ruok` over HTTPS; rejects if the handshake fails. */
function ask({ url }: AdminFixture, certificate?: Buffer): Promise<number | undefined> {
  const own = certificate === undefined ? {} : { key: certificate, cert: certificate };
  return new Promise((resolve, reject) => {
    const options = { ca: authority.pem, agent: false as const, ...own };
    const asked = request(`${url.replace('http:', 'https:')}/ruok`, options, (answer) => {
      answer.resume();
      resolve(answer.statusCode);
    });
    asked.on('error', reject).end();
  });
}

describe('the AdminServer with HTTPS', () => {
  it('refuses HTTP with admin.forceHttps', async () => {
    fixture = await startWithAdmin({ ...stores, 'admin.forceHttps': 'true' });
    expect(await ask(fixture)).toBe(200);
    await expect(fetch(`${fixture.url}/ruok`)).rejects.toThrow();
  });

  it('answers HTTP on the same port with admin.portUnification', async () => {
    fixture = await startWithAdmin({ ...stores, 'admin.portUnification': 'true' });
    expect(await ask(fixture)).toBe(200);
    expect((await fetch(`${fixture.url}/ruok`)).status).toBe(200);
  });

  it('refuses clients without a certificate with admin.needClientAuth', async () => {
    fixture = await startWithAdmin({ ...stores, 'admin.forceHttps': 'true', 'admin.needClientAuth': 'true' });
    await expect(ask(fixture)).rejects.toThrow();
    expect(await ask(fixture, authority.issue('monitor', '/CN=monitor').pem)).toBe(200);
  });

  it('counts the clients without TLS on a port that accepts both', async () => {
    const keys = Object.entries(stores).map(([key, path]) => [key.replace('.quorum', ''), path]);
    fixture = await startWithAdmin({ ...Object.fromEntries(keys), 'client.portUnification': 'true' });
    const port = fixture.server.clientPort!;
    const plain = await RawClient.dial(port);
    await plain.open();
    const own = { key: member.pem, cert: member.pem, ca: authority.pem };
    const secure = connect({ host: '127.0.0.1', port, ...own, checkServerIdentity: () => undefined });
    await once(secure, 'secureConnect');
    const counts = { non_mtlslocal_conn_count: 1, non_mtlsremote_conn_count: 0 };
    expect(await fixture.ask('server_stats')).toMatchObject({ server_stats: counts });
    expect(await fixture.ask('monitor')).toMatchObject({ non_mtls_local_conn_count: 1 });
    secure.destroy();
  });

  it('is missing without certificates', async () => {
    fixture = await startWithAdmin({ 'admin.forceHttps': 'true' });
    expect(fixture.server.adminPort).toBeNull();
    expect(fixture.server.view().serving).toBe(true);
  });
});
