import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { changedPart } from '../../../src/shared/ui/text/line-change.tsx';

it('loses no character of either line when it splits off their common ends', async () => {
  const text = fc.string({ unit: fc.constantFrom('db-old', '.', ' ', '1', '库', '😀', '\r') });
  await fc.assert(
    fc.property(text, text, text, text, (start, old, next, end) => {
      const { lead, removed, added, tail } = changedPart(start + old + end, start + next + end);
      expect([lead + removed + tail, lead + added + tail]).toEqual([start + old + end, start + next + end]);
    }),
  );
});

it('shows a short value whole, and of a long one the words that change', () => {
  expect(changedPart('10.0.0.1', '10.0.0.2')).toMatchObject({ removed: '10.0.0.1', added: '10.0.0.2' });
  expect(changedPart('jdbc:mysql://db-old:3306/shop', 'jdbc:mysql://db-new:3306/shop')).toMatchObject({
    removed: 'db-old',
    added: 'db-new',
  });
});
