import type { NodeView } from '@vivarium/contract';
import { editsAlike, type LineDifference, lineDifferences, lineOffers, takeLine } from '@vivarium/values';
import { type ReactNode, useMemo } from 'react';
import { escapeInvisible } from '../../../shared/path.ts';
import { useWriteDisabledReason } from '../../../shared/stores/disabled-reason.ts';
import { drafts, useDraftOf } from '../../../shared/stores/drafts.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { LineChange } from '../../../shared/ui/text/line-change.tsx';
import { draftOf, isEdited } from '../node/draft.ts';
import css from './compare.module.css';
import type { ComparisonSides } from './compare-form.tsx';
import { useCompareTexts } from './en.ts';
import { textOf, useBothNodes } from './use-sides.ts';

const LINES_IN_ROW = 3;
const LINES_OFFERED = 100;
const LINE_CHARS_MAX = 200;

const keyOf = ({ at, theirs }: LineDifference, index: number): string => `${at} ${index} ${theirs}`;

function Line({ ours, theirs }: LineDifference) {
  if (ours !== null && theirs !== null) return <LineChange before={ours} after={theirs} isExcerpt />;
  const text = escapeInvisible((ours ?? theirs ?? '').trim().slice(0, LINE_CHARS_MAX));
  return <span className="mono">{`${ours === null ? '+' : '−'} ${text}`}</span>;
}

interface RowDiffProps {
  readonly job: string;
  readonly compared: ComparisonSides;
  readonly path: string;
  /** Shown while the values are loading, and if they are masked or binary. */
  readonly children: ReactNode;
}

/** Shows the first changed lines of a value in one row of the list. */
export function RowDiff({ job, compared, path, children }: RowDiffProps) {
  const t = useCompareTexts();
  const { ours, theirs } = useBothNodes(job, compared, path);
  const lines = useMemo(() => {
    const [a, b] = [textOf(ours), textOf(theirs)];
    return a === null || b === null ? [] : lineDifferences(a.text, b.text);
  }, [ours, theirs]);
  if (lines.length === 0) return children;
  return (
    <span className={css.inline} data-testid="row-diff">
      {lines.length > 1 ? <span className="label">{t('lines', { n: lines.length })}</span> : null}
      {lines.slice(0, LINES_IN_ROW).map((line, index) => (
        <Line key={keyOf(line, index)} {...line} />
      ))}
    </span>
  );
}

interface TakeLinesProps {
  readonly ours: NodeView;
  readonly theirs: NodeView;
  readonly source: string;
}

/** Offers each line in which the other side differs from the value here, or from its draft. */
export function TakeLines({ ours, theirs, source }: TakeLinesProps) {
  const t = useCompareTexts();
  const { path } = ours;
  const draft = useDraftOf(path);
  const disabledReason = useWriteDisabledReason('edit', path);
  const offer = useMemo(() => {
    const [own, other] = [textOf(ours), textOf(theirs)];
    if (own === null || other === null || (draft && !editsAlike(draft.view, own.view))) return null;
    const base = draft ?? draftOf(ours, own.text, own.view);
    const lines = lineOffers(base.baseText, base.text, other.text);
    const takers = lines.slice(0, LINES_OFFERED).map(({ line, pending }) => ({
      line,
      isTaken: pending === null,
      text: pending && takeLine(base.text, other.text, pending),
    }));
    return { base, takers, more: lines.length - takers.length };
  }, [ours, theirs, draft]);
  if (offer === null || (offer.takers.length === 0 && draft === undefined)) return null;
  const take = (text: string): void => {
    const next = { ...offer.base, text };
    if (isEdited(next)) drafts.set(path, next);
    else drafts.delete(path);
  };
  return (
    <>
      <h3>{t('take.title', { source })}</h3>
      <ul className={css.lines} data-testid="take-lines">
        {offer.takers.map(({ line, isTaken, text }, index) => (
          <li key={keyOf(line, index)}>
            <Line {...line} />
            {isTaken ? (
              <Button disabled>{t('take.unsaved')}</Button>
            ) : (
              <Button
                disabledReason={disabledReason ?? (text === null ? t('take.invalid') : null)}
                aria-label={t('take.label', {
                  line: escapeInvisible((line.theirs ?? line.ours ?? '').trim().slice(0, LINE_CHARS_MAX)),
                })}
                onClick={() => text !== null && take(text)}
              >
                {t('take')}
              </Button>
            )}
          </li>
        ))}
      </ul>
      {offer.more > 0 ? <p className="soft">{t('take.more', { n: offer.more })}</p> : null}
    </>
  );
}
