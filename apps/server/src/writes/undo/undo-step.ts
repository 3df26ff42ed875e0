import { type Counted, sequenceCounterOf } from '@vivarium/base';
import type { AclView } from '@vivarium/contract';
import { hex64, Perms, type Stat } from '@vivarium/jute';
import Type, { type Static } from 'typebox';
import { sha256 } from '../../storage/audit/audit-log.ts';
import { isSession, type NodeKind } from '../../tree/node-kind.ts';

const hex = Type.String();
const aclEntry = Type.Object({ scheme: Type.String(), id: Type.String(), perms: Type.Integer() });
const limit = Type.Union([Type.Integer({ minimum: 0 }), Type.Null()]);
const quotaLimits = Type.Object({ nodesSoft: limit, nodesHard: limit, bytesSoft: limit, bytesHard: limit });
/** Size of the data that a job wrote, which its undo stores in turn. */
const sentBytes = Type.Optional(Type.Integer());

/** What a znode's history shows about the write that a step undoes. An undo also works without it. */
const writeFacts = Type.Partial(
  Type.Object({
    who: Type.String(),
    atMs: Type.Number(),
    /** Id of the record that the write undid. */
    undoes: Type.String(),
    isUnconfirmed: Type.Boolean(),
    /** The data that it wrote. */
    data: Type.Union([Type.String(), Type.Null()]),
    /** The ACL that it set. */
    acl: Type.Array(aclEntry),
    /** The ACL that protected the data, unless everybody could read it. */
    readers: Type.Array(aclEntry),
    /** The state in which it found the znode, where the step does not imply that. */
    czxid: hex,
    version: Type.Integer(),
    aversion: Type.Integer(),
  }),
);
export type WriteFacts = Static<typeof writeFacts>;
const write = Type.Optional(writeFacts);

/** Creates a deleted znode again. */
const recreation = Type.Object({
  op: Type.Literal('create'),
  path: Type.String(),
  write,
  data: Type.Union([Type.String(), Type.Null()]),
  acl: Type.Array(aclEntry),
  kind: Type.Enum([
    'persistent',
    'ephemeral',
    'persistent-sequential',
    'ephemeral-sequential',
    'container',
    'ttl',
    'ttl-sequential',
  ]),
  ttlMs: Type.Union([Type.Integer(), Type.Null()]),
  /** The deleted znode's sequence counter, if it was above 0. */
  counter: Type.Optional(Type.Integer()),
  /** False if the deleted znode may have been a container or a TTL node. */
  kindKnown: Type.Optional(Type.Boolean()),
});
export type Recreation = Static<typeof recreation>;

