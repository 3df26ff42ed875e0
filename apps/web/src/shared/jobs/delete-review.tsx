import type { CountName, JobView } from '@vivarium/contract';
import { type TranslateJob, useJobTexts } from './en.ts';
import { JobCounts } from './job-counts.tsx';
import { countOf } from './job-labels.ts';
import css from './plan.module.css';
import { deletesOf, isCount, sumOf } from './plan-counts.ts';

/** The counts that describe the deleted znodes. */
const SHOWN_COUNTS: readonly CountName[] = [
  'ephemeral',
  'container',
  'ttl',
  'watches',
  'withData',
  'bytes',
  'unticked',
];

/** Says how many znodes a delete removes. */
export function DeleteSummary({
  n,
  counts = [],
}: {
  readonly n: number;
  readonly counts?: JobView['counts'] | undefined;
}) {
  const t = useJobTexts();
  const remaining = sumOf(counts, 'remaining');
  const forbidden = sumOf(counts, 'forbidden');
  // The descendants of an unreadable znode cannot be counted.
  const partly = sumOf(counts, 'denied') > 0 ? 'delete.partlyKnown' : 'delete.partly';
  const sentence = remaining > 0 ? partly : 'delete.will';
  // The other counts include the znodes that remain.
  const shown: readonly CountName[] = remaining + forbidden > 0 ? ['unticked'] : SHOWN_COUNTS;
  return (
    <div className={`row ${css.summary}`}>
      <strong data-testid="will-delete">
        {t(forbidden > 0 ? 'delete.forbidden' : sentence, {
          n: n - forbidden,
          remaining: remaining + forbidden,
          most: n,
        })}
      </strong>
      <JobCounts counts={counts.filter(([name]) => isCount(name, ...shown))} />
    </div>
  );
}

/** Returns the label of the button that starts a delete. It has no count while the servers' ACL setting decides that. */
export function deleteLabel(plan: JobView | undefined, t: TranslateJob): string {
  return countOf(plan, 'forbidden') > 0 ? t('delete.try') : t('delete.start', { n: deletesOf(plan) });
}
