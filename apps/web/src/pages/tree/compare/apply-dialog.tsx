import { useState } from 'react';
import { importMutation, planDifferences } from '../../../shared/api/transfer.ts';
import { useEnsembles } from '../../../shared/ensembles/use-ensembles.ts';
import { GuardFields, useGuardDraft } from '../../../shared/guard/guard-fields.tsx';
import { useOfferUndo } from '../../../shared/guard/offer-undo.ts';
import { JobReport } from '../../../shared/jobs/job-report.tsx';
import { countOf } from '../../../shared/jobs/job-words.ts';
import { isComplete, isOutdated } from '../../../shared/jobs/outcome.ts';
import { hasWrites } from '../../../shared/jobs/plan-counts.ts';
import { PreviewPart } from '../../../shared/jobs/preview-part.tsx';
import { useJobEnd, useJobSubmit } from '../../../shared/jobs/use-job.ts';
import { usePreview } from '../../../shared/jobs/use-preview.ts';
import { visible } from '../../../shared/path.ts';
import { useLabel } from '../../../shared/stores/use-label.ts';
import { Button } from '../../../shared/ui/button.tsx';
import { dialogCss as css, Dialog } from '../../../shared/ui/dialog.tsx';
import { FaultNote } from '../../../shared/ui/fault-note.tsx';
import { Checkbox } from '../../../shared/ui/field.tsx';
import { IntentButton } from '../../../shared/ui/intent-button.tsx';
import { here } from '../../../shared/wire/address.ts';
import type { Compared } from './compare-form.tsx';
import { useCompareTexts } from './en.ts';

interface ApplyDialogProps {
  readonly job: string;
  readonly compared: Compared;
  readonly paths: string[];
  readonly onClose: (shouldCompareAgain: boolean) => void;
}

/** Applies chosen differences as an import. Nothing is written before the user has seen its plan. */
export function ApplyDialog({ job: id, compared, paths, onClose }: ApplyDialogProps) {
  const t = useCompareTexts();
  const offerUndo = useOfferUndo();
  const [withAcls, setWithAcls] = useState(false);
  const preview = usePreview(planDifferences, { id, paths, withAcls });
  const importing = useJobSubmit(importMutation);
  const { plan } = preview;
  const { job, fault } = importing;
  const guard = useGuardDraft(plan?.target ?? compared.path);
  useJobEnd(job, (ended) => {
    const n = countOf(ended, 'created') + countOf(ended, 'changed');
    if (isComplete(ended)) offerUndo(t('apply.done', { n }), ended.undo, guard.guard);
  });
  const close = (): void => onClose(job !== undefined);
  // The differences are those of the comparison, so a change on either side needs another comparison.
  const isStale = isOutdated(job, fault ?? preview.fault);
  const apply = (): void => {
    if (plan !== undefined) void importing.submit({ plan: plan.id, overwrite: true, guard: guard.guard });
  };
  const [from, to] = [compared.other, compared.path].map(visible) as [string, string];
  const label = useLabel();
  const source = useEnsembles().data?.ensembles.find(({ name }) => name === compared.ensemble);
  const sides =
    compared.ensemble === undefined
      ? { from, to }
      : { from: `${source?.title ?? compared.ensemble} ${from}`, to: `${label ?? here} ${to}` };
  return (
    <Dialog title={t('apply.title')} onClose={close}>
      <p>{t('apply.note', sides)}</p>
      <Checkbox
        className="check"
        checked={withAcls}
        disabled={importing.isPending || job !== undefined}
        onCheck={setWithAcls}
      >
        {t('apply.acls')}
      </Checkbox>
      {job === undefined ? <PreviewPart preview={preview} mayRepeat={!isStale} /> : <JobReport job={job} />}
      {plan === undefined || job !== undefined ? null : hasWrites(plan) ? (
        <GuardFields draft={guard} />
      ) : (
        <p>{t('apply.nothing')}</p>
      )}
      <FaultNote fault={fault} />
      <div className={css.actions}>
        {isStale ? <Button onClick={() => onClose(true)}>{t('apply.again')}</Button> : null}
        <Button onClick={close}>{t('close')}</Button>
        {job === undefined ? (
          <IntentButton look="primary" disabled={!hasWrites(plan) || !guard.isReady} onClick={apply}>
            {t('apply.write')}
          </IntentButton>
        ) : null}
      </div>
    </Dialog>
  );
}
