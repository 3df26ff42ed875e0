import { useMemo, useState } from 'react';
import { Diff, DiffLines } from '../ui/diff.tsx';
import { changedLines } from './changed-lines.ts';
import { useJobTexts } from './en.ts';
import css from './plan.module.css';

/** Number of removed lines that a row shows at first, and of added ones. */
const LINES_SHOWN = 4;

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
  const seen = { same: 0, removed: 0, added: 0 };
  const shown = rows.filter(({ kind }) => ++seen[kind] <= LINES_SHOWN);
  const isCut = rows.length > shown.length || rows.some(({ text, pieces }) => pieces?.join('') !== text);
  return (
    <div data-testid="changed-lines">
      <DiffLines rows={shown} isNumbered={isWhole && (before + after).includes('\n')} />
      {isCut ? (
        <button type="button" className={css.more} onClick={() => setOpen(true)}>
          {t('row.whole', { n: rows.length })}
        </button>
      ) : null}
    </div>
  );
}
