import type { NodeUndoStep } from './undo-step.ts';

/** A state of an existing znode. A field is undefined if the undo step does not have it. */
export interface UndoZnodeState {
  readonly czxid?: string | undefined;
  readonly version?: number | undefined;
  readonly aversion?: number | undefined;
}

/** Returns the state that the write of an undo step found; null if the znode did not exist. */
export function stateBefore(step: NodeUndoStep): UndoZnodeState | null {
  const { czxid, version, aversion } = step.write ?? {};
  switch (step.op) {
    case 'delete':
      return null;
    case 'create':
      return { czxid, version, aversion };
    case 'setData':
      return { czxid: step.czxid, version: step.version - 1, aversion };
    case 'setACL':
      return { czxid: step.czxid, version, aversion: step.version - 1 };
  }
}

/** Returns the state that the write of an undo step left; null if it deleted the znode. */
export function stateAfter(step: NodeUndoStep): UndoZnodeState | null {
  switch (step.op) {
    case 'create':
      return null;
    case 'delete':
      return step.czxid === null
        ? { version: 0 }
        : { czxid: step.czxid, version: 0, aversion: step.aversion ?? 0 };
    case 'setData':
      return { ...stateBefore(step), version: step.version };
    case 'setACL':
      return { ...stateBefore(step), aversion: step.version };
  }
}

/** Whether the write of an undo step may not have happened. */
export function isUnconfirmed(step: NodeUndoStep): boolean {
  return (
    step.write?.isUnconfirmed === true || 'sentSha256' in step || 'sentAcl' in step || 'madeAfter' in step
  );
}

/** The change that each kind of step undoes. */
export const CHANGE_OF = { delete: 'created', setData: 'data', setACL: 'acl', create: 'deleted' } as const;
