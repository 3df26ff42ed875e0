import { Button } from '../ui/controls/button.tsx';
import { StatusIcon } from '../ui/notes/status.tsx';
import { useJobTexts } from './en.ts';
import css from './plan.module.css';
import { type Counts, PLAN_WARNINGS, sumOf, widens } from './plan-counts.ts';
import type { PlanRowFilter } from './plan-list.tsx';

const LEVELS = { danger: 'now', warning: 'soon', note: 'advice' } as const;

interface Sentence {
  readonly filter: PlanRowFilter;
  readonly level: keyof typeof LEVELS;
  readonly text: string;
}

export interface PlanWarningsProps {
  /** The counts of all rows, and of the ticked ones. */
  readonly counts: Counts;
  readonly checked: Counts;
  readonly uncheckedMembers: readonly string[];
  /** A plan that deletes has a row with a warning for each unreadable znode, and leaves none out. */
  readonly isDeleting: boolean;
  readonly only: PlanRowFilter | null;
  readonly onFilter: (only: PlanRowFilter | null) => void;
}

/** Shows a sentence for each warning of a plan and for what it leaves out, each with a button that filters the rows. */
export function PlanWarnings({
  counts,
  checked,
  uncheckedMembers,
  isDeleting,
  only,
  onFilter,
}: PlanWarningsProps) {
  const t = useJobTexts();
  const members = uncheckedMembers.join(', ');
  const sentences = PLAN_WARNINGS.flatMap((filter): Sentence[] => {
    const n = sumOf(checked, filter);
    if (n > 0 && filter === 'denied' && isDeleting)
      return [{ filter, level: 'warning', text: t('delete.denied', { n }) }];
    if (n > 0)
      return [
        { filter, level: widens(filter) ? 'danger' : 'warning', text: t(`warn.${filter}`, { n, members }) },
      ];
    // The line stays, so that the rows do not move under the pointer.
    const text = t('warn.unticked', { flag: t(`flag.${filter}`) });
    return sumOf(counts, filter) === 0 ? [] : [{ filter, level: 'note', text }];
  });
  const failed = sumOf(counts, 'failed');
  const left = isDeleting ? 0 : sumOf(counts, 'skipped', 'conflict', 'hidden');
  if (failed > 0) sentences.push({ filter: 'none', level: 'warning', text: t('warn.failed', { n: failed }) });
  else if (left > 0) sentences.push({ filter: 'none', level: 'note', text: t('warn.left', { n: left }) });
  return sentences.map(({ filter, level, text }) => (
    <div key={filter} className={`caution row ${css.warning}`} data-level={level} data-warning={filter}>
      <StatusIcon level={LEVELS[level]} />
      <p>{text}</p>
      <Button variant="quiet" onClick={() => onFilter(only === filter ? null : filter)}>
        {t(only === filter ? 'rows.all' : 'rows.only')}
      </Button>
    </div>
  ));
}
