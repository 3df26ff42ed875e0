import { expect, it } from 'vitest';
import { CompressedList } from '../../../../src/history/activity/store/compressed-list.ts';

it.each([1, 7, 300, 1_000])('keeps all items in order if it is read after every %i', (every) => {
  const items = [{ path: '/stored' }];
  const list = new CompressedList(items, () => items.length * 10_000);
  for (let index = 1; index <= 1_000; index += 1) {
    const item = { path: `/订单/${index}` };
    items.push(item);
    list.push(item);
    if (index % every === 0) expect([list.all.length, list.all.at(-1)]).toEqual([index + 1, item]);
  }
  expect(list.all).toEqual(items);
});
