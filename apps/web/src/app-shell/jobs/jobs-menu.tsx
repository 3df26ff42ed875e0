import { Link } from '@tanstack/react-router';
import type { JobView } from '@vivarium/contract';
import { useState } from 'react';
import { currentEnsemble } from '../../shared/http/address.ts';
import { formatAge } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { useJobTexts } from '../../shared/jobs/en.ts';
import { isHeld, jobsHeading, jobTitle, stateKey } from '../../shared/jobs/job-labels.ts';
import { JobProgress } from '../../shared/jobs/job-progress.tsx';
import { isPreview } from '../../shared/jobs/plan-counts.ts';
import { useServerNowMs } from '../../shared/stores/clock.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import css from './jobs-menu.module.css';

const ENDED_MAX = 4;

/** Lists all unfinished jobs with their progress, then the latest finished ones. */
export function JobsMenu({ onClose }: { readonly onClose: () => void }) {
  const t = useTranslate();
  const tJob = useJobTexts();
  const jobs = useStream((state) => state.jobs);
  const isKnown = useStream((state) => state.ensemble !== null);
  // A job that ends while the list is open keeps its place.
  const [endedBefore] = useState(() =>
    jobs.filter(({ endedAtMs }) => endedAtMs !== null).map(({ id }) => id),
  );
  const newestFirst = jobs.filter(({ kind }) => !isPreview(kind)).reverse();
  const current = jobs.filter(({ id }) => !endedBefore.includes(id));
  const ended = newestFirst.filter(({ id }) => endedBefore.includes(id)).slice(0, ENDED_MAX);
  return (
    <section aria-label={tJob('title')}>
      <div className={css.line}>
        <strong>{tJob('title')}</strong>
        <span className="label">{isKnown ? jobsHeading(jobs, tJob).join(t('between.sentences')) : null}</span>
        <Link to="/c/$conn/jobs" params={{ conn: currentEnsemble }} className={css.end} onClick={onClose}>
          {tJob('showAll')}
        </Link>
      </div>
      <ul className={css.jobs}>
        {[...current, ...ended].map((job) => (
          <li key={job.id}>
            <div className={css.line}>
              <Link to="/c/$conn/jobs/$id" params={{ conn: currentEnsemble, id: job.id }} onClick={onClose}>
                {jobTitle(job, tJob)}
              </Link>
              {job.endedAtMs !== null || isHeld(job) ? <Outcome job={job} /> : null}
            </div>
            {job.endedAtMs === null && !isHeld(job) ? (
              <div className={css.progress}>
                <JobProgress job={job} />
              </div>
            ) : null}
          </li>
        ))}
      </ul>
    </section>
  );
}

function Outcome({ job }: { readonly job: JobView }) {
  const t = useTranslate();
  const tJob = useJobTexts();
  const nowMs = useServerNowMs();
  return (
    <span className={`label ${css.end}`}>
      {tJob(stateKey(job))} · {formatAge(nowMs - (job.endedAtMs ?? job.startedAtMs), t)}
    </span>
  );
}
