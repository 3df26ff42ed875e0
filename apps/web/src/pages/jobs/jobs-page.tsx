import { Link, useParams } from '@tanstack/react-router';
import type { JobView } from '@vivarium/contract';
import { formatStamp } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { useJobTexts } from '../../shared/jobs/en.ts';
import { ItemList } from '../../shared/jobs/item-list.tsx';
import { JobBar, JobProgress } from '../../shared/jobs/job-progress.tsx';
import { JobReport } from '../../shared/jobs/job-report.tsx';
import { isHeld, jobsHeading, jobTitle, stateKey } from '../../shared/jobs/job-words.ts';
import css from '../../shared/jobs/jobs.module.css';
import { hasPlan, isPreview } from '../../shared/jobs/plan-counts.ts';
import { PlanView } from '../../shared/jobs/plan-view.tsx';
import { useJobItems } from '../../shared/jobs/use-job.ts';
import { Verdict } from '../../shared/member/verdict.tsx';
import { useStore } from '../../shared/store.ts';
import { live } from '../../shared/stores/live.ts';
import { usePageTitle } from '../../shared/ui/page-title.ts';
import { Pane } from '../../shared/ui/pane.tsx';
import plain from '../../shared/ui/plain-table.module.css';
import { Scroller } from '../../shared/ui/scroller.tsx';
import { here } from '../../shared/wire/address.ts';

/** Lists jobs with their progress, and shows one of them in detail. */
export function JobsPage() {
  const t = useJobTexts();
  const { id } = useParams({ strict: false });
  const jobs = useStore(live, (now) => now.jobs);
  const heading = jobsHeading(jobs, t).join(useTranslate()('between.sentences'));
  const job = jobs.find((each) => each.id === id);
  const isKnown = useStore(live, (now) => now.ensemble !== null);
  usePageTitle(job === undefined ? t('title') : jobTitle(job, t));
  return (
    <>
      {isKnown ? <Verdict answer={<strong>{heading}</strong>} /> : <Verdict />}
      <div
        className={css.page}
        data-one={id !== undefined}
        data-plan={job !== undefined && hasPlan(job.kind)}
      >
        <Pane title={t('title')} caption={t('caption')} className={css.pane}>
          {jobs.length === 0 ? (
            <p className={css.none}>{isKnown ? t('none') : ''}</p>
          ) : (
            <JobTable jobs={jobs.toReversed()} current={id} />
          )}
        </Pane>
        {id === undefined ? null : (
          <Pane
            title={t(job !== undefined && (isHeld(job) || isPreview(job.kind)) ? 'plan' : 'result')}
            className={css.pane}
          >
            {job === undefined ? (
              <p className={css.none}>{isKnown ? t('gone') : ''}</p>
            ) : (
              <OneJob key={job.id} job={job} />
            )}
          </Pane>
        )}
      </div>
    </>
  );
}

function JobTable({
  jobs,
  current,
}: {
  readonly jobs: readonly JobView[];
  readonly current: string | undefined;
}) {
  const t = useJobTexts();
  return (
    <Scroller className={css.scroll} aria-label={t('caption')}>
      <table className={`${plain.table} ${css.table}`}>
        <thead>
          <tr className="label">
            <th scope="col">{t('col.job')}</th>
            <th scope="col">{t('col.state')}</th>
            <th scope="col" className={css.far}>
              {t('col.progress')}
            </th>
            <th scope="col" className={css.wide}>
              {t('col.who')}
            </th>
            <th scope="col" className={css.wide}>
              {t('col.started')}
            </th>
          </tr>
        </thead>
        <tbody>
          {jobs.map((job) => (
            <tr key={job.id} aria-current={job.id === current} data-job={job.id}>
              <td>
                <Link to="/c/$conn/jobs/$id" params={{ conn: here, id: job.id }}>
                  {jobTitle(job, t)}
                </Link>
              </td>
              <td
                className={css.state}
                data-state={stateKey(job) === 'state.partial' ? 'partial' : job.state}
              >
                {t(stateKey(job))}
              </td>
              <td>
                {job.plan !== undefined && isHeld(job) ? (
                  t('plan.count', { n: job.plan.nodes })
                ) : (
                  <JobBar job={job} />
                )}
              </td>
              <td className={`mono ${css.wide}`}>{job.who}</td>
              <td className={`mono ${css.wide}`}>{formatStamp(job.startedAtMs)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Scroller>
  );
}

function OneJob({ job }: { readonly job: JobView }) {
  const t = useJobTexts();
  return (
    <div className={css.one}>
      <h3 className={css.name}>{jobTitle(job, t)}</h3>
      {hasPlan(job.kind) ? <PlannedJob job={job} /> : <ReadingJob job={job} />}
    </div>
  );
}

function PlannedJob({ job }: { readonly job: JobView }) {
  const t = useJobTexts();
  // The items of a preview repeat its rows. Only those of a clean-up also say which znodes are kept.
  if (isPreview(job.kind) && job.kind !== 'cleanupPlan') return <JobProgress job={job} />;
  return (
    <>
      <JobReport job={job} />
      {isPreview(job.kind) || isHeld(job) ? null : (
        <>
          <h4 className="label">{t('plan')}</h4>
          {/* A job that makes its own plan has no rows at first, so read them again when it ends. */}
          <PlanView key={job.endedAtMs} job={job} />
        </>
      )}
    </>
  );
}

function ReadingJob({ job }: { readonly job: JobView }) {
  const items = useJobItems(job);
  return (
    <>
      <JobProgress job={job} />
      <ItemList job={job} items={items} mark={job.kind === 'search' ? (job.query ?? '') : ''} />
    </>
  );
}
