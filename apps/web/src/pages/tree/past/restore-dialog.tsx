import { useQuery } from '@tanstack/react-query';
import { type JobView, TYPED_NAME_ABOVE } from '@vivarium/contract';
import { type ReactNode, useState } from 'react';
import { pastNodeQuery, planRestore, restoreMutation } from '../../../shared/api/past.ts';
import { GuardFields, useGuardDraft } from '../../../shared/guard/guard-fields.tsx';
import { useOfferUndo } from '../../../shared/guard/offer-undo.ts';
import { formatTime } from '../../../shared/i18n/format.ts';
import { useJobTexts } from '../../../shared/jobs/en.ts';
import { JobReport } from '../../../shared/jobs/job-report.tsx';
import { countOf } from '../../../shared/jobs/job-words.ts';
import { isComplete, isOutdated } from '../../../shared/jobs/outcome.ts';
import { hasWrites, isAllSame } from '../../../shared/jobs/plan-counts.ts';
import { PreviewPart } from '../../../shared/jobs/preview-part.tsx';
import { useJobEnd, useJobSubmit } from '../../../shared/jobs/use-job.ts';
import { usePreview } from '../../../shared/jobs/use-preview.ts';
import { nameOf, visible } from '../../../shared/path.ts';
import { Button } from '../../../shared/ui/button.tsx';
import { dialogCss as css, Dialog, DialogActions } from '../../../shared/ui/dialog.tsx';
import { FaultNote } from '../../../shared/ui/fault-note.tsx';
import { Field } from '../../../shared/ui/field.tsx';
import { IntentButton } from '../../../shared/ui/intent-button.tsx';
import type { PastMoment } from '../../../shared/url/past-moment.ts';
import { DataDiff } from '../../../shared/values/data-diff.tsx';
import nodeCss from '../node/node.module.css';
import { momentText } from './compare-menu.tsx';
import { usePastTreeTexts } from './en.ts';
import { nullChange, useNow } from './now-part.tsx';
import type { Restoring } from './restore-acts.tsx';
import { RestoreWarnings } from './restore-warnings.tsx';

export interface RestoreDialogProps extends Restoring {
  readonly moment: PastMoment;
  readonly onClose: () => void;
  readonly onDone: () => void;
}

/** Previews the writes that a restore would make to the current tree, then starts the restore as a job. */
export function RestoreDialog({ path, isWhole, moment, onClose, onDone }: RestoreDialogProps) {
  const t = usePastTreeTexts();
  const jt = useJobTexts();
  const offerUndo = useOfferUndo();
  const guard = useGuardDraft(path);
  const { submit, job, isPending, fault, reset } = useJobSubmit(restoreMutation);
  const request = { path, at: moment.at, below: isWhole };
  const preview = usePreview(planRestore, request);
  const { plan } = preview;
  useJobEnd(job, (ended) => {
    const n = countOf(ended, 'created') + countOf(ended, 'changed');
    if (!isComplete(ended)) return;
    offerUndo(t('dialog.done', { n, path: visible(path) }), ended.undo, guard.guard);
    onDone();
  });
  const start = (typedName: string): void => {
    if (plan?.digest == null) return;
    void submit({ ...request, plan: plan.id, digest: plan.digest, typedName, guard: guard.guard });
  };
  const again = (): void => {
    reset();
    preview.again();
  };
  const time = momentText(moment);
  const isStale = isOutdated(job, fault);
  const writes = countOf(plan, 'create') + countOf(plan, 'change');
  return (
    <Dialog title={t(moment.backup === undefined ? 'dialog.title' : 'dialog.backup')} onClose={onClose}>
      <p className={`mono ${css.op}`}>
        {t(isWhole ? 'dialog.opTree' : 'dialog.op', { path: visible(path), time })}
      </p>
      {job !== undefined ? (
        <JobReport job={job} />
      ) : (
        <>
          {hasWrites(plan) ? <RestoreWarnings path={path} moment={moment} /> : null}
          {hasWrites(plan) && !isWhole ? <Difference path={path} moment={moment} /> : null}
          <PreviewPart preview={preview} />
          {plan === undefined ? null : <Effect plan={plan} />}
        </>
      )}
      <FaultNote fault={fault} />
      {job === undefined && hasWrites(plan) && !isStale ? (
        <Questions
          path={path}
          writes={writes}
          counters={countOf(plan, 'countersDue')}
          isReady={guard.isReady && !isPending}
          onClose={onClose}
          onStart={start}
        >
          <GuardFields draft={guard} />
        </Questions>
      ) : (
        <div className={css.actions}>
          {isStale ? <Button onClick={again}>{jt('preview.again')}</Button> : null}
          <Button onClick={onClose}>{t('dialog.close')}</Button>
        </div>
      )}
    </Dialog>
  );
}

/** Says what a restore does beyond its rows, or that it has nothing to write. */
function Effect({ plan }: { readonly plan: JobView }) {
  const t = usePastTreeTexts();
  const jt = useJobTexts();
  if (hasWrites(plan))
    return (
      <p className={css.note}>
        {t('dialog.stay')} {countOf(plan, 'create') > 0 ? t('dialog.anew') : null}
      </p>
    );
  return <p>{isAllSame(plan) ? t('dialog.nothing') : jt('preview.nothing')}</p>;
}

/** Shows a diff between the current data and the data to restore. */
function Difference({ path, moment }: { readonly path: string; readonly moment: PastMoment }) {
  const t = usePastTreeTexts();
  const now = useNow(path);
  const { data: then } = useQuery(pastNodeQuery(moment.at, path));
  if (now === undefined || now === 'gone' || then === undefined) return null;
  const { version, mtimeMs } = now.stat;
  const change = nullChange(then, now);
  return (
    <>
      <p className={nodeCss.warn}>{t('dialog.changedSince', { version, time: formatTime(mtimeMs) })}</p>
      {then.isMasked === true || now.isMasked === true ? (
        <p>{t('now.masked')}</p>
      ) : change !== null ? (
        <p>{t(change)}</p>
      ) : (
        <DataDiff
          before={now.data}
          after={then.data}
          beforeLabel={t('tree.now')}
          afterLabel={t('dialog.then')}
        />
      )}
    </>
  );
}

interface QuestionsProps {
  readonly path: string;
  readonly writes: number;
  /** Number of sequence counters to restore. */
  readonly counters: number;
  readonly isReady: boolean;
  readonly onClose: () => void;
  readonly onStart: (typedName: string) => void;
  readonly children: ReactNode;
}

function Questions({ path, writes, counters, isReady, onClose, onStart, children }: QuestionsProps) {
  const t = usePastTreeTexts();
  const jt = useJobTexts();
  const [typed, setTyped] = useState('');
  const name = nameOf(path);
  const needsName = writes > TYPED_NAME_ABOVE;
  return (
    <>
      {needsName ? (
        <Field label={t('dialog.type', { name: visible(name), n: writes })} value={typed} onText={setTyped} />
      ) : null}
      {children}
      <DialogActions onCancel={onClose}>
        <IntentButton disabled={!isReady || (needsName && typed !== name)} onClick={() => onStart(typed)}>
          {writes === 0 ? jt('counters.start', { n: counters }) : t('dialog.submit', { n: writes })}
        </IntentButton>
      </DialogActions>
    </>
  );
}
