// @module-tag needs-linux
import { execFileSync } from 'node:child_process';
import { createServer } from 'node:net';
import { ZooKeeper } from '@vivarium/client';
import { afterAll, beforeAll, expect, it } from 'vitest';
import {
  type EnsembleClientOptions,
  EnsembleClients,
} from '../../../src/source/connection/ensemble-clients.ts';
import { explainConnection } from '../../../src/source/connection/explain-connection.ts';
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

it('connection check says when a rejected client certificate expired, and passes if it is not rejected', async () => {
  const script = [
    'touch index',
    `printf '[ca]\\ndatabase=index\\nserial=serial\\npolicy=any\\n[any]\\ncommonName=supplied\\n' > ca.cnf`,
    'openssl req -new -key other-key.pem -subj /CN=ada -out ada.csr',
    'openssl ca -batch -notext -config ca.cnf -name ca -create_serial -md sha256 -outdir . -cert certificate.pem -keyfile key.pem -startdate 20200101000000Z -enddate 20200203040500Z -in ada.csr -out ada.pem',
    'openssl pkcs12 -export -in ada.pem -inkey other-key.pem -passout pass:secret -out ada.p12',
  ];
  execFileSync('sh', ['-c', script.join(' && ')], { cwd: strict.folder, stdio: 'pipe' });
  for (const own of [
    { cert: strict.read('ada.pem'), key: strict.read('other-key.pem') },
    { pfx: strict.read('ada.p12'), passphrase: 'secret' },
  ]) {
    const connectString = `127.0.0.1:${strict.secure}`;
    const options = { tls: { ...own, ca: strict.read('certificate.pem') } };
    expect((await explainConnection({ connectString, options }))?.cause).toContain(
      'client certificate expired on 2020-02-03 04:05 UTC',
    );
    const tls = { ...own, ca: member.read('certificate.pem') };
    expect((await check(`127.0.0.1:${member.secure}`, { tls })).at(-1)).toBe('permissions');
  }
});

it('connection check does not blame the firewall if a silent port accepted the connection', async () => {
  const silent = createServer((socket) => socket.resume().on('error', () => undefined));
  await new Promise<void>((resolve) => silent.listen(0, '127.0.0.1', resolve));
  const connectString = `127.0.0.1:${(silent.address() as { port: number }).port}`;
  const diagnoses = await Promise.all(
    [{}, { tls: {} }].map((options) => explainConnection({ connectString, options })),
  );
  await new Promise((resolve) => silent.close(resolve));
  for (const diagnosis of diagnoses) {
    expect(diagnosis?.cause).toBe(`${connectString} is not responding.`);
    expect(diagnosis?.fix).toMatch(/^The port accepted the connection(?!.*firewall)/);
  }
});

it('connection check recognizes a port that is not ZooKeeper', async () => {
  const other = createServer((socket) => socket.resume().end('220 mail.example.com ESMTP\r\n'));
  await new Promise<void>((resolve) => other.listen(0, '127.0.0.1', resolve));
  const { port } = other.address() as { port: number };
  expect(await check(`127.0.0.1:${port}`)).toEqual(['resolve', 'port', 'srvr', 'notZooKeeper', null]);
  await new Promise((resolve) => other.close(resolve));
});
