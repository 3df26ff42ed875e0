/** A row of tab-separated text. */
export interface TableRow {
  readonly cells: readonly string[];
  /** The line on which the row begins. A quoted cell can span several lines. */
  readonly line: number;
}

interface Cell {
  readonly text: string;
  /** Index of the tab or line break after the cell, or the length of the input. */
  readonly end: number;
  /** The cell as it is written, if it has quotes that nothing in its text requires. */
  readonly withQuotes?: string;
}

/**
 * Which quotes around a cell are syntax. Programs differ, and CSV libraries cannot make these distinctions.
 * - `file`: all of them.
 * - `clipboard`: those around a quote, a tab or a line break. So `"on"` keeps its quotes, unless the first cell of its
 *   row is also quoted needlessly.
 * - `literal`: only those around a value with a tab or a line break, as Excel and Google Sheets copy it. They copy other
 *   cells unchanged, so quotes that would enclose the start of another row are text too.
 */
export type Quoting = 'file' | 'clipboard' | 'literal';

/** Splits tab-separated text into rows, and skips the blank ones. */
export function* tableRows(text: string, quoting: Quoting): Generator<TableRow> {
  let line = 1;
  let start = 0;
  while (start < text.length) {
    let cell = quoting === 'literal' ? readPlainCell(text, start) : readCell(text, start, quoting);
    const row = [cell];
    while (text[cell.end] === '\t') {
      cell = readCell(text, cell.end + 1, quoting);
      row.push(cell);
    }
    const keepsQuotes = quoting === 'clipboard' && row[0]?.withQuotes === undefined;
    const cells = row.map((each) => (keepsQuotes ? (each.withQuotes ?? each.text) : each.text));
    if (cells.some((each) => each.trim() !== '')) yield { cells, line };
    line += text.slice(start, cell.end).split('\n').length;
    start = cell.end + 1;
  }
}

function readCell(text: string, start: number, quoting: Quoting): Cell {
  const quoted = text[start] === '"' ? readQuotedCell(text, start) : null;
  if (quoted === null) return readPlainCell(text, start);
  const endsInOtherRow = text[quoted.end] === '\t' || /\n[^\t\n]+\t[^\t\n]*$/.test(quoted.text);
  const needsQuotes = /[\t\n]/.test(quoted.text) && !endsInOtherRow;
  return quoting !== 'literal' || needsQuotes ? quoted : readPlainCell(text, start);
}

function readPlainCell(text: string, start: number): Cell {
  let end = start;
  while (!isCellEnd(text, end)) end += 1;
  return { text: text.slice(start, end), end };
}

/** Returns null if the cell only begins with a quote, as in `"a" or "b"`. Spreadsheets copy such a cell unchanged. */
function readQuotedCell(text: string, start: number): Cell | null {
  let close = text.indexOf('"', start + 1);
  while (close !== -1 && text[close + 1] === '"') close = text.indexOf('"', close + 2);
  const end = close + 1;
  if (close === -1 || !isCellEnd(text, end)) return null;
  const inner = text.slice(start + 1, close);
  if (/["\t\n]/.test(inner)) return { text: inner.replaceAll('""', '"'), end };
  return { text: inner, end, withQuotes: text.slice(start, end) };
}

function isCellEnd(text: string, index: number): boolean {
  return index === text.length || text[index] === '\t' || text[index] === '\n';
}
