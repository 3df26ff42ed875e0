import type { JobView } from '@vivarium/contract';
import { LazyUndoDialog } from './job-progress.tsx';
import { ReportBody } from './report-body.tsx';

/** A `ReportBody` that loads the dialog of its undo on demand. */
export function JobReport({ job }: { readonly job: JobView }) {
  return <ReportBody job={job} UndoDialog={LazyUndoDialog} />;
}
