import type { Collector } from '../engine/collector.ts';

/** Whether a part of the demo is switched on. Only an embedded ensemble can run it. */
export const isDemoOn: Collector<boolean> = {
  name: 'demo',
  cost: 'none',
  open: ({ demo }) => ({
    everyMs: 1_000,
    read: () => ({ value: demo.view().actors.some(({ state }) => state !== 'off') }),
  }),
};
