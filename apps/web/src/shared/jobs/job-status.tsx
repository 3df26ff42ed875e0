import type { Fault, JobView } from '@vivarium/contract';
import { type ReactNode, useState } from 'react';
import { wroteNothing } from '../guard/write-outcome.ts';
import { useServerNowMs } from '../stores/clock.ts';
import { FaultNote } from '../ui/notes/fault-note.tsx';
import { ProgressBar } from '../ui/notes/progress-bar.tsx';
import { Status } from '../ui/notes/status.tsx';
import { LossNotes } from '../undo/loss-notes.tsx';
import { useJobTexts } from './en.ts';
import { JobActions, type JobActionsProps } from './job-actions.tsx';
import { JobCounts } from './job-counts.tsx';
import { countersOf, isHeld, isQueued, stateKey, stateLevel } from './job-labels.ts';
import { PlanFacts } from './job-plan.tsx';
import css from './jobs.module.css';
import { isRejectedTransaction, isSubtreeKept, resultCounts } from './outcome.ts';
import { isPreview, sumOf } from './plan-counts.ts';
import { PlanView } from './plan-view.tsx';
import { useUndoState } from './use-job.ts';

/** Counts that explain by their own names why a job is partly done. */
const LEFT_OUT = ['countersLost', 'hidden', 'uncompared', 'masked'] as const;

export interface JobStatusProps extends Pick<JobActionsProps, 'job' | 'UndoDialog'> {
  /** Shown above the buttons. */
  readonly children?: ReactNode;
}

/** Progress, counts and buttons of a job. A finished preview and a job that waits for approval show their plan. */
export function JobStatus({ job, UndoDialog, children }: JobStatusProps) {
  const t = useJobTexts();
  const [fault, setFault] = useState<Fault | null>(null);
  const state = stateKey(job);
  const undone = useUndoState(job);
  return (
    <div className={css.progress} data-testid="job" data-state={job.state} data-kind={job.kind}>
      {isHeld(job) || job.state === 'done' ? null : <JobBar job={job} />}
      <p className="row soft" data-testid="job-line">
        <Status level={undone === null ? stateLevel(job) : 'advice'}>
          {t(undone === null ? state : `state.${undone}`)}
        </Status>{' '}
        {isHeld(job) || undone !== null || job.isAtMost ? null : <Far job={job} />}
      </p>
      {isHeld(job) && job.plan !== undefined ? <PlanFacts job={job} plan={job.plan} /> : null}
      {isHeld(job) || state === 'state.planned' ? (
        <PlanView job={job} />
      ) : undone === null ? (
        <Outcome job={job} />
      ) : (
        <p>{t(`says.${undone}`)}</p>
      )}
      {job.state === 'waiting' ? <p className="caution">{t(waitingKey(job))}</p> : null}
      {job.holdsBack === undefined ? null : <p className="caution">{t(`says.holdsBack.${job.holdsBack}`)}</p>}
      {children}
      <FaultNote fault={fault} />
      <JobActions job={job} UndoDialog={UndoDialog} onFault={setFault} />
    </div>
  );
}

function waitingKey(job: JobView): 'says.held' | 'says.queued' | 'says.waiting' {
  if (isHeld(job)) return 'says.held';
  return isQueued(job) ? 'says.queued' : 'says.waiting';
}

function changedKey(job: JobView): `says.${'changed' | 'changedLater' | 'noneDeleted' | 'noneMoved'}` {
  if (job.kind === 'undo') return 'says.changedLater';
  if (!isSubtreeKept(job)) return 'says.changed';
  return job.kind === 'move' && sumOf(job.counts, 'copied', 'same') === 0
    ? 'says.noneMoved'
    : 'says.noneDeleted';
}

/** Says what a job has done so far, and what it has left and why. */
function Outcome({ job }: { readonly job: JobView }) {
  const t = useJobTexts();
  const counts = resultCounts(job);
  if (isPreview(job.kind) && job.state !== 'failed') return <JobCounts counts={counts} />;
  if (isRejectedTransaction(job) && job.items > 0) return <p className="caution">{t('edit.rejected')}</p>;
  const isOver = job.endedAtMs !== null;
  const changed = isOver ? sumOf(job.counts, 'changedSince') : 0;
  const left = isOver ? sumOf(counts, 'failed', 'missed', 'undoFull') : 0;
  const lostCount = sumOf(counts, 'undoLost');
  const isExplained =
    job.state === 'waiting' ||
    (job.fault?.code === 'PARTLY_DONE' && changed + left + lostCount + sumOf(counts, ...LEFT_OUT) > 0);
  // The general texts address the reader, who may be the approver.
  const code = job.approvedAtMs === undefined ? undefined : job.fault?.code;
  const cause = code === 'NO_RIGHT' || code === 'LOCKED' ? t(`requester.${code}`, { who: job.who }) : null;
  return (
    <>
      <JobCounts counts={counts} isAtMost={job.isAtMost === true} />
      {job.fault === null || isExplained ? null : <FaultNote fault={job.fault} cause={cause} />}
      {job.rejectedBy === undefined ? null : (
        <p className="caution">{t('says.rejected', { who: job.rejectedBy })}</p>
      )}
      {job.state === 'interrupted' ? (
        <p className="caution">
          {t(job.wasWaiting && wroteNothing(job) ? 'says.unapproved' : 'says.interrupted')}
        </p>
      ) : null}
      {job.isAtMost ? <p className="caution">{t('says.atMost')}</p> : null}
      {changed === 0 ? null : <p className="caution">{t(changedKey(job), { n: changed })}</p>}
      {left === 0 ? null : (
        <p className="caution">{t(job.items > 0 ? 'says.partial' : 'says.unlisted', { n: left })}</p>
      )}
      {lostCount === 0 ? null : <p className="caution">{t('says.undoLost', { n: lostCount })}</p>}
      {job.kind === 'move' && stateKey(job) === 'state.partial' ? (
        <p className="caution">{t('says.halfMoved')}</p>
      ) : null}
      {isPreview(job.kind) ? null : <LossNotes by="result" counters={countersOf(job)} />}
    </>
  );
}

export function JobBar({ job }: { readonly job: JobView }) {
  const t = useJobTexts();
  const isOver = job.endedAtMs !== null;
  const share =
    job.total === null || job.total === 0 ? (isOver ? 1 : null) : Math.min(1, job.done / job.total);
  const state = stateKey(job) === 'state.partial' ? 'partial' : job.state;
  return <ProgressBar label={t('col.progress')} share={share} state={state} />;
}

function Far({ job }: { readonly job: JobView }) {
  const t = useJobTexts();
  const nowMs = useServerNowMs();
  const { done, total, perSecond, leftMs, startedAtMs, endedAtMs } = job;
  const tookMs = (endedAtMs ?? nowMs) - startedAtMs;
  const far = total === null ? t('so', { done }) : t('of', { done, total });
  const end = total === null || total <= done ? t('processed', { done }) : t('processed.of', { done, total });
  return (
    <>
      {`· ${endedAtMs === null ? far : end}`}
      {endedAtMs === null && perSecond > 0 ? ` · ${t('rate', { n: perSecond })}` : ''}
      {leftMs === null ? '' : ` · ${t('left', { s: Math.ceil(leftMs / 1_000) })}`}
      {endedAtMs === null ? '' : ` · ${t('took', { s: (tookMs / 1_000).toFixed(1) })}`}
    </>
  );
}
