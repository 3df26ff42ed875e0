import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import {
  CLIENT_LOGIN,
  DigestMd5Client,
  DigestMd5Server,
  QUORUM_LOGIN,
  SaslError,
} from '../src/digest-md5.ts';

const md5 = (data: Uint8Array) => createHash('md5').update(data).digest();
const bytes = (text: string) => new TextEncoder().encode(text);
const text = (data: Uint8Array | null) => new TextDecoder().decode(data ?? new Uint8Array());
const PASSWORDS = new Map([
  ['bob', 'bobsecret'],
  ['jürgen', 'müller'],
  ['王芳', '密码'],
  ['a"b\\c', 'x,y="z"'],
]);

const server = (service = CLIENT_LOGIN) =>
  new DigestMd5Server(PASSWORDS, { md5, nonce: 'server-nonce' }, service);
const client = (name: string, password: string, service = CLIENT_LOGIN) =>
  new DigestMd5Client(name, password, { md5, nonce: 'client-nonce' }, service);

/** Starts a login. Returns the client's response to the challenge, after `edit`, and the server that must verify it. */
function responseOf(name: string, password: string, edit = (response: string) => response) {
  const checked = server();
  const response = text(client(name, password).respond(checked.answer(new Uint8Array())));
  return { checked, response: bytes(edit(response)) };
}

describe('DIGEST-MD5', () => {
  it('answers the example challenge of RFC 2831 as the RFC does', () => {
    const service = { protocol: 'imap', host: 'elwood.innosoft.com' };
    const login = new DigestMd5Client('chris', 'secret', { md5, nonce: 'OA6MHXh6VqTrRk' }, service);
    const challenge =
      'realm="elwood.innosoft.com",nonce="OA6MG9tEQGm2hh",qop="auth",algorithm=md5-sess,charset=utf-8';
    const response = text(login.respond(bytes(challenge)));
    expect(response).toContain('response=d388dad90d4bbd760a152321f2143af7');
    expect(response).toContain(
      'username="chris",realm="elwood.innosoft.com",nonce="OA6MG9tEQGm2hh",nc=00000001',
    );
    expect(login.respond(bytes('rspauth=ea40f60335c427b5527b84dbabcdfffd'))).toBeNull();
  });

  it('sends the challenge that Java sends', () => {
    expect(text(server().answer(bytes('anything')))).toBe(
      'realm="zk-sasl-md5",nonce="server-nonce",charset=utf-8,algorithm=md5-sess',
    );
  });

  it.each([...PASSWORDS])('logs %s in, and proves that it knows the password', (name, password) => {
    for (const service of [CLIENT_LOGIN, QUORUM_LOGIN]) {
      const [here, there] = [client(name, password, service), server(service)];
      const response = here.respond(there.answer(new Uint8Array()))!;
      expect(there.user).toBeNull();
      expect(here.respond(there.answer(response))).toBeNull();
      expect(there.user).toBe(name);
    }
  });

  it.each([
    ['a wrong password', responseOf('bob', 'x')],
    ['an unknown user', responseOf('eve', 'bobsecret')],
    ['a response to another nonce', responseOf('bob', 'bobsecret', (r) => r.replace('server-', 'old-'))],
    ['another realm', responseOf('bob', 'bobsecret', (r) => r.replace('realm="zk', 'realm="kz'))],
    ['another identity to act as', responseOf('bob', 'bobsecret', (r) => `${r},authzid="amy"`)],
    ['no response', responseOf('bob', 'bobsecret', () => '')],
    ['a response that is too long', responseOf('bob', 'bobsecret', (r) => `${r},x="${'y'.repeat(4096)}"`)],
  ])('refuses %s', (_, { checked, response }) => {
    expect(() => checked.answer(response)).toThrow(SaslError);
    expect(checked.user).toBeNull();
    expect(() => checked.answer(response)).toThrow('the login is over');
  });

  it('accepts a response without qop and without charset, as Java does', () => {
    const { checked, response } = responseOf('bob', 'bobsecret', (r) =>
      r.replace(',qop=auth', '').replace('charset=utf-8,', ''),
    );
    expect(text(checked.answer(response))).toMatch(/^rspauth=[0-9a-f]{32}$/);
    expect(checked.user).toBe('bob');
  });
});
