import Type, { type Static } from 'typebox';
import { localText } from '../local-text.ts';
import { hex64, noExtraKeys, orNull, wallMs } from '../scalars.ts';

const count = Type.Integer({ minimum: 0 });
const durationMs = Type.Integer({ minimum: 0 });

/** The time in UTC and a random part, such as `20261226T120000Z-3fa9c1`. It is also the name of the backup's folder. */
export const backupId = Type.String({ pattern: '^[0-9]{8}T[0-9]{6}Z-[0-9a-f]{6}$' });

/** `tap`: the dashboard's replica. `admin`: a snapshot from a member's AdminServer. `walk`: reads as a client. */
export const backupSource = Type.Union([Type.Literal('tap'), Type.Literal('admin'), Type.Literal('walk')]);
export type BackupSource = Static<typeof backupSource>;

/** `manual`: from the page or the API. `command`: by `vivarium backup`. */
export const backupTrigger = Type.Union([
  Type.Literal('scheduled'),
  Type.Literal('manual'),
  Type.Literal('command'),
]);
export type BackupTrigger = Static<typeof backupTrigger>;

/** A few words for a table cell, and sentences that say what happened, why, and what to do. */
const backupProblem = Type.Object({ title: localText, text: localText }, noExtraKeys);
export type BackupProblem = Static<typeof backupProblem>;

/** `lost`: no top-level znode is left. `replaced`: all are new. `shrunk`: less than half of the znodes are left. */
const treeChangeKind = Type.Union([Type.Literal('lost'), Type.Literal('replaced'), Type.Literal('shrunk')]);
export type TreeChangeKind = Static<typeof treeChangeKind>;

/** One backup. It contains no value of a znode. */
const backupView = Type.Object(
  {
    id: backupId,
    /** Time of the tree; of a walk, its start. */
    atMs: wallMs,
    /** Last transaction in an exact backup. Any other has everything up to this zxid, and parts of later ones. */
    zxid: hex64,
    /** Whether it is the tree of one moment. */
    isExact: Type.Boolean(),
    source: backupSource,
    trigger: backupTrigger,
    bytes: count,
    /** Null if the file could not be loaded. */
    znodes: orNull(count),
    /**
     * `verified`: complete, and loaded in full from where it is stored. `incomplete`: it loads and can be opened, but
     * lacks znodes that could not be read. `damaged`: it does not load. `unavailable`: it is archived, or could not be read.
     */
    state: Type.Union([
      Type.Literal('verified'),
      Type.Literal('incomplete'),
      Type.Literal('damaged'),
      Type.Literal('unavailable'),
    ]),
    /** Last time at which it was loaded in full. */
    verifiedAtMs: orNull(wallMs),
    /** Last time at which the stored file had its checksum. Without a secret key, an encrypted one is not loaded again. */
    checkedAtMs: Type.Optional(wallMs),
    isEncrypted: Type.Optional(Type.Boolean()),
    /** Public keys of age. The secret key of any of them restores it and its transactions. */
    recipients: Type.Optional(Type.Array(Type.String())),
    /** Set if transactions are stored with it. */
    transactions: Type.Optional(
      Type.Object(
        {
          /** The last transaction that can be restored. */
          untilZxid: hex64,
          untilMs: wallMs,
          /** Every moment from the backup up to this time can be restored. */
          completeUntilMs: wallMs,
          /** Whether they have a problem, or do not lead to the next backup that has some. */
          hasGap: Type.Boolean(),
          /** Set if some of them are missing, damaged or unreadable. */
          problem: orNull(backupProblem),
        },
        noExtraKeys,
      ),
    ),
    /** The software that held the tree, such as `Apache ZooKeeper 3.9.4`. */
    server: Type.Optional(Type.String()),
    /** Null if `state` is `verified`. */
    problem: orNull(backupProblem),
    /** Set if its tree is not the one of the backups before it, until an operator accepts that. */
    treeChange: Type.Optional(
      Type.Object(
        { kind: treeChangeKind, lastGoodId: orNull(backupId), problem: backupProblem },
        noExtraKeys,
      ),
    ),
    isPinned: Type.Boolean(),
    /** The tier of the retention that keeps it today; `older` if none does. */
    tier: Type.Union([
      Type.Literal('all'),
      Type.Literal('daily'),
      Type.Literal('weekly'),
      Type.Literal('older'),
    ]),
    /** Null if it is kept without end: it is pinned, it is the last verified one, the tree has changed after it, or no retention applies. */
    keptUntilMs: orNull(wallMs),
    /** Kinds of the applications that were recognised when it was made, such as `clickhouse`. */
    applications: Type.Array(Type.String()),
  },
  noExtraKeys,
);
export type BackupView = Static<typeof backupView>;

