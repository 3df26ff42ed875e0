import { expect, it } from 'vitest';
import { applicationsIn, RecordedTree } from './recorded-tree.ts';

it('recognizes Dubbo 2 and 3 with one provider and one consumer each', async () => {
  const found = await applicationsIn(RecordedTree.read('dubbo'));
  expect(found).toMatchObject(
    ['/dubbo', '/dubbo2'].map((root) => ({
      root,
      certainty: 'certain',
      facts: { kind: 'dubbo', services: 1, providers: 1, consumers: 1, isPartial: false },
      clients: [
        { role: 'provider', name: 'order-service' },
        { role: 'consumer', name: 'shop-web' },
      ],
    })),
  );
});

it('recognizes the applications that Dubbo 3 registers without interfaces', async () => {
  const tree = RecordedTree.read('dubbo').delete('/dubbo2').delete('/dubbo/Dub%24OrderService');
  expect(await applicationsIn(tree)).toMatchObject([
    {
      root: '/dubbo',
      facts: { kind: 'dubbo', services: 1, providers: 1, consumers: null },
      clients: [{ role: 'provider', name: 'order-service' }],
    },
  ]);
});
