import type { JobView } from '@vivarium/contract';
import { ItemList } from '../../../shared/jobs/item-list.tsx';
import { countOf } from '../../../shared/jobs/job-labels.ts';
import css from '../../../shared/jobs/jobs.module.css';
import { useJobItems } from '../../../shared/jobs/use-job.ts';
import { CleanupApplications } from './cleanup-applications.tsx';
import { CleanupSamples } from './cleanup-samples.tsx';
import { useChildrenTexts } from './en.ts';

const SKIP_REASONS = [
  'managed',
  'maybeManaged',
  'notLock',
  'recent',
  'undated',
  'inUse',
  'protected',
  'hidden',
  'changedSince',
] as const;

/** Says which znodes a selection or a rule keeps and why, and shows samples of what a rule deletes. */
export function CleanupFacts({ plan, isSelected }: { readonly plan: JobView; readonly isSelected: boolean }) {
  const t = useChildrenTexts();
  const items = useJobItems(plan);
  const samples = items.filter(({ what }) => what === 'sample');
  const reasons = SKIP_REASONS.filter((why) => countOf(plan, why) > 0);
  const skipped = items.filter(({ what }) => reasons.some((why) => why === what));
  return (
    <>
      {isSelected ? <CleanupApplications items={items} isSelected /> : null}
      <dl className={css.facts} data-testid="cleanup-plan">
        {samples.length === 0 ? null : (
          <>
            <dt>{t('samples')}</dt>
            <dd>
              <CleanupSamples samples={samples} />
            </dd>
          </>
        )}
        {reasons.length === 0 ? null : (
          <>
            <dt>{t('keeps')}</dt>
            <dd>
              {reasons.map((why) => (
                <p key={why}>{t(`keeps.${why}`, { n: countOf(plan, why) })}</p>
              ))}
              {isSelected ? null : <CleanupApplications items={items} isSelected={false} />}
              {skipped.length === 0 ? null : (
                <details open={countOf(plan, 'changedSince') > 0}>
                  <summary>{t('list')}</summary>
                  <ItemList job={plan} items={skipped} />
                </details>
              )}
            </dd>
          </>
        )}
        {isSelected || countOf(plan, 'counters') === 0 ? null : (
          <>
            <dt>{t('counters')}</dt>
            <dd>{t('counters.reset')}</dd>
          </>
        )}
      </dl>
    </>
  );
}
