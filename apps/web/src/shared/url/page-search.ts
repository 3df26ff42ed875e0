import type { RecipeKind } from '@vivarium/contract';
import { RECIPE_KINDS, WORDS, type Word } from '@vivarium/contract';
import { type MomentSearch, validateMoment } from './moment-search.ts';

/** Panels of a member in the order of their tabs. */
export const PANELS = ['mntr', '4lw', 'config', 'log'] as const;
export type MemberPanelName = (typeof PANELS)[number];

/** State of the list of all ensembles: the filters. */
export interface EnsemblesSearch {
  tag?: string | undefined;
  /** Shows only ensembles that this kind of application uses. */
  use?: string | undefined;
  q?: string | undefined;
}

export function validateEnsemblesSearch(search: Record<string, unknown>): EnsemblesSearch {
  return texts(search, 'tag', 'use', 'q');
}

/** State of the connection form: the name of the connection to edit, or the servers of a new one. */
export function validateAddSearch(search: Record<string, unknown>): {
  edit?: string | undefined;
  servers?: string | undefined;
} {
  return texts(search, 'edit', 'servers');
}

/** URL state of the Overview: the selected znode, and whether applications are listed instead of drawn. */
export interface OverviewSearch extends MomentSearch {
  sel?: string;
  as?: 'list';
}

export function validateOverviewSearch(search: Record<string, unknown>): OverviewSearch {
  const isPath = typeof search.sel === 'string' && search.sel.startsWith('/');
  return {
    ...(isPath ? { sel: search.sel as string } : {}),
    ...(search.as === 'list' ? { as: 'list' } : {}),
    ...validateMoment(search),
  };
}

/** State of the Ensemble page: the selected member and its panel. */
export interface EnsembleSearch {
  member?: string;
  panel?: MemberPanelName;
  /** The selected four-letter command. */
  word?: Word;
  as?: 'raw';
}

export function validateEnsembleSearch(search: Record<string, unknown>): EnsembleSearch {
  const panel = PANELS.find((each) => each === search.panel);
  const word = WORDS.find((each) => each === search.word);
  return {
    ...(isNumber(search.member) ? { member: search.member } : {}),
    ...(panel === undefined ? {} : { panel }),
    ...(word === undefined ? {} : { word }),
    ...(search.as === 'raw' ? { as: 'raw' } : {}),
  };
}

/** State of the Health page: whether it lists the muted findings instead of the open ones. */
export function validateHealthSearch(search: Record<string, unknown>): { show?: 'muted' } {
  return search.show === 'muted' ? { show: 'muted' } : {};
}

/** State of the Backups page: the selected backup. */
export function validateBackupsSearch(search: Record<string, unknown>): { id?: string } {
  return texts(search, 'id');
}

/** State of the Files page: whether it draws only the part around the damage, and the copy whose files are listed. */
export interface FilesSearch {
  zoom?: 'damage' | undefined;
  list?: string | undefined;
}

export function validateFilesSearch(search: Record<string, unknown>): FilesSearch {
  return { ...texts(search, 'list'), ...(search.zoom === 'damage' ? { zoom: 'damage' } : {}) };
}

/** Kinds of membership change that the user can plan on the Members page. */
export const MEMBER_CHANGES = ['replace', 'add', 'remove'] as const;

/** State of the Members page: the planned change, the old member and the new one. */
export interface MembersSearch {
  change?: (typeof MEMBER_CHANGES)[number];
  old?: string;
  id?: string;
  /** Host, quorum port and election port of the new member. */
  server?: string;
  /** Client port of the new member, with or without a host. */
  client?: string;
  /** When the user began the rolling restart for this change, ms since 1970. */
  since?: string;
}

export function validateMembersSearch(search: Record<string, unknown>): MembersSearch {
  const change = MEMBER_CHANGES.find((each) => each === search.change);
  return {
    ...(change === undefined ? {} : { change }),
    ...(isNumber(search.old) ? { old: search.old } : {}),
    ...(isNumber(search.id) ? { id: search.id } : {}),
    ...texts(search, 'server', 'client'),
    ...(typeof search.since === 'string' && /^\d{13}$/.test(search.since) ? { since: search.since } : {}),
  };
}

/**
 * State of the page for a recorded failover: the selected event or time, the playback speed, the failover to compare
 * with, and whether all votes are listed.
 */
export interface FailoverSearch {
  mark?: string;
  /** Playback position, ms after the start of the recording. */
  t?: string;
  speed?: string;
  vs?: string;
  votes?: 'all';
}

