import { useMemo } from 'react';
import { visible } from '../path.ts';
import css from './diff.module.css';
import { type DiffLine, diffLines } from './diff-lines.ts';

const CONTEXT_LINES = 3;
/** Most lines in one element. The browser lays out a full block only when it scrolls into view. */
const BLOCK_LINES = 200;
const SIGN = { same: ' ', removed: '−', added: '+' } as const;

interface Block {
  readonly key: number;
  readonly kind: DiffLine['kind'] | 'fold';
  readonly rows: string[];
}

export interface DiffProps {
  readonly before: string;
  readonly after: string;
  readonly beforeLabel: string;
  readonly afterLabel: string;
}

/** Shows the difference of two texts by line, with unchanged parts shortened. */
export function Diff({ before, after, beforeLabel, afterLabel }: DiffProps) {
  const blocks = useMemo(() => blocksOf(diffLines(before, after)), [before, after]);
  return (
    <div className={css.diff}>
      <div className={`label ${css.legend}`}>
        <span>− {beforeLabel}</span>
        <span>+ {afterLabel}</span>
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard. */}
      <pre className={`mono ${css.diffBody}`} tabIndex={0}>
        {blocks.map(({ key, kind, rows }) => (
          <span key={key} className={css[kind]} data-full={rows.length === BLOCK_LINES}>
            {rows.join('')}
          </span>
        ))}
      </pre>
    </div>
  );
}

/** Keeps tabs, which are common in data, and escapes other invisible characters. */
function visibleLine(text: string): string {
  return text.split('\t').map(visible).join('\t');
}

/** Groups the lines that are shown into blocks of one kind, and replaces the others by folds. */
function blocksOf(lines: readonly DiffLine[]): Block[] {
  const blocks: Block[] = [];
  for (const [index, { kind, text }] of lines.entries()) {
    const near = lines.slice(Math.max(0, index - CONTEXT_LINES), index + CONTEXT_LINES + 1);
    const last = blocks.at(-1);
    if (near.every((line) => line.kind === 'same')) {
      if (last?.kind !== 'fold') blocks.push({ key: index, kind: 'fold', rows: ['  …\n'] });
      continue;
    }
    const row = `${SIGN[kind]} ${visibleLine(text)}\n`;
    if (last?.kind === kind && last.rows.length < BLOCK_LINES) last.rows.push(row);
    else blocks.push({ key: index, kind, rows: [row] });
  }
  return blocks;
}
