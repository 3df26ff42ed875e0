import type { styleText } from 'node:util';
import { printable } from '@vivarium/host';

type Style = Parameters<typeof styleText>[0];

/** A text, which may have a color. The color must never say more than the text does. */
export type Cell = string | { readonly text: string; readonly style: Style };

/** Colors a text, if the output allows it. */
export type Painter = (style: Style, text: string) => string;

const GAP = '  ';
/** A column is never cut to less than this. */
const WIDTH_MIN = 12;
const WIDE =
  /[\p{Emoji_Presentation}\p{Script=Han}\p{Script=Hangul}\u3000-\u30ff\uff01-\uff60\uffe0-\uffe6]/u;

const textOf = (cell: Cell): string => printable(typeof cell === 'string' ? cell : cell.text);

/** Returns a cell with its control characters escaped. */
export const painted = (cell: Cell, paint: Painter, text = textOf(cell)): string =>
  typeof cell === 'string' ? text : paint(cell.style, text);

/** Returns the number of columns that a terminal uses for a text. */
function widthOf(text: string): number {
  if (/^[ -~]*$/.test(text)) return text.length;
  return [...text.replace(/\p{Mark}/gu, '')].reduce((sum, char) => sum + (WIDE.test(char) ? 2 : 1), 0);
}

/** Cuts the middle of a text, because paths and addresses often differ only at their ends. */
function cutTo(text: string, width: number): string {
  if (widthOf(text) <= width) return text;
  const fitting = (chars: readonly string[], room: number): string[] => {
    let used = 0;
    return chars.slice(0, room).filter((char) => {
      used += widthOf(char);
      return used <= room;
    });
  };
  const head = fitting([...text], Math.floor((width - 1) / 2)).join('');
  return `${head}…${fitting([...text].reverse(), width - 1 - widthOf(head))
    .reverse()
    .join('')}`;
}

/** Aligns rows in columns, and escapes them. If they are wider than `maxWidth`, the widest columns are cut. */
export function tableLines(
  rows: readonly (readonly Cell[])[],
  maxWidth = Infinity,
  paint: Painter = (_, text) => text,
): string[] {
  const texts = rows.map((row) => row.map(textOf));
  const widths = (texts[0] ?? []).map((_, column) =>
    texts.reduce((most, row) => Math.max(most, widthOf(row[column] ?? '')), 0),
  );
  let excess = widths.reduce((sum, width) => sum + width + GAP.length, -GAP.length) - maxWidth;
  for (; excess > 0 && Math.max(...widths) > WIDTH_MIN; excess -= 1)
    widths[widths.indexOf(Math.max(...widths))]! -= 1;
  return rows.map((row, line) => {
    const cells = widths.map((width, column) => {
      const text = cutTo(texts[line]?.[column] ?? '', width);
      return painted(row[column] ?? '', paint, text) + ' '.repeat(width - widthOf(text));
    });
    return cells.join(GAP).trimEnd();
  });
}
