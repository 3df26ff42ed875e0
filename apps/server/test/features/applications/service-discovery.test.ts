import { expect, it } from 'vitest';
import { applicationsIn, RecordedTree } from './recorded-tree.ts';

it("recognizes the services of Curator's service discovery at any path", async () => {
  for (const above of ['', '/prod'])
    expect(await applicationsIn(RecordedTree.read('discovery', above))).toMatchObject([
      {
        root: `${above}/discovery`,
        certainty: 'certain',
        facts: { kind: 'discovery', services: 2, instances: 3, isPartial: false },
        clients: [
          { session: 's-101', role: 'instance', name: 'orders' },
          { session: 's-102', role: 'instance', name: 'orders' },
          { session: 's-103', role: 'instance', name: 'payments' },
        ],
      },
    ]);
});
