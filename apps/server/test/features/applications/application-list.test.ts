import { applicationList, type RecognisedApplications } from '@vivarium/contract';
import Fastify from 'fastify';
import { expect, it } from 'vitest';
import { lazyCompilers } from '../../../src/http/lazy-compilers.ts';

it('sends kinds, values and roles of applications that the contract does not declare', async () => {
  const texts = { en: 'Mill', zh: 'Mill' };
  const list: RecognisedApplications = {
    atMs: 1,
    isPartial: false,
    roles: { worker: texts },
    kinds: { mill: texts },
    applications: [
      {
        id: 'mill:/mill',
        name: texts,
        summary: texts,
        worst: null,
        root: '/mill',
        certainty: 'certain',
        facts: {
          kind: 'mill',
          workers: 0,
          spares: null,
          isPaused: false,
          chief: { is: 'held', by: '7' },
          deputy: { is: 'vacant' },
        },
        clients: [{ session: 's-1', role: 'worker', name: '7', path: '/mill/workers/7', impact: texts }],
      },
    ],
  };
  const app = Fastify({ schemaController: { compilersFactory: lazyCompilers } });
  app.get('/', { schema: { response: { 200: applicationList } } }, () => list);
  expect((await app.inject('/')).json()).toEqual(list);
  await app.close();
});
