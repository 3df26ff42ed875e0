import Type, { type Static } from 'typebox';
import { hex64, noExtraKeys, orNull, version, znodePath } from '../scalars.ts';
import { aclView } from '../tree/node.ts';
import { createKind } from '../writes/write.ts';
import { planTicks } from './plan-ticks.ts';

/** A warning about a step. A plan counts the steps that have each, under the same name, if there are any. */
const planWarning = Type.Union([
  /** The new ACL of an existing znode permits something that its current one does not. */
  Type.Literal('wider'),
  /** The ACL of a new znode permits something that its parent's does not. */
  Type.Literal('widerThanParent'),
  /** The value is masked where it comes from, and no mask covers this path, so every viewer will see it. */
  Type.Literal('unmasked'),
  /** By the ACL of the znode or of its parent, the dashboard's login may not make this write. */
  Type.Literal('denied'),
  /** The znode is below a protected path that the request does not confirm, so the job will skip it. */
  Type.Literal('belowProtected'),
  /** The write may exceed a hard quota. Servers with `enforceQuota` refuse it. */
  Type.Literal('overHardQuota'),
  /** The write exceeds a soft quota, which servers accept. From 3.7 on, they log it only with `enforceQuota`. */
  Type.Literal('overSoftQuota'),
  /** The ACL has a scheme, such as `sasl`, that servers refuse unless they have a provider for it. */
  Type.Literal('schemeUnverified'),
  /** The znode has a TTL, which servers refuse without `extendedTypesEnabled`. */
  Type.Literal('ttlUnverified'),
  /** The write cannot be undone, because the data or the ACL that it destroys cannot be read in full. */
  Type.Literal('noUndo'),
  /** By the ACLs, the dashboard's login may not make the write that undoes this one. */
  Type.Literal('undoDenied'),
  /** The write that undoes this one exceeds `jute.maxbuffer`. A create is longer than a setData of the same value. */
  Type.Literal('undoOversized'),
  /** The write that undoes this one, or that restores its sequence counter, may exceed a hard quota. */
  Type.Literal('undoOverQuota'),
  /** No undo can create an ancestor that the job deletes, or that it empties so that the servers may remove it. */
  Type.Literal('undoNeedsParent'),
  /** The value is JSON, and the new one is not. */
  Type.Literal('breaksJson'),
  /** The value is valid YAML, XML or properties, and the new one is not. */
  Type.Literal('breaksSyntax'),
  /** A new value is not valid in the format that its name or its beginning indicates. */
  Type.Literal('badSyntax'),
  /** The new value has a marker of a merge conflict, and the old one has none. */
  Type.Literal('conflictMarker'),
  /** A replaced text is part of a longer number or name, as `10.0.0.1` is of `10.0.0.12`. */
  Type.Literal('insideWord'),
  /** The write exceeds the default `jute.maxbuffer`, and the job's `uncheckedMembers` have not accepted its size. */
  Type.Literal('limitUnknown'),
  /** The value exceeds JAVA_VALUE_BYTES_MAX. */
  Type.Literal('javaReadLimit'),
]);
export type PlanWarning = Static<typeof planWarning>;

/** A single write. `bytes` is the size of the value that a `setData` writes. */
export const undoForecastQuery = Type.Object(
  {
    op: Type.Union([Type.Literal('create'), Type.Literal('setData'), Type.Literal('delete')]),
    path: znodePath,
    bytes: Type.Optional(Type.String({ pattern: '^[0-9]{1,9}$' })),
  },
  noExtraKeys,
);

export const undoForecast = Type.Object(
  {
    /** Why the undo of a single write would fail; null if nothing is known against it. */
    warning: orNull(planWarning),
    /** All warnings about ACLs, quotas and the undo. `/api/tree/size-check` has those about the size. */
    warnings: Type.Optional(Type.Array(planWarning)),
  },
  noExtraKeys,
);

/** An excerpt of a value. The old and the new value of a step are cut at the same place, near their first difference. */
const planValue = Type.Object(
  {
    /** Size of the whole value. */
    bytes: Type.Integer(),
    /** Null if the value is not text, or is masked. */
    text: orNull(Type.String()),
    /** Whether the value goes on before and after the excerpt. */
    isCutBefore: Type.Boolean(),
    isCutAfter: Type.Boolean(),
    /** Set if the znode has no data at all, which differs from empty data. */
    isNull: Type.Optional(Type.Literal(true)),
    isMasked: Type.Boolean(),
    /** Set if a new value starts with a byte order mark of UTF-8 or UTF-16, which is stored too. */
    hasByteOrderMark: Type.Optional(Type.Literal(true)),
    /** For a new text with one line: the line break at its end, which is stored too. */
    lineBreak: Type.Optional(Type.Union([Type.Literal('\n'), Type.Literal('\r\n')])),
  },
  noExtraKeys,
);
export type PlanValue = Static<typeof planValue>;

