// @module-tag needs-linux
import { createServer } from 'node:net';
import { ZooKeeper } from '@vivarium/client';
import { afterAll, beforeAll, expect, it } from 'vitest';
import {
  type EnsembleClientOptions,
  EnsembleClients,
} from '../../../src/source/connection/ensemble-clients.ts';
import { checkServer } from '../../../src/source/connection/server-check.ts';
import { closedPort, type SecureMember, startSecureMember } from './secure-member.ts';

let member: SecureMember;
let strict: SecureMember;

beforeAll(async () => {
  [member, strict] = await Promise.all([startSecureMember(), startSecureMember('need')]);
  const owner = new ZooKeeper(`127.0.0.1:${member.plain}`, {
    auth: [{ scheme: 'digest', auth: 'ada:right' }],
  });
  const acl = [{ perms: 31, scheme: 'auth', id: '' }];
  await owner.create('/owned', null, { acl });
  await owner.close();
});

afterAll(() => Promise.all([member.stop(), strict.stop()]));

/** Runs the connection check. Returns the name of each step; a failed step is followed by its problem. */
async function check(
  connectString: string,
  options: EnsembleClientOptions['options'] = {},
): Promise<(string | null)[]> {
  const clients = new EnsembleClients({ connectString, options });
  const steps = await checkServer(clients, clients.servers[0] as (typeof clients.servers)[0], true);
  return steps.flatMap(({ step, problem }) =>
    problem === undefined ? [step] : [step, problem.kind, problem.about],
  );
}

it('connection check passes every step with and without TLS', async () => {
  const tls = { ca: member.read('certificate.pem') };
  expect(await check(`localhost:${member.secure}`, { tls })).toEqual([
    'resolve',
    'port',
    'tls',
    'srvr',
    'login',
    'permissions',
  ]);
  expect(await check(`127.0.0.1:${member.plain}`)).toEqual([
    'resolve',
    'port',
    'srvr',
    'login',
    'permissions',
  ]);
});

it('connection check reports the first failed step and its cause', async () => {
  const ca = member.read('certificate.pem');
  const at = `127.0.0.1:${member.secure}`;
  const plain = `127.0.0.1:${member.plain}`;
  // The name is longer than DNS allows, so the test sends no DNS query.
  expect(await check(`${'a'.repeat(64)}.invalid:2181`)).toEqual([
    'resolve',
    expect.stringMatching(/^no/),
    null,
  ]);
  expect(await check(`127.0.0.1:${await closedPort()}`)).toEqual([
    'resolve',
    'port',
    'refused',
    'ECONNREFUSED',
  ]);
  expect(await check(plain, { tls: { ca } })).toEqual(['resolve', 'port', 'tls', 'notTls', null]);
  expect(await check(at, { tls: { ca: member.read('other.pem') } })).toEqual([
    'resolve',
    'port',
    'tls',
    'selfSigned',
    null,
  ]);
  expect(await check(at, { tls: { ca, servername: 'zk1.example.com' } })).toEqual([
    'resolve',
    'port',
    'tls',
    'wrongName',
    'localhost, 127.0.0.1',
  ]);
  const missing = { tls: () => ({ ca: member.read('missing.pem') }) };
  expect(await check(at, missing)).toEqual([
    'resolve',
    'tls',
    'ownFiles',
    expect.stringContaining('missing.pem'),
  ]);
  expect(await check(at)).toEqual(['resolve', 'port', 'srvr', 'wantsTls', null]);
  const strictCa = { tls: { ca: strict.read('certificate.pem') } };
  expect(await check(`127.0.0.1:${strict.secure}`, strictCa)).toEqual([
    'resolve',
    'port',
    'tls',
    'clientCertificate',
    expect.any(String),
  ]);
  const before = ['resolve', 'port', 'srvr', 'login', 'permissions'];
  expect(await check(`${plain}/missing`)).toEqual([...before, 'noChroot', '/missing']);
  const wrong = { auth: [{ scheme: 'digest', auth: 'ada:wrong' }] };
  expect(await check(`${plain}/owned`, wrong)).toEqual([...before, 'mayNotRead', '/owned']);
});

it('connection check recognizes a port that is not ZooKeeper', async () => {
  const other = createServer((socket) => socket.resume().end('220 mail.example.com ESMTP\r\n'));
  await new Promise<void>((resolve) => other.listen(0, '127.0.0.1', resolve));
  const { port } = other.address() as { port: number };
  expect(await check(`127.0.0.1:${port}`)).toEqual(['resolve', 'port', 'srvr', 'notZooKeeper', null]);
  await new Promise((resolve) => other.close(resolve));
});
