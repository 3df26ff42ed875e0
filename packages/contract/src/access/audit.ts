import Type, { type Static } from 'typebox';
import type { ControlBody } from '../ensemble/control.ts';
import { isMasked, noExtraKeys, orNull, znodePath } from '../scalars.ts';
import type { GuardBody } from '../writes/guard.ts';

/** Operations of audit records of the kind `write`. The page has a sentence for each operation of each kind. */
export type WriteOp = 'create' | 'setData' | 'delete' | 'setACL' | 'setQuota' | 'multi';

/** Operations of audit records of the kind `control`. */
export type ControlOp =
  | ControlBody['action']
  | 'closeSession'
  | 'scenario'
  | 'mute'
  | 'unmute'
  | `maintenance ${'start' | 'end'}`
  | 'forget'
  | 'unforget'
  | `backup ${'start' | 'pin' | 'unpin' | 'accept' | 'delete' | 'download' | 'schedule'}`
  | `demo ${'on' | 'off' | 'pause' | 'resume' | 'remove'}`
  | `ensemble ${'add' | 'edit' | 'remove'}`;

/** Changes to the accounts, tokens and roles of a team server. Their records belong to no ensemble. */
export type AccessOp =
  | `account ${'add' | 'password' | 'invite' | 'remove'}`
  | `token ${'add' | 'replace' | 'remove'}`
  | `role ${'grant' | 'revoke'}`;

/** Operations of audit records of the kind `guard`. */
export type GuardOp =
  | GuardBody['action']
  | AccessOp
  | 'approve'
  | 'reject'
  | 'goAlone'
  | 'reveal'
  | 'use-masked'
  | 'unmask'
  | 'addAuth'
  | 'sign-in'
  | 'sign-out'
  | 'set-password';

/**
 * Query for the audit log. A record must match all given filters. Times are in ISO 8601. The newest records are
 * returned first.
 */
export const auditQuery = Type.Object(
  {
    who: Type.Optional(Type.String({ maxLength: 100 })),
    /** Only records about this znode path or a path below it. */
    path: Type.Optional(znodePath),
    /** Only records whose `ensemble` or `connection` is this text. */
    connection: Type.Optional(Type.String({ maxLength: 1_000 })),
    /** Leave out the records of other ensembles that share the data folder. A team server always does. */
    here: Type.Optional(Type.Literal('true')),
    /** An operation: create, setData, delete, setACL, kill, unlock, … */
    op: Type.Optional(Type.String({ maxLength: 40 })),
    kind: Type.Optional(
      Type.Union([
        Type.Literal('write'),
        Type.Literal('control'),
        Type.Literal('guard'),
        Type.Literal('job'),
      ]),
    ),
    from: Type.Optional(Type.String({ maxLength: 40 })),
    to: Type.Optional(Type.String({ maxLength: 40 })),
    /** Pagination cursor: only records whose `seq` is lower than this. */
    before: Type.Optional(Type.String({ pattern: '^[0-9]{1,15}$' })),
    /**
     * Stop after scanning a limited part of the log, even if the page is not full. The caller continues with `next`
     * from the response. Without this limit, a search for a rare record in a log of many gigabytes may time out.
     */
    partial: Type.Optional(Type.Literal('true')),
    /**
     * List what people did instead of every record. Leaves out previews, the probe's writes and the single writes of
     * jobs; with `path`, one write stands for its job. Without `kind`, also leaves out signing in and out.
     */
    actions: Type.Optional(Type.Literal('true')),
  },
  noExtraKeys,
);
export type AuditQuery = Static<typeof auditQuery>;

export const auditRecord = Type.Object(
  {
    seq: Type.Integer(),
    at: Type.String(),
    /** Present for a job that waited for approval: when it was approved and began to write. `at` is its request. */
    approvedAt: Type.Optional(Type.String()),
    kind: Type.String(),
    op: Type.String(),
    who: Type.String(),
    from: Type.String(),
    /** The ensemble's title and tag at that time, or its connect string. */
    connection: Type.String(),
    /** Name of the ensemble. Absent in records about the server itself, and in those of earlier releases. */
    ensemble: Type.Optional(Type.String()),
    path: orNull(Type.String()),
    /** Server ids of the affected members. */
    members: Type.Array(Type.Integer()),
    expectsVersion: orNull(Type.Integer()),
    oldSha256: orNull(Type.String()),
    newSha256: orNull(Type.String()),
    /** Present if both hashes are null because the reader may not see the znode's value, or the hashes in its ACL. */
    isMasked,
    reason: orNull(Type.String()),
    ticket: orNull(Type.String()),
    /** The job that this write belongs to. */
    job: orNull(Type.String()),
    /** If this write reverts an earlier action: the undo id of that action. */
    undoes: orNull(Type.String()),
    /** `ok`, or an error code; null if no end was recorded and the outcome is unknown. */
    outcome: orNull(Type.String()),
    /** Present while the action is still running. A running action has no outcome yet. */
    isRunning: Type.Optional(Type.Literal(true)),
    /** Id with which to request an undo of this action; null if there is no undo. */
    undo: orNull(Type.String()),
    /** Present if the action has been undone, for as long as its undo record is kept. */
    isUndone: Type.Optional(Type.Literal(true)),
  },
  noExtraKeys,
);
export type AuditRecord = Static<typeof auditRecord>;

export const auditPage = Type.Object(
  {
    records: Type.Array(auditRecord),
    /** Whether there may be older records. */
    more: Type.Boolean(),
    /** Value of `before` for the next page, if there is more. */
    next: Type.Optional(Type.String()),
    /** Time of the oldest record scanned for this page, ISO 8601. Present only if `more` is true. */
    readTo: Type.Optional(Type.String()),
  },
  noExtraKeys,
);
export type AuditPage = Static<typeof auditPage>;

/** Result of checking the audit log's hash chain. */
export const auditCheck = Type.Object(
  {
    lines: Type.Integer(),
    /**
     * Number of lines left incomplete by a crash. They do not break the hash chain, and the writes that they describe
     * were never sent to ZooKeeper.
     */
    torn: Type.Integer(),
    /** First line that breaks the hash chain, numbered across all files of the log; null if the chain is intact. */
    firstBrokenLine: orNull(Type.Integer()),
    /** File that contains `firstBrokenLine`, and the line number within that file. */
    brokenIn: Type.Optional(Type.Object({ file: Type.String(), line: Type.Integer() }, noExtraKeys)),
    /** Set if the newest record that Vivarium wrote is not in the log. `firstBrokenLine` is then the line after the last. */
    isEndMissing: Type.Optional(Type.Literal(true)),
    lastHash: Type.String(),
  },
  noExtraKeys,
);
export type AuditCheck = Static<typeof auditCheck>;
