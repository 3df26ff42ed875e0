// @module-tag needs-linux
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, describe, expect, it, vi } from 'vitest';
import type { MemberTls } from '../../src/config/member-tls-settings.ts';
import { memberLogin } from '../../src/quorum/member-login.ts';
import { socketSteps } from '../../src/quorum/member-socket.ts';
import { memberTls } from '../../src/quorum/member-tls.ts';
import { lineLogger } from '../../src/server/logger.ts';
import { makeAuthority } from '../net/certificates.ts';
import { LinksFixture } from './links-fixture.ts';

const UNTIL = { timeout: 30_000, interval: 10 };
const folder = mkdtempSync(join(tmpdir(), 'member-tls-'));
const ours = makeAuthority(folder, 'ours');
const foreign = makeAuthority(folder, 'foreign');
const member = ours.issue('member', '/CN=member');
const stranger = foreign.issue('member', '/CN=member');
const elsewhere = ours.issue('elsewhere', '/CN=elsewhere', 'DNS:zk9.example');
const opened: LinksFixture[] = [];

afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => {
  for (const { links } of opened.splice(0)) links.close();
});

const settings: MemberTls = {
  keys: {
    prefix: 'ssl.quorum',
    keyStorePath: member.store,
    keyStorePassword: null,
    trustStorePath: ours.trustStore,
    trustStorePassword: null,
    clientAuth: 'need',
    minVersion: 'TLSv1.2',
    maxVersion: 'TLSv1.3',
    ciphers: null,
    handshakeTimeoutMs: 30_000,
    reload: false,
  },
  dials: true,
  acceptsPlain: false,
  checksDialled: true,
  checksAccepted: true,
};

async function openLinks(
  changes: Partial<MemberTls> = {},
  keys: Partial<MemberTls['keys']> = {},
  hosts: readonly string[] = [],
): Promise<LinksFixture> {
  const tls = { ...settings, ...changes, keys: { ...settings.keys, ...keys } };
  const log: string[] = [];
  const step = await memberTls(
    tls,
    () => hosts,
    lineLogger((line) => log.push(line)),
  );
  const fixture = await LinksFixture.open(socketSteps(step));
  opened.push(fixture);
  return fixture;
}

async function expectExchange(one: LinksFixture, two: LinksFixture): Promise<void> {
  one.dial(-1, two);
  await vi.waitFor(() => expect(one.types()).toContain('linkOpened'), UNTIL);
  // The message is longer than one TLS record, and the link is closed right after it is sent.
  const text = 'vote'.repeat(50_000);
  one.send(-1, text);
  one.hangUp(-1);
  await vi.waitFor(() => expect(two.types().at(-1)).toBe('linkClosed'), UNTIL);
  expect(two.received(1)).toBe(text);
}

