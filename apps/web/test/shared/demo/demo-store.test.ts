import type { DemoView } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { demo, noteDemo } from '../../../src/shared/demo/demo-store.ts';

const viewAt = (asOfMs: number, isPaused: boolean): DemoView => ({
  isAvailable: true,
  isPaused,
  writesPerSecond: 0,
  writesPerSecondMax: 20,
  actors: [],
  asOfMs,
});

it('keeps the demo paused when a state from before the pause arrives late', () => {
  noteDemo(viewAt(2_000, true));
  noteDemo(viewAt(1_500, false));
  expect(demo.get().view?.isPaused).toBe(true);
  noteDemo(viewAt(2_500, false));
  expect(demo.get().view?.isPaused).toBe(false);
});
