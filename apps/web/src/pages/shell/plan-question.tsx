import { useConsent } from '../../shared/confirmation/consent.tsx';
import { useGuardDraft } from '../../shared/guard/guard-fields.tsx';
import { DeleteSummary, deleteLabel } from '../../shared/jobs/delete-review.tsx';
import { useJobTexts } from '../../shared/jobs/en.ts';
import { HolderNote } from '../../shared/jobs/holder-note.tsx';
import { countOf } from '../../shared/jobs/job-labels.ts';
import { deletesOf } from '../../shared/jobs/plan-counts.ts';
import { PlanReview } from '../../shared/jobs/plan-dialog.tsx';
import { useJob } from '../../shared/jobs/use-job.ts';
import { usePlanSelection } from '../../shared/jobs/use-plan-selection.ts';
import { cancelPreview } from '../../shared/jobs/use-preview.ts';
import { useShellTexts } from './en.ts';
import { confirm, decline, type TranscriptEntry } from './shell-store.ts';

interface PlanQuestionProps {
  readonly entry: TranscriptEntry;
  readonly path: string;
  /** Id of the preview job. */
  readonly id: string;
}

/** Shows the plan of `deleteall` or `setAcl -R`, and asks what Tree asks before it starts the job. */
export function PlanQuestion({ entry, path, id }: PlanQuestionProps) {
  const t = useShellTexts();
  const tJob = useJobTexts();
  const guard = useGuardDraft(path);
  const job = useJob(id);
  const again = (): void => confirm(entry);
  const preview = usePlanSelection({
    job,
    plan: job?.state === 'done' ? job : undefined,
    fault: null,
    isPending: job === undefined || job.endedAtMs === null,
    again,
    flush: () => {},
  });
  const { plan, chosen } = preview;
  const isDelete = job?.kind === 'deletePlan';
  const n = isDelete ? deletesOf(plan) : countOf(plan, 'change');
  const consent = useConsent([entry.impact?.confirmations, plan?.confirmations], { path, subject: plan?.id });
  const cancel = (): void => {
    cancelPreview(id);
    decline(entry);
  };
  return (
    <PlanReview
      danger
      of={{ preview, guard, consent, again, fault: null, isSending: false }}
      summary={isDelete ? <DeleteSummary n={n} counts={plan?.counts} /> : null}
      action={plan === undefined ? null : isDelete ? deleteLabel(plan, tJob) : t('acl.start', { n })}
      onStart={() => confirm(entry, guard.guard, { ...chosen, ...consent.body })}
      onClose={cancel}
    >
      {isDelete && n === 1 && countOf(plan, 'ephemeral') === 1 ? <HolderNote path={path} /> : null}
    </PlanReview>
  );
}
