import { useState } from 'react';
import { importMutation, planDifferencesMutation } from '../../../shared/api/transfer.ts';
import { GuardFields, useGuardDraft } from '../../../shared/guard/guard-fields.tsx';
import { useOfferUndo } from '../../../shared/guard/offer-undo.ts';
import { ItemList } from '../../../shared/jobs/item-list.tsx';
import { JobProgress } from '../../../shared/jobs/job-progress.tsx';
import { countOf } from '../../../shared/jobs/job-words.ts';
import { useJobEnd, useJobItems, useJobSubmit } from '../../../shared/jobs/use-job.ts';
import { visible } from '../../../shared/path.ts';
import { Button } from '../../../shared/ui/button.tsx';
import { dialogCss as css, Dialog } from '../../../shared/ui/dialog.tsx';
import { FaultNote } from '../../../shared/ui/fault-note.tsx';
import { here } from '../../../shared/wire/address.ts';
import transfer from '../transfer/transfer.module.css';
import type { Compared } from './compare-form.tsx';
import { useCompareTexts } from './en.ts';

interface ApplyDialogProps {
  readonly job: string;
  readonly compared: Compared;
  readonly paths: string[];
  readonly onClose: (hasWritten: boolean) => void;
}

/** Applies chosen differences as an import. Nothing is written before the user has seen its plan. */
export function ApplyDialog({ job: id, compared, paths, onClose }: ApplyDialogProps) {
  const t = useCompareTexts();
  const offerUndo = useOfferUndo();
  const [withAcls, setWithAcls] = useState(true);
  const planning = useJobSubmit(planDifferencesMutation);
  const importing = useJobSubmit(importMutation);
  const [plan, job] = [planning.job, importing.job];
  const shown = job ?? plan;
  const items = useJobItems(shown);
  const guard = useGuardDraft(plan?.target ?? compared.path);
  useJobEnd(job, (ended) => {
    const n = countOf(ended, 'created') + countOf(ended, 'changed');
    if (ended.state === 'done') offerUndo(t('apply.done', { n }), ended.undo, guard.guard);
  });
  const isPlanned = plan?.state === 'done' && job === undefined;
  const hasEffect = ['create', 'change', 'countersDue'].some((name) => countOf(plan, name) > 0);
  const fault = planning.fault ?? importing.fault;
  const close = (): void => onClose(job !== undefined);
  const [from, to] = [compared.other, compared.path].map(visible) as [string, string];
  const sides =
    compared.ensemble === undefined
      ? { from, to }
      : { from: `${compared.ensemble} ${from}`, to: `${here} ${to}` };
  return (
    <Dialog title={t('apply.title')} onClose={close}>
      <p>{t('apply.note', sides)}</p>
      <label className={transfer.check}>
        <input
          type="checkbox"
          checked={withAcls}
          disabled={planning.isPending || job !== undefined}
          onChange={(event) => {
            setWithAcls(event.target.checked);
            planning.reset();
          }}
        />
        {t('apply.acls')}
      </label>
      {shown === undefined ? null : <JobProgress job={shown} />}
      {shown === undefined || items.length === 0 ? null : (
        <div className={transfer.items}>
          <ItemList job={shown} items={items} />
        </div>
      )}
      {isPlanned ? hasEffect ? <GuardFields draft={guard} /> : <p>{t('apply.nothing')}</p> : null}
      {fault === null ? null : <FaultNote fault={fault} />}
      <div className={css.actions}>
        <Button onClick={close}>{t('close')}</Button>
        {plan === undefined ? (
          <Button
            key="preview"
            look="primary"
            disabled={planning.isPending}
            onClick={() => void planning.submit({ id, paths, withAcls })}
          >
            {t('apply.preview')}
          </Button>
        ) : job === undefined ? (
          <Button
            key="write"
            look="primary"
            disabled={!isPlanned || !hasEffect || !guard.isReady}
            onClick={() => void importing.submit({ plan: plan.id, overwrite: true, guard: guard.guard })}
          >
            {t('apply.write')}
          </Button>
        ) : null}
      </div>
    </Dialog>
  );
}
