import { type JobView, TYPED_NAME_ABOVE } from '@vivarium/contract';
import { useEffect, useRef, useState } from 'react';
import { deleteTreeMutation, planDeleteMutation } from '../../../shared/api/jobs.ts';
import { GuardFields, useGuardDraft } from '../../../shared/guard/guard-fields.tsx';
import { useOfferUndo } from '../../../shared/guard/offer-undo.ts';
import { ItemList } from '../../../shared/jobs/item-list.tsx';
import { JobCounts, JobProgress } from '../../../shared/jobs/job-progress.tsx';
import { countersOf, countOf } from '../../../shared/jobs/job-words.ts';
import { useJobEnd, useJobItems, useJobSubmit } from '../../../shared/jobs/use-job.ts';
import { nameOf, visible } from '../../../shared/path.ts';
import { Button } from '../../../shared/ui/button.tsx';
import { dialogCss as css } from '../../../shared/ui/dialog.tsx';
import { FaultNote } from '../../../shared/ui/fault-note.tsx';
import { Field } from '../../../shared/ui/field.tsx';
import { IntentButton } from '../../../shared/ui/intent-button.tsx';
import { LossNotes } from '../../../shared/undo/loss-notes.tsx';
import { useNodeTexts } from '../en.ts';
import { RawName } from './delete-dialog.tsx';
import nodeCss from './node.module.css';

export interface DeleteTreeProps {
  readonly path: string;
  readonly onClose: () => void;
  readonly onGone: (path: string) => void;
}

/** Counts the subtree, asks for confirmation, then deletes it as a job. */
export function DeleteTree({ path, onClose, onGone }: DeleteTreeProps) {
  const nt = useNodeTexts();
  const offerUndo = useOfferUndo();
  const planning = useJobSubmit(planDeleteMutation);
  const deleting = useJobSubmit(deleteTreeMutation);
  const plan = planning.job;
  const { job } = deleting;
  const fault = planning.fault ?? deleting.fault;
  const guard = useGuardDraft(path);
  const count = (): void => {
    deleting.reset();
    void planning.submit({ path });
  };
  const began = useRef(false);
  // biome-ignore lint/correctness/useExhaustiveDependencies: starts a single count when the dialog opens.
  useEffect(() => {
    if (began.current) return;
    began.current = true;
    count();
  }, []);
  useJobEnd(job, (ended) => {
    if (ended.state !== 'done' || countOf(ended, 'failed') > 0) return;
    offerUndo(
      nt('delete.all', { n: countOf(ended, 'deleted'), path: visible(path) }),
      ended.undo,
      guard.guard,
    );
    onGone(path);
  });
  const start = (typedName: string, ephemeralsToo: boolean): void => {
    if (plan?.digest == null) return;
    void deleting.submit({
      plan: plan.id,
      digest: plan.digest,
      typedName,
      ephemeralsToo,
      guard: guard.guard,
    });
  };
  const isStale = fault?.code === 'SUBTREE_CHANGED' || job?.fault?.code === 'SUBTREE_CHANGED';
  return (
    <>
      <p className={`mono ${css.op}`}>{`deleteall ${visible(path)}`}</p>
      <RawName path={path} />
      {job !== undefined ? (
        <JobProgress job={job} />
      ) : plan === undefined ? (
        fault === null && <p role="status">{nt('delete.counting')}</p>
      ) : plan.state === 'done' ? (
        <Plan plan={plan} />
      ) : (
        <JobProgress job={plan} />
      )}
      {fault !== null ? <FaultNote fault={fault} /> : null}
      {job === undefined && plan?.state === 'done' && !isStale ? (
        <Questions plan={plan} isReady={guard.isReady} onClose={onClose} onStart={start}>
          <GuardFields draft={guard} />
        </Questions>
      ) : (
        <div className={css.actions}>
          {isStale ? <Button onClick={count}>{nt('delete.again')}</Button> : null}
          <Button onClick={onClose}>{job === undefined ? nt('delete.cancel') : nt('close')}</Button>
        </div>
      )}
    </>
  );
}

/** Lists what would be deleted: counts by kind, owners, watches and all paths. */
function Plan({ plan }: { readonly plan: JobView }) {
  const nt = useNodeTexts();
  const items = useJobItems(plan);
  return (
    <>
      <p data-testid="will-delete">
        <strong>{nt('delete.will', { n: plan.total ?? plan.done })}</strong>
      </p>
      <JobCounts job={plan} />
      <div className={nodeCss.planned}>
        <ItemList job={plan} items={items} />
      </div>
      {countOf(plan, 'hidden') > 0 ? <p className={nodeCss.warn}>{nt('delete.hidden')}</p> : null}
      <p className={countOf(plan, 'undoable') === 1 ? css.note : nodeCss.warn}>
        {nt(countOf(plan, 'undoable') === 1 ? 'delete.undoable' : 'delete.notUndoable')}
      </p>
      {countOf(plan, 'undoable') === 1 ? (
        <LossNotes by="undo" counters={countersOf(plan)} kindUnknown={countOf(plan, 'kindUnknown')} />
      ) : null}
    </>
  );
}

interface QuestionsProps {
  readonly plan: JobView;
  readonly isReady: boolean;
  readonly onClose: () => void;
  readonly onStart: (typedName: string, ephemeralsToo: boolean) => void;
  readonly children: React.ReactNode;
}

function Questions({ plan, isReady, onClose, onStart, children }: QuestionsProps) {
  const nt = useNodeTexts();
  const [typed, setTyped] = useState('');
  const [isSure, setSure] = useState(false);
  const total = plan.total ?? 0;
  const ephemerals = countOf(plan, 'ephemeral');
  const name = nameOf(plan.path);
  const needsName = total > TYPED_NAME_ABOVE;
  const mayStart = isReady && (!needsName || typed === name) && (ephemerals === 0 || isSure);
  return (
    <>
      {ephemerals === 0 ? null : (
        <label className={`${nodeCss.check} ${nodeCss.warn}`}>
          <input type="checkbox" checked={isSure} onChange={(event) => setSure(event.target.checked)} />
          <span>{nt('delete.ephemerals', { n: ephemerals, owners: countOf(plan, 'owners') })}</span>
        </label>
      )}
      {needsName ? (
        <Field
          className={css.field}
          label={nt('delete.type', { name: visible(name), n: total })}
          value={typed}
          onText={setTyped}
        />
      ) : null}
      {children}
      <div className={css.actions}>
        <Button onClick={onClose}>{nt('delete.cancel')}</Button>
        <IntentButton disabled={!mayStart} onClick={() => onStart(typed, isSure)}>
          {nt('delete.start', { n: total })}
        </IntentButton>
      </div>
    </>
  );
}
