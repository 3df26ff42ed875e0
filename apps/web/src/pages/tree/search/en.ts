import type { Catalogue } from '../../../shared/i18n/message.ts';
import { formatInteger, plural } from '../../../shared/i18n/plural.ts';
import { createTexts } from '../../../shared/i18n/texts.ts';

export const en = {
  title: 'Search',
  largest: 'Largest',
  query: 'Text to find',
  queryGlob: 'Pattern: * matches any text, ? matches one character',
  queryEmpty: 'Leave empty to list all znodes',
  under: 'Under path',
  names: 'Znode names',
  data: 'Znode data',
  as: 'Match as',
  text: 'Contains',
  exact: 'Exact',
  glob: 'Wildcards',
  matchCase: 'Match case',
  start: 'Search',
  measure: 'Measure sizes',
  hits: 'Results',
  sizes: 'Largest znodes and subtrees',
  hint: 'Results appear as they are found. If you stop the search, the results so far are kept under “Jobs”.',
  sizesHint:
    'Lists the znodes with the most data, the largest subtrees, and the znodes with the most children under a path.',
  none: 'No results.',
  node: 'Znodes with the most data',
  subtree: 'Largest subtrees',
  children: 'Znodes with the most children',
  znodes: ({ n }) => `${n} znodes`,
  tooLong: ({ max, n }) => `The search text is ${n} characters long, but the limit is ${max}.`,
  atLeast: 'Choose where to search: znode names, znode data, or both.',
  searching: 'Searching…',
  opensPath: 'Press Enter to open this path',
  'names.all': ({ n }) => (n === 0 ? 'No matching names' : plural(n, 'name matches', 'names match')),
  'names.first': ({ n, total }) => `${formatInteger(total)} names match, ${formatInteger(n)} shown`,
  'names.atLeast': ({ n }) => `${plural(n, 'name', 'names')} found so far`,
  'names.partly':
    'Only part of the tree was searched because of its size or ACLs. Press Enter to search more of it.',
  valuesToo: 'Search values too',
  'values.reading': ({ n }) => `Searching… ${plural(n, 'znode', 'znodes')} read`,
  'values.all': ({ n }) =>
    n === 0 ? 'No matching names or values' : `${plural(n, 'match', 'matches')} in names and values`,
  'values.atLeast': ({ n }) =>
    n === 0 ? 'No matches in the searched znodes' : `At least ${plural(n, 'match', 'matches')}`,
  'values.hidden': ({ n }) =>
    `${plural(n, 'znode was', 'znodes were')} not searched because an ACL or a mask hides ${Number(n) === 1 ? 'it' : 'them'}.`,
  onlyIn: ({ path }) => `Only in ${path}`,
  advanced: 'Advanced search',
  listed: ({ n }) => plural(n, 'znode', 'znodes'),
  'listed.partial': ({ n }) => `Partial results: ${plural(n, 'znode', 'znodes')}`,
  path: 'Path',
  edited: ({ n }) =>
    n === 0 ? '' : ` (${plural(n, 'edited row no longer matches', 'edited rows no longer match')})`,
  below: ({ path }) => (path === '/' ? '' : `, all under ${path}`),
  menu: 'Result actions',
  back: 'Back to the results',
  select: ({ path }) => `Select ${path}`,
  selectAll: 'Select all results',
  gap: ({ time }) => `Matches that appeared after ${time} may be missing.`,
  tooManyToReplace:
    'Not all results are listed. Search a smaller subtree, or select results and replace them in batches.',
  noneSelected: 'No matching values are selected. Select one, or clear the selection.',
  again: 'Search again',
  copyPaths: 'Copy paths',
  replaceOpen: 'Replace…',
} satisfies Catalogue;

export const useSearchTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
