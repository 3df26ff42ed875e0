import { OPEN_ACL } from '@vivarium/client';
import { type AclView, isMaskedAcl, isOpenEntry } from '@vivarium/contract';
import { Perms, parentOf } from '@vivarium/jute';
import { orNull, type TreeReader } from '../../tree/tree-reader.ts';
import type { NodeUndoStep, Recreation } from '../undo/undo-step.ts';

type Acl = readonly AclView[];

/**
 * Adds steps that create the parents which a damaged record has lost, without data. A delete stores a parent after its
 * children, so without them a cut record would bring back nothing.
 */
export async function withLostParents(
  steps: readonly NodeUndoStep[],
  emptied: ReadonlyMap<string, Recreation>,
  tree: TreeReader,
): Promise<NodeUndoStep[]> {
  const all: NodeUndoStep[] = [];
  /** The ACLs of znodes that exist or have a step; null if unreadable. */
  const acls = new Map<string, Acl | null>();
  for (const step of [...emptied.values(), ...steps]) if (step.op === 'create') acls.set(step.path, step.acl);
  const provide = async (path: string, below: Acl): Promise<void> => {
    if (acls.has(path)) return;
    const current = await tree.acl(path);
    acls.set(path, orNull(current)?.acl ?? null);
    if (current !== 'NONODE' || path === '/') return;
    await provide(parentOf(path), below);
    const acl = [...aclBetween(acls.get(parentOf(path)) ?? null, below)];
    acls.set(path, acl);
    all.push({ op: 'create', path, data: '', acl, kind: 'persistent', ttlMs: null });
  };
  for (const step of steps) {
    if (step.op === 'create' && step.path !== '/') await provide(parentOf(step.path), step.acl);
    all.push(step);
  }
  return all;
}

/** Returns the restricted ACL above a lost parent, or else the one below it, unless an open parent can spare a lock-out. */
function aclBetween(above: Acl | null, below: Acl): Acl {
  if (above === null || isMaskedAcl(above)) return below;
  if (above.length > 0 && !above.some(isOpenEntry)) return above;
  return below.some(({ perms }) => (perms & Perms.admin) !== 0) ? below : OPEN_ACL;
}
