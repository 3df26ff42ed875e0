import { backupOfMoment, type JobPlan, type JobView } from '@vivarium/contract';
import type { ReactNode } from 'react';
import { formatCount, formatTimestamp } from '../i18n/format.ts';
import { useTranslate } from '../i18n/language.ts';
import { escapeInvisible } from '../path.ts';
import { aclText } from '../perms.ts';
import { type TranslateJob, useJobTexts } from './en.ts';
import { countName, reportedCounts, sourceOf } from './job-labels.ts';
import css from './jobs.module.css';
import { shownCounts, sumOf } from './plan-counts.ts';
import { useJob } from './use-job.ts';

/** Shows what a job that waits for approval will do, who asked for it, and why. */
export function PlanFacts({ job, plan }: { readonly job: JobView; readonly plan: JobPlan }) {
  const t = useJobTexts();
  const tCommon = useTranslate();
  const preview = useJob(plan.preview ?? null);
  const { acl, pastMs, reason, ticket } = plan;
  const counts = reportedCounts(shownCounts(plan.counts)).map(
    ([name, n]) => `${formatCount(n)} ${countName(name, t, n)}`,
  );
  const isCopy = job.kind === 'copy' || job.kind === 'move';
  const id = backupOfMoment(job.query ?? '');
  const paths = isCopy ? [job.target ?? job.path] : plan.paths;
  return (
    <dl className={css.facts} data-testid="job-plan">
      <Fact name={t('plan.effect')}>
        {effectOf(job, plan, t)}
        {job.isSubset ? `\n${t('does.subset')}` : null}
      </Fact>
      {isCopy ? (
        <Fact name={t('plan.source')} isMono>
          {sourceOf(job)}
        </Fact>
      ) : null}
      <Fact name={t('plan.target')} isMono>
        {paths.map(escapeInvisible).join('\n')}
      </Fact>
      {pastMs === undefined ? null : (
        <Fact name={t('plan.past')}>
          {pastMs === null
            ? t('plan.zxid', { zxid: job.query ?? '' })
            : id !== null
              ? t('plan.backup', { time: formatTimestamp(pastMs), id })
              : t('plan.time', { time: formatTimestamp(pastMs), zxid: job.query ?? '' })}
        </Fact>
      )}
      {acl === undefined ? null : (
        <Fact name={t('plan.acl')} isMono>
          {acl.map((entry) => escapeInvisible(aclText([entry]))).join('\n')}
        </Fact>
      )}
      <Fact name={t('plan.nodes')}>
        <strong>{t('plan.count', { n: plan.nodes })}</strong>
        {counts.length === 0 ? null : `\n${counts.join(tCommon('between.items'))}`}
      </Fact>
      {preview === undefined ? null : (
        <Fact name={t('plan.preview')}>
          {t('plan.local', { time: formatTimestamp(preview.startedAtMs) })}
        </Fact>
      )}
      <Fact name={t('plan.who')} isMono>
        {job.who}
      </Fact>
      <Fact name={t('plan.reason')}>{reason === null ? <None /> : escapeInvisible(reason)}</Fact>
      <Fact name={t('plan.ticket')}>{ticket === null ? <None /> : escapeInvisible(ticket)}</Fact>
      <Fact name={t('plan.expires')}>{t('plan.local', { time: formatTimestamp(plan.untilMs) })}</Fact>
    </dl>
  );
}

function effectOf({ kind }: JobView, { overwrite, below, counts }: JobPlan, t: TranslateJob): string {
  switch (kind) {
    case 'delete':
      return t(new Map(counts).get('undoable') === 0 ? 'does.deleteForGood' : 'does.delete');
    case 'cleanup':
      return t(new Map(counts).get('undoable') === 0 ? 'does.cleanupForGood' : 'does.cleanup');
    case 'import':
      return t(overwrite === true ? 'does.overwrite' : 'does.import');
    case 'restore':
      return t(below === true ? 'does.restoreAll' : 'does.restore');
    case 'move':
      if (sumOf(counts, 'failed') > 0) return t('does.moveInPart');
      return t(new Map(counts).get('undoable') === 0 ? 'does.moveForGood' : 'does.move');
    case 'copy':
    case 'acl':
    case 'edit':
    case 'replace':
      return t(`does.${kind}`);
    default:
      return t('does.undo');
  }
}

interface FactProps {
  readonly name: string;
  readonly isMono?: boolean;
  readonly children: ReactNode;
}

function Fact({ name, isMono = false, children }: FactProps) {
  return (
    <>
      <dt>{name}</dt>
      <dd className={isMono ? 'mono' : undefined}>{children}</dd>
    </>
  );
}

function None() {
  return <span className="soft">{useJobTexts()('plan.none')}</span>;
}
