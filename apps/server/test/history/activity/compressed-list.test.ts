import { expect, it } from 'vitest';
import { CompressedList } from '../../../src/history/activity/compressed-list.ts';

it.each([1, 7, 300, 1_000])('keeps all items in order if it is read after every %i', (every) => {
  const items = [{ path: '/stored' }];
  const list = new CompressedList(items, () => items.length * 10_000);
  for (let at = 1; at <= 1_000; at += 1) {
    const item = { path: `/订单/${at}` };
    items.push(item);
    list.push(item);
    if (at % every === 0) expect([list.all.length, list.all.at(-1)]).toEqual([at + 1, item]);
  }
  expect(list.all).toEqual(items);
});
