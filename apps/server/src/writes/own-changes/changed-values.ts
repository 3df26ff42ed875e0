import type { ChangedValues, NodeView } from '@vivarium/contract';
import { Perms } from '@vivarium/jute';
import { orRefusal } from '../../tree/tree-reader.ts';
import type { ZnodeReader } from '../../tree/znode-reader.ts';
import { isStoredAs, withoutSecrets } from '../acl/acl-rules.ts';
import type { SessionLogins } from '../acl/identity.ts';
import { aclMayGrant, provenIdentities } from '../acl/lock-out.ts';
import { type NodeUndoStep, readersOf } from '../undo/undo-step.ts';
import type { UndoStore } from '../undo/undo-store.ts';
import { CHANGE_OF, isUnconfirmed } from '../undo/znode-state.ts';

export interface ChangedValuesDeps {
  readonly undo: UndoStore;
  readonly reader: ZnodeReader;
  readonly identity: SessionLogins;
}

type DataStep = Exclude<NodeUndoStep, { op: 'setACL' }>;

/** Returns the undo steps of the write or job `id` for one znode. */
export async function stepsAt(undo: UndoStore, id: string, path: string): Promise<NodeUndoStep[]> {
  const steps: NodeUndoStep[] = [];
  for await (const foundSteps of undo.find(new Set([path]), (each) => each === id))
    steps.push(...foundSteps.steps);
  return steps;
}

/** Returns a znode's data and ACL before and after the writes of `stepsAt`. @throws CONNECTIONLOSS */
export async function changedValues(
  deps: ChangedValuesDeps,
  steps: readonly NodeUndoStep[],
  isMasked: boolean,
): Promise<ChangedValues> {
  const data = steps.findLast((step) => step.op !== 'setACL');
  const acl = steps.findLast((step) => step.op === 'setACL');
  const after = acl?.write?.acl ?? acl?.sentAcl;
  return {
    data: data === undefined ? null : await changedData(deps, data, isMasked),
    acl: acl === undefined ? null : { before: withoutSecrets(acl.acl), ...(after && { after }) },
  };
}

async function changedData(
  { reader, identity }: ChangedValuesDeps,
  step: DataStep,
  isMasked: boolean,
): Promise<ChangedValues['data']> {
  const change = CHANGE_OF[step.op];
  if (isMasked) return { change, withheld: 'masked' };
  const read = await orRefusal(() => reader.read(step.path));
  const current = typeof read === 'string' ? null : read;
  if (read === 'NOAUTH' || !(await couldRead(step, current, identity))) return { change, withheld: 'acl' };
  const after = dataAfter(step, current);
  return {
    change,
    ...(step.op !== 'delete' && { before: step.data }),
    ...(after !== undefined && { after }),
    withheld: null,
  };
}

/** Whether the ACL of that time admits today's login. A login that was added on the page ends with the process. */
async function couldRead(
  step: DataStep,
  current: NodeView | null,
  identity: SessionLogins,
): Promise<boolean> {
  // Earlier releases did not store the ACL of an edited znode, so only that znode itself can decide.
  if (step.op === 'setData' && step.write === undefined) return current?.stat.czxid === step.czxid;
  const { readers } = step.op === 'create' ? readersOf(step.acl) : (step.write ?? {});
  if (readers === undefined) return true;
  const us = await identity.identities();
  if (current !== null && isStoredAs(current.acl, readers, us)) return true;
  const named = readers.filter(({ scheme }) => scheme !== 'auth');
  return named.length > 0 && aclMayGrant(named, Perms.read, provenIdentities(us));
}

/** Returns the data that a write stored. If its record lacks them, the znode may still have them. */
function dataAfter(step: DataStep, current: NodeView | null): string | null | undefined {
  if (step.write?.data !== undefined) return step.write.data;
  if (step.op === 'create' || current === null || current.isMasked || isUnconfirmed(step)) return undefined;
  if (current.stat.czxid !== step.czxid || current.stat.version !== step.version) return undefined;
  return current.isNull ? null : current.data;
}
