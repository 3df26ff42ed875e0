import type { Right, Role } from './access/right.ts';
import type { RecipeKind } from './applications/recipes.ts';
import type { DemoActorId } from './connections/demo.ts';
import type { EnsembleState } from './connections/ensembles.ts';
import type { CreateKind } from './writes/write.ts';

// Numbers shared by server and page. They are separate from the schemas so that the page does not load the
// schema library.

export const AUDIT_PAGE = 200;
/** The `query` of a clean-up that deletes selected children, rather than those of a rule. */
export const SELECTION_QUERY = 'selection';
/** Begins the `query` of an import that applies a comparison. The source of the values follows. */
export const COMPARISON_QUERY = 'comparison:';
/** Health states that an ensemble can have in the list of ensembles, worst first. */
export const ENSEMBLE_STATES: readonly EnsembleState[] = ['noQuorum', 'unknown', 'attention', 'soon', 'well'];
/**
 * HTTP header for the secret that must accompany the session cookie. The browser keeps the secret in localStorage,
 * under the key `KEY_STORED`.
 */
export const KEY_HEADER = 'x-vivarium-key';
export const KEY_STORED = 'vivarium.key';
/** A znode's data or child list counts as large once it reaches this fraction of `jute.maxbuffer`. */
export const LARGE_ZNODE_SHARE = 0.75;
/** Most characters of log lines that the Health page explains at once. */
export const PASTED_CHARS_MAX = 100_000;
/** Deleting more znodes than this requires typing the node's name. */
export const TYPED_NAME_ABOVE = 20;
/** Most numbers by which a job raises the sequence counter of one parent. Each costs a create and a delete. */
export const COUNTER_STEPS_MAX = 100_000;
/** Durations for which the page offers to pause a member, ms. */
export const PAUSES_MS: readonly number[] = [5_000, 15_000, 60_000];
/**
 * Combined rate limit of the demo's simulated clients, in writes per second. It does not apply to the simulations of
 * large products, such as Kafka.
 */
export const DEMO_WRITES_PER_SECOND_MAX = 10;
/**
 * Demo actors (simulated client programs) that start with the demo. The simulations of large products, such as Kafka,
 * start only on request.
 */
export const DEMO_ACTORS: readonly DemoActorId[] = [
  'locks',
  'masters',
  'queue',
  'group',
  'configuration',
  'registry',
  'smallSolr',
];
/** Number of recorded elections that are kept. */
export const FAILOVERS_KEPT = 20;
/** How long writes stay allowed after a user unlocks a locked ensemble, ms. */
export const UNLOCKED_MS = 900_000;
/** Minimum length, in characters, of the reason that a user must give to unlock an ensemble shared by a team. */
export const REASON_MIN = 10;
/** How long a job that needs a second person's approval waits for it, ms. */
export const APPROVAL_MS = 1_800_000;
/** How long the Undo button is shown after an action, ms. After that, undo is available from the audit log. */
export const UNDO_OFFER_MS = 10_000;
/** Maximum bytes stored to undo one action. A larger action cannot be undone, and its plan warns about that. */
export const UNDO_BYTES_MAX = 52_428_800;
/** Number of jobs kept with their results. */
export const JOBS_KEPT = 100;

const READ_ONLY_JOBS = [
  'aclPlan',
  'cleanupPlan',
  'compare',
  'copyPlan',
  'deletePlan',
  'editPlan',
  'export',
  'importPlan',
  'replacePlan',
  'restorePlan',
  'search',
  'sizes',
] as const;
export type ReadOnlyJob = (typeof READ_ONLY_JOBS)[number];

/** Whether jobs of this kind change nothing. */
export function isReadOnlyJob(kind: string): boolean {
  return READ_ONLY_JOBS.some((each) => each === kind);
}

/** Most children in a listing, which the table of children shows. */
export const LISTING_MAX = 500_000;
/** Without the tap, more children than this are read only on request. */
export const LISTING_UNASKED_MAX = 20_000;
export const LISTING_PAGE = 100;
/** Most children that a selection names one by one, and the largest request that contains one, bytes. */
export const SELECTED_NAMES_MAX = 10_000;
export const SELECTION_BYTES_MAX = 4_194_304;
/** Most values that one transaction saves. */
export const EDITS_MAX = 1_000;
export const UNCHANGED_DAYS_MAX = 36_500;
/** Default and highest rate limit of a clean-up, deletes per second. */
export const CLEANUP_RATE = 500;
export const CLEANUP_RATE_MAX = 10_000;

