import type { Catalogue } from '../../shared/i18n/message.ts';
import { many } from '../../shared/i18n/plural.ts';
import { createTexts } from '../../shared/i18n/texts.ts';

export const en = {
  title: 'Search',
  caption: 'names and data of all readable nodes',
  largest: 'Largest',
  query: 'Text to find',
  queryGlob: 'Text with wildcards: * is any text, ? is one character',
  queryEmpty: 'Leave empty to list all znodes',
  under: 'Under path',
  names: 'Node names',
  data: 'Node data',
  as: 'Match as',
  text: 'Contains',
  exact: 'Exact',
  glob: 'Wildcards',
  matchCase: 'Match case',
  start: 'Search',
  measure: 'Measure sizes',
  hits: 'Results',
  sizes: 'Largest nodes and subtrees',
  hint: 'Results appear as they are found. If you stop the search, the results so far are kept under “Jobs”.',
  sizesHint:
    'Lists the znodes with the most data, the largest subtrees and the znodes with the most children below a path.',
  none: 'No results.',
  node: 'Nodes with most data',
  subtree: 'Largest subtrees',
  children: 'Nodes with most children',
  znodes: ({ n }) => `${n} znodes`,
  tooLong: ({ max, n }) => `The text has ${n} characters; at most ${max} can be searched for.`,
  atLeast: 'Choose where to search: node names, node data or both.',
  outdated: ({ time }) => `Some of these znodes have changed since the search at ${time}.`,
  again: 'Search again',
  copyPaths: 'Copy paths',
  pathsCopied: ({ n }) => `Copied ${many(n, 'path', 'paths')}`,
  replaceOpen: 'Replace…',
} satisfies Catalogue;

export const useSearchTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
