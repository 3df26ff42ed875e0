import { useQuery } from '@tanstack/react-query';
import { type RestorePlan, TYPED_NAME_ABOVE } from '@vivarium/contract';
import { type ReactNode, useState } from 'react';
import { pastNodeQuery, restoreMutation, restorePlanQuery } from '../../../shared/api/past.ts';
import { GuardFields, useGuardDraft } from '../../../shared/guard/guard-fields.tsx';
import { useOfferUndo } from '../../../shared/guard/offer-undo.ts';
import { formatBytes, formatTime } from '../../../shared/i18n/format.ts';
import { useLanguage, useTranslate } from '../../../shared/i18n/language.ts';
import { useJobTexts } from '../../../shared/jobs/en.ts';
import { JobProgress } from '../../../shared/jobs/job-progress.tsx';
import { countOf } from '../../../shared/jobs/job-words.ts';
import { useJobEnd, useJobSubmit } from '../../../shared/jobs/use-job.ts';
import { nameOf, visible } from '../../../shared/path.ts';
import { Button } from '../../../shared/ui/button.tsx';
import { dialogCss as css, Dialog } from '../../../shared/ui/dialog.tsx';
import { Diff } from '../../../shared/ui/diff.tsx';
import { FaultNote } from '../../../shared/ui/fault-note.tsx';
import { Field } from '../../../shared/ui/field.tsx';
import { IntentButton } from '../../../shared/ui/intent-button.tsx';
import { LossNotes } from '../../../shared/undo/loss-notes.tsx';
import type { PastMoment } from '../../../shared/url/past-moment.ts';
import { bytesOfBase64 } from '../../../shared/wire/bytes.ts';
import { faultOf } from '../../../shared/wire/fault.ts';
import { comparedTexts } from '../node/decode/compared-texts.ts';
import nodeCss from '../node/node.module.css';
import { usePastTreeTexts } from './en.ts';
import { nullChange, useNow } from './now-part.tsx';
import pastCss from './past.module.css';
import { RestoreWarnings } from './restore-warnings.tsx';

export interface RestoreDialogProps {
  readonly path: string;
  readonly isWhole: boolean;
  readonly moment: PastMoment;
  readonly onClose: () => void;
  readonly onDone: () => void;
}

/** Previews the writes that a restore would make to the current tree, then starts the restore as a job. */
export function RestoreDialog({ path, isWhole, moment, onClose, onDone }: RestoreDialogProps) {
  const t = usePastTreeTexts();
  const language = useLanguage();
  const offerUndo = useOfferUndo();
  const guard = useGuardDraft(path);
  const { submit, job, isPending, fault, reset } = useJobSubmit(restoreMutation);
  const { data: plan, error, refetch } = useQuery(restorePlanQuery(moment.at, path, isWhole));
  useJobEnd(job, (ended) => {
    const n = countOf(ended, 'created') + countOf(ended, 'changed');
    if (ended.state !== 'done' || countOf(ended, 'failed') > 0) return;
    offerUndo(t('dialog.done', { n, path: visible(path) }), ended.undo, guard.guard);
    onDone();
  });
  const start = (typedName: string): void => {
    if (plan === undefined) return;
    void submit({ path, at: plan.at, below: isWhole, digest: plan.digest, typedName, guard: guard.guard });
  };
  const again = (): void => {
    reset();
    void refetch();
  };
  const time = moment.atMs === null ? moment.zxid : formatTime(moment.atMs, language);
  const isStale = fault?.code === 'SUBTREE_CHANGED' || job?.fault?.code === 'SUBTREE_CHANGED';
  const writes = plan === undefined ? 0 : plan.create + plan.change;
  const counters = plan?.counters?.due ?? 0;
  return (
    <Dialog title={t(moment.backup === undefined ? 'dialog.title' : 'dialog.backup')} onClose={onClose}>
      <p className={`mono ${css.op}`}>
        {t(isWhole ? 'dialog.opTree' : 'dialog.op', { path: visible(path), time })}
      </p>
      {job !== undefined ? (
        <JobProgress job={job} />
      ) : plan === undefined ? (
        error === null && <p role="status">{t('dialog.planning')}</p>
      ) : (
        <Review plan={plan} path={path} isWhole={isWhole} moment={moment} />
      )}
      {error === null ? null : <FaultNote fault={faultOf(error)} />}
      {fault === null ? null : <FaultNote fault={fault} />}
      {job === undefined && plan !== undefined && writes + counters > 0 && !isStale ? (
        <Questions
          path={path}
          writes={writes}
          counters={counters}
          isReady={guard.isReady && !isPending}
          onClose={onClose}
          onStart={start}
        >
          <GuardFields draft={guard} />
        </Questions>
      ) : (
        <div className={css.actions}>
          {isStale ? <Button onClick={again}>{t('dialog.again')}</Button> : null}
          <Button onClick={onClose}>{t('dialog.close')}</Button>
        </div>
      )}
    </Dialog>
  );
}

