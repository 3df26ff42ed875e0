import type { RecognisedApplication } from '@vivarium/contract';
import type { Collector } from '../engine/collector.ts';

/** The applications that use the ensemble, with the roles of their clients. Names of clients can be znode data. */
export const applications: Collector<readonly RecognisedApplication[]> = {
  name: 'applications',
  cost: 'reads',
  open: (deps) => ({
    everyMs: { rest: 600_000, watched: 30_000, hurried: 30_000 },
    read: async () => ({ value: (await deps.applications.list()).applications }),
  }),
};
