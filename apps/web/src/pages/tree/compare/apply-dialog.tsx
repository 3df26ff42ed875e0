import { useState } from 'react';
import { importMutation, planDifferences } from '../../../shared/api/transfer.ts';
import { useEnsembles } from '../../../shared/ensembles/use-ensembles.ts';
import { currentEnsemble } from '../../../shared/http/address.ts';
import { countOf, writesOf } from '../../../shared/jobs/job-labels.ts';
import { PlanDialog } from '../../../shared/jobs/plan-dialog.tsx';
import { titlePath } from '../../../shared/jobs/scope.ts';
import { usePlanJob } from '../../../shared/jobs/use-plan-job.ts';
import { usePreview } from '../../../shared/jobs/use-preview.ts';
import { escapeInvisible } from '../../../shared/path.ts';
import { useEnsembleLabel } from '../../../shared/stores/use-ensemble-label.ts';
import { Checkbox } from '../../../shared/ui/controls/field.tsx';
import type { ComparisonSides } from './compare-form.tsx';
import { useCompareTexts } from './en.ts';

interface ApplyDialogProps {
  readonly job: string;
  readonly compared: ComparisonSides;
  readonly paths: string[];
  readonly excluded: string[];
  readonly onClose: (shouldCompareAgain: boolean) => void;
}

/** Applies chosen differences as an import. Nothing is written before the user has seen its plan. */
export function ApplyDialog({ job: id, compared, paths, excluded, onClose }: ApplyDialogProps) {
  const t = useCompareTexts();
  const [withAcls, setWithAcls] = useState(false);
  const preview = usePreview(planDifferences, { id, paths, withAcls, excluded });
  const applying = usePlanJob(preview, importMutation, {
    paths: [preview.plan?.target ?? compared.path],
    doneText: (job) => t('apply.done', { n: writesOf(job) }),
    onDone: () => onClose(true),
  });
  const deletes = countOf(applying.preview.plan, 'delete');
  const [from, to] = [compared.other, compared.path].map(escapeInvisible) as [string, string];
  const label = useEnsembleLabel();
  const source = useEnsembles().data?.ensembles.find(({ name }) => name === compared.ensemble);
  const sides =
    compared.ensemble === undefined
      ? { from, to }
      : { from: `${source?.title ?? compared.ensemble} ${from}`, to: `${label ?? currentEnsemble} ${to}` };
  const form = (
    <>
      <p>{t('apply.note', sides)}</p>
      <Checkbox className="check" checked={withAcls} onCheck={setWithAcls}>
        {t('apply.acls')}
      </Checkbox>
    </>
  );
  return (
    <PlanDialog
      title={t('apply.title', { path: titlePath(compared.path) })}
      isWide
      of={applying}
      form={form}
      nothing={t('apply.nothing')}
      // The differences are those of the comparison, so a change on either side needs another comparison.
      renew={{ text: t('apply.again'), run: () => onClose(true) }}
      danger={countOf(preview.plan, 'delete') > 0}
      action={deletes === 0 ? t('apply.write') : t('apply.delete', { n: deletes })}
      onStart={() => applying.start({ overwrite: true })}
      onClose={() => onClose(applying.job !== undefined)}
    />
  );
}
