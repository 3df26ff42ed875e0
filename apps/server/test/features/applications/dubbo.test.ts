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

it('recognizes Dubbo with 2,000 interfaces, of which the first are retired', async () => {
  const tree = new RecordedTree({ '/dubbo/a1': {}, '/dubbo/a2': {}, '/dubbo/a3': {} });
  for (let at = 0; at < 2_000; at += 1)
    tree
      .add(`/dubbo/com.acme.S${at}/configurators`)
      .add(`/dubbo/com.acme.S${at}/providers/${encodeURIComponent('dubbo://10.0.0.1:20880/S')}`, {
        session: '1',
      });
  expect(await applicationsIn(tree.limited(600))).toMatchObject([
    { root: '/dubbo', facts: { services: 2_000, providers: 1, isPartial: true } },
  ]);
});