const backupSchedule = Type.Object(
  {
    /** Interval; 24 hours if `at` is set. */
    everyMs: durationMs,
    /** Time of day as `02:00`, in `timeZone`; null for a plain interval. */
    at: orNull(Type.String()),
    timeZone: Type.String(),
    nextAtMs: wallMs,
    /** A finding is raised if the last verified backup is older. */
    alertAfterMs: durationMs,
  },
  noExtraKeys,
);

/** Ages up to which all backups, the first of each day, and the first of each week are kept. Days are in UTC. */
const backupRetention = Type.Object(
  { allMs: durationMs, dailyMs: durationMs, weeklyMs: durationMs },
  noExtraKeys,
);
export type BackupRetention = Static<typeof backupRetention>;

/** A schedule that is set on the page of `vivarium up`. */
const savedSchedule = Type.Object(
  {
    /** An interval from a minute to a year, ms, or a daily time such as `02:00 Asia/Shanghai`. */
    when: Type.Union([
      Type.Integer({ minimum: 60_000, maximum: 31_536_000_000 }),
      Type.String({ maxLength: 100 }),
    ]),
    keep: backupRetention,
  },
  noExtraKeys,
);
export type SavedSchedule = Static<typeof savedSchedule>;

/** A null `schedule` turns it off. `confirmed` lists the backups that its retention may delete. */
export const saveScheduleBody = Type.Object(
  { schedule: orNull(savedSchedule), confirmed: Type.Array(backupId) },
  noExtraKeys,
);
export type SaveScheduleBody = Static<typeof saveScheduleBody>;

/** `expiring` lists what the retention will have deleted after the next backup. All must be confirmed to save it. */
export const saveScheduleResult = Type.Object(
  {
    isSaved: Type.Boolean(),
    expiring: Type.Array(Type.Object({ id: backupId, atMs: wallMs }, noExtraKeys)),
  },
  noExtraKeys,
);
export type SaveScheduleResult = Static<typeof saveScheduleResult>;

export const backupsView = Type.Object(
  {
    /** Newest first. */
    backups: Type.Array(backupView),
    /** A folder, or `s3://BUCKET/PREFIX`. */
    store: Type.String(),
    /** Set if the store could not be listed. `backups` is then empty, which does not mean that there are none. */
    storeProblem: orNull(backupProblem),
    /** Set if backups are missing in `backups` because of their manifests; one entry for each cause. They may be of another ensemble. */
    leftOut: Type.Optional(
      Type.Array(Type.Object({ ids: Type.Array(backupId), problem: backupProblem }, noExtraKeys)),
    ),
    /** `file` under `vivarium serve`. Under `vivarium up`, `page` unless flags set the schedule, the storage or a key. */
    configuredBy: Type.Union([Type.Literal('page'), Type.Literal('flags'), Type.Literal('file')]),
    schedule: orNull(backupSchedule),
    /** Null if nothing is deleted automatically. */
    retention: orNull(backupRetention),
    /** Set if the configured retention is invalid. `retention` is then null. */
    retentionProblem: Type.Optional(backupProblem),
    /** In the order in which they are tried. `isUsable` is null if only trying can show it; `note` says what it needs. */
    sources: Type.Array(
      Type.Object(
        { source: backupSource, isUsable: orNull(Type.Boolean()), note: orNull(localText) },
        noExtraKeys,
      ),
    ),
    /** The backup that is being made; ask again to follow it. */
    running: orNull(
      Type.Object(
        {
          startedAtMs: wallMs,
          source: orNull(backupSource),
          step: Type.Union([Type.Literal('reading'), Type.Literal('storing'), Type.Literal('verifying')]),
          bytes: count,
        },
        noExtraKeys,
      ),
    ),
    /** Set if the last attempt of this server gave no verified backup. */
    lastFailure: orNull(Type.Object({ atMs: wallMs, problem: backupProblem }, noExtraKeys)),
    /** Whether this server encrypts its backups. */
    isEncrypting: Type.Optional(Type.Boolean()),
    /** Set if the tap's transactions are copied to the store. It has all up to `copiedAtMs`, since the last gap. */
    transactions: Type.Optional(
      Type.Object(
        { copiedAtMs: orNull(wallMs), isLate: Type.Boolean(), problem: orNull(backupProblem) },
        noExtraKeys,
      ),
    ),
    /** False if the backups may have masked values and the user lacks the right `reveal`, because a download holds every value. */
    mayDownload: Type.Boolean(),
  },
  noExtraKeys,
);
export type BackupsView = Static<typeof backupsView>;

/** Without `source`, the best available one is used. */
export const backUpBody = Type.Object({ source: Type.Optional(backupSource) }, noExtraKeys);
export const oneBackup = Type.Object({ id: backupId }, noExtraKeys);
export const pinBackupBody = Type.Object({ id: backupId, isPinned: Type.Boolean() }, noExtraKeys);
export const backupFileQuery = Type.Object(
  { id: backupId, ticket: Type.Optional(Type.String({ maxLength: 128 })) },
  noExtraKeys,
);