export function validateFailoverSearch(search: Record<string, unknown>): FailoverSearch {
  return {
    ...(isNumber(search.mark) ? { mark: search.mark } : {}),
    ...(isTime(search.t) ? { t: search.t } : {}),
    ...(isTime(search.speed) ? { speed: search.speed } : {}),
    ...(isNumber(search.vs) ? { vs: search.vs } : {}),
    ...(search.votes === 'all' ? { votes: 'all' } : {}),
  };
}

/** Groupings of the clients on the Sessions page. */
export const GROUPINGS = ['application', 'host', 'member', 'none'] as const;
export type Grouping = (typeof GROUPINGS)[number];

/** State of the Sessions page: selected session, filter, grouping, and the znode whose sessions are listed. */
export interface SessionsSearch {
  id?: string;
  q?: string;
  of?: string;
  by?: Grouping;
}

export function validateSessionsSearch(search: Record<string, unknown>): SessionsSearch {
  const by = GROUPINGS.find((each) => each === search.by);
  return { ...texts(search, 'id', 'q', 'of'), ...(by === undefined ? {} : { by }) };
}

/** State of the Watches page: the grouping and the path to look up. If `by` is not set, only totals are shown. */
export interface WatchesSearch {
  by?: 'path' | 'session';
  path?: string;
}

export function validateWatchesSearch(search: Record<string, unknown>): WatchesSearch {
  const isPath = typeof search.path === 'string' && search.path.startsWith('/');
  return {
    ...(search.by === 'path' || search.by === 'session' ? { by: search.by } : {}),
    ...(isPath ? { path: search.path as string } : {}),
  };
}

export const LOAD_SPANS = ['15m', '1h', '6h'] as const;

/** State of the Load page: the period of the curves, and the alias of the selected client. */
export interface LoadSearch {
  span?: (typeof LOAD_SPANS)[number];
  id?: string | undefined;
}

export function validateLoadSearch(search: Record<string, unknown>): LoadSearch {
  const span = LOAD_SPANS.find((each) => each === search.span);
  return { ...texts(search, 'id'), ...(span === undefined ? {} : { span }) };
}

/** State of the Audit page: the filters and the selected record. */
export interface AuditSearch {
  actor?: string;
  path?: string;
  op?: string;
  kind?: string;
  from?: string;
  to?: string;
  seq?: string;
}

export function validateAuditSearch(search: Record<string, unknown>): AuditSearch {
  return texts(search, 'actor', 'path', 'op', 'kind', 'from', 'to', 'seq');
}

/** Returns the query parameters named in `keys` whose values are non-empty strings. */
function texts<K extends string>(search: Record<string, unknown>, ...keys: readonly K[]) {
  const found: { [N in K]?: string } = {};
  for (const key of keys) {
    const value = search[key];
    if (typeof value === 'string' && value !== '') found[key] = value;
  }
  return found;
}

/** State of a recipe page: the selected path, and the type if the user chose one. */
export interface RecipeSearch extends MomentSearch {
  path?: string;
  as?: RecipeKind;
}

export function validateRecipeSearch(search: Record<string, unknown>): RecipeSearch {
  const as = RECIPE_KINDS.find((kind) => kind === search.as);
  return {
    ...(isPath(search.path) ? { path: search.path } : {}),
    ...(as === undefined ? {} : { as }),
    ...validateMoment(search),
  };
}

/** State of the Applications page: the application's id, and the filters of its tables. */
export interface ApplicationsSearch extends MomentSearch {
  app?: string | undefined;
  /** Text to find in the units. */
  q?: string | undefined;
  /** Text to find in the processes. */
  pq?: string | undefined;
  /** Shows only the units with a copy on this process. */
  process?: string | undefined;
  only?: 'problems' | undefined;
}

export function validateApplicationsSearch(search: Record<string, unknown>): ApplicationsSearch {
  return {
    ...texts(search, 'app', 'q', 'pq', 'process'),
    ...(search.only === 'problems' ? { only: 'problems' } : {}),
    ...validateMoment(search),
  };
}

/** Query of the address `kafka`, which leads to the application at `root`. A topic or a text filters its partitions. */
export interface KafkaSearch extends MomentSearch {
  root?: string;
  topic?: string | undefined;
  q?: string | undefined;
}

export function validateKafkaSearch(search: Record<string, unknown>): KafkaSearch {
  return {
    ...texts(search, 'q', 'topic'),
    ...(isPath(search.root) ? { root: search.root } : {}),
    ...validateMoment(search),
  };
}

function isPath(value: unknown): value is string {
  return typeof value === 'string' && value.startsWith('/');
}

function isTime(value: unknown): value is string {
  return typeof value === 'string' && /^-?\d{1,9}(\.\d{1,3})?$/.test(value);
}

function isNumber(value: unknown): value is string {
  return typeof value === 'string' && /^\d{1,9}$/.test(value);
}
