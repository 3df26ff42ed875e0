import type { AclView, CreateKind, PlanReplacements, PlanWarning } from '@vivarium/contract';
import type { Stat } from '@vivarium/jute';
import type { UnheardCreate } from '../undo/undo-step.ts';

/** The fields of a stat that must still have these values when a step is carried out. */
export type ExpectedStat = {
  readonly [Field in
    | 'czxid'
    | 'version'
    | 'aversion'
    | 'mzxid'
    | 'pzxid'
    | 'cversion'
    | 'numChildren']?: number;
};

interface StepBase {
  readonly path: string;
  readonly warnings?: readonly PlanWarning[];
  /** See `WantedNode`. */
  readonly source?: number | undefined;
}

/** The facts that decide whether a znode needs the temporary ACL entry of `UnfinishedMark`. */
export interface ParentFacts {
  /** Whether the plan may create children of this znode. */
  readonly hasChildren?: boolean | undefined;
  /** The original's sequence counter; undefined if it is unknown. */
  readonly counter?: number | undefined;
}

/** Creates a znode that must still be absent. */
export interface CreateStep extends StepBase, ParentFacts {
  readonly op: 'create';
  /** Base64, or null for no data. */
  readonly data: string | null;
  readonly acl: readonly AclView[];
  readonly kind: CreateKind;
  readonly ttlMs: number | null;
  /** The expected state of an existing parent, whose ACL decided the new znode's ACL and warnings. */
  readonly parent?: ExpectedStat | undefined;
  /** For a copy: the path of the original, whose mask also covers `data`. */
  readonly from?: string | undefined;
  /** For the undo of a delete that may not have been applied: the czxid of the znode that it was sent for. */
  readonly survivor?: number | undefined;
  readonly isMissingParent?: true;
  readonly inheritsAcl?: true;
}

/** The part of a replaced value that a preview shows. */
export interface OldValue {
  readonly bytes: number;
  /** Offset of `excerpt` in the value. */
  readonly at: number;
  /** Base64; null if the value was masked. */
  readonly excerpt: string | null;
  /** The whole value as base64, if the excerpt is only a part of it. */
  readonly whole?: string;
  readonly isNull?: true;
}

/** Sets the data, the ACL or both of an existing znode. */
export interface ChangeStep extends StepBase, ParentFacts {
  readonly op: 'change';
  readonly expects: ExpectedStat;
  readonly data?: { readonly before: OldValue | null; readonly after: string | null };
  readonly acl?: { readonly before: readonly AclView[] | null; readonly after: readonly AclView[] };
  /** Set if the old value is masked for the author, and may equal the new one. */
  readonly isUncompared?: true;
  /** For a replace: the differences that its preview shows. */
  readonly replacements?: PlanReplacements;
  /** For the undo of a write that may not have been sent: the hash of the data that it had. */
  readonly sentSha256?: string | undefined;
  /** Likewise, the ACL that it had. */
  readonly sentAcl?: readonly AclView[] | undefined;
  /** Set for a step that sets nothing. It checks that a znode which needed no write in the plan still needs none. */
  readonly isCheck?: true;
  /** Set for all steps of a plan whose values are written in one transaction. */
  readonly isAtomic?: true | undefined;
}

export interface DeleteStep extends StepBase {
  readonly op: 'delete';
  readonly expects: ExpectedStat;
  /** Size of the value when the plan was made, if it is known. The job groups its requests by it. */
  readonly bytes?: number | undefined;
  /** Set unless the znode counts as persistent. `owner` is the alias of an ephemeral node's session. */
  readonly kind?: CreateKind;
  readonly owner?: string;
  /** The `aversion` at which the plan found the open ACL; absent for any other ACL. */
  readonly openAversion?: number | undefined;
  /** In the first step of a subtree that is deleted only if all of it is unchanged: the number of its steps. */
  readonly subtree?: number;
  /** Set if the parent's ACL forbids creating the znode again, which matters only if the parent stays. */
  readonly isCreateDenied?: true;
  /** Set if the znode is known to stay. The job still reports why. */
  readonly willRemain?: true;
  /** Set if the znode will stay unless the servers do not check ACLs. */
  readonly isForbidden?: true;
  /** With the warning `undoNeedsParent`: the ancestor that no undo can create. */
  readonly lostAncestor?: string | undefined;
  /** For the undo of a create that may not have been sent. */
  readonly unheard?: UnheardCreate;
}

/** Raises a znode's sequence counter. */
export interface CounterStep extends StepBase {
  readonly op: 'counter';
  readonly wanted: number;
  /** See `Shortfall`. Servers delete an empty container as soon as its counter is above 0. */
  readonly mayBeContainer: boolean;
}

/** Something that the plan leaves out. `what` is the name of its count. */
export interface LeftOut extends StepBase {
  readonly op: 'none';
  readonly what: 'failed' | 'hidden' | 'skipped' | 'conflict' | 'kept' | 'countersLost' | 'quotasLeft';
  readonly detail: string | null;
}

/** A sequence counter that the job does not restore, or a quota that a move leaves at its old path. */
export interface Loss extends LeftOut {
  readonly what: 'countersLost' | 'quotasLeft';
}

export type WriteStep = CreateStep | ChangeStep | DeleteStep;
export type PlannedStep = WriteStep | CounterStep | LeftOut;

export function isAtomic(step: PlannedStep): boolean {
  return step.op === 'change' && step.isAtomic === true;
}

export function isLoss(step: PlannedStep): step is Loss {
  return step.op === 'none' && (step.what === 'countersLost' || step.what === 'quotasLeft');
}

export function isCheck(step: PlannedStep): boolean {
  return step.op === 'change' && step.isCheck === true;
}

/** Returns what identifies a znode with its data and its ACL. */
export function contentOf({ czxid, version, aversion }: Stat): ExpectedStat {
  return { czxid, version, aversion };
}

/** Returns what also changes if a child is created or deleted. */
export function everythingOf(stat: Stat): ExpectedStat {
  const { pzxid, cversion, numChildren } = stat;
  return { pzxid, cversion, numChildren, ...contentOf(stat) };
}

export function withoutChildren({
  pzxid: _p,
  cversion: _c,
  numChildren: _n,
  ...content
}: ExpectedStat): ExpectedStat {
  return content;
}

/** Returns the code that says how a znode differs from what is expected; null if it does not. */
export function mismatchCode(
  expects: ExpectedStat,
  current: Stat,
): 'RECREATED' | 'NOTEMPTY' | 'BADVERSION' | null {
  if (current.czxid !== (expects.czxid ?? current.czxid)) return 'RECREATED';
  if (current.numChildren > (expects.numChildren ?? current.numChildren)) return 'NOTEMPTY';
  let field: keyof ExpectedStat;
  for (field in expects) if (current[field] !== expects[field]) return 'BADVERSION';
  return null;
}

export function base64(data: Uint8Array | null): string | null {
  return data === null ? null : data.toBase64();
}

export function bytesOf(stored: string | null): Buffer | null {
  return stored === null ? null : Buffer.from(stored, 'base64');
}
