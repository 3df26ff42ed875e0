import Type, { type Static } from 'typebox';
import { planTicks } from '../jobs/plan-ticks.ts';
import { CLEANUP_RATE_MAX, SELECTED_NAMES_MAX, UNCHANGED_DAYS_MAX } from '../limits.ts';
import { hex64, isMasked, noExtraKeys, orNull, sessionName, version, wallMs, znodePath } from '../scalars.ts';
import { writeGuard } from '../writes/guard.ts';

const id = Type.String({ pattern: '^[a-z0-9-]{1,40}$' });
const flag = Type.Optional(Type.Literal('true'));

/** Reads all children of `path` into a listing. With `id`, returns the progress of that listing. */
export const listingQuery = Type.Object(
  {
    path: znodePath,
    id: Type.Optional(id),
    /** Reads more than LISTING_UNASKED_MAX children even without the tap, which reads each from the ensemble. */
    evenMany: flag,
    /** Says that the caller has just seen few children. Their names are then read without asking for their number. */
    few: flag,
    /** With the tap, lists only the first children by name, which is much faster if there are many. */
    first: flag,
    /** The listing that the caller shows. The new one is then made by reading only the children that have changed. */
    after: Type.Optional(id),
    /** Adds the first page of rows to a listing that is ready, which saves a round trip. */
    withRows: flag,
  },
  noExtraKeys,
);
export type ListingQuery = Static<typeof listingQuery>;

/** The children of one znode as they were when they were read. The server keeps it while it is used. */
const listingView = Type.Object(
  {
    id,
    /** `unread` needs `evenMany`; `tooMany` means more than LISTING_MAX. Reading stops if nobody asks for progress. */
    state: Type.Union([
      Type.Literal('reading'),
      Type.Literal('ready'),
      Type.Literal('unread'),
      Type.Literal('tooMany'),
    ]),
    total: Type.Integer(),
    done: Type.Integer(),
    readAtMs: wallMs,
    /** The parent's `cversion` at that time. */
    cversion: version,
    /** Set if the listing has only the first children; see `first`. */
    isPartial: Type.Optional(Type.Literal(true)),
    /** What may be as old as `readAtMs`, because its changes are too many or not reported. `names` includes values. */
    behind: Type.Optional(Type.Union([Type.Literal('names'), Type.Literal('values')])),
  },
  noExtraKeys,
);
export type ListingView = Static<typeof listingView>;

const filterFields = {
  /** Part of the name or the value, in any letter case. Masked values never match. */
  text: Type.Optional(Type.String({ maxLength: 1_000 })),
  childless: flag,
  /** Neither data nor children have changed for this many days. */
  days: Type.Optional(Type.String({ pattern: '^[0-9]{1,5}(\\.[0-9]{1,6})?$' })),
  kind: Type.Optional(Type.Union([Type.Literal('ephemeral'), Type.Literal('persistent')])),
};
const childFilter = Type.Object(filterFields, noExtraKeys);
export type ChildFilter = Static<typeof childFilter>;

const childColumn = Type.Union([
  Type.Literal('name'),
  Type.Literal('value'),
  Type.Literal('size'),
  Type.Literal('children'),
  Type.Literal('created'),
  Type.Literal('changed'),
  /** By the last change of data alone. */
  Type.Literal('modified'),
  Type.Literal('owner'),
]);
export type ChildColumn = Static<typeof childColumn>;

export const listingRowsQuery = Type.Object(
  {
    listing: id,
    ...filterFields,
    sort: Type.Optional(childColumn),
    descending: flag,
    /** An earlier listing of the same znode, with which to compare the matches. */
    against: Type.Optional(id),
    /** Returns up to SELECTED_NAMES_MAX rows, without their values. */
    toSelect: flag,
    /** Names of children, separated by slashes. Returns their `places` instead of rows. */
    locate: Type.Optional(Type.String({ maxLength: 8_000, pattern: '^[^/]+(/[^/]+){0,19}$' })),
    /** Number of rows to skip. */
    from: Type.Optional(Type.String({ pattern: '^[0-9]{1,7}$' })),
  },
  noExtraKeys,
);
export type ListingRowsQuery = Static<typeof listingRowsQuery>;