/** Maximum number of items listed in the result of a job; further items are only counted. */
export const JOB_ITEMS_MAX = 10_000;
/** Page size of a job's list of results. */
export const JOB_ITEMS_PAGE = 500;
/** Most replacements in one value that a plan shows; further ones are only counted. */
export const REPLACEMENTS_SHOWN = 100;
/** Most rows of a plan in one response. */
export const PLAN_ROWS_PAGE = 200;
/** Interval at which messages between members are counted, ms. */
export const LINK_COUNTS_MS = 50;
/** Number of children of a znode in one page of a paginated listing. */
export const PAGE_ROWS = 500;
/** Maximum number of lists of children in one answer. */
export const CHILD_LISTS_MAX = 60;
/**
 * Maximum number of participants, queue items, group members or versions that are listed per recipe. The counts `total`
 * and `depth` are not capped.
 */
export const RECIPE_ROWS_MAX = 200;
/** Maximum length of a recipe's history: its past leaders, group membership changes or configuration versions. */
export const RECIPE_HISTORY_MAX = 100;
/** Maximum number of recipes that one page may subscribe to with the stream's `look` message. */
export const RECIPES_FOLLOWED_MAX = 8;
/** Maximum number of znodes examined in a search for recipes. If there are more, the response has `isPartial`. */
export const RECIPE_SEARCH_NODES_MAX = 50_000;
export const RECIPE_KINDS: readonly RecipeKind[] = ['lock', 'election', 'queue', 'group', 'configuration'];
/** Maximum number of paths listed per session; `ephemeralCount` and `watchCount` are not capped. */
export const SESSION_PATHS_MAX = 1_000;
/** Interval at which the server sends batched changes to the browser, ms. */
export const BATCH_MS = 50;
/** Longest interval between metric updates that a page may request, ms. */
export const FIGURES_MS_MAX = 60_000;
/** Longest time between two messages to a page, ms. A page that receives nothing for twice this time shows "stale". */
export const HEARTBEAT_MS = 5_000;
/**
 * Limit on the size of the changes that wait for a slow WebSocket. Above it, the server sends the browser a `reset`
 * message instead of them.
 */
export const QUEUE_BYTES_MAX = 524_288;
/** Maximum number of expanded tree nodes that one page may watch. */
export const OPEN_PATHS_MAX = 200;
/** Maximum number of single znodes that one page may watch, with and without their values. */
export const SHOWN_PATHS_MAX = 1_000;
/** Maximum size of a WebSocket message from the browser, in bytes. */
export const MESSAGE_BYTES_MAX = 262_144;
/** Number of entries that the server and the page keep in the list of recent znode and member events. */
export const EVENTS_KEPT = 200;
/** Number of bars of the transaction timeline that a page receives initially and keeps. */
export const TXN_BUCKETS_KEPT = 480;
/** Most levels of a path that the dashboard creates, and of nesting in an imported file. */
export const PATH_DEPTH_MAX = 512;
/** Longest path that the dashboard creates, in bytes of UTF-8. */
export const PATH_BYTES_MAX = 8_192;
/** Default of `jute.maxbuffer`, which limits data, path and ACL of a write together. */
export const WRITE_BYTES_MAX = 1_048_575;
/** Largest value that Apache's Java client reads by default. A reply adds 88 bytes: header, length and stat. */
export const JAVA_VALUE_BYTES_MAX = WRITE_BYTES_MAX - 88;
/** Largest write of the dashboard, however high the servers' limit is. */
export const REQUEST_BYTES_MAX = 33_554_432;
/** Largest number of znodes in one job or upload, because each path is kept in memory. */
export const JOB_NODES_MAX = 2_000_000;
/** Largest upload in bytes: as it is sent, unpacked, and as the sum of all its paths and values. */
export const UPLOAD_BYTES_MAX = 268_435_456;
/** Most files and folders in a ZIP archive, uploaded or exported. */
export const ARCHIVE_ENTRIES_MAX = 50_000;
/** Whether an import's format is files and folders, instead of one file that lists znodes. */
export function isFolderFormat(format: string | null | undefined): format is 'zip' | 'folder' {
  return format === 'zip' || format === 'folder';
}
/** Largest YAML file in bytes; it is parsed as a whole. */
export const YAML_BYTES_MAX = 4_194_304;
/** Most values in a YAML file. A value counts again each time that an alias repeats it. */
export const YAML_VALUES_MAX = 200_000;
/** Why an entry of an imported file is skipped. */
export const IMPORT_FAILURES = [
  /** The line does not follow the file's format. */
  'SYNTAX',
  /** A field is missing or has the wrong type. */
  'FIELD',
  'PATH',
  'OUTSIDE_ROOT',
  'BASE64',
  'ACL',
  'REPEATED',
  /** The value is the placeholder that zkui exports for properties whose name looks like a password. */
  'HIDDEN_VALUE',
  /** An ancestor of the node was skipped. */
  'PARENT',
  /** A YAML value begins with `*`, `!`, `&` or `#`, and was probably meant as text. */
  'QUOTES',
  /** A YAML key is a map or a list, as in the template `{{ name }}`. */
  'KEY',
  /** The value of the YAML merge key `<<` is neither a map nor a list of maps. */
  'MERGE',
  /** The znode exceeds the largest request of the connection. */
  'DATA_BYTES',
  /** The path exceeds `PATH_BYTES_MAX`. */
  'PATH_BYTES',
  /** A key of a properties file or a table cannot be the name of a znode. */
  'NAME',
  /** A key or path begins or ends with a special space character, such as a no-break space. */
  'SPACE',
] as const;
/** The file in which a directory or ZIP export lists what it has left out of that directory. */
export const LEFT_OUT_FILE = '.vivarium-left-out.json';
export const EXCLUDE_PATTERNS_MAX = 100;
/**
 * With `misread`, a key may not have been read as its author meant it. With `partial`, the source is known to lack znodes.
 * Both prevent pruning.
 */
