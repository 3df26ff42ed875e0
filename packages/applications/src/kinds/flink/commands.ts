import { shellWord } from '@vivarium/jute';

/** Returns the call of Flink's REST API that shows a job's checkpoints, with the reason of the last failure. */
export const checkpointsOf = (restUrl: string, job: string): string =>
  `curl ${shellWord(`${restUrl}/jobs/${encodeURIComponent(job)}/checkpoints`)}`;
