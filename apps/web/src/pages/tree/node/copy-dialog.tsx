import { COUNTER_STEPS_MAX, type JobView } from '@vivarium/contract';
import { type FormEvent, useEffect, useState } from 'react';
import { copyTreeMutation, planCopyMutation } from '../../../shared/api/jobs.ts';
import { GuardFields, useGuardDraft } from '../../../shared/guard/guard-fields.tsx';
import { useOfferUndo } from '../../../shared/guard/offer-undo.ts';
import { JobProgress } from '../../../shared/jobs/job-progress.tsx';
import { countersOf, countOf } from '../../../shared/jobs/job-words.ts';
import { useJobEnd, useJobItems, useJobSubmit } from '../../../shared/jobs/use-job.ts';
import { joinPath, nameOf, parentOf, visible } from '../../../shared/path.ts';
import { Button } from '../../../shared/ui/button.tsx';
import { dialogCss as css, Dialog } from '../../../shared/ui/dialog.tsx';
import { FaultNote } from '../../../shared/ui/fault-note.tsx';
import { Field } from '../../../shared/ui/field.tsx';
import { LossNotes } from '../../../shared/undo/loss-notes.tsx';
import { useNodeTexts } from '../en.ts';
import nodeCss from './node.module.css';

export interface CopyDialogProps {
  readonly way: 'copy' | 'move' | 'rename';
  readonly path: string;
  readonly onClose: () => void;
  readonly onDone: (target: string) => void;
}

/**
 * Copies, moves or renames a subtree as a job. ZooKeeper has no rename, so a move or rename is a copy followed by a
 * delete.
 */
export function CopyDialog({ way, path, onClose, onDone }: CopyDialogProps) {
  const nt = useNodeTexts();
  const offerUndo = useOfferUndo();
  const [typed, setTyped] = useState(
    way === 'rename' ? nameOf(path) : way === 'copy' ? `${path}-copy` : path,
  );
  const target = way === 'rename' ? joinPath(parentOf(path), typed) : typed;
  const kind = way === 'copy' ? 'copy' : 'move';
  const guard = useGuardDraft(target, ...(kind === 'move' ? [path] : []));
  const { submit: start, job, fault } = useJobSubmit(copyTreeMutation);
  const { submit: check, job: plan, fault: planFault } = useJobSubmit(planCopyMutation);
  useEffect(() => void check({ path }), [check, path]);
  const isChecked = planFault !== null || (plan !== undefined && plan.endedAtMs !== null);
  useJobEnd(job, (ended) => {
    if (ended.state !== 'done' || countOf(ended, 'failed') > 0) return;
    offerUndo(nt(`${kind}.done`, { path: visible(path), target: visible(target) }), ended.undo, guard.guard);
    onDone(target);
  });
  const isValid = target.startsWith('/') && target !== path && (way !== 'rename' || /^[^/]+$/.test(typed));
  const isReady = isValid && isChecked && guard.isReady;
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (!isReady || job !== undefined) return;
    void start({ kind, path, target, guard: guard.guard });
  };
  return (
    <Dialog title={nt(`${way}.title`)} onClose={onClose}>
      <form className={css.form} onSubmit={submit}>
        <Field
          className={css.field}
          label={nt(way === 'rename' ? 'copy.name' : 'copy.target')}
          value={typed}
          autoFocus
          disabled={job !== undefined}
          onText={setTyped}
        />
        <p className={`mono ${css.op}`}>
          {nt(`${kind}.op`, { path: visible(path), target: visible(target) })}
        </p>
        <p className={css.note}>{nt(`${kind}.note`)}</p>
        {job !== undefined ? null : isChecked ? (
          <Findings plan={plan} />
        ) : (
          <p role="status">{nt('copy.checking')}</p>
        )}
        {job === undefined ? <GuardFields draft={guard} /> : <JobProgress job={job} />}
        {fault === null ? null : <FaultNote fault={fault} />}
        <div className={css.actions}>
          <Button onClick={onClose}>{nt('close')}</Button>
          {job === undefined ? (
            <Button type="submit" look="primary" disabled={!isReady}>
              {nt(`${way}.submit`)}
            </Button>
          ) : null}
        </div>
      </form>
    </Dialog>
  );
}

/** Says whether the copies keep their kinds and sequence counters. */
function Findings({ plan }: { readonly plan: JobView | undefined }) {
  const nt = useNodeTexts();
  const items = useJobItems(plan);
  if (plan?.state !== 'done')
    return <p className={nodeCss.warn}>{nt('copy.unchecked', { max: COUNTER_STEPS_MAX })}</p>;
  const kindUnknown = countOf(plan, 'kindUnknown');
  return (
    <>
      {kindUnknown === 0 ? <p className={css.note}>{nt('copy.keepsKinds')}</p> : null}
      <LossNotes by="plan" counters={countersOf(plan, items)} kindUnknown={kindUnknown} />
    </>
  );
}
