import { expect, it } from 'vitest';
import { flowerOf } from '../../../src/pages/overview/plants/flower.ts';

it.each([
  { znodes: 15, rays: 7, highlighted: 2 },
  { znodes: 100, rays: 10, highlighted: 3 },
  { znodes: 2_000, rays: 14, highlighted: 4 },
  { znodes: 200_000, rays: 21, highlighted: 6 },
])(
  'highlights $highlighted of $rays rays of a subtree with two writes a second',
  ({ znodes, rays, highlighted }) => {
    const { tips } = flowerOf({ znodes, isOfClients: false, writesPerSecond: 2, scale: 1 });
    expect([tips.length, tips.filter(({ isBusy }) => isBusy).length]).toEqual([rays, highlighted]);
  },
);
