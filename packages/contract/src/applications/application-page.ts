import Type, { type Static } from 'typebox';
import { presentOrPast } from '../activity/past.ts';
import { confirmationList } from '../faults/fault.ts';
import { finding } from '../health/health.ts';
import { localText } from '../local-text.ts';
import { noExtraKeys, orNull, wallMs, znodePath } from '../scalars.ts';

const count = Type.Integer({ minimum: 0 });
const applicationId = Type.String({ minLength: 1, maxLength: 10_000 });

/** `disabled`: it runs, but is out of service. `starting`: it is registered, but does not serve yet. */
const processState = Type.Enum(['live', 'starting', 'disabled', 'gone', 'unknown']);
export type ProcessState = Static<typeof processState>;

const copyState = Type.Enum(['leader', 'working', 'recovering', 'disabled', 'down', 'unknown']);
export type CopyState = Static<typeof copyState>;

/** Worst first. `idle`: it is switched off, or nobody uses it. */
const unitStatus = Type.Enum(['noCopy', 'noLeader', 'noProvider', 'degraded', 'unknown', 'ok', 'idle']);
export type UnitStatus = Static<typeof unitStatus>;

/** `time` is ms since 1970. */
const columnType = Type.Enum(['text', 'count', 'bytes', 'time']);
export type ApplicationColumnType = Static<typeof columnType>;

/** An application's own columns. Each row has one cell for each, which is null if its value is unknown. */
const columns = Type.Array(Type.Object({ title: localText, type: columnType }, noExtraKeys));
const cells = Type.Array(Type.Union([Type.String(), Type.Number(), localText, Type.Null()]));

export const applicationQuery = Type.Object({ id: applicationId, ...presentOrPast.properties }, noExtraKeys);

/** One application: what its heading says, and which tables it has. A table that it lacks is null. */
export const applicationDetails = Type.Object(
  {
    id: applicationId,
    kind: Type.String(),
    name: localText,
    root: znodePath,
    readAtMs: wallMs,
    /** Who is live and who leads, as sentences. */
    summary: localText,
    /** Names of the processes that lead, which `summary` mentions. */
    leaders: Type.Array(Type.String()),
    /** What is wrong in this tree, worst first, however briefly. Health reports those that last. */
    problems: Type.Array(
      Type.Pick(finding, ['id', 'level', 'text', 'evidence', 'consequence', 'fix', 'copy'], noExtraKeys),
    ),
    /** Says what could not be read, or not yet; null if the model is complete. */
    unread: orNull(localText),
    notes: Type.Array(localText),
    /** Whether somebody has declared it retired. It raises no finding until one of its processes is live again. */
    isForgotten: Type.Boolean(),
    processes: orNull(
      Type.Object(
        { title: localText, heading: localText, live: count, gone: count, total: count, columns },
        noExtraKeys,
      ),
    ),
    units: orNull(
      Type.Object(
        {
          title: localText,
          /** Headings of a row's name, part and copies. */
          name: localText,
          part: orNull(localText),
          copies: localText,
          /** Set in a service registry. */
          areServices: Type.Optional(Type.Boolean()),
          total: count,
          problems: count,
          columns,
          legend: orNull(localText),
        },
        noExtraKeys,
      ),
    ),
    backlogs: orNull(Type.Object({ total: count, problems: count }, noExtraKeys)),
  },
  noExtraKeys,
);
export type ApplicationDetails = Static<typeof applicationDetails>;

export const applicationRowsQuery = Type.Object(
  {
    ...applicationQuery.properties,
    /** Text in a row's name, in one of its cells, or in the name of one of its copies. Letter case does not matter. */
    q: Type.Optional(Type.String({ maxLength: 1_000 })),
    /** Lists only the units with a copy on this process. */
    process: Type.Optional(Type.String({ maxLength: 10_000 })),
    only: Type.Optional(Type.Literal('problems')),
    offset: Type.Optional(Type.String({ pattern: '^[0-9]{1,9}$' })),
    /** From 1 to 500. Default: 100. */
    limit: Type.Optional(Type.String({ pattern: '^([1-9][0-9]?|[1-4][0-9]{2}|500)$' })),
  },
  noExtraKeys,
);
export type ApplicationRowsQuery = Static<typeof applicationRowsQuery>;

