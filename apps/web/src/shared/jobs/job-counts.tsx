import type { CountName } from '@vivarium/contract';
import { formatCount } from '../i18n/format.ts';
import { useJobTexts } from './en.ts';
import { countName, reportedCounts } from './job-labels.ts';
import css from './jobs.module.css';
import { type Counts, isCount } from './plan-counts.ts';

const WRITES: readonly CountName[] = ['created', 'changed', 'copied', 'deleted', 'set', 'undone'];

interface JobCountsProps {
  readonly counts: Counts;
  /** Whether the counts of writes are upper limits. */
  readonly isAtMost?: boolean;
}

/** Shows the counters of a job or a plan, such as the numbers of deleted and failed znodes. */
export function JobCounts({ counts, isAtMost = false }: JobCountsProps) {
  const t = useJobTexts();
  const reported = reportedCounts(counts);
  if (reported.length === 0) return null;
  return (
    <ul className={`row ${css.counts}`} data-testid="job-counts">
      {reported.map(([name, n]) => (
        <li key={name} data-count={name}>
          {isAtMost && isCount(name, ...WRITES) ? `${t('upTo')} ` : null}
          <b>{formatCount(n)}</b> {countName(name, t, n)}
        </li>
      ))}
    </ul>
  );
}
