import type { JobView } from '@vivarium/contract';
import { useJobTexts } from '../../../shared/jobs/en.ts';
import { ItemList } from '../../../shared/jobs/item-list.tsx';
import { isHeld } from '../../../shared/jobs/job-labels.ts';
import { JobProgress } from '../../../shared/jobs/job-progress.tsx';
import { JobReport } from '../../../shared/jobs/job-report.tsx';
import { hasPlan, isPreview } from '../../../shared/jobs/plan-counts.ts';
import { PlanView } from '../../../shared/jobs/plan-view.tsx';
import { useJobResults } from '../../../shared/jobs/use-job.ts';
import { FaultNote } from '../../../shared/ui/notes/fault-note.tsx';

/** Shows a job's progress and buttons, and its plan or its results. */
export function JobDetails({ job }: { readonly job: JobView }) {
  return hasPlan(job.kind) ? <PlannedJob job={job} /> : <ReadingJob job={job} />;
}

function PlannedJob({ job }: { readonly job: JobView }) {
  const t = useJobTexts();
  // The items of a preview repeat its rows. Only those of a clean-up also say which znodes are kept.
  if (isPreview(job.kind) && job.kind !== 'cleanupPlan') return <JobProgress job={job} />;
  return (
    <>
      <JobReport job={job} />
      {isPreview(job.kind) || isHeld(job) ? null : (
        <>
          <h4 className="label">{t('plan')}</h4>
          {/* A job that makes its own plan has no rows at first, so read them again when it ends. */}
          <PlanView key={job.endedAtMs} job={job} />
        </>
      )}
    </>
  );
}

function ReadingJob({ job }: { readonly job: JobView }) {
  const { items, fault } = useJobResults(job);
  return (
    <>
      <JobProgress job={job} />
      {fault === null ? (
        <ItemList job={job} items={items} mark={job.kind === 'search' ? (job.query ?? '') : ''} />
      ) : (
        <FaultNote fault={fault} />
      )}
    </>
  );
}
