import { type DiffRow, type DiffSection, diffSections, HEX_LINE_BYTES } from '@vivarium/values';
import { memo, useMemo, useState } from 'react';
import { escapeInvisible } from '../../path.ts';
import css from './diff.module.css';
import { useDiffTexts } from './diff-en.ts';
import { withoutLineEnds } from './line-ends.ts';

/** Most lines in one element. A full block is plain text, which the browser lays out when it scrolls into view. */
const BLOCK_LINES = 200;
const SIGN = { same: ' ', removed: '−', added: '+' } as const;

export interface DiffProps {
  readonly before: string;
  readonly after: string;
  readonly beforeLabel: string;
  readonly afterLabel: string;
  /** Set for hex dumps, whose lines are numbered by their offset. */
  readonly isHex?: boolean;
}

/** Shows the difference of two texts by line. Changed words are marked, and unchanged parts are folded. */
export const Diff = memo(({ before, after, beforeLabel, afterLabel, isHex = false }: DiffProps) => {
  const t = useDiffTexts();
  const { sections, change } = useMemo(() => {
    const texts = withoutLineEnds(before, after);
    return { sections: diffSections(texts.before, texts.after), change: texts.change };
  }, [before, after]);
  // The number of a single line would read as a part of it.
  const variant = isHex || before.includes('\n') || after.includes('\n') ? '' : css.plain;
  return (
    <div className={css.diff} data-testid="diff">
      <div className={`label ${css.legend}`}>
        <span>− {beforeLabel}</span>
        <span>+ {afterLabel}</span>
        {change === null ? null : <strong className={css.ends}>{t('lineEnds', { ...change })}</strong>}
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard. */}
      <pre ref={showFirstChange} className={`mono ${css.diffBody} ${variant}`} tabIndex={0}>
        {sections.map((section, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a section is identified by its position.
          <Section key={index} {...{ section, isHex }} />
        ))}
      </pre>
    </div>
  );
});

/** Shows some rows of a difference, without a frame. */
export function DiffLines({ rows, isNumbered }: { readonly rows: DiffRow[]; readonly isNumbered: boolean }) {
  return (
    <pre className={`mono ${css.diffBody} ${isNumbered ? css.numbered : css.plain}`}>
      <Section section={{ isFolded: false, rows }} isHex={false} />
    </pre>
  );
}

/** Scrolls a low box past the unchanged lines, which would otherwise be all that it shows. */
function showFirstChange(box: HTMLElement | null): void {
  const first = box?.querySelector(`.${css.removed}, .${css.added}`);
  if (!box || !first) return;
  const top = first.getBoundingClientRect().top - box.getBoundingClientRect().top;
  if (top > box.clientHeight / 2) box.scrollTop = top - box.clientHeight / 4;
}

function Section({ section, isHex }: { readonly section: DiffSection; readonly isHex: boolean }) {
  const t = useDiffTexts();
  const [opened, setOpened] = useState<DiffSection | null>(null);
  if (section.isFolded && opened !== section) {
    return (
      <button
        type="button"
        className={css.fold}
        onClick={({ currentTarget }) => {
          currentTarget.parentElement?.focus({ preventScroll: true });
          setOpened(section);
        }}
      >
        {t('folded', { n: section.rows.length })}
      </button>
    );
  }
  const numberOf = ({ number }: DiffRow): string =>
    isHex ? ((number - 1) * HEX_LINE_BYTES).toString(16).padStart(4, '0') : String(number);
  return blocksOf(section.rows).flatMap((rows) => {
    const full =
      rows.length === BLOCK_LINES ? rows.map((row) => `${SIGN[row.kind]} ${visibleText(row.text)}\n`) : null;
    return rows.slice(0, full === null ? undefined : 1).map((row) => (
      <span
        key={row.kind + row.number}
        className={css[row.kind]}
        data-number={numberOf(row)}
        data-full={full !== null}
      >
        {full?.join('') ?? <Line row={row} />}
      </span>
    ));
  });
}

function Line({ row }: { readonly row: DiffRow }) {
  const { kind, text, pieces = [kind === 'same' ? text.replace(/\r$/, '') : text] } = row;
  const shown = pieces.map(visibleText).map((piece, index) =>
    // biome-ignore lint/suspicious/noArrayIndexKey: a piece is identified by its position.
    index % 2 === 0 ? piece : <mark key={index}>{piece}</mark>,
  );
  return [`${SIGN[kind]} `, ...shown, '\n'];
}

/** Keeps tabs, which are common in data, and escapes other invisible characters. */
function visibleText(text: string): string {
  return text.split('\t').map(escapeInvisible).join('\t');
}

function blocksOf(rows: readonly DiffRow[]): DiffRow[][] {
  const blocks: DiffRow[][] = [];
  for (const row of rows) {
    const last = blocks.at(-1);
    if (last?.[0]?.kind === row.kind && last.length < BLOCK_LINES) last.push(row);
    else blocks.push([row]);
  }
  return blocks;
}
