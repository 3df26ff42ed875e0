import type { JobView } from '@vivarium/contract';
import { type FormEvent, type KeyboardEvent, useEffect, useState } from 'react';
import { copyTreeMutation, planCopy } from '../../../shared/api/jobs.ts';
import { GuardFields, useGuardDraft } from '../../../shared/guard/guard-fields.tsx';
import { useOfferUndo } from '../../../shared/guard/offer-undo.ts';
import { useJobTexts } from '../../../shared/jobs/en.ts';
import { JobReport } from '../../../shared/jobs/job-report.tsx';
import { countOf } from '../../../shared/jobs/job-words.ts';
import { isComplete, isOutdated } from '../../../shared/jobs/outcome.ts';
import { hasWrites, isPlainSingle } from '../../../shared/jobs/plan-counts.ts';
import { PreviewPart } from '../../../shared/jobs/preview-part.tsx';
import { useJobEnd, useJobSubmit } from '../../../shared/jobs/use-job.ts';
import { usePreview } from '../../../shared/jobs/use-preview.ts';
import { joinPath, nameOf, parentOf, visible } from '../../../shared/path.ts';
import { Button } from '../../../shared/ui/button.tsx';
import { dialogCss as css, Dialog } from '../../../shared/ui/dialog.tsx';
import { FaultNote } from '../../../shared/ui/fault-note.tsx';
import { Field } from '../../../shared/ui/field.tsx';
import { useNodeTexts } from '../en.ts';
import nodeCss from './node.module.css';

/** Pause in typing after which the preview starts, ms. */
const TYPING_MS = 400;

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
  const jt = useJobTexts();
  const offerUndo = useOfferUndo();
  const [typed, setTyped] = useState(
    way === 'rename' ? nameOf(path) : way === 'copy' ? `${path}-copy` : path,
  );
  const target = way === 'rename' ? joinPath(parentOf(path), typed) : typed;
  const kind = way === 'copy' ? 'copy' : 'move';
  const guard = useGuardDraft(target, ...(kind === 'move' ? [path] : []));
  const { submit: start, job, fault, isPending, reset } = useJobSubmit(copyTreeMutation);
  const isValid =
    /^(\/[^/]+)+$/.test(target) && target !== path && (way !== 'rename' || !typed.includes('/'));
  const preview = usePreview(planCopy, isValid ? { kind, path, target } : null, TYPING_MS);
  const { plan } = preview;
  useJobEnd(job, (ended) => {
    if (!isComplete(ended)) return;
    offerUndo(nt(`${kind}.done`, { path: visible(path), target: visible(target) }), ended.undo, guard.guard);
    onDone(target);
  });
  const isReady = hasWrites(plan) && !isBlocked(kind, plan) && guard.isReady && job === undefined;
  const send = (): void => {
    if (isReady && plan !== undefined) void start({ kind, path, target, plan: plan.id, guard: guard.guard });
  };
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    send();
  };
  // Enter before the preview is ready counts only if the plan holds nothing beyond the operation that was shown.
  const [isEntered, setEntered] = useState(false);
  const enter = ({ key, nativeEvent }: KeyboardEvent): void => {
    if (key !== 'Enter' || nativeEvent.isComposing || !preview.isPending) return;
    preview.hurry();
    setEntered(true);
  };
  useEffect(() => {
    if (!isEntered || preview.isPending) return;
    setEntered(false);
    if (plan !== undefined && isPlainSingle(plan)) send();
  });
  const type = (text: string): void => {
    setEntered(false);
    reset();
    setTyped(text);
  };
  const again = (): void => {
    reset();
    preview.again();
  };
  return (
    <Dialog title={nt(`${way}.title`)} onClose={onClose}>
      <form className={css.form} onSubmit={submit}>
        <Field
          className={css.field}
          label={nt(way === 'rename' ? 'copy.name' : `${way}.target`)}
          value={typed}
          autoFocus
          disabled={job !== undefined}
          readOnly={isPending}
          onText={type}
          onKeyDown={enter}
        />
        <p className={`mono ${css.op}`}>
          {nt(`${kind}.op`, { path: visible(path), target: visible(target) })}
        </p>
        <p className={css.note}>{nt(`${kind}.note`)}</p>
        {job === undefined ? (
          <>
            {isValid || target === path || typed === '' ? null : (
              <p role="status">{nt(way === 'rename' ? 'copy.badName' : 'copy.badPath')}</p>
            )}
            <PreviewPart preview={preview} />
            {plan === undefined ? null : <Findings kind={kind} plan={plan} />}
            <GuardFields draft={guard} />
          </>
        ) : (
          <JobReport job={job} />
        )}
        {fault === null ? null : <FaultNote fault={fault} />}
        <div className={css.actions}>
          {job?.state === 'failed' || (job === undefined && isOutdated(job, fault)) ? (
            <Button onClick={again}>{jt('preview.again')}</Button>
          ) : null}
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

/** A move that cannot copy everything would delete nothing, and leave a partial copy. */
function isBlocked(kind: 'copy' | 'move', plan: JobView | undefined): boolean {
  return kind === 'move' && countOf(plan, 'failed') > 0;
}

/** Says why a plan cannot be started, or else whether the copies keep their kinds and a move can be undone. */
function Findings({ kind, plan }: { readonly kind: 'copy' | 'move'; readonly plan: JobView }) {
  const nt = useNodeTexts();
  const jt = useJobTexts();
  if (isBlocked(kind, plan)) return <p className={nodeCss.warn}>{nt('move.blocked')}</p>;
  if (!hasWrites(plan)) return <p>{jt('preview.nothing')}</p>;
  return (
    <>
      {countOf(plan, 'kindUnknown') === 0 ? <p className={css.note}>{nt('copy.keepsKinds')}</p> : null}
      {kind === 'move' && countOf(plan, 'undoable') === 0 ? (
        <p className={nodeCss.warn}>{nt('move.notUndoable')}</p>
      ) : null}
    </>
  );
}
