import {
  authPacket,
  OpCode,
  Perms,
  SaslError,
  saslToken,
  setDataRequest,
  watchedRequest,
  whoAmIResponse,
} from '@vivarium/jute';
import { describe, expect, test } from 'vitest';
import type { SaslLogins } from '../../src/index.ts';
import { digestIdOf } from '../../src/tree/acl.ts';
import { type Client, Dialogue, type Reply } from './dialogue.ts';
import { create, exists, getData, remove, setAcl, setData, utf8 } from './requests.ts';

function auth(client: Client, scheme: string, data: string): Reply {
  return client.call(OpCode.auth, authPacket, { type: 0, scheme, auth: utf8(data) }, -4);
}

function whoAmI(client: Client): string[] {
  const { clientInfo } = whoAmIResponse.read(client.call(OpCode.whoAmI).body);
  return clientInfo.map(({ authScheme, user }) => `${authScheme}:${user}`).sort();
}

const alice = digestIdOf('alice:secret');

describe('SE9 authentication', () => {
  test('SE9 each connection is identified by its address; digest adds a user once', () => {
    const client = new Dialogue().client(1, '10.1.2.3');
    expect(whoAmI(client)).toEqual(['ip:10.1.2.3']);
    expect(auth(client, 'digest', 'alice:secret')).toMatchObject({ xid: -4, zxid: 0, err: 0 });
    expect(auth(client, 'digest', 'alice:secret').err).toBe(0);
    expect(auth(client, 'ip', '').err).toBe(0);
    expect(whoAmI(client)).toEqual(['digest:alice', 'ip:10.1.2.3']);
  });

  test.each([['world'], ['auth'], ['kerberos'], ['x509']])(
    'SE9 authentication with scheme %s fails with -115 and closes the connection',
    (scheme) => {
      const dialogue = new Dialogue();
      const client = dialogue.client(1);
      expect(auth(client, scheme, 'anyone')).toMatchObject({ xid: -4, zxid: 0, err: -115 });
      expect(dialogue.closeCause(1)).toContain(scheme);
      expect(dialogue.member.view().authFailedCount).toBe(1);
    },
  );

  test('SE9 the super user passes every check', () => {
    const dialogue = new Dialogue({ superDigest: digestIdOf('super:boss') });
    const owner = dialogue.client(1);
    auth(owner, 'digest', 'alice:secret');
    create(owner, '/a', { acl: [{ perms: Perms.all, scheme: 'auth', id: '' }] });
    const client = dialogue.client(2);
    expect(getData(client, '/a').err).toBe(-102);
    auth(client, 'digest', 'super:boss');
    expect(getData(client, '/a').err).toBe(0);
    expect(whoAmI(client)).toContain('super:');
  });

  test('SE9 the digest scheme is refused while digest authentication is disabled, also in ACLs', () => {
    const dialogue = new Dialogue({ digestAuthEnabled: false });
    const client = dialogue.client(1);
    expect(create(client, '/a', { acl: [{ perms: 31, scheme: 'digest', id: alice }] }).err).toBe(-114);
    expect(auth(client, 'digest', 'alice:secret').err).toBe(-115);
  });

  test('SE9 an authentication is answered before earlier writes that are still pending', () => {
    const dialogue = new Dialogue();
    const client = dialogue.client(1);
    dialogue.flushing = false;
    client.send(client.request(OpCode.closeSession));
    expect(auth(client, 'digest', 'alice:secret').xid).toBe(-4);
  });

  test('SE9 a malformed authentication closes the connection', () => {
    const dialogue = new Dialogue();
    const client = dialogue.client(1);
    client.send(client.request(OpCode.auth));
    expect(dialogue.closeCause(1)).toContain('malformed');
  });

  test('SE9 a waiting read keeps the identity that its client had when it was sent', () => {
    const dialogue = new Dialogue();
    const owner = dialogue.client(1);
    auth(owner, 'digest', 'alice:secret');
    create(owner, '/a', { acl: [{ perms: Perms.all, scheme: 'auth', id: '' }] });
    const client = dialogue.client(2);
    dialogue.flushing = false;
    client.send(
      client.request(OpCode.setData, setDataRequest, { path: '/none', data: null, version: -1 }, 1),
    );
    client.send(client.request(OpCode.getData, watchedRequest, { path: '/a', watch: false }, 2));
    client.send(
      client.request(OpCode.auth, authPacket, { type: 0, scheme: 'digest', auth: utf8('alice:secret') }, -4),
    );
    client.send(client.request(OpCode.getData, watchedRequest, { path: '/a', watch: false }, 3));
    dialogue.flush();
    expect(client.replies().map(({ xid, err }) => [xid, err])).toEqual([
      [-4, 0],
      [1, -101],
      [2, -102],
      [3, 0],
    ]);
  });

  test('SE9 the subject of a certificate is an x509 id', () => {
    const dialogue = new Dialogue();
    dialogue.step({
      type: 'clientConnected',
      connection: 1,
      origin: { address: '::1', port: 1, secure: true, certificateSubject: 'CN=alice' },
    });
    const client = dialogue.attach(1);
    expect(whoAmI(client)).toEqual(['ip:::1', 'x509:CN=alice']);
    expect(create(client, '/x', { acl: [{ perms: 31, scheme: 'auth', id: '' }] }).err).toBe(0);
    expect(exists(dialogue.client(2), '/x').err).toBe(-102);
    expect(setData(client, '/x').err).toBe(0);
    expect(setAcl(client, '/x', [{ perms: 1, scheme: 'x509', id: 'CN=bob' }]).err).toBe(0);
    expect(remove(dialogue.client(3), '/x').err).toBe(0);
  });

  test('SE9 the certificate that is named as super user passes every ACL', () => {
    const dialogue = new Dialogue({ superCertificate: 'CN=operator' });
    const connect = (connection: number, certificateSubject: string): Client => {
      const origin = { address: '::1', port: 1, secure: true, certificateSubject };
      dialogue.step({ type: 'clientConnected', connection, origin });
      return dialogue.attach(connection);
    };
    const [operator, other] = [connect(1, 'CN=operator'), connect(2, 'CN=operator,O=Other')];
    expect(whoAmI(operator)).toEqual(['ip:::1', 'super:', 'x509:CN=operator']);
    expect(create(operator, '/x', { acl: [{ perms: 1, scheme: 'x509', id: 'CN=bob' }] }).err).toBe(0);
    expect(setData(operator, '/x').err).toBe(0);
    expect(setData(other, '/x').err).toBe(-102);
  });
});

