import { FaultNote } from '../ui/notes/fault-note.tsx';
import { ItemList } from './item-list.tsx';
import { isHeld } from './job-labels.ts';
import { JobStatus, type JobStatusProps } from './job-status.tsx';
import { useJobResults } from './use-job.ts';

/** Shows the progress of a job in a dialog, with the list of the znodes that it has left. */
export function ReportBody({ job, UndoDialog }: Omit<JobStatusProps, 'children'>) {
  const { items, fault } = useJobResults(job);
  return (
    <div data-grows="true">
      <JobStatus job={job} UndoDialog={UndoDialog}>
        {job.items === 0 || isHeld(job) || fault !== null ? null : <ItemList job={job} items={items} />}
        <FaultNote fault={fault} />
      </JobStatus>
    </div>
  );
}
