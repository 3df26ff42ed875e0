// @module-tag needs-linux
import { afterAll, beforeAll, expect, it } from 'vitest';
import { certificateEnds } from '../../../src/source/connection/certificate-ends.ts';
import { EnsembleClients } from '../../../src/source/connection/ensemble-clients.ts';
import { closedPort, type SecureMember, startSecureMember } from './secure-member.ts';

/** openssl's default validity of a certificate. */
const VALID_MS = 30 * 86_400_000;

let member: SecureMember;
beforeAll(async () => {
  member = await startSecureMember();
});
afterAll(() => member.stop());

it('reads when the certificates of the servers that answer and our own one end', async () => {
  const certificate = member.read('certificate.pem');
  const connectString = `localhost:${member.secure},127.0.0.1:${await closedPort()}`;
  const clients = new EnsembleClients({ connectString, options: { tls: { cert: certificate } } });
  const ends = await certificateEnds(clients);
  expect(ends.map(({ name }) => name)).toEqual([`localhost:${member.secure}`, 'Vivarium']);
  for (const { endsMs } of ends) {
    expect(endsMs).toBeLessThanOrEqual(Date.now() + VALID_MS);
    expect(endsMs).toBeGreaterThan(Date.now() + VALID_MS - 600_000);
  }
});

it('asks no server without TLS', async () => {
  const clients = new EnsembleClients({ connectString: `127.0.0.1:${member.plain}`, options: {} });
  expect(await certificateEnds(clients)).toEqual([]);
});
