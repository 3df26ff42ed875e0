import { lazyComponent } from '../ui/loading/lazy-component.tsx';
import { JobStatus, type JobStatusProps } from './job-status.tsx';

export const LazyUndoDialog = lazyComponent(async () => (await import('./undo-dialog.tsx')).UndoDialog);

/** A `JobStatus` that loads the dialog of its undo on demand. */
export function JobProgress(props: Omit<JobStatusProps, 'UndoDialog'>) {
  return <JobStatus {...props} UndoDialog={LazyUndoDialog} />;
}
