import { diffSections } from '@vivarium/values';
import { memo } from 'react';
import type { Draft } from '../../../shared/stores/drafts.ts';
import { LineChange } from '../../../shared/ui/text/line-change.tsx';
import { useChildrenTexts } from '../children/en.ts';
import { fitsCell } from '../node/draft.ts';

/** Comparing longer lines word by word would delay the table. */
const LINE_CHARS_MAX = 20_000;

/** Summarizes a draft on one line: its first changed line, and the number of others. */
export const DraftLine = memo(({ draft }: { readonly draft: Draft }) => {
  const t = useChildrenTexts();
  if (fitsCell(draft)) return <LineChange before={draft.baseText} after={draft.text} />;
  const hunks = hunksOf(draft);
  const lines = hunks.reduce((sum, { removed, added }) => sum + Math.max(removed.length, added.length), 0);
  const before = hunks[0]?.removed[0] ?? '';
  const after = hunks[0]?.added[0] ?? '';
  const showsLine = before !== after && before.length + after.length <= LINE_CHARS_MAX;
  return (
    <>
      {showsLine && <LineChange before={before} after={after} isExcerpt />}
      <small>{t('edit.inEditor', { n: showsLine ? lines - 1 : 0 })}</small>
    </>
  );
});

interface Hunk {
  readonly removed: string[];
  readonly added: string[];
}

function hunksOf({ baseText, text }: Draft): Hunk[] {
  const hunks: Hunk[] = [];
  let previous = 'same';
  for (const { kind, text: line } of diffSections(baseText, text).flatMap(({ rows }) => rows)) {
    if (kind !== 'same') {
      if (previous === 'same') hunks.push({ removed: [], added: [] });
      hunks.at(-1)?.[kind].push(line.replace(/\r$/, ''));
    }
    previous = kind;
  }
  return hunks;
}