describe('SE10 required authentication', () => {
  test('SE10 a first request without authentication is answered with -124 and closes the connection', () => {
    const dialogue = new Dialogue({ enforceAuthEnabled: true, enforceAuthSchemes: ['digest'] });
    const client = dialogue.client(1);
    expect(exists(client, '/')).toMatchObject({ zxid: 0, err: -124 });
    expect(dialogue.closeCause(1)).toContain('required');
    const known = dialogue.client(2);
    auth(known, 'digest', 'alice:secret');
    expect(exists(known, '/').err).toBe(0);
  });
});

describe('SE11 SASL', () => {
  test('SE11 a SASL token is answered without a token while SASL is disabled', () => {
    const client = new Dialogue().client(1);
    const reply = client.call(OpCode.sasl, saslToken, { token: utf8('x') });
    expect(reply).toMatchObject({ xid: 1, zxid: 0, err: 0 });
    expect(saslToken.read(reply.body).token).toBeNull();
  });

  /** Fake SASL. An empty token gets a challenge, "nobody" is rejected, and any other token becomes the user name. */
  const logins = (keepsFailed = false): SaslLogins => ({
    superUsers: new Set(['boss']),
    keepsFailed,
    begin() {
      const login = {
        user: null as string | null,
        answer(token: Uint8Array) {
          const text = new TextDecoder().decode(token);
          if (text === 'nobody') throw new SaslError('no such user');
          if (text !== '') login.user = text;
          return utf8(text === '' ? 'who?' : `welcome ${text}`);
        },
      };
      return login;
    },
  });

  const sasl = (client: Client, token: string): Reply =>
    client.call(OpCode.sasl, saslToken, { token: utf8(token) });

  const tokenIn = ({ body }: Reply): string =>
    new TextDecoder().decode(saslToken.read(body).token ?? utf8('null'));

  test('SE11 a login continues until the server knows the user, who can then use ACLs of sasl', () => {
    const dialogue = new Dialogue({ sasl: logins(), saslAclsEnabled: true });
    const client = dialogue.client(1);
    expect(tokenIn(sasl(client, ''))).toBe('who?');
    expect(whoAmI(client)).toEqual(['ip:127.0.0.1']);
    expect(tokenIn(sasl(client, 'bob'))).toBe('welcome bob');
    expect(whoAmI(client)).toEqual(['ip:127.0.0.1', 'sasl:bob']);
    expect(create(client, '/b', { acl: [{ perms: Perms.all, scheme: 'sasl', id: 'bob' }] }).err).toBe(0);
    const other = dialogue.client(2);
    expect(getData(other, '/b').err).toBe(-102);
    sasl(other, 'boss');
    expect(getData(other, '/b').err).toBe(0);
  });

  test('SE11 without its provider, new ACLs may not name users of sasl', () => {
    const client = new Dialogue({ sasl: logins() }).client(1);
    sasl(client, 'bob');
    expect(create(client, '/b', { acl: [{ perms: 31, scheme: 'sasl', id: 'bob' }] }).err).toBe(-114);
  });

  test('SE11 a failed login is answered with -115, or -124 if SASL is required, and closes the connection', () => {
    const required = { enforceAuthEnabled: true, enforceAuthSchemes: ['sasl'] };
    for (const [config, err] of [
      [{ sasl: logins() }, -115],
      [{ sasl: logins(true), ...required }, -124],
    ] as const) {
      const dialogue = new Dialogue(config);
      const reply = sasl(dialogue.client(1), 'nobody');
      expect([reply.err, tokenIn(reply)]).toEqual([err, 'null']);
      expect(dialogue.closeCause(1)).toContain('sasl');
    }
  });

  test('SE11 with allowSaslFailedClients, a client whose login failed continues unauthenticated', () => {
    const client = new Dialogue({ sasl: logins(true) }).client(1);
    expect(sasl(client, 'nobody').err).toBe(0);
    expect(whoAmI(client)).toEqual(['ip:127.0.0.1']);
  });
});

describe('the login scheme ensemble', () => {
  test('accepts a configured or empty name, and disconnects for another without a reply', () => {
    const dialogue = new Dialogue({ ensembleNames: ['woo', 'other'] });
    const client = dialogue.client(1);
    expect(['woo', 'other', ''].map((name) => auth(client, 'ensemble', name).err)).toEqual([0, 0, 0]);
    expect(whoAmI(client)).toEqual(['ip:127.0.0.1']);
    const wrong = { type: 0, scheme: 'ensemble', auth: utf8('wrong') };
    expect(client.ask(OpCode.auth, authPacket, wrong)).toEqual([]);
    expect(dialogue.closeCause(1)).toContain('ensemble');
    expect(dialogue.member.view().ensembleLogins).toEqual({ succeeded: 2, failed: 1, skipped: 1 });
  });

  test('accepts any name if none is configured, and fails without its provider', () => {
    expect(auth(new Dialogue({ ensembleNames: [] }).client(1), 'ensemble', 'any').err).toBe(0);
    expect(auth(new Dialogue().client(1), 'ensemble', 'any').err).toBe(-115);
  });
});
