import { memoizedLast } from '../../base/memoized.ts';
import { type EnsemblePast, pastOf } from '../../source/ensemble/past/ensemble-past.ts';
import type { Collector } from '../engine/collector.ts';

/** The elections, outages and pauses of ZooKeeper, from which `ensembleAt` says whether it explains a change. */
export const ensemblePast: Collector<EnsemblePast> = {
  name: 'ensemble-past',
  cost: 'none',
  open({ source }) {
    const past = memoizedLast(pastOf);
    return { everyMs: 0, read: () => ({ value: past(source.status.viewModel.current) }) };
  },
};
