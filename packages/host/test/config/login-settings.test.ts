import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { readJaasFile } from '@vivarium/config';
import { afterAll, describe, expect, it } from 'vitest';
import { zooConfigFrom } from '../../src/config/read-zoo-config.ts';

const folder = mkdtempSync(join(tmpdir(), 'jaas-'));
afterAll(() => rmSync(folder, { recursive: true }));

let count = 0;

function write(text: string): string {
  const file = join(folder, `jaas${count++}.conf`);
  writeFileSync(file, text);
  return file;
}

const DIGEST = 'org.apache.zookeeper.server.auth.DigestLoginModule';
const SASL = 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider';
const usual = `Server {
    ${DIGEST} required
    user_super="adminsecret"
    user_bob="bobsecret";
};
Client { ${DIGEST} required username="bob" password="bobsecret"; };
`;

const read = (keys: Record<string, string>) =>
  zooConfigFrom({ dataDir: folder, clientPort: '2181', ...keys });

const usersIn = (text: string) =>
  Object.fromEntries(
    read({ 'java.security.auth.login.config': write(text) }).sasl?.passwords ?? [['none', '']],
  );

describe('a JAAS file', () => {
  const users = { super: 'adminsecret', bob: 'bobsecret' };

  it.each([
    ['as in the manual of ZooKeeper', usual],
    ['with line ends of Windows and a byte-order mark', `\ufeff${usual.replaceAll('\n', '\r\n')}`],
    ['with comments and blank lines', `// logins\n\n/* of\n the server */\n${usual}`],
    ['on one line', usual.replaceAll('\n', ' ')],
    ['with quoted names', usual.replace(DIGEST, `"${DIGEST}"`)],
  ])('names the users %s', (_, text) => {
    expect(usersIn(text)).toEqual(users);
  });

  it('reads passwords with any character', () => {
    expect(usersIn(`Server { ${DIGEST} required user_b="a\\"b\\\\c;{}=//é 密"; };`)).toEqual({
      b: 'a"b\\c;{}=//é 密',
    });
  });

  it('can be named as Java allows', () => {
    const file = write(usual);
    for (const name of [`=${file}`, pathToFileURL(file).href, `file:${file}`])
      expect([...readJaasFile(name).keys()]).toEqual(['Server', 'Client']);
  });

  it.each([
    [`Server { ${DIGEST} required user_bob="x" };`, 'line 1: an option or ; is missing'],
    [`Server { ${DIGEST} user_bob="secret"; };`, 'line 1: required is missing'],
    [`Server {\n ${DIGEST} required\n user_bob="x";\n}\n`, 'line 4: ; is missing'],
    [`Server { ${DIGEST} required user_bob="secret; };`, 'line 1: " is not allowed here'],
  ])('with a mistake is refused with its line, but without its passwords: %s', (text, message) => {
    expect(() => usersIn(text)).toThrow(message);
    expect(() => usersIn(text)).not.toThrow('secret');
  });

  it('that is missing is refused', () => {
    expect(() => read({ 'java.security.auth.login.config': '/none/jaas.conf' })).toThrow(
      'the credentials in /none/jaas.conf cannot be read: ENOENT',
    );
  });

  it('for Kerberos causes a warning', () => {
    const file = write('Server { com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true; };');
    const { sasl, warnings } = read({ 'java.security.auth.login.config': file });
    expect(sasl).toBeNull();
    expect(warnings).toEqual([`${file}: Kerberos is not supported; clients that use it will be rejected`]);
  });
});

describe('logins between members', () => {
  const own = `QuorumLearner { ${DIGEST} required username="zk" password="secret"; };`;
  const members = `QuorumServer { ${DIGEST} required user_zk="secret"; };\n${own}`;
  const ensemble = {
    initLimit: '5',
    syncLimit: '5',
    'server.1': 'zk1:2888:3888',
    'server.2': 'zk2:2888:3888',
    'server.3': 'zk3:2888:3888',
    'quorum.auth.enableSasl': 'true',
  };
  const saslOf = (text: string, keys: Record<string, string> = {}) => {
    writeFileSync(join(folder, 'myid'), '1');
    return read({ ...ensemble, 'java.security.auth.login.config': write(text), ...keys }).ensemble?.sasl;
  };

  it('are switched on in three steps', () => {
    const logsIn = { 'quorum.auth.learnerRequireSasl': 'true' };
    const requires = { ...logsIn, 'quorum.auth.serverRequireSasl': 'true' };
    expect(saslOf(members)).toMatchObject({ isRequired: false, user: null });
    expect(saslOf(members, logsIn)).toMatchObject({ isRequired: false, user: { name: 'zk' } });
    expect(saslOf(members, requires)).toMatchObject({ isRequired: true, user: { name: 'zk' } });
  });

  it.each([
    ['no user', own, {}, 'the QuorumServer section lists no users'],
    ['no login', members.replace(own, ''), {}, 'the QuorumLearner section requires a username'],
    ['Kerberos', members.replaceAll(DIGEST, 'Krb5LoginModule'), {}, 'Kerberos is not supported'],
    ['a step too far', members, { 'quorum.auth.serverRequireSasl': 'true' }, 'learnerRequireSasl=true'],
    [
      'nothing enabled',
      members,
      { 'quorum.auth.enableSasl': 'false', 'quorum.auth.learnerRequireSasl': 'true' },
      'enableSasl=true',
    ],
  ])('are refused with %s', (_, text, keys, message) => {
    expect(() => saslOf(text, keys as Record<string, string>)).toThrow(message);
  });
});

describe('SASL keys', () => {
  const file = write(usual.replace('Server', 'Ours'));
  const keys = { 'java.security.auth.login.config': file, 'sasl.serverconfig': 'Ours' };

  it('choose the section, the super users and their password', () => {
    const { sasl } = read({
      ...keys,
      superUser: 'bob',
      'superUser.2': 'amy',
      'SASLAuthenticationProvider.superPassword': 'other',
      allowSaslFailedClients: 'true',
    });
    expect(sasl?.passwords.get('super')).toBe('other');
    expect([...(sasl?.superUsers ?? [])].sort()).toEqual(['amy', 'bob']);
    expect(sasl?.keepsFailed).toBe(true);
  });

  it('are refused if they cannot take effect', () => {
    expect(() => read({ ...keys, 'sasl.serverconfig': 'Mine' })).toThrow('has no such section');
    expect(() => read({ 'sasl.serverconfig': 'Mine' })).toThrow(
      'it requires -Djava.security.auth.login.config',
    );
    expect(() => read({ sessionRequireClientSASLAuth: 'true' })).toThrow('it requires authProvider.sasl=');
  });

  it('can require a login', () => {
    const { member } = read({ ...keys, 'authProvider.1': SASL, sessionRequireClientSASLAuth: 'true' });
    expect(member).toMatchObject({
      enforceAuthEnabled: true,
      enforceAuthSchemes: ['sasl'],
      saslAclsEnabled: true,
    });
  });

  it('have no effect in FIPS mode, which excludes MD5', () => {
    const { sasl, warnings } = read({ ...keys, 'fips-mode': 'true' });
    expect([sasl, warnings.join()]).toEqual([null, expect.stringContaining('disables DIGEST-MD5')]);
  });
});