interface ReviewProps {
  readonly plan: RestorePlan;
  readonly path: string;
  readonly isWhole: boolean;
  readonly moment: PastMoment;
}

/** Summarises the planned restore: counts by kind, plus a data diff for one znode or a list of paths for a subtree. */
function Review({ plan, path, isWhole, moment }: ReviewProps) {
  const t = usePastTreeTexts();
  const tt = useTranslate();
  const jt = useJobTexts();
  const { counters } = plan;
  if (plan.create + plan.change === 0 && plan.hidden === 0 && counters === undefined)
    return <p>{t('dialog.nothing')}</p>;
  const counts = (['create', 'change', 'same', 'ephemeral', 'hidden', 'kept'] as const).filter(
    (step) => plan[step] > 0,
  );
  return (
    <div className={pastCss.review} data-testid="restore-review">
      <RestoreWarnings path={path} moment={moment} />
      {isWhole ? null : <Difference path={path} moment={moment} />}
      <ul className={pastCss.steps}>
        {counts.map((step) => (
          <li key={step} data-step={step}>
            {t(`dialog.${step}`, { n: plan[step] })}
          </li>
        ))}
        {counters === undefined || counters.due === 0 ? null : (
          <li>{jt('counters.due', { n: counters.due })}</li>
        )}
      </ul>
      {isWhole ? <Steps plan={plan} /> : null}
      <LossNotes by="plan" counters={counters} />
      <p className={css.note}>{t('dialog.effect', { size: formatBytes(plan.bytes, tt) })}</p>
      <p className={css.note}>{t('dialog.stay')}</p>
    </div>
  );
}

function Steps({ plan }: { readonly plan: RestorePlan }) {
  const t = usePastTreeTexts();
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard.
    <ul className={pastCss.planned} tabIndex={0} aria-label={t('dialog.list')}>
      {plan.list.map(({ path, step }) => (
        <li key={path}>
          <span className="label">{t(`dialog.step.${step}`)}</span>
          <span className="mono" title={path}>
            {visible(path)}
          </span>
        </li>
      ))}
    </ul>
  );
}

/** Shows a diff between the current data and the data to restore. */
function Difference({ path, moment }: { readonly path: string; readonly moment: PastMoment }) {
  const t = usePastTreeTexts();
  const language = useLanguage();
  const now = useNow(path);
  const { data: then } = useQuery(pastNodeQuery(moment.at, path));
  if (now === undefined || now === 'gone' || then === undefined) return null;
  const { version, mtimeMs } = now.stat;
  const change = nullChange(then, now);
  const [before, after] = comparedTexts(bytesOfBase64(now.data), bytesOfBase64(then.data)) ?? [null, null];
  return (
    <>
      <p className={nodeCss.warn}>
        {t('dialog.changedSince', { version, time: formatTime(mtimeMs, language) })}
      </p>
      {then.isMasked === true || now.isMasked === true ? (
        <p>{t('now.masked')}</p>
      ) : change !== null || before === null || after === null ? (
        <p>{t(change ?? 'now.binary')}</p>
      ) : (
        <Diff before={before} after={after} beforeLabel={t('dialog.now')} afterLabel={t('dialog.then')} />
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
        <Field
          className={css.field}
          label={t('dialog.type', { name: visible(name), n: writes })}
          value={typed}
          onText={setTyped}
        />
      ) : null}
      {children}
      <div className={css.actions}>
        <Button onClick={onClose}>{t('dialog.cancel')}</Button>
        <IntentButton disabled={!isReady || (needsName && typed !== name)} onClick={() => onStart(typed)}>
          {writes === 0 ? jt('counters.start', { n: counters }) : t('dialog.submit', { n: writes })}
        </IntentButton>
      </div>
    </>
  );
}
