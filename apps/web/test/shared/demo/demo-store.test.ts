import type { DemoView } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { demo, order } from '../../../src/shared/demo/demo-store.ts';

const viewAt = (asOfMs: number, isPaused: boolean): DemoView => ({
  isAvailable: true,
  isPaused,
  writesPerSecond: 0,
  writesPerSecondMax: 20,
  actors: [],
  asOfMs,
});

it('keeps the demo paused when a state from before the pause arrives late', async () => {
  await order(async () => viewAt(2_000, true));
  await order(async () => viewAt(1_500, false));
  expect(demo.get().view?.isPaused).toBe(true);
  await order(async () => viewAt(2_500, false));
  expect(demo.get().view?.isPaused).toBe(false);
});
