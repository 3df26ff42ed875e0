import { expect, it } from 'vitest';
import { type ChangeEvent, OneShotWatches } from '../src/tree-one-shots.ts';
import { ManualClock } from './manual-clock.ts';

const deleted = (path: string): ChangeEvent => ({ type: 'deleted', path, zxid: null });
const childrenOf = (path: string): ChangeEvent => ({ type: 'childrenChanged', path, zxid: null });

it.each([
  ['before them', [childrenOf('/p'), deleted('/p/a'), deleted('/p/b')]],
  ['between them', [deleted('/p/a'), childrenOf('/p'), deleted('/p/b')]],
  ['in an earlier second', [deleted('/p/a'), deleted('/p/b')]],
])('has a parent listed once after held deletions, if its own watch fired %s', async (_, events) => {
  const told: ChangeEvent[] = [];
  const watches = new OneShotWatches(new ManualClock(), (event) => told.push(event));
  await watches.read(async ({ watch }) => {
    for (const event of events) watch?.(event);
  });
  expect(told).toEqual([deleted('/p/a'), deleted('/p/b'), childrenOf('/p')]);
});