/** The fields of a stat that identify a znode, the version of its value, and that of its list of children. */
const revision = Type.Object({ czxid: hex64, version, pzxid: hex64 }, noExtraKeys);
export type Revision = Static<typeof revision>;

const listingRow = Type.Object(
  {
    name: Type.String(),
    /** The beginning of the value; null if it is not text, masked or unreadable. */
    text: orNull(Type.String()),
    /** Number of lines of a text that has several, if all of it is known. */
    lines: Type.Optional(Type.Integer()),
    isMasked,
    /** Null if the ACL denies reading the child. */
    facts: orNull(
      Type.Object(
        {
          bytes: Type.Integer(),
          children: Type.Integer(),
          createdMs: wallMs,
          /** The `mtime`. */
          modifiedMs: Type.Optional(wallMs),
          /**
           * The last change of data or children lies between these times. ZooKeeper stores no time for a change of
           * children, so it is dated by other znodes' transactions; `changedToMs` is null if no later one is known.
           */
          changedFromMs: wallMs,
          changedToMs: orNull(wallMs),
          owner: orNull(sessionName),
          revision: Type.Optional(revision),
        },
        noExtraKeys,
      ),
    ),
  },
  noExtraKeys,
);
export type ListingRow = Static<typeof listingRow>;

/** Up to LISTING_PAGE rows, and counts over all children. */
export const listingRows = Type.Object(
  {
    rows: Type.Array(listingRow),
    matches: Type.Integer(),
    /** Matches that are ephemeral, and those that cannot be read. Selecting all matches leaves both out. */
    ephemeral: Type.Integer(),
    unreadable: Type.Integer(),
    /** Data size of the other matches. */
    bytes: Type.Integer(),
    /** Children that do not match because their last change cannot be dated. */
    undated: Type.Integer(),
    /** Children that do not match, and whose value was not searched whole: masked, unreadable or not kept. */
    unsearched: Type.Integer(),
    /** With `against`, unless the matches and their order are the same: the number of matches that it lacks. */
    added: Type.Optional(Type.Integer()),
    /** With `added`: the number of rows at the top that have kept their places. */
    unmoved: Type.Optional(Type.Integer()),
    /**
     * With `locate`: the index of each name among the matches. A name that is not among them has the index at which it
     * would be inserted if they are sorted by name, and otherwise null.
     */
    places: Type.Optional(Type.Array(orNull(Type.Integer()))),
  },
  noExtraKeys,
);
export type ListingRows = Static<typeof listingRows>;

export const listingResult = Type.Object(
  { ...listingView.properties, firstRows: Type.Optional(listingRows) },
  noExtraKeys,
);
export type ListingResult = Static<typeof listingResult>;

const names = Type.Array(Type.String({ maxLength: 65_536 }), { maxItems: SELECTED_NAMES_MAX });

/** Children of a listing: those in `names`, and all readable persistent matches of `all` but those in `except`. */
export const childSelection = Type.Object(
  {
    listing: id,
    names,
    all: Type.Optional(childFilter),
    except: Type.Optional(names),
    /** Makes a copy or a move keep the children that have changed since the listing, as a delete always does. */
    asListed: Type.Optional(Type.Boolean()),
  },
  noExtraKeys,
);
export type ChildSelection = Static<typeof childSelection>;

/** Znodes at any depth below the path of a request, each with its descendants. */
export const selectedPaths = Type.Array(znodePath, { minItems: 1, maxItems: SELECTED_NAMES_MAX });

/**
 * The boxes that a user has ticked or unticked within the znodes of a request. A znode follows the nearest mark at or above
 * its path, and is unticked if there is none. A ticked znode that is not as `seen` counts as unticked, and the plan lists it
 * as kept. Its children are compared only if it would be deleted.
 */
