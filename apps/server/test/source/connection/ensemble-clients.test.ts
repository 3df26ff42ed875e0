import { expect, it } from 'vitest';
import { EnsembleClients } from '../../../src/source/connection/ensemble-clients.ts';

it('sends logins only to the servers of the connect string', () => {
  const auth = [{ scheme: 'digest', auth: Buffer.from('ann:secret') }];
  const plain = new EnsembleClients({ connectString: 'zk1:2181,zk2:2181', options: {} });
  const withLogin = new EnsembleClients({ connectString: 'zk1:2181,zk2:2181', options: { auth } });
  const [given, found] = [
    { host: 'zk2', port: 2181 },
    { host: 'zk4', port: 2181 },
  ];
  expect([plain.reaches(given), plain.reaches(found)]).toEqual([true, true]);
  expect([withLogin.reaches(given), withLogin.reaches(found)]).toEqual([true, false]);
});
