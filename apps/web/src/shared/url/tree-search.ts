import { moment } from './moment-search.ts';
import {
  flag,
  matching,
  oneOf,
  type Parser,
  path,
  pathBelowRoot,
  searchValidator,
  text,
} from './search-validator.ts';

export const TABS = ['data', 'children', 'stat', 'acl', 'history', 'watches', 'quota'] as const;
export type Tab = (typeof TABS)[number];
const VIEWS: readonly string[] = [
  'text',
  'json',
  'yaml',
  'xml',
  'properties',
  'gbk',
  'latin1',
  'utf16le',
  'utf16be',
  'base64',
  'url',
  'gzip',
  'zlib',
  'hbase',
  'protobuf',
  'java',
  'hex',
];
/** Decoding steps and a format, with commas between them, such as `base64,gzip,json`. */
export type ViewParam = string;
export const SORTS = ['name', 'newest', 'oldest', 'changed'] as const;
export type ChildSort = (typeof SORTS)[number];
export const CHILD_COLUMNS = ['name', 'value', 'size', 'children', 'created', 'changed', 'owner'] as const;
const PANES = ['tree', 'node'] as const;
export type Pane = (typeof PANES)[number];

const view: Parser<ViewParam> = (value) =>
  value.split(',').every((name) => VIEWS.includes(name)) ? value : undefined;
const partOfCopy: Parser = (value, { copy, source, target }) =>
  [copy, source, target].includes(undefined) ? undefined : value;

/** State of the Tree page. A missing key means the default. */
export const validateTreeSearch = searchValidator({
  path,
  tab: oneOf(...TABS),
  as: view,
  /** Shows JSON unformatted, or the stored bytes. */
  show: oneOf('raw', 'hex'),
  /** The search: its text, whether it extends to values, and the subtree to which it is limited. */
  q: text,
  values: flag,
  within: pathBelowRoot,
  /** The text to reveal and mark in the value. */
  find: text,
  /** Opens the znode at which the user left this ensemble. */
  resume: flag,
  sort: oneOf<ChildSort>(...SORTS.filter((each) => each !== 'name')),
  /** When viewing a past tree: a later point in time to compare it with. Defaults to the present. */
  with: moment,
  /** When viewing a past tree: lists only the znodes that differ between the two points in time. */
  only: oneOf('differences'),
  /** The visible pane on narrow screens, which have space for only one. During a search, `tree` shows the results. */
  pane: oneOf(...PANES),
  /** Filters of the table of children: text in name or value, no children, days without a change, and kind. */
  has: (value) => value.slice(0, 1_000),
  childless: flag,
  days: matching(/^\d{1,5}(\.\d{1,6})?$/),
  kind: oneOf('ephemeral', 'persistent'),
  /** Order of the table of children. */
  by: oneOf(...CHILD_COLUMNS),
  desc: flag,
  /** Further columns of that table, with commas between them. */
  columns: matching(/^[a-z,]{1,60}$/),
  /** Opens the clean-up by rule. */
  cleanup: flag,
  /** Opens the preview of a copy from another ensemble: the source path, its ensemble, and the path here. */
  copy: partOfCopy,
  source: partOfCopy,
  target: partOfCopy,
  /** When viewing a past tree: opens the review for restoring the selected subtree. */
  restore: flag,
  at: moment,
});
export type TreeSearch = ReturnType<typeof validateTreeSearch>;

export const NO_SEARCH: TreeSearch = { q: undefined, values: undefined, within: undefined };

export const NO_FILTER: TreeSearch = {
  has: undefined,
  childless: undefined,
  days: undefined,
  kind: undefined,
};
