// @module-tag ci
import { ByteWriter, QUORUM_AUTH_MAGIC, quorumAuthPacket } from '@vivarium/jute';
import { afterEach, describe, expect, it, vi } from 'vitest';
import type { QuorumSaslConfig } from '../../src/config/zoo-config.ts';
import { memberLogin } from '../../src/quorum/member-login.ts';
import { socketSteps } from '../../src/quorum/member-socket.ts';
import { LinksFixture } from './links-fixture.ts';

const UNTIL = { timeout: 30_000, interval: 10 };
const passwords = new Map([['zk', 'secret']]);
const required: QuorumSaslConfig = {
  passwords,
  isRequired: true,
  user: { name: 'zk', password: 'secret' },
};
const optional: QuorumSaslConfig = { ...required, isRequired: false };
const silent: QuorumSaslConfig = { passwords, isRequired: false, user: null };
const wrong: QuorumSaslConfig = { ...required, user: { name: 'zk', password: 'guess' } };

/** The handshake that the member with sid 2 sends first on the election port. */
const greeting = ((writer: ByteWriter) => {
  writer.i64(-65536);
  writer.i64(2);
  writer.string('127.0.0.1:3888');
  return writer.copy();
})(new ByteWriter(64));
const greetingText = Buffer.from(greeting).toString();

const opened: LinksFixture[] = [];

async function open(config: QuorumSaslConfig | null): Promise<LinksFixture> {
  const fixture = await LinksFixture.open(socketSteps(memberLogin(config)));
  opened.push(fixture);
  return fixture;
}

afterEach(() => {
  for (const { links } of opened.splice(0)) links.close();
});

/** Connects and sends the handshake, then sends a message at once, as a member does during an election. */
async function meet(
  dialler: QuorumSaslConfig | null,
  acceptor: QuorumSaslConfig | null,
): Promise<readonly [LinksFixture, LinksFixture]> {
  const [one, two] = [await open(dialler), await open(acceptor)];
  one.dial(-1, two);
  await vi.waitFor(() => expect(one.types()).toEqual(['linkOpened']), UNTIL);
  one.sendBytes(-1, Buffer.concat([greeting, Buffer.from('vo')]));
  one.send(-1, 'te');
  return [one, two];
}

describe('members that authenticate with each other', () => {
  it.each([
    ['both require it', required, required],
    ['only the one that dials logs in', optional, silent],
    ['nobody logs in yet', silent, silent],
    ['the one that dials knows no logins', null, optional],
  ])('exchange messages if %s', async (_, dialler, acceptor) => {
    const [one, two] = await meet(dialler, acceptor);
    await vi.waitFor(() => expect(two.received(1)).toBe(`${greetingText}vote`), UNTIL);
    two.send(1, 'answer');
    await vi.waitFor(() => expect(one.received(-1)).toBe('answer'), UNTIL);
  });

  it.each([
    ['with a wrong password', wrong, 'wrong password of user "zk"'],
    ['without a login', silent, 'it did not authenticate'],
    ['that knows no logins', null, 'it did not authenticate'],
  ])('refuse one %s, and log why', async (_, dialler, cause) => {
    const [one, two] = await meet(dialler, required);
    await vi.waitFor(() => expect(one.types().at(-1)).toBe('linkClosed'), UNTIL);
    await vi.waitFor(() => expect(two.log.join()).toContain(cause), UNTIL);
    expect(two.inputs).toEqual([]);
  });

  it.each([
    ['with a login', required, required],
    ['without one', silent, silent],
  ])(
    'accept the message of one that sends its handshake and disconnects at once, %s',
    async (_, dialler, acceptor) => {
      const [one, two] = [await open(dialler), await open(acceptor)];
      one.dial(-1, two);
      await vi.waitFor(() => expect(one.types()).toEqual(['linkOpened']), UNTIL);
      one.sendBytes(-1, greeting);
      one.hangUp(-1);
      await vi.waitFor(() => expect(two.types()).toEqual(['linkAccepted', 'linkBytes', 'linkClosed']), UNTIL);
      expect(two.received(1)).toBe(greetingText);
    },
  );

  it('report a failed login to the other member, even if a login is optional', async () => {
    const [one] = await meet(wrong, silent);
    await vi.waitFor(() => expect(one.types().at(-1)).toBe('linkClosed'), UNTIL);
    expect(one.inputs.at(-1)).toMatchObject({ reason: { code: 'loginRefused', user: 'zk' } });
  });

  it('refuse a login with a token that is too long', async () => {
    const writer = new ByteWriter(64);
    quorumAuthPacket.write(writer, { magic: QUORUM_AUTH_MAGIC, status: 0, token: new Uint8Array(5000) });
    const [one, two] = [await open(null), await open(required)];
    one.dial(-1, two);
    await vi.waitFor(() => expect(one.types()).toEqual(['linkOpened']), UNTIL);
    one.sendBytes(-1, greeting);
    one.sendBytes(-1, writer.copy());
    await vi.waitFor(() => expect(two.log.join()).toContain('does not take part in the login'), UNTIL);
  });
});