export type NoteSeverity = 'info' | 'misread' | 'partial';
/** Warnings about contents of a file that an import ignores or converts. */
const NOTE_SEVERITIES = {
  UNKNOWN_FIELD: 'info',
  /** A list in a plain JSON or YAML tree is imported as JSON text. */
  LIST: 'info',
  /** A line in a zkui file that asks to delete a node. */
  DELETES: 'info',
  /** The file contains ZooKeeper's own nodes, below `/zookeeper`. */
  SYSTEM_NODES: 'info',
  /** The file lists znodes that the export could not read. */
  NOT_EXPORTED: 'partial',
  /** A key of a properties or `.env` file is repeated; its last value counts. */
  OVERRIDDEN: 'info',
  /** A later document of the file overrides a value. */
  LATER_DOCUMENT: 'info',
  /** The file has Spring profiles; `about` is the one that is imported. */
  PROFILE: 'info',
  /** A line of a properties file has neither `=` nor `:`, so it may be a title; Java reads its first word as a key. */
  NO_SEPARATOR: 'misread',
  /** The value after a `=` is in quotes, or it or a table's cell ends in a blank; they become part of the znode. */
  AS_WRITTEN: 'info',
  /** The value after a `=` ends in what looks like a `# remark`, which becomes part of the data. */
  REMARK: 'info',
  /** A placeholder of a template, such as `{{ name }}`, is imported as text. */
  PLACEHOLDER: 'info',
  /** Files and folders whose names begin with a dot are left out. */
  HIDDEN_FILES: 'info',
  /** Only the folder `conf` is imported, because it is a Solr configset. */
  SOLR_CONF: 'info',
  /** The file looks like JSON, but is not valid JSON. It was read as YAML. */
  NOT_JSON: 'misread',
  /** A line looks like a key with a wrong colon, and has become a part of a value or a name. */
  MERGED_KEYS: 'misread',
  /** A line of a properties file has several words before its `=`; Java reads the first as the key. */
  BLANK_IN_KEY: 'misread',
  /** A name has an invisible character, or a properties file has a byte order mark after its start. */
  INVISIBLE: 'misread',
  /** A line of a properties file has a backslash that was probably not meant as an escape. */
  BACKSLASH: 'misread',
  /** An archive has files named `_znode`, in which guano stores the values of folders. They become children. */
  GUANO: 'misread',
} as const satisfies Record<string, NoteSeverity>;
export const IMPORT_NOTES = Object.keys(NOTE_SEVERITIES) as readonly (keyof typeof NOTE_SEVERITIES)[];
/** Returns undefined for a code that is no note. */
export function noteSeverity(code: string): NoteSeverity | undefined {
  return (NOTE_SEVERITIES as Readonly<Record<string, NoteSeverity>>)[code];
}
/** The formats that a user can choose for a file. `tsv-literal` is a table whose quotes are text. */
export const CHOSEN_FORMATS = [
  'properties',
  'env',
  'yaml',
  'json',
  'paths',
  'zkui',
  'tsv',
  'tsv-literal',
] as const;
/** Maximum number of sources of one import. */
export const IMPORT_SOURCES_MAX = 10;
export const UPLOAD_TYPE = 'application/x-ndjson';
/** Maximum number of watches listed in one response. */
export const WATCH_ROWS_MAX = 2_000;
/** The lowest role that grants each right. `backup` also needs `backups: true` in the access rule. */
export const LOWEST_ROLE: Readonly<Record<Right, Role>> = {
  view: 'viewer',
  export: 'editor',
  edit: 'editor',
  operate: 'operator',
  maintain: 'operator',
  inspect: 'operator',
  unlock: 'operator',
  reveal: 'admin',
  audit: 'admin',
  connections: 'admin',
  admin: 'admin',
  backup: 'operator',
};
/** Four-letter commands that are expensive for a member, and so need the right `inspect`. */
export const COSTLY_WORDS: readonly string[] = ['wchp', 'wchc', 'dump'];
/** Four-letter commands that the page may send. These are all the read-only commands. */
export const WORDS = [
  'srvr',
  'stat',
  'mntr',
  'conf',
  'envi',
  'ruok',
  'isro',
  'cons',
  'dump',
  'wchs',
  'wchp',
  'wchc',
  'dirs',
  'gtmk',
  'hash',
] as const;
export const CREATE_KINDS: readonly CreateKind[] = [
  'persistent',
  'ephemeral',
  'persistent-sequential',
  'ephemeral-sequential',
  'container',
  'ttl',
  'ttl-sequential',
];
/** Up to this number of znodes, the overview draws each of them. Larger trees are summarized by subtree. */
export const OUTLINE_NODES_MAX = 150;
/**
 * Maximum number of applications in the overview's summary of the tree. An application is a subtree that belongs to one
 * product or service, such as `/kafka`.
 */
