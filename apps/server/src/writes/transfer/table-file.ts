import { isPath } from './import-sink.ts';
import { type Findings, type FormatReader, plainNode, type UploadChoice } from './parsed-node.ts';
import { childPath } from './plain-tree.ts';
import { FENCE, syntaxFault } from './syntax-fault.ts';
import { type Quoting, type TableRow, tableRows } from './table-rows.ts';

/** Matches `key=value`, `key: value` and the start of JSON, but not `host:2181` or `[::1]:2181`. */
const OTHER_SYNTAX = /=|:(?:\s|$)|^\s*[[{]\s*(?:["[{]|$)/;
/** A separator that tabs only align, as in `key<Tab>= value`. */
const ALIGNED_SEPARATOR = /^\s*(?:=|:(?:\s|$))/;
const COMMENT = /^\s*[#!]/;

/** Reads tab-separated text. Each row has a znode's name, or a path if it has slashes, and its value. */
export function tableFile(into: Findings, { header, pasted, format }: UploadChoice): FormatReader {
  const quoting = pasted === 'true' ? 'clipboard' : 'file';
  let text = '';
  return {
    write(piece) {
      text += piece.toString('utf8');
    },
    end() {
      const rows = [...tableRows(text, format === 'tsv-literal' ? 'literal' : quoting)];
      addRows(header === 'true' ? rows.slice(1) : rows, into);
    },
  };
}

function addRows(rows: readonly TableRow[], into: Findings): void {
  const named = rows.filter(({ cells: [name = ''] }) => !name.startsWith('/'));
  // A spreadsheet pads a title to the width of the table, so it looks like a name without a value.
  const [first] = rows;
  if (rows.length > 1 && named.length === 1 && named[0] === first && first?.cells[1] === '')
    throw syntaxFault(first.line, 'TITLE');
  if (named.length > 0) into.root = '/';
  for (const { cells, line } of rows) {
    const [name = '', value, ...others] = cells;
    if (value === undefined) throw syntaxFault(line, FENCE.test(name) ? 'FENCE' : 'ONE_COLUMN');
    if (others.some((cell) => cell !== '')) throw syntaxFault(line, 'THIRD_COLUMN');
    const path = childPath('/', name);
    if (path === '/' || !isPath(path)) into.found('NAME', line, name);
    else into.node(plainNode(path, value), line);
    if ([name, value].some((cell) => /[ \u00a0]$/.test(cell))) into.found('AS_WRITTEN', line, path);
  }
}

/** Returns the cells of text in which every row has a name and a value, for comparison. Null for any other text. */
export function twoColumnsOf(text: string, quoting: Quoting): string | null {
  const rows: (readonly string[])[] = [];
  for (const { cells } of tableRows(text, quoting)) {
    const [name = '', value, ...others] = cells;
    if (name.trim() === '' || value === undefined || others.some((cell) => cell !== '')) return null;
    rows.push(cells);
  }
  return rows.length === 0 ? null : JSON.stringify(rows);
}

/**
 * Whether pasted text is a table, and not properties, YAML or JSON that contain tabs. A table has a row that fits none
 * of these formats, and no line without a tab that fits one.
 */
export function isPastedTable(text: string): boolean {
  const rows = [...tableRows(text, 'clipboard')].map(({ cells }) => cells);
  const entries = rows.filter((cells) => !COMMENT.test(cells.join('\t')));
  if (entries.some(([first = '', second]) => second === undefined && OTHER_SYNTAX.test(first))) return false;
  return (entries.length > 0 ? entries : rows).some(isOnlyTableRow);
}

function isOnlyTableRow([name = '', ...others]: readonly string[]): boolean {
  if (others.length === 0 || name.trim() === '') return false;
  return !OTHER_SYNTAX.test(name) && !ALIGNED_SEPARATOR.test(others.join('\t'));
}
