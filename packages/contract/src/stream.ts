import Type, { type Static } from 'typebox';
import type { Right } from './access/right.ts';
import { noticeView } from './activity/notice.ts';
import { followedRecipe, recipeView } from './applications/recipes.ts';
import { fileProblem } from './backups/file-problem.ts';
import { dataSourceView } from './connections/data-sources.ts';
import { demoView, scenarioView } from './connections/demo.ts';
import {
  clientView,
  ensembleView,
  eventView,
  memberView,
  standingView,
  txnBucket,
  znodeChange,
} from './ensemble/ensemble.ts';
import { linkCounts } from './ensemble/link-counts.ts';
import { failoverMark, failoverSummary } from './failover/failover.ts';
import { fault } from './faults/fault.ts';
import { healthState } from './health/health.ts';
import { jobView } from './jobs/job.ts';
import { FIGURES_MS_MAX, OPEN_PATHS_MAX, RECIPES_FOLLOWED_MAX, SHOWN_PATHS_MAX } from './limits.ts';
import { isMasked, noExtraKeys, orNull, wallMs, znodePath } from './scalars.ts';
import { statView } from './tree/node.ts';
import { outlineView } from './tree/outline.ts';
import { guardView } from './writes/guard.ts';

/**
 * Position from which a page resumes the change stream. `stream` identifies the current run of the server process, and
 * `seq` is the number of the last change that the page received.
 */
export const since = Type.Object(
  { stream: Type.String({ maxLength: 64 }), seq: Type.Integer({ minimum: 0 }) },
  noExtraKeys,
);
/** Cursor from which a page resumes the change stream. */
export type Since = Static<typeof since>;

/** First message of a page on its WebSocket: the single-use ticket, and the stream position to resume from. */
export const helloMessage = Type.Object(
  {
    type: Type.Literal('hello'),
    ticket: Type.String({ maxLength: 128 }),
    since: Type.Optional(since),
    /** Position at which the page's document was served. Asks for `missed` in the first reset. */
    servedAt: Type.Optional(since),
  },
  noExtraKeys,
);

/** The znodes in view. Unlike `open`, they cost the ensemble no reads for the children that are not named. */
const inView = Type.Object(
  {
    /** Znodes whose created and deleted children are reported. */
    lists: Type.Array(znodePath, { maxItems: OPEN_PATHS_MAX }),
    /** Znodes whose stat is sent when they are first named, and after each change. */
    stats: Type.Array(znodePath, { maxItems: SHOWN_PATHS_MAX }),
    /** The same, with the beginning of their value. */
    values: Type.Array(znodePath, { maxItems: SHOWN_PATHS_MAX }),
    /** The `seq` at which the page began to read the added `lists`. Those that have changed since get `children`. */
    seq: Type.Optional(Type.Integer({ minimum: 0 })),
  },
  noExtraKeys,
);

/** Message in which a page lists the nodes and recipes that it shows. The page receives changes only for these. */
export const lookMessage = Type.Object(
  {
    type: Type.Literal('look'),
    open: Type.Array(znodePath, { maxItems: OPEN_PATHS_MAX }),
    focus: Type.Union([znodePath, Type.Null()]),
    /** With this, `focus` does not include its children. */
    inView: Type.Optional(inView),
    /** Recipes to subscribe to. The server sends the current state of each, then every change. Default: none. */
    recipes: Type.Optional(Type.Array(followedRecipe, { maxItems: RECIPES_FOLLOWED_MAX })),
    /** Whether the page shows the overview, and so needs `outline` changes (the tree summary). Default: no. */
    outline: Type.Optional(Type.Boolean()),
    /** Interval at which updated metrics are sent, ms; other changes are sent immediately. Default: 0. */
    figuresMs: Type.Optional(Type.Integer({ minimum: 0, maximum: FIGURES_MS_MAX })),
    /**
     * Whether the browser tab is hidden. If so, only changes of the ensemble's state are sent; other changes wait until
     * the tab is visible.
     */
    hidden: Type.Optional(Type.Boolean()),
  },
  noExtraKeys,
);

/** Asks for a `pong`, which queues behind all earlier changes. Its delay shows how far the page is behind. */
const pingMessage = Type.Object({ type: Type.Literal('ping') }, noExtraKeys);

export const pageMessage = Type.Union([helloMessage, lookMessage, pingMessage]);
export type PageMessage = Static<typeof pageMessage>;

/** The right that a page needs to send each type of message. */
export const PAGE_MESSAGE_RIGHTS: { readonly [T in PageMessage['type']]: Right } = {
  hello: 'view',
  look: 'view',
  ping: 'view',
};

