import type { JobView } from '@vivarium/contract';
import { type KeyboardEvent, useRef } from 'react';
import { cancelJobMutation } from '../../../shared/api/jobs.ts';
import { ConsentFields } from '../../../shared/confirmation/consent.tsx';
import { GuardFields } from '../../../shared/guard/guard-fields.tsx';
import { useApprovalLabel } from '../../../shared/guard/use-approval-label.ts';
import { currentEnsemble } from '../../../shared/http/address.ts';
import { ImpactNote } from '../../../shared/impact/impact.tsx';
import { isHeld, isQueued } from '../../../shared/jobs/job-labels.ts';
import { useJobSubmit } from '../../../shared/jobs/use-job.ts';
import { displayPath, nameOf } from '../../../shared/path.ts';
import { useEnsembleLabel } from '../../../shared/stores/use-ensemble-label.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { ignoreStrayTyping } from '../../../shared/ui/keyboard/stray-typing.ts';
import { FaultNote } from '../../../shared/ui/notes/fault-note.tsx';
import { Dialog, DialogActions } from '../../../shared/ui/overlays/dialog.tsx';
import { useNodeTexts } from '../en.ts';
import { WatcherCount } from '../node/watcher-count.tsx';
import { conflictOf } from './conflicts.ts';
import { useSaveTexts } from './en.ts';
import { ReviewRow } from './review-row.tsx';
import css from './save.module.css';
import { cancelReview, saveRequest } from './save-state.ts';
import { type SaveFlow, useSave } from './use-save.ts';

const NAMES_MAX = 3;

const close = (): void => saveRequest.set(null);

/** Saves the unsaved changes. It stays invisible during a direct save that needs no attention. */
export function SaveReview() {
  const t = useSaveTexts();
  const tNode = useNodeTexts();
  const ensemble = useEnsembleLabel() ?? currentEnsemble;
  const flow = useSave();
  const { changes, included, check, impact, isSending } = flow;
  const approvalLabel = useApprovalLabel();
  const list = useRef<HTMLUListElement>(null);
  if (!flow.showsReview) return null;
  // The list gets the focus instead of Save, which a space that was meant for the value would press.
  const onKeyDown = (event: KeyboardEvent<HTMLElement>): void => {
    if (event.target !== event.currentTarget || event.repeat) return;
    ignoreStrayTyping(event);
    if (event.key !== 'Enter' || event.defaultPrevented) return;
    event.preventDefault();
    if (flow.canSave && (event.ctrlKey || event.metaKey)) flow.save();
    else flow.saveIfClean();
  };
  const save = (): void => {
    // The button is about to be disabled, which would drop the focus.
    list.current?.focus({ preventScroll: true });
    flow.save();
  };
  const saveLabel = changes.length > 1 ? t('save', { n: included.length }) : tNode('editor.send');
  // A single change is a plain write, which needs no approval.
  const request = included.length > 1 ? approvalLabel : null;
  return (
    <Dialog title={t('title', { ensemble })} onClose={isSending ? close : cancelReview}>
      <div className={`column ${css.review}`} data-testid="review" data-plan="narrow" data-grows="true">
        <ul
          ref={list}
          className={css.changes}
          // biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard.
          tabIndex={0}
          aria-label={tNode('review.label')}
          onKeyDown={onKeyDown}
        >
          {changes.map((change) => (
            <ReviewRow
              key={change.path}
              change={change}
              notes={check.notes.get(change.path)}
              failure={flow.failure}
              isIncluded={included.includes(change)}
              isOnlyWrite={included.length === 1 && included[0] === change}
              isSending={isSending}
              onInclude={
                changes.length > 1 || included.length === 0
                  ? (isOn) => flow.include([change.path], isOn)
                  : null
              }
            />
          ))}
        </ul>
        <Status flow={flow} />
        {changes.length === 1 && changes[0] && (
          <div className={css.watchers}>
            <WatcherCount path={changes[0].path} />
          </div>
        )}
        <ImpactNote check={impact} />
        <ConsentFields consent={flow.consent} isFocused />
        <GuardFields draft={flow.guard} />
        <DialogActions {...(isSending ? { onClose: close } : { onCancel: cancelReview })}>
          {check.fault !== null && <Button onClick={check.retry}>{t('retry')}</Button>}
          {/* A double click on the bar's button must not confirm the review that it opens. */}
          <Button
            variant="primary"
            title={tNode('review.keys')}
            disabled={!flow.canSave}
            onClick={({ detail }) => detail < 2 && save()}
          >
            {request ?? (isSending ? tNode('editor.saving') : saveLabel)}
          </Button>
        </DialogActions>
      </div>
    </Dialog>
  );
}

/** Says what became of the last attempt, and what the next one needs. */
function Status({ flow }: { readonly flow: SaveFlow }) {
  const t = useSaveTexts();
  const { failure, check, job, changes, included } = flow;
  if (job?.state === 'waiting' && !isHeld(job)) return <Waiting job={job} />;
  const isSeveral = changes.length > 1;
  const culprit = included.find(({ path }) => failure?.outcome === 'rejected' && failure.codes.has(path));
  // The row explains a conflict.
  const isExplained = failure?.fault?.current != null;
  // The list may be scrolled, so name the changes that need attention.
  const flagged = included.filter(
    ({ path, draft, problem }) =>
      problem !== null || check.notes.has(path) || conflictOf(path, draft) !== null,
  );
  const names = flagged
    .slice(0, NAMES_MAX)
    .map(({ path }) => displayPath(nameOf(path)))
    .join(', ');
  return (
    <>
      {failure && failure.fault?.code !== 'WRITE_CANCELED' && (
        <p role="alert" className="caution" data-testid="save-failure">
          <strong>{t(failure.outcome)}</strong>{' '}
          {culprit && isSeveral && t('culprit', { path: displayPath(culprit.path) })}
        </p>
      )}
      <FaultNote fault={(isExplained ? null : failure?.fault) ?? check.fault} />
      {check.split !== null && <p className="caution">{t(`split.${check.split}`)}</p>}
      {check.split === null && isSeveral && (
        <p role="status" className={flagged.length > 0 ? css.error : 'soft'}>
          {flagged.length > 0
            ? t('flagged', { n: flagged.length, names: flagged.length > NAMES_MAX ? `${names}, …` : names })
            : t(included.length < changes.length ? 'atomic.some' : 'atomic')}
        </p>
      )}
    </>
  );
}

function Waiting({ job }: { readonly job: JobView }) {
  const t = useSaveTexts();
  const { submit, fault } = useJobSubmit(cancelJobMutation);
  return (
    <>
      <p role="status" className="caution">
        {t(isQueued(job) ? 'waiting.job' : 'waiting.ensemble')}
      </p>
      <div className="row">
        <Button onClick={() => void submit(job.id)}>{t('withdraw')}</Button>
      </div>
      <FaultNote fault={fault} />
    </>
  );
}
