import type { MissedElection } from '@vivarium/contract';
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

/** The elections that took place while Vivarium was not running. It sends nothing. */
export const missedElections: Collector<readonly MissedElection[]> = {
  name: 'missed-elections',
  cost: 'none',
  open({ missedElections: read }) {
    const none: readonly MissedElection[] = [];
    return { everyMs: 0, read: () => ({ value: read?.() ?? none }) };
  },
};
