import { RECIPE_KINDS, WORDS } from '@vivarium/contract';
import { moment } from './moment-search.ts';
import { matching, oneOf, path, searchValidator, text } from './search-validator.ts';

const integer = matching(/^\d{1,9}$/);
const decimal = matching(/^-?\d{1,9}(\.\d{1,3})?$/);

/** Panels of a member in the order of their tabs. */
const PANELS = ['mntr', '4lw', 'config', 'log'] as const;

/** State of the list of all ensembles: the filters. */
export const validateEnsemblesSearch = searchValidator({
  tag: text,
  /** Shows only ensembles that this kind of application uses. */
  use: text,
  /** Shows only ensembles in which a member runs this version. */
  version: text,
  q: text,
});
export type EnsemblesSearch = ReturnType<typeof validateEnsemblesSearch>;

/** State of the connection form: the name of the connection to edit, or the servers of a new one. */
export const validateAddSearch = searchValidator({ edit: text, servers: text });

/** URL state of the Overview: the selected znode, and whether applications are listed instead of drawn. */
export const validateOverviewSearch = searchValidator({ sel: path, as: oneOf('list'), at: moment });
export type OverviewSearch = ReturnType<typeof validateOverviewSearch>;

/** Kinds of membership change that the user can plan. */
export const MEMBER_CHANGES = ['replace', 'add', 'remove', 'promote', 'demote'] as const;

/** State of the Ensemble page: the selected member and its panel, and a planned change with its old and new member. */
export const validateEnsembleSearch = searchValidator({
  member: integer,
  panel: oneOf(...PANELS),
  /** The selected four-letter command. */
  word: oneOf(...WORDS),
  as: oneOf('raw', 'parsed'),
  change: oneOf(...MEMBER_CHANGES),
  old: integer,
  id: integer,
  /** Set if the new member is to stay an observer. */
  role: oneOf('observer'),
  /** Host, quorum port and election port of the new member. */
  server: text,
  /** Client port of the new member, with or without a host. */
  client: text,
  /** When the user began the rolling restart for this change, ms since 1970. */
  since: matching(/^\d{13}$/),
});
export type EnsembleSearch = ReturnType<typeof validateEnsembleSearch>;

/** State of the Health page: muted instead of open findings, alert rules instead of checks, and the open dialog. */
export const validateHealthSearch = searchValidator({
  show: oneOf('muted'),
  list: oneOf('alerts', 'all'),
  dialog: oneOf('explain'),
});
export type HealthSearch = ReturnType<typeof validateHealthSearch>;

/** State of the Backups page: the selected backup. */
export const validateBackupsSearch = searchValidator({ id: text });

/** State of the Files page: whether it draws only the part around the damage, and the copy whose files are listed. */
export const validateFilesSearch = searchValidator({ zoom: oneOf('damage'), list: text });
export type FilesSearch = ReturnType<typeof validateFilesSearch>;

/**
 * State of the Failover page: the selected event or time, whether phases and votes are shown, the failover to compare
 * with, and whether all votes are listed.
 */
export const validateFailoverSearch = searchValidator({
  mark: integer,
  /** The ID of a member's outage that caused no election. */
  outage: text,
  /** Playback position, ms after the start of the recording. */
  t: decimal,
  show: oneOf('phases'),
  vs: integer,
  votes: oneOf('all'),
});
export type FailoverSearch = ReturnType<typeof validateFailoverSearch>;

/** Groupings of the clients on the Sessions page. */
export const GROUPINGS = ['application', 'host', 'member', 'none'] as const;

/** State of the Sessions page: selected session, filter, grouping, and the znode whose sessions are listed. */
export const validateSessionsSearch = searchValidator({
  id: text,
  q: text,
  of: text,
  by: oneOf(...GROUPINGS),
});
export type SessionsSearch = ReturnType<typeof validateSessionsSearch>;

/** State of the Watches page: the grouping and the path to look up. If `by` is not set, only totals are shown. */
export const validateWatchesSearch = searchValidator({ by: oneOf('path', 'session'), path });
export type WatchesSearch = ReturnType<typeof validateWatchesSearch>;

export const LOAD_SPANS = ['15m', '1h', '6h'] as const;

/** State of the Load page: the period of the curves, and the alias of the selected client. */
export const validateLoadSearch = searchValidator({ span: oneOf(...LOAD_SPANS), id: text });
export type LoadSearch = ReturnType<typeof validateLoadSearch>;

/** State of the Activity page: the filters, and the selected audit record or job. */
export const validateAuditSearch = searchValidator({
  actor: text,
  path: text,
  op: text,
  kind: text,
  from: text,
  to: text,
  seq: text,
  job: text,
});
export type AuditParams = ReturnType<typeof validateAuditSearch>;

/** State of a recipe page: the selected path, and the type if the user chose one. */
export const validateRecipeSearch = searchValidator({ path, as: oneOf(...RECIPE_KINDS), at: moment });
export type RecipeSearch = ReturnType<typeof validateRecipeSearch>;

/** State of the Applications page: the application's id, and the filters of its tables. */
export const validateApplicationsSearch = searchValidator({
  app: text,
  /** Text to find in the units. */
  q: text,
  /** Text to find in the processes. */
  pq: text,
  /** Shows only the units with a copy on this process. */
  process: text,
  only: oneOf('problems'),
  at: moment,
});
export type ApplicationsSearch = ReturnType<typeof validateApplicationsSearch>;

/** Query of the address `kafka`, which leads to the application at `root`. A topic or a text filters its partitions. */
export const validateKafkaSearch = searchValidator({ root: path, topic: text, q: text, at: moment });