/** A write that undoes an earlier write. It applies only if the znode is still as the earlier write left it. */
export const undoStep = Type.Union([
  Type.Object({
    ...recreation.properties,
    /** Ancestors that the servers may remove once they are empty. An undo creates those that are missing. */
    parents: Type.Optional(Type.Array(recreation)),
  }),
  Type.Object({
    op: Type.Literal('setData'),
    /** Set if all writes of the record were one transaction, as their undo then is. */
    isAtomic: Type.Optional(Type.Literal(true)),
    path: Type.String(),
    write,
    data: Type.Union([Type.String(), Type.Null()]),
    version: Type.Integer(),
    czxid: hex,
    /** Set until the write is confirmed: the hash of its data. Another client may have written this version instead. */
    sentSha256: Type.Optional(Type.String()),
    sentBytes,
  }),
  Type.Object({
    op: Type.Literal('delete'),
    path: Type.String(),
    write,
    version: Type.Integer(),
    aversion: Type.Optional(Type.Integer()),
    sentBytes,
    czxid: hex,
  }),
  /**
   * Undoes a create whose reply was lost. The znode at `path` is deleted only if it was created after the zxid
   * `madeAfter` and has the data that the create sent.
   */
  Type.Object({
    op: Type.Literal('delete'),
    path: Type.String(),
    write,
    version: Type.Literal(0),
    aversion: Type.Optional(Type.Integer()),
    czxid: Type.Null(),
    madeAfter: hex,
    dataSha256: Type.String(),
    /** For an ephemeral node: the hash of the id of the session that sent the create. */
    ownerSha256: Type.Optional(Type.String()),
    /** Set for a sequential create: `path` has the number that was next. */
    isGuessed: Type.Optional(Type.Boolean()),
    sentBytes,
  }),
  Type.Object({
    op: Type.Literal('setACL'),
    path: Type.String(),
    write,
    acl: Type.Array(aclEntry),
    /** The `aversion` that the node must have. */
    version: Type.Integer(),
    czxid: hex,
    /** Set if `acl` permits something that the ACL which it replaces does not. */
    isWider: Type.Optional(Type.Boolean()),
    /** Set until the write is confirmed: its ACL. Another client may have written this version instead. */
    sentAcl: Type.Optional(Type.Array(aclEntry)),
  }),
  Type.Object({
    op: Type.Literal('setQuota'),
    path: Type.String(),
    write,
    limits: Type.Union([quotaLimits, Type.Null()]),
    /** The same limits as they were stored. Clients format them differently. */
    text: Type.Optional(Type.String()),
    /**
     * The quota limits that the original write set. The undo is refused if the limits have changed since that write.
     */
    left: Type.Union([quotaLimits, Type.Null()]),
  }),
]);
export type UndoStep = Static<typeof undoStep>;
/** The undo step for a create whose reply has not arrived. Without the reply, the znode's czxid is unknown. */
export type UnheardCreate = Extract<UndoStep, { czxid: null }>;
/** Undo steps that write a single znode. Excludes `setQuota`, which needs several writes. */
export type NodeUndoStep = Exclude<UndoStep, { op: 'setQuota' }>;

/** Returns the optional fields of the step that creates a deleted znode again. */
export function traitsOf(stat: Counted, { isKnown }: NodeKind): { counter?: number; kindKnown?: false } {
  const counter = sequenceCounterOf(stat);
  return { ...(counter === 0 ? {} : { counter }), ...(isKnown ? {} : { kindKnown: false }) };
}

/**
 * Returns the undo step for a create whose outcome is not known yet. The step deletes the znode only if it matches what
 * the create would have made.
 */
export function unheardCreate(
  path: string,
  data: Uint8Array | null,
  lastZxid: number,
  dataSha256 = sha256(data ?? ''),
): UnheardCreate {
  const madeAfter = hex64(lastZxid);
  return { op: 'delete', path, version: 0, czxid: null, madeAfter, dataSha256 };
}

export function sessionHash(session: bigint): string {
  return sha256(String(BigInt.asUintN(64, session)));
}

/** Returns whether a znode matches what a create request would have made. Used when the request's reply was lost. */
export function isUnheard(step: UnheardCreate, data: Uint8Array | null, stat: Stat): boolean {
  const { czxid, version, ephemeralOwner } = stat;
  return (
    BigInt(czxid) > BigInt(step.madeAfter) &&
    version === 0 &&
    step.ownerSha256 === (isSession(ephemeralOwner) ? sessionHash(ephemeralOwner) : undefined) &&
    sha256(data ?? '') === step.dataSha256
  );
}

export function withFacts<Step extends UndoStep>(step: Step, facts: WriteFacts): Step {
  // Several spreads in one literal are much slower, which a bulk write notices.
  return Object.assign({}, step, { write: Object.assign({}, step.write, facts) });
}

export function readersOf(acl: readonly AclView[] | null | undefined): Pick<WriteFacts, 'readers'> {
  if (!acl || acl.some(({ scheme, perms }) => scheme === 'world' && (perms & Perms.read) !== 0)) return {};
  // People write `user:password` as the id of an `auth` entry, which servers ignore.
  return { readers: acl.map((entry) => (entry.scheme === 'auth' ? { ...entry, id: '' } : entry)) };
}
