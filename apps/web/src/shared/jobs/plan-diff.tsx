import { useMemo, useState } from 'react';
import { Diff, DiffLines } from '../ui/text/diff.tsx';
import { changedPart, LineChange } from '../ui/text/line-change.tsx';
import { changedLines } from './changed-lines.ts';
import { useJobTexts } from './en.ts';
import css from './plan.module.css';

/** Number of removed lines that a row shows at first, and of added ones. */
const LINES_SHOWN = 4;
/** A longer change of one line is easier to read as two lines. */
const INLINE_CHARS_MAX = 120;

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
  const isNumbered = isWhole && (before + after).includes('\n');
  if (isOpen)
    return (
      <Diff before={before} after={after} beforeLabel={t('row.data.old')} afterLabel={t('row.data.new')} />
    );
  const [removed, added, ...others] = rows;
  if (removed?.kind === 'removed' && added?.kind === 'added' && others.length === 0) {
    const part = changedPart(removed.text, added.text);
    if (part.removed.length + part.added.length <= INLINE_CHARS_MAX)
      return (
        <button
          type="button"
          className={css.change}
          data-testid="changed-lines"
          aria-expanded={false}
          onClick={() => setOpen(true)}
        >
          {isNumbered ? <span className="soft">{t('row.line', { n: removed.number })} </span> : null}
          <LineChange before={removed.text} after={added.text} />
        </button>
      );
  }
  const seen = { same: 0, removed: 0, added: 0 };
  const shown = rows.filter(({ kind }) => ++seen[kind] <= LINES_SHOWN);
  const isCut = rows.length > shown.length || rows.some(({ text, pieces }) => pieces?.join('') !== text);
  return (
    <div data-testid="changed-lines">
      <DiffLines rows={shown} isNumbered={isNumbered} />
      {isCut ? (
        <button type="button" className={css.more} onClick={() => setOpen(true)}>
          {t('row.whole', { n: rows.length })}
        </button>
      ) : null}
    </div>
  );
}