/** A page of rows, worst first. `total` counts the rows that match the query. */
const paged = <Row extends Type.TSchema>(row: Row) =>
  Type.Object({ total: count, offset: count, rows: Type.Array(row) }, noExtraKeys);

const processRow = Type.Object(
  {
    name: Type.String(),
    path: znodePath,
    /** Null if all processes have the same role. */
    role: orNull(localText),
    state: processState,
    /** The roles in which it leads, such as "overseer". */
    leads: Type.Array(localText),
    /** Alias of its session. */
    session: orNull(Type.String()),
    /** Name of the member that it is connected to. */
    member: orNull(Type.String()),
    /** When it registered; if it is gone, when it was seen to leave. */
    sinceMs: orNull(wallMs),
    /** Number of units with a copy on it; null if the application has no units. */
    units: orNull(count),
    /** Whether it is listed only because it was seen earlier, so that forgetting removes it. */
    canForget: Type.Boolean(),
    cells,
  },
  noExtraKeys,
);
export type ProcessRow = Static<typeof processRow>;
export const processRows = paged(processRow);

const unitRow = Type.Object(
  {
    name: Type.String(),
    part: orNull(Type.String()),
    path: znodePath,
    status: unitStatus,
    /** Such as "2 of 3 working". */
    statusText: localText,
    /** In a service registry, if they are known. `total` includes the instances that are disabled or were seen to leave. */
    instances: Type.Optional(Type.Object({ working: count, total: count }, noExtraKeys)),
    /** At most 20, the leader first. `path` is the znode of the process. */
    copies: Type.Array(
      Type.Object({ process: Type.String(), state: copyState, path: orNull(znodePath) }, noExtraKeys),
    ),
    moreCopies: count,
    cells,
  },
  noExtraKeys,
);
export type UnitRow = Static<typeof unitRow>;
export const unitRows = paged(unitRow);

const backlogRow = Type.Object(
  {
    name: Type.String(),
    path: znodePath,
    waiting: orNull(Type.Number()),
    isBytes: Type.Boolean(),
    oldestMs: orNull(wallMs),
    isProblem: Type.Boolean(),
    /** Why nothing works it off. */
    stopped: orNull(localText),
  },
  noExtraKeys,
);
export type BacklogRow = Static<typeof backlogRow>;
export const backlogRows = paged(backlogRow);

/** Forgets a process that is gone, or without `process` an application of which no process is live. */
export const forgetBody = Type.Object(
  { id: applicationId, process: Type.Optional(Type.String({ maxLength: 10_000 })) },
  noExtraKeys,
);

/** Lets a forgotten application raise findings again. */
export const unforgetBody = Type.Object({ id: applicationId }, noExtraKeys);

/** `rebuilt`: the application creates the znode again. `safe`: it is a leftover. */
const znodeRisk = Type.Enum(['harmful', 'rebuilt', 'safe']);
export type ZnodeRisk = Static<typeof znodeRisk>;

export const meaningQuery = Type.Object({ path: znodePath, ...presentOrPast.properties }, noExtraKeys);

const effect = Type.Object({ risk: znodeRisk, text: localText }, noExtraKeys);

/** What a znode is to an application, and what the application would do after each kind of change. */
const znodeMeaning = Type.Object(
  {
    /** Null if the application is known only by its traces, and has no page. */
    id: orNull(applicationId),
    name: localText,
    root: znodePath,
    /** One line, which begins with the application's name. */
    text: localText,
    /** Deleting or moving it with all below it. */
    ifDeleted: effect,
    ifChanged: effect,
    ifAclChanged: effect,
    /** The application's own command that removes it. */
    command: orNull(Type.String()),
  },
  noExtraKeys,
);
export type ZnodeMeaning = Static<typeof znodeMeaning>;

const znodeMeanings = Type.Object(
  {
    /** Null if no application is known to own the znode. */
    own: orNull(znodeMeaning),
    /** The applications whose roots lie below it, which a change of the whole subtree affects. */
    below: Type.Array(znodeMeaning),
  },
  noExtraKeys,
);
export type ZnodeMeanings = Static<typeof znodeMeanings>;

export const znodeImpact = Type.Object(
  {
    ...znodeMeanings.properties,
    /** The confirmations that each kind of change needs because of these applications. */
    confirmations: Type.Record(Type.Enum(['delete', 'save', 'acl', 'aclBelow']), confirmationList),
  },
  noExtraKeys,
);
export type ZnodeImpact = Static<typeof znodeImpact>;
