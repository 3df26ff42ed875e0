import { describe, expect, it } from 'vitest';
import { DigestMd5 } from '../src/login/digest-md5.ts';
import { servicePrincipalOf } from '../src/login/service-principal.ts';
import { LoginRefused } from '../src/machine/login.ts';

const bytes = (text: string) => new TextEncoder().encode(text);
const text = (data: Uint8Array | null) => new TextDecoder().decode(data ?? new Uint8Array());

describe('DIGEST-MD5', () => {
  it('refuses a server that does not know the password', () => {
    const login = new DigestMd5('bob', 'secret');
    login.respond(bytes('realm="zk-sasl-md5",nonce="n"'));
    expect(() => login.respond(bytes('rspauth=00000000000000000000000000000000'))).toThrow(LoginRefused);
  });

  it('escapes quotes in names and refuses other mechanisms', () => {
    const login = new DigestMd5('a"b\\c', 'x');
    expect(text(login.respond(bytes('nonce="n"')))).toContain('username="a\\"b\\\\c",realm=""');
    expect(() => new DigestMd5('a', 'b').respond(bytes('NTLM'))).toThrow('another SASL mechanism');
  });
});

it.each([
  [{}, '10.0.0.1', 'zookeeper/zk1.example.com'],
  [{}, '10.0.0.2', 'zookeeper/alias'],
  [{}, null, 'zookeeper/alias'],
  [{ canonicalizeHostname: false }, '10.0.0.1', 'zookeeper/alias'],
  [{ serviceName: 'zk', serverRealm: 'B' }, '10.0.0.1', 'zk/zk1.example.com@B'],
  [{ servicePrincipal: 'zk/_HOST@A', serverRealm: 'B' }, '10.0.0.1', 'zk/zk1.example.com@A'],
  [{ servicePrincipal: 'zookeeper/hadoop', serviceName: 'zk' }, '10.0.0.1', 'zookeeper/hadoop'],
])('with the Kerberos settings %j, the server at %s is %s', async (settings, address, principal) => {
  const nameOf = async (asked: string) => (asked === '10.0.0.1' ? 'ZK1.example.com.' : null);
  expect(await servicePrincipalOf(settings, 'Alias', address, nameOf)).toBe(principal);
});
