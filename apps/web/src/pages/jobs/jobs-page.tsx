import { Link, useNavigate, useParams } from '@tanstack/react-router';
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
import { useLive } from '../../shared/stores/live.ts';
import { Details, ListPage } from '../../shared/ui/list-page.tsx';
import { PageHeading } from '../../shared/ui/page-heading.tsx';
import { usePageTitle } from '../../shared/ui/page-title.ts';
import { Pane } from '../../shared/ui/pane.tsx';
import { Table } from '../../shared/ui/table/table.tsx';
import { here } from '../../shared/wire/address.ts';

/** Lists jobs with their progress, and shows one of them in detail. */
export function JobsPage() {
  const t = useJobTexts();
  const { id } = useParams({ strict: false });
  const jobs = useLive((now) => now.jobs);
  const heading = jobsHeading(jobs, t).join(useTranslate()('between.sentences'));
  const job = jobs.find((each) => each.id === id);
  const isKnown = useLive((now) => now.ensemble !== null);
  const navigate = useNavigate();
  const close = () => void navigate({ to: '/c/$conn/jobs', params: { conn: here } });
  usePageTitle(job === undefined ? t('title') : jobTitle(job, t));
  return (
    <>
      {isKnown ? <PageHeading answer={<strong>{heading}</strong>} /> : <PageHeading />}
      <ListPage current={id} onClose={close} isWide>
        <Pane title={t('title')} caption={t('caption')}>
          <JobTable jobs={isKnown ? jobs.toReversed() : undefined} current={id} />
        </Pane>
        {id === undefined ? null : (
          <Details
            title={t(job !== undefined && (isHeld(job) || isPreview(job.kind)) ? 'plan' : 'result')}
            label={t('col.detail')}
            onClose={close}
          >
            {job === undefined ? (
              <p className={css.none}>{isKnown ? t('gone') : ''}</p>
            ) : (
              <OneJob key={job.id} job={job} />
            )}
          </Details>
        )}
      </ListPage>
    </>
  );
}

function JobTable({ jobs, current }: { jobs: readonly JobView[] | undefined; current: string | undefined }) {
  const t = useJobTexts();
  const navigate = useNavigate();
  const linkTo = ({ id }: JobView) => ({ to: '/c/$conn/jobs/$id', params: { conn: here, id } }) as const;
  const state = (job: JobView) => (
    <span className={css.state} data-state={stateKey(job) === 'state.partial' ? 'partial' : job.state}>
      {t(stateKey(job))}
    </span>
  );
  const progress = (job: JobView) =>
    job.plan !== undefined && isHeld(job) ? t('plan.count', { n: job.plan.nodes }) : <JobBar job={job} />;
  return (
    <Table
      label={t('title')}
      rows={jobs}
      rowKey={({ id }) => id}
      rowData={({ id }) => ({ 'data-job': id })}
      current={current}
      manual="jobs"
      empty={t('none')}
      onOpen={(job) => void navigate(linkTo(job))}
      columns={[
        {
          head: t('col.job'),
          value: (job) => jobTitle(job, t),
          cell: (job) => <Link {...linkTo(job)}>{jobTitle(job, t)}</Link>,
          fit: 'wrap',
        },
        { head: t('col.state'), value: (job) => t(stateKey(job)), cell: state },
        { head: t('col.progress'), cell: progress, className: css.far },
        { head: t('col.who'), value: ({ who }) => who, look: 'mono', hideBelow: 560 },
        {
          head: t('col.started'),
          value: (job) => formatStamp(job.startedAtMs),
          look: 'mono',
          hideBelow: 560,
        },
      ]}
    />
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
