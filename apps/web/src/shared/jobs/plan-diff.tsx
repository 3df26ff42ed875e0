import { useMemo, useState } from 'react';
import { Diff, DiffLines } from '../ui/diff.tsx';
import { changedLines } from './changed-lines.ts';
import { useJobTexts } from './en.ts';
import css from './plan.module.css';

const LINES_SHOWN = 6;

interface PlanDiffProps {
  readonly before: string;
  readonly after: string;
  /** False for excerpts, whose lines have no known numbers. */
  readonly isWhole: boolean;
}

/** Shows the first changed lines of a value, and on request the whole difference. */
export function PlanDiff({ before, after, isWhole }: PlanDiffProps) {
  const t = useJobTexts();
  const [isOpen, setOpen] = useState(false);
  const rows = useMemo(() => changedLines(before, after), [before, after]);
  if (isOpen)
    return (
      <Diff before={before} after={after} beforeLabel={t('row.data.old')} afterLabel={t('row.data.new')} />
    );
  const isCut = rows.length > LINES_SHOWN || rows.some(({ text, pieces }) => pieces?.join('') !== text);
  return (
    <div data-testid="changed-lines">
      <DiffLines rows={rows.slice(0, LINES_SHOWN)} isNumbered={isWhole && (before + after).includes('\n')} />
      {isCut ? (
        <button type="button" className={css.more} onClick={() => setOpen(true)}>
          {t('row.whole', { n: rows.length })}
        </button>
      ) : null}
    </div>
  );
}
