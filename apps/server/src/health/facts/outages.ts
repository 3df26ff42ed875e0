import type { Outage } from '@vivarium/timeline';
import type { Collector } from '../engine/collector.ts';

const NONE: readonly Outage[] = [];

/** The recorded outages, including those of earlier runs. It sends nothing. */
export const outages: Collector<readonly Outage[]> = {
  name: 'outages',
  cost: 'none',
  open: ({ source }) => ({
    everyMs: 0,
    read: () => ({ value: source.status.viewModel.current.outages ?? NONE }),
  }),
};
