import type { JobView } from '@vivarium/contract';
import { JobProgress } from './job-progress.tsx';
import { LeftItems } from './left-items.tsx';

/** Shows the progress of a job in a dialog, with the list of the znodes that it has left. */
export function JobReport({ job }: { readonly job: JobView }) {
  return (
    <div data-grows="true">
      <JobProgress job={job}>
        <LeftItems job={job} />
      </JobProgress>
    </div>
  );
}
