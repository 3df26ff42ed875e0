import { join } from 'node:path';
import { FAULT_TEXTS, type FaultText } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { root, text } from './sources.ts';

const PAGE = 'docs/reference/error-codes.md';
const HEADING = '| Code | Meaning |\n|---|---|\n';

/** Creates the table, sorted by code so that readers can look one up. */
function faultTable(texts: Readonly<Record<string, FaultText>>): string {
  const cell = (value: string): string => value.replaceAll('|', '\\|').replaceAll('{about}', '`{about}`');
  const rows = Object.entries(texts)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([code, { meaning }]) => `| \`${code}\` | ${cell(meaning)} |\n`);
  return HEADING + rows.join('');
}

/** Replaces the table in the page. */
function withTable(page: string, table: string): string {
  const start = page.indexOf(HEADING);
  expect(start, `${PAGE} has no table with the columns Code and Meaning`).toBeGreaterThan(0);
  const after = page.slice(start).replace(/^(?:\|.*\n)+/, '');
  return page.slice(0, start) + table + after;
}

// After a change of FAULT_TEXTS, write the table again with this command. Keep `-u` at the end; otherwise it takes the
// file name as its value.
// npx vitest run packages/tooling/test/fault-table.test.ts -u
it('docs/reference/error-codes.md lists every code of FAULT_TEXTS with its text (run with -u to rewrite it)', async () => {
  await expect(withTable(text(PAGE), faultTable(FAULT_TEXTS))).toMatchFileSnapshot(join(root, PAGE));
});