export const OUTLINE_APPLICATIONS_MAX = 24;
/** Retention of important events: maximum age in ms (one week), and maximum number of entries. */
export const NOTICES_KEPT_MS = 604_800_000;
export const NOTICES_KEPT = 200;
/** Bucket length of the overview's histogram of writes in the last minute, ms. */
export const OUTLINE_STEP_MS = 3_000;

/** Timeout of the long poll that fetches watch events for the page's shell, ms. */
export const SHELL_WAIT_MS = 20_000;
/** Timeout of a read command in the page's shell, ms. */
export const SHELL_READ_MS = 20_000;
/** Timeout of a write command in the page's shell, ms. It is longer than for reads, so that writes can finish. */
export const SHELL_WRITE_MS = 120_000;
/** Maximum number of output lines for one shell command; further lines are dropped. */
export const SHELL_LINES_MAX = 2_000;

/**
 * Whether the counts of a plan say that its job stores no undo record.
 * @param overwrites false for an import that leaves out the changes of its plan
 */
export function isTooLargeToUndo(counts: readonly (readonly [string, number])[], overwrites = true): boolean {
  return counts.some(([name]) => name === 'undoTooLarge' || (overwrites && name === 'changesTooLarge'));
}

/** The warnings of a plan which say that its undo would be incomplete. */
export const UNDO_WARNINGS = [
  'noUndo',
  'undoDenied',
  'undoOversized',
  'undoOverQuota',
  'undoNeedsParent',
] as const;
export type UndoWarning = (typeof UNDO_WARNINGS)[number];

/** A finding or an alert names at most this many units, such as shards. */
export const UNITS_NAMED_MAX = 100;

/** The warnings of a plan's rows whose writes are expected to be denied or skipped. */
export const FAILING_WARNINGS = ['denied', 'overHardQuota', 'belowProtected'] as const;
