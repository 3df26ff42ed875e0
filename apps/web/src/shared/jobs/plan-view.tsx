import { isTooLargeToUndo, type JobKind, type JobView } from '@vivarium/contract';
import { type ReactNode, useState } from 'react';
import { StatusIcon } from '../ui/notes/status.tsx';
import { LossNotes } from '../undo/loss-notes.tsx';
import { useJobTexts } from './en.ts';
import { JobCounts } from './job-counts.tsx';
import { countersOf } from './job-labels.ts';
import { LostQuotas } from './move-losses.tsx';
import css from './plan.module.css';
import { isPreview, planCounts, shownCounts, sumOf } from './plan-counts.ts';
import { PlanList, type PlanRowFilter } from './plan-list.tsx';
import { PlanWarnings } from './plan-warnings.tsx';
import { useJob, useJobItems } from './use-job.ts';
import type { PlanSelection } from './use-plan-selection.ts';

/** Kinds of jobs that create no znodes unless they are undone. */
const DELETING: readonly JobKind[] = ['deletePlan', 'delete', 'cleanupPlan', 'cleanup'];

export interface PlanViewProps {
  /** A finished preview, or a job that writes or waits for approval. */
  readonly job: JobView;
  /** False for the preview of an import that will not make the changes. */
  readonly overwrite?: boolean;
  /** Gives each row of a preview a tick. */
  readonly ticking?: PlanSelection;
  /** Replaces the counts. */
  readonly summary?: ReactNode;
}

/** Shows the plan of a write to several znodes: its counts, its warnings, its rows, and what the znodes lose. */
export function PlanView({ job, overwrite = true, ticking, summary }: PlanViewProps) {
  const [only, setOnly] = useState<PlanRowFilter | null>(null);
  const counts = planCounts(ticking?.counted ?? job, overwrite);
  const preview = useJob(isPreview(job.kind) ? job.id : (job.plan?.preview ?? null));
  const items = useJobItems(sumOf(counts, 'countersLost') > 0 ? preview : undefined);
  const quotas = sumOf(counts, 'quotasLeft');
  const isDeleting = DELETING.includes(job.kind);
  return (
    <div className={`column ${css.view}`} data-testid="plan">
      {summary ?? (job.plan === undefined ? <JobCounts counts={shownCounts(counts)} /> : null)}
      {isTooLargeToUndo(counts, overwrite) ? <NoUndo /> : null}
      <PlanWarnings
        counts={planCounts(job)}
        checked={counts}
        uncheckedMembers={job.uncheckedMembers ?? preview?.uncheckedMembers ?? []}
        isDeleting={isDeleting}
        only={only}
        onFilter={setOnly}
      />
      <PlanList key={only} job={job} preview={preview} ticking={ticking} only={only} overwrite={overwrite} />
      {isDeleting && isTooLargeToUndo(counts) ? null : (
        <LossNotes
          by={isDeleting || job.kind === 'undo' ? 'undo' : 'plan'}
          counters={countersOf({ counts }, items)}
          containers={sumOf(counts, 'likelyContainers')}
        />
      )}
      {quotas === 0 ? null : <LostQuotas job={job} n={quotas} />}
    </div>
  );
}

function NoUndo() {
  const t = useJobTexts();
  return (
    <div className={`caution row ${css.warning}`} data-level="danger" data-warning="undoTooLarge">
      <StatusIcon level="now" />
      <p>{t('warn.undoTooLarge')}</p>
    </div>
  );
}
