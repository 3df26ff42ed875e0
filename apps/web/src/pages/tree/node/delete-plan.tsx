import { CLEANUP_RATE, CLEANUP_RATE_MAX, type CleanupRule } from '@vivarium/contract';
import { type ReactNode, useState } from 'react';
import { planCleanup } from '../../../shared/api/children.ts';
import { deleteTreeMutation, planDelete } from '../../../shared/api/jobs.ts';
import { spanText } from '../../../shared/i18n/span-text.ts';
import { ImpactNote } from '../../../shared/impact/impact.tsx';
import { DeleteSummary, deleteLabel } from '../../../shared/jobs/delete-review.tsx';
import { useJobTexts } from '../../../shared/jobs/en.ts';
import { countOf } from '../../../shared/jobs/job-labels.ts';
import { JobProgress } from '../../../shared/jobs/job-progress.tsx';
import { deletesOf, hasWrites } from '../../../shared/jobs/plan-counts.ts';
import { PlanDialog } from '../../../shared/jobs/plan-dialog.tsx';
import { isSelection, type Scope } from '../../../shared/jobs/scope.ts';
import { usePlanJob } from '../../../shared/jobs/use-plan-job.ts';
import { usePreview } from '../../../shared/jobs/use-preview.ts';
import { escapeInvisible } from '../../../shared/path.ts';
import { useRightDisabledReason } from '../../../shared/stores/disabled-reason.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { Checkbox, Field } from '../../../shared/ui/controls/field.tsx';
import { TypedAhead } from '../../../shared/ui/keyboard/typed-ahead.tsx';
import { FaultNote } from '../../../shared/ui/notes/fault-note.tsx';
import { dialogCss } from '../../../shared/ui/overlays/dialog.tsx';
import css from '../children/children.module.css';
import { CleanupFacts } from '../children/cleanup-facts.tsx';
import { useChildrenTexts } from '../children/en.ts';
import { useNodeTexts } from '../en.ts';
import { useExport } from '../transfer/use-export.ts';
import { RawName } from './raw-name.tsx';
import { DiscardNote, discardDeleted, useUnsavedWithin } from './unsaved-note.tsx';
import { useScopeImpact } from './use-scope-impact.ts';

interface DeletePlanProps {
  readonly title: string;
  readonly scope: Scope;
  /** For a clean-up: its rule, which is null until the user asks for a preview, and the form that sets it. */
  readonly rule?: CleanupRule | null;
  readonly form?: (previewAgain: () => void) => ReactNode;
  readonly onClose: () => void;
  readonly onDone: () => void;
}

/** Previews which znodes a subtree, a selection or a rule has, then deletes the ticked ones as a job. */
export function DeletePlan({ title, scope, rule, form, onClose, onDone }: DeletePlanProps) {
  const t = useChildrenTexts();
  const tNode = useNodeTexts();
  const tJob = useJobTexts();
  const { path } = scope;
  const isSubtree = rule === undefined && !isSelection(scope) && scope.marks === undefined;
  const [applicationsToo, setApplicationsToo] = useState(false);
  const [inUseToo, setInUseToo] = useState(false);
  const [rate, setRate] = useState(String(CLEANUP_RATE));
  const request = {
    ...scope,
    ...(rule && { rule }),
    ...(applicationsToo && { applicationsToo }),
    ...(inUseToo && { inUseToo }),
  };
  const preview = usePreview(isSubtree ? planDelete : planCleanup, rule === null ? null : request);
  const unsaved = useUnsavedWithin(scope);
  const impact = useScopeImpact(isSubtree || countOf(preview.plan, 'ofApplications') > 0 ? scope : null);
  const deleting = usePlanJob(preview, deleteTreeMutation, {
    paths: [path],
    impact,
    asksForEachPlan: true,
    doneText(job) {
      const n = countOf(job, 'deleted');
      return isSubtree && !job.isSubset
        ? tNode('delete.all', { n, path: escapeInvisible(path) })
        : t('deleted', { n });
    },
    onDone() {
      discardDeleted(unsaved);
      onDone();
    },
  });
  const { plan } = deleting.preview;
  const n = deletesOf(plan);
  const exporting = useExport();
  const exportDisabled = useRightDisabledReason('export');
  const hasOwned = applicationsToo || countOf(plan, 'managed') + countOf(plan, 'maybeManaged') > 0;
  const hasRate = !isSubtree && n >= (rule ? 1 : CLEANUP_RATE);
  return (
    <PlanDialog
      title={title}
      danger
      isWide={rule !== undefined}
      of={deleting}
      form={
        form?.(preview.again) ?? (
          <>
            {preview.isPending ? <TypedAhead isOpen /> : null}
            <ImpactNote check={impact} />
            {isSubtree ? <RawName path={path} /> : null}
          </>
        )
      }
      summary={<DeleteSummary n={n} counts={plan?.counts} />}
      nothing={tJob('delete.nothing')}
      actions={
        plan === undefined || n === 0 ? null : (
          <Button
            disabledReason={exportDisabled}
            onClick={() => exporting.start(isSubtree ? { path } : { path, plan: plan.id })}
          >
            {t('exportFirst')}
          </Button>
        )
      }
      action={hasWrites(preview.plan) ? deleteLabel(plan, tJob) : null}
      isConfirmed={(!hasRate || isRate(rate)) && exporting.job?.endedAtMs !== null}
      onStart={() =>
        deleting.start({
          digest: plan?.digest ?? null,
          ...(hasRate && { perSecond: Number(rate) }),
        })
      }
      onClose={onClose}
    >
      {isSubtree || plan === undefined ? null : <CleanupFacts plan={plan} isSelected={rule === undefined} />}
      {rule === undefined && hasOwned ? (
        <Checkbox className="check caution" checked={applicationsToo} onCheck={setApplicationsToo}>
          {t('applicationsToo')}
        </Checkbox>
      ) : null}
      {rule === undefined && (inUseToo || countOf(plan, 'inUse') > 0) ? (
        <Checkbox className="check" checked={inUseToo} onCheck={setInUseToo}>
          {t('inUseToo')}
        </Checkbox>
      ) : null}
      {hasRate ? <RateField n={n} rate={rate} onText={setRate} /> : null}
      <DiscardNote paths={unsaved} />
      {exporting.job === undefined ? null : <JobProgress job={exporting.job} />}
      <FaultNote fault={exporting.fault} />
    </PlanDialog>
  );
}

function isRate(text: string): boolean {
  const perSecond = Number(text);
  return Number.isInteger(perSecond) && perSecond >= 1 && perSecond <= CLEANUP_RATE_MAX;
}

function RateField({
  n,
  rate,
  onText,
}: {
  readonly n: number;
  readonly rate: string;
  readonly onText: (text: string) => void;
}) {
  const t = useChildrenTexts();
  const tookMs = (n * 1_000) / Number(rate);
  return (
    <div className={`row ${css.rule}`}>
      <Field className={dialogCss.field} label={t('rate')} inputMode="numeric" value={rate} onText={onText} />
      {isRate(rate) ? (
        <p className="soft">
          {tookMs < 1_000 ? t('takes.short') : t('takes', { time: spanText(tookMs, t) })}
        </p>
      ) : (
        <p className="caution">{t('rate.range', { n: CLEANUP_RATE_MAX })}</p>
      )}
    </div>
  );
}
