import type { Fault, JobView } from '@vivarium/contract';
import { useState } from 'react';
import { formatCount } from '../i18n/format.ts';
import { useLanguage } from '../i18n/language.ts';
import { useStore } from '../store.ts';
import { useNowMs } from '../stores/clock.ts';
import { live } from '../stores/live.ts';
import { FaultNote } from '../ui/fault-note.tsx';
import { ProgressBar } from '../ui/progress-bar.tsx';
import { LossNotes } from '../undo/loss-notes.tsx';
import { useJobTexts } from './en.ts';
import { JobActs } from './job-acts.tsx';
import { PlanFacts } from './job-plan.tsx';
import { countersOf, countName, countOf, isHeld, isPartial, stateKey, toldCounts } from './job-words.ts';
import css from './jobs.module.css';

/** Progress, counts and buttons of a job. */
export function JobProgress({ job }: { readonly job: JobView }) {
  const t = useJobTexts();
  const [fault, setFault] = useState<Fault | null>(null);
  const isOver = job.endedAtMs !== null;
  return (
    <div className={css.progress} data-testid="job" data-state={job.state} data-kind={job.kind}>
      {isHeld(job) ? null : <JobBar job={job} />}
      <p className={css.line} data-testid="job-line">
        <strong>{t(stateKey(job))}</strong> {isHeld(job) ? null : <Far job={job} />}
      </p>
      {isHeld(job) && job.plan !== undefined ? <PlanFacts job={job} plan={job.plan} /> : null}
      <JobCounts job={job} />
      {job.state === 'waiting' ? (
        <p className={css.warn}>{t(isHeld(job) ? 'says.held' : 'says.waiting')}</p>
      ) : null}
      {job.state === 'interrupted' ? <p className={css.warn}>{t('says.interrupted')}</p> : null}
      {job.state === 'interrupted' && job.undo !== null && job.undo.writes > job.done ? (
        <p className={css.warn}>{t('says.atMost', { n: job.undo.writes })}</p>
      ) : null}
      {isOver && isPartial(job) ? (
        <p className={css.warn}>
          {t(job.kind === 'importPlan' ? 'says.leftOut' : 'says.partial', {
            n: countOf(job, 'failed') + countOf(job, 'missed') + countOf(job, 'undoFull'),
          })}
        </p>
      ) : null}
      <LossNotes
        by={
          ['deletePlan', 'cleanupPlan'].includes(job.kind)
            ? 'undo'
            : job.kind.endsWith('Plan')
              ? 'plan'
              : 'result'
        }
        counters={countersOf(job)}
      />
      {job.fault === null || job.state === 'waiting' ? null : <FaultNote fault={job.fault} />}
      {fault === null ? null : <FaultNote fault={fault} />}
      <JobActs job={job} onFault={setFault} />
    </div>
  );
}

/** Shows the counters of a job, such as the numbers of deleted and failed znodes. */
export function JobCounts({ job }: { readonly job: JobView }) {
  const t = useJobTexts();
  const language = useLanguage();
  const counts = toldCounts(job);
  if (counts.length === 0) return null;
  return (
    <ul className={css.counts} data-testid="job-counts">
      {counts.map(([name, n]) => (
        <li key={name} data-count={name}>
          <span className="mono">{formatCount(n, language)}</span> {countName(name, t, n)}
        </li>
      ))}
    </ul>
  );
}

export function JobBar({ job }: { readonly job: JobView }) {
  const t = useJobTexts();
  const isOver = job.endedAtMs !== null;
  const share =
    job.total === null || job.total === 0 ? (isOver ? 1 : null) : Math.min(1, job.done / job.total);
  return <ProgressBar label={t('col.progress')} share={share} state={job.state} />;
}

function Far({ job }: { readonly job: JobView }) {
  const t = useJobTexts();
  const skewMs = useStore(live, (now) => now.skewMs);
  const nowMs = useNowMs() + skewMs;
  const { done, total, perSecond, leftMs, startedAtMs, endedAtMs } = job;
  const tookMs = (endedAtMs ?? nowMs) - startedAtMs;
  return (
    <>
      {total === null ? t('so', { done }) : t('of', { done, total })}
      {endedAtMs === null && perSecond > 0 ? ` · ${t('rate', { n: perSecond })}` : ''}
      {leftMs === null ? '' : ` · ${t('left', { s: Math.ceil(leftMs / 1_000) })}`}
      {endedAtMs === null ? '' : ` · ${t('took', { s: (tookMs / 1_000).toFixed(1) })}`}
    </>
  );
}
