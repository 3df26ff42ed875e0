const BLOCKS = 'p, div, li';
/** White space around a line break of the HTML source. Other spaces are kept, because Calc does not escape them. */
const SOURCE_BREAK = /[ \t]*\r?\n[ \t\r\n]*/g;
/** Noncharacters that stand for a line break of the source, one of the cell, and a space that must be kept. */
const [SOFT, HARD, SPACE] = ['\ufdd0', '\ufdd1', '\ufdd2'];

interface HtmlPolicy {
  createHTML(html: string): string;
}

/**
 * The page requires Trusted Types, also for DOMParser. This policy passes HTML unchanged, so it must stay private to this
 * module, which takes only text from a document that is never displayed.
 */
const inertHtml = (
  globalThis as { trustedTypes?: { createPolicy(name: string, rules: HtmlPolicy): HtmlPolicy } }
).trustedTypes?.createPolicy('clipboard-table', { createHTML: (html) => html });

/**
 * Returns the cells that a spreadsheet copied as tab-separated text, or null if the clipboard has no such table.
 * The plain text is not enough: Calc replaces line breaks with spaces there, and Excel's quotes are ambiguous.
 */
export function tableOfClipboard(html: string, plain: string): string | null {
  if (!plain.includes('\t') || !/<table/i.test(html)) return null;
  // The page's content security policy would report each inline style.
  const unstyled = html
    .replace(/<style[\s\S]*?<\/style>/gi, '')
    .replace(/<[a-z][^<>]*>/gi, (tag) => tag.replace(/\sstyle=/gi, ' data-style='));
  const { body } = new DOMParser().parseFromString(inertHtml?.createHTML(unstyled) ?? unstyled, 'text/html');
  const [table, ...others] = body.querySelectorAll('table');
  if (table === undefined || others.length > 0) return null;
  if (body.textContent?.trim() !== table.textContent?.trim()) return null;
  const hasNoBreakSpace = plain.includes('\u00a0');
  const rows = [...table.querySelectorAll('tr')].map((row) =>
    [...row.querySelectorAll<HTMLTableCellElement>('td, th')].flatMap((cell) => [
      cellText(cell, hasNoBreakSpace),
      ...Array<string>(Math.max(cell.colSpan - 1, 0)).fill(''),
    ]),
  );
  // A code listing can be a table too, with an empty column for its line numbers.
  if (!rows.some(([name = '', value]) => name !== '' && value !== undefined)) return null;
  return rows.map((cells) => `${cells.map(quoted).join('\t')}\n`).join('');
}

function cellText(cell: Element, hasNoBreakSpace: boolean): string {
  for (const each of cell.querySelectorAll('br')) each.replaceWith(HARD);
  for (const block of cell.querySelectorAll(BLOCKS))
    if (block.nextElementSibling !== null && !block.textContent?.endsWith(HARD)) block.append(HARD);
  // Excel and Numbers write a run of spaces as no-break spaces.
  for (const run of cell.querySelectorAll('[data-style*="mso-spacerun"], .Apple-converted-space'))
    run.textContent = (run.textContent ?? '').replace(SOURCE_BREAK, ' ').replace(/[ \u00a0]/g, SPACE);
  const keepsBreaks = cell.matches('[data-style*="pre-"]') || cell.querySelector('pre, [data-style*="pre-"]');
  const source = cell.textContent ?? '';
  const text = (keepsBreaks ? source.replace(/\r?\n/g, HARD) : source.replace(SOURCE_BREAK, SOFT))
    .split(HARD)
    .map((line) => line.split(SOFT).filter(Boolean).join(' '))
    .join('\n')
    .replaceAll(SPACE, ' ')
    .replaceAll('\u00a0', hasNoBreakSpace ? '\u00a0' : ' ');
  // An empty cell holds a line break or a no-break space, so that it is drawn.
  return text === '\n' || source === '\u00a0' ? '' : text;
}

function quoted(cell: string): string {
  return /^"|[\t\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell;
}