export const selectionMarks = Type.Array(
  Type.Object({ path: znodePath, isTicked: Type.Boolean(), seen: Type.Optional(revision) }, noExtraKeys),
  { maxItems: 2 * SELECTED_NAMES_MAX },
);
export type SelectionMarks = Static<typeof selectionMarks>;

/**
 * Chooses what locks leave behind: persistent znodes without data, among at least 100 similar siblings, that once had
 * children and have had none for `days`. No rule chooses a znode that belongs or may belong to an application.
 */
const cleanupRule = Type.Object(
  {
    days: Type.Number({ minimum: 0, maximum: UNCHANGED_DAYS_MAX }),
    /** Looks at all descendants, not only at the children. */
    anyDepth: Type.Optional(Type.Boolean()),
    /** Widens the rule to every persistent znode without children that has not changed for `days`. Such znodes can be in use. */
    anyChildless: Type.Optional(Type.Boolean()),
    /** Limits `anyChildless` to znodes without data. */
    withoutData: Type.Optional(Type.Boolean()),
  },
  noExtraKeys,
);
export type CleanupRule = Static<typeof cleanupRule>;

/**
 * Starts a `cleanupPlan` job for a `rule`, a `selection`, `paths` or `marks`. Selected znodes include their descendants.
 * The job's `counts` are:
 * - delete: znodes to delete; withData and ephemeral: those among them; bytes: their data.
 * - Znodes that are kept: recent, undated, inUse (ephemeral, or above an ephemeral), hidden (unreadable), protected,
 *   managed (part of an application), maybeManaged (that could not be ruled out), notLock (not what locks leave behind),
 *   changedSince (the listing, or the marks).
 * - ofApplications: znodes to delete that belong or may belong to an application; only with `applicationsToo`.
 * - undoable, kindUnknown, countersLost: as in a `deletePlan`.
 *
 * Its items begin with notes: `application` and `maybeApplication` (the root, and the name in `detail` if it is known),
 * `command` (in `detail`, for a selected znode that is out of use) and `sample` (of what a rule deletes). The znodes follow.
 */
export const cleanupPlanBody = Type.Object(
  {
    path: znodePath,
    rule: Type.Optional(cleanupRule),
    selection: Type.Optional(childSelection),
    paths: Type.Optional(selectedPaths),
    marks: Type.Optional(selectionMarks),
    /** Also deletes selected subtrees that contain ephemeral nodes. */
    inUseToo: Type.Optional(Type.Boolean()),
    /** Also deletes selected children that belong or may belong to an application. Not allowed with a `rule`. */
    applicationsToo: Type.Optional(Type.Boolean()),
  },
  noExtraKeys,
);
export type CleanupPlanBody = Static<typeof cleanupPlanBody>;

/**
 * Starts a `cleanup` job, which deletes the znodes of a plan that have not changed since. Its `counts` are: deleted,
 * changedSince, gone, failed, undoFull (left, because their undo steps would not fit).
 */
export const cleanupBody = Type.Object(
  {
    /** Id of the finished `cleanupPlan` job. */
    plan: id,
    /** Most deletes per second. Default: CLEANUP_RATE. */
    perSecond: Type.Optional(Type.Integer({ minimum: 1, maximum: CLEANUP_RATE_MAX })),
    /** Name of the plan's path, or `/`; required to delete more than `TYPED_NAME_ABOVE` znodes. */
    typedName: Type.Optional(Type.String({ maxLength: 65_536 })),
    /** Required if ephemeral nodes were selected. */
    ephemeralsToo: Type.Optional(Type.Boolean()),
    /** The rows of the plan that the user checked or unchecked. */
    ticks: Type.Optional(planTicks),
    guard: Type.Optional(writeGuard),
  },
  noExtraKeys,
);
export type CleanupBody = Static<typeof cleanupBody>;