export const change = Type.Union([
  Type.Object({ kind: Type.Literal('member'), member: memberView }, noExtraKeys),
  Type.Object({ kind: Type.Literal('standing'), standing: standingView }, noExtraKeys),
  /** A recorded election began, changed or ended. This summary replaces any earlier one with the same id. */
  Type.Object({ kind: Type.Literal('failover'), failover: failoverSummary }, noExtraKeys),
  /** New events (marks) of a recorded election, ordered by their sequence number `n`. */
  Type.Object(
    { kind: Type.Literal('failoverMarks'), id: Type.Integer(), marks: Type.Array(failoverMark) },
    noExtraKeys,
  ),
  /** New states of all data sources. */
  Type.Object({ kind: Type.Literal('dataSources'), dataSources: Type.Array(dataSourceView) }, noExtraKeys),
  Type.Object({ kind: Type.Literal('links'), links: linkCounts }, noExtraKeys),
  Type.Object({ kind: Type.Literal('client'), client: clientView }, noExtraKeys),
  Type.Object({ kind: Type.Literal('event'), event: eventView }, noExtraKeys),
  Type.Object({ kind: Type.Literal('txnBucket'), txnBucket: txnBucket }, noExtraKeys),
  /**
   * A znode changed. If `change` is "stat", the field `stat` holds the new Stat, or null if the node has been deleted.
   * `data` is the node's data in base64. It is included only for a `focus` with short data, and never for a znode
   * without data (null). Unless the znode is among `inView.values`, it also needs the tap.
   */
  Type.Object(
    {
      kind: Type.Literal('znode'),
      change: znodeChange,
      path: znodePath,
      stat: Type.Union([statView, Type.Null()]),
      data: Type.Optional(Type.String()),
      /** For `inView.values`: the beginning of the value, or null if it is not text. Missing if the value is large. */
      text: Type.Optional(orNull(Type.String())),
      isMasked,
      /** The znode may not be read. With `inView`, `stat` can then be null although the znode exists. */
      isDenied: Type.Optional(Type.Literal(true)),
      /** Only with `inView`: the stat was read without an event, to find changes that ZooKeeper does not report. */
      isCheck: Type.Optional(Type.Literal(true)),
    },
    noExtraKeys,
  ),
  /** For a `focus` with `inView`: the listings of its children are outdated. */
  Type.Object({ kind: Type.Literal('listing'), path: znodePath }, noExtraKeys),
  /** A job began, changed or ended. This state replaces any earlier state of the job with the same id. */
  Type.Object({ kind: Type.Literal('job'), job: jobView }, noExtraKeys),
  Type.Object({ kind: Type.Literal('guard'), guard: guardView }, noExtraKeys),
  /** The verdict and all findings, whenever one of them changes. */
  Type.Object({ kind: Type.Literal('health'), health: healthState }, noExtraKeys),
  /** All stored files that could not be read whole, after another one was found. */
  Type.Object({ kind: Type.Literal('fileProblems'), fileProblems: Type.Array(fileProblem) }, noExtraKeys),
  /** Current summary of the tree, for pages that show the overview; sent at most once a second. */
  Type.Object({ kind: Type.Literal('outline'), outline: outlineView }, noExtraKeys),
  /** All important events of the last week, newest first, for pages that show the overview. */
  Type.Object(
    {
      kind: Type.Literal('notices'),
      notices: Type.Array(noticeView),
      /** Since when this run of Vivarium has watched for events. */
      watchedFromMs: Type.Optional(wallMs),
    },
    noExtraKeys,
  ),
  /** Current state of a subscribed recipe. It replaces the earlier state with the same `path` and `as`. */
  Type.Object({ kind: Type.Literal('recipe'), recipe: recipeView }, noExtraKeys),
  /** Current state of the demo actors; at most twice a second. */
  Type.Object({ kind: Type.Literal('demo'), demo: demoView }, noExtraKeys),
  /** The running demo scenario with its events so far. */
  Type.Object({ kind: Type.Literal('scenario'), run: scenarioView }, noExtraKeys),
  /** The page may have missed changes, and must refetch everything that it shows. */
  Type.Object({ kind: Type.Literal('reread') }, noExtraKeys),
]);
export type Change = Static<typeof change>;

export const resetMessage = Type.Object(
  {
    type: Type.Literal('reset'),
    stream: Type.String(),
    seq: Type.Integer(),
    nowMs: wallMs,
    ensemble: ensembleView,
    events: Type.Array(eventView),
    txnBuckets: Type.Array(txnBucket),
    jobs: Type.Array(jobView),
    guard: guardView,
    /** State of each data source. Later updates arrive as changes of kind `dataSources`. */
    dataSources: Type.Optional(Type.Array(dataSourceView)),
    health: Type.Optional(healthState),
    /** Stored files of this ensemble or of the whole server that could not be read whole. */
    fileProblems: Type.Optional(Type.Array(fileProblem)),
    /** The changes since `servedAt` that need no `look`, if all are known. The page's earlier reads stay valid then. */
    missed: Type.Optional(Type.Array(change)),
  },
  noExtraKeys,
);
export type ResetMessage = Static<typeof resetMessage>;

export const serverMessage = Type.Union([
  resetMessage,
  Type.Object(
    { type: Type.Literal('batch'), seq: Type.Integer(), nowMs: wallMs, changes: Type.Array(change) },
    noExtraKeys,
  ),
  Type.Object({ type: Type.Literal('alive'), seq: Type.Integer(), nowMs: wallMs }, noExtraKeys),
  Type.Object({ type: Type.Literal('pong'), seq: Type.Integer(), nowMs: wallMs }, noExtraKeys),
  Type.Object({ type: Type.Literal('refused'), fault }, noExtraKeys),
]);
export type ServerMessage = Static<typeof serverMessage>;

/** Ticket for opening a socket: single use, valid for 30 s. */
export const ticketResult = Type.Object({ ticket: Type.String() }, noExtraKeys);
export type TicketResult = Static<typeof ticketResult>;