describe('TLS between members', () => {
  it('dials with the key store for clients, and accepts with the other one', async () => {
    const dialKeys = { ...settings.keys, keyStorePath: stranger.store };
    await expectExchange(
      await openLinks({ dialKeys }),
      await openLinks({}, { trustStorePath: foreign.trustStore }),
    );
    await expectExchange(await openLinks(), await openLinks({ dialKeys }));
  });

  it('carries messages, the last one before a link closes included', async () => {
    await expectExchange(await openLinks(), await openLinks());
  });

  it('with portUnification carries messages between members with and without TLS', async () => {
    const changing = { acceptsPlain: true };
    const plain = { acceptsPlain: true, dials: false };
    await expectExchange(await openLinks(plain), await openLinks(changing));
    await expectExchange(await openLinks(changing), await openLinks(plain));
    const without = await LinksFixture.open(null);
    opened.push(without);
    await expectExchange(without, await openLinks(changing));
  });

  it('refuses a connection without TLS', async () => {
    const [without, two] = [await LinksFixture.open(null), await openLinks()];
    opened.push(without);
    without.dial(-1, two);
    await vi.waitFor(() => expect(without.types()).toContain('linkOpened'), UNTIL);
    without.send(-1, 'vote');
    await vi.waitFor(() => expect(two.log.join()).toContain('it does not use TLS'), UNTIL);
    expect(two.inputs).toEqual([]);
  });

  it('names in one line each why a certificate of another authority is refused, on both sides', async () => {
    const strange = { keyStorePath: stranger.store, trustStorePath: foreign.trustStore };
    const [one, two] = [await openLinks(), await openLinks({}, strange)];
    for (const link of [-1, -2]) {
      one.dial(link, two);
      await vi.waitFor(() => expect(one.types()).toHaveLength(-link), UNTIL);
    }
    expect(one.types()).toEqual(['linkClosed', 'linkClosed']);
    expect(one.log).toEqual([
      expect.stringContaining(
        `cannot connect to 127.0.0.1:${two.port} (election port of a member): its certificate is not signed by a CA in ${ours.trustStore}`,
      ),
    ]);
    // Member `three` trusts the CA of member `one`, but `one` does not trust the CA of `three`. So only `one` refuses.
    const three = await openLinks({}, { keyStorePath: stranger.store });
    three.dial(-1, one);
    const refusal =
      'refusing a connection from 127.0.0.1 (election port of a member): its certificate is not signed by a CA in';
    await vi.waitFor(() => expect(one.log.join()).toContain(refusal), UNTIL);
    expect(one.types()).not.toContain('linkAccepted');
  });

  it('checks that a certificate names the member, unless that is switched off', async () => {
    const wrong = { keyStorePath: elsewhere.store };
    const [one, two] = [await openLinks({ checksAccepted: false }), await openLinks({}, wrong)];
    one.dial(-1, two);
    const fault =
      'its certificate is for DNS:zk9.example, not for 127.0.0.1; ssl.quorum.hostnameVerification=false';
    await vi.waitFor(() => expect(one.log.join()).toContain(fault), UNTIL);
    two.dial(-1, await openLinks());
    const last = opened.at(-1) as LinksFixture;
    await vi.waitFor(() => expect(last.log.join()).toContain('clientHostnameVerification=false'), UNTIL);
    await expectExchange(await openLinks({}, wrong), await openLinks({}, {}, ['zk9.example']));
    const unchecked = { checksDialled: false, checksAccepted: false };
    await expectExchange(await openLinks(unchecked), await openLinks({}, wrong));
  });

  it('comes before a SASL login', async () => {
    const user = { name: 'zk', password: 'secret' };
    const login = memberLogin({ passwords: new Map([['zk', 'secret']]), isRequired: true, user });
    const step = await memberTls(
      settings,
      () => [],
      lineLogger(() => {}),
    );
    const pair = [await LinksFixture.open(socketSteps(step, login))];
    pair.push(await LinksFixture.open(socketSteps(step, login)));
    opened.push(...pair);
    const [one, two] = pair as [LinksFixture, LinksFixture];
    one.dial(-1, two);
    await vi.waitFor(() => expect(one.types()).toEqual(['linkOpened']), UNTIL);
    // The greeting of a very old member: only its sid.
    one.sendBytes(-1, Buffer.from('0000000000000002', 'hex'));
    one.send(-1, 'vote');
    await vi.waitFor(() => expect(two.received(1)).toMatch(/vote$/), UNTIL);
  });

  it('uses renewed certificates for new connections', async () => {
    const store = join(folder, 'renewed.pem');
    writeFileSync(store, stranger.pem);
    const [one, two] = [await openLinks(), await openLinks({}, { keyStorePath: store, reload: true })];
    one.dial(-1, two);
    await vi.waitFor(() => expect(one.types()).toEqual(['linkClosed']), UNTIL);
    writeFileSync(store, member.pem);
    one.dial(-2, two);
    await vi.waitFor(() => expect(one.types()).toEqual(['linkClosed', 'linkOpened']), UNTIL);
  });
});
