import { expect, it } from 'vitest';
import { factsOf, findServed } from '../../src/connections/find-served.ts';
import type { EnsembleClients } from '../../src/source/connection/ensemble-clients.ts';

it.each([
  ['ssh', { name: 'prod', chroot: '' }],
  ['kube', null],
])('for equal addresses behind a tunnel of the kind %s, finds %j', (kind, served) => {
  const clients = {
    tunnel: { kind },
    addresses: ['zk (default)'],
    chroot: '',
    login: {},
  } as unknown as EnsembleClients;
  const found = findServed([{ name: 'prod', clients, declaredSettings: [] }], {
    connection: factsOf(clients, []),
  });
  expect(found.served).toEqual(served);
});