/** The replacements of a text in one value. */
const planReplacements = Type.Object(
  {
    /** The new text. */
    text: Type.String(),
    count: Type.Integer(),
    /** The first REPLACEMENTS_SHOWN matches, each with the text before and after it. `…` marks a line that goes on. */
    places: Type.Array(
      Type.Object({ lead: Type.String(), old: Type.String(), tail: Type.String() }, noExtraKeys),
    ),
  },
  noExtraKeys,
);
export type PlanReplacements = Static<typeof planReplacements>;

/** One row of a plan. */
const planRow = Type.Object(
  {
    /**
     * - `change` sets the data, the ACL or both, whichever the row has.
     * - `counter` raises the znode's sequence counter to `counter`.
     * - `none` writes nothing: `what` and `detail` say why, as in a job's item.
     */
    op: Type.Union([
      Type.Literal('create'),
      Type.Literal('change'),
      Type.Literal('delete'),
      Type.Literal('counter'),
      Type.Literal('none'),
    ]),
    path: znodePath,
    /** For an import with `overrides`: the position of the upload that the row comes from, from 0. */
    source: Type.Optional(Type.Integer()),
    /** The expected state of the znode for a `change` or a `delete`. A `create` expects that it is absent. */
    expects: Type.Optional(Type.Object({ czxid: orNull(hex64), version: orNull(version) }, noExtraKeys)),
    /** `before` is null for a new znode, and in an undo. */
    data: Type.Optional(Type.Object({ before: orNull(planValue), after: planValue }, noExtraKeys)),
    /** On request: both values of a `change` as base64, unless they are masked or the plan lacks the old one. */
    whole: Type.Optional(Type.Object({ before: Type.String(), after: Type.String() }, noExtraKeys)),
    /** For a `delete`: the size of the value, if it is known. */
    bytes: Type.Optional(Type.Integer()),
    /** Set for a `change` of a masked value that may equal the new one. Counted as `uncompared`. */
    isUncompared: Type.Optional(Type.Literal(true)),
    /** For a `delete` of a move: the path of the znode's copy. */
    movedTo: Type.Optional(znodePath),
    /** Set for a `delete` that is known to fail or be skipped, or whose znode keeps a child. Counted as `remaining`. */
    willRemain: Type.Optional(Type.Literal(true)),
    /** Set for a `delete` that will fail unless the servers do not check ACLs. Counted as `forbidden`. */
    isForbidden: Type.Optional(Type.Literal(true)),
    /** Set in the plan of a replace, unless the value is masked. */
    replacements: Type.Optional(planReplacements),
    /** `before` is null for a new znode, and if it is unknown. Digest ids are masked as `user:x`. */
    acl: Type.Optional(
      Type.Object({ before: orNull(Type.Array(aclView)), after: Type.Array(aclView) }, noExtraKeys),
    ),
    kind: Type.Optional(createKind),
    ttlMs: Type.Optional(Type.Integer()),
    counter: Type.Optional(Type.Integer()),
    /** Set for a parent that is created only because it is missing. */
    isMissingParent: Type.Optional(Type.Literal(true)),
    /** Set for a new znode that gets the ACL of its restricted parent. */
    inheritsAcl: Type.Optional(Type.Literal(true)),
    what: Type.Optional(Type.String()),
    detail: Type.Optional(Type.String()),
    warnings: Type.Array(planWarning),
  },
  noExtraKeys,
);
export type PlanRow = Static<typeof planRow>;

/** Query for the rows of a preview, or of the plan that a job waits with or carries out. */
export const planRowsQuery = Type.Object(
  {
    id: Type.String({ pattern: '^[a-z0-9-]{1,40}$' }),
    /** Number of rows to skip. */
    from: Type.Optional(Type.String({ pattern: '^[0-9]{1,8}$' })),
    /** Most rows in the page. Default: PLAN_ROWS_PAGE. */
    limit: Type.Optional(Type.String({ pattern: '^[1-9][0-9]{0,3}$' })),
    /** Returns only the rows with this warning or, for `none`, those that write nothing. */
    only: Type.Optional(Type.Union([...planWarning.anyOf, Type.Literal('none')])),
    /** Adds `whole` to each `change`, and with `all` to each `create` too. A page of large values then has fewer rows. */
    whole: Type.Optional(Type.Union([Type.Literal('true'), Type.Literal('all')])),
  },
  noExtraKeys,
);
export type PlanRowsQuery = Static<typeof planRowsQuery>;

/** A page of rows, in the order in which the job carries them out. */
export const planRows = Type.Object(
  { from: Type.Integer(), rows: Type.Array(planRow), more: Type.Boolean() },
  noExtraKeys,
);
export type PlanRows = Static<typeof planRows>;

/** Returns a finished preview with the `counts` of its ticked rows. The other rows count as `unticked`. */
export const tickedPlanBody = Type.Object({ id: planRowsQuery.properties.id, ticks: planTicks }, noExtraKeys);
