import type { Inverse, NodeInverse } from '../guard/inverse.ts';
import type { UndoStore } from '../guard/undo-store.ts';
import { isUnconfirmed, stateAfter, stateBefore, type ZnodeState } from './znode-state.ts';

/** The data and the ACL of a znode have a version each. */
type Part = 'version' | 'aversion';

interface Revision {
  readonly czxid: string;
  readonly version: number;
}

/** For each revision that an undo has brought back: the revision that the undo made. */
type Restored = ReadonlyMap<string, Revision>;

const PARTS: Readonly<Record<NodeInverse['op'], readonly Part[]>> = {
  setData: ['version'],
  setACL: ['aversion'],
  create: ['version', 'aversion'],
  delete: ['version', 'aversion'],
};

/**
 * Returns the steps of the record `id` with the versions that they must expect today. An undo brings back an earlier
 * state under a new version, or as a new znode, so the step that expects that state follows it there. It follows only
 * confirmed undos, never equal values, so any other write still makes it fail.
 */
export async function rebased<Step extends Inverse>(
  store: UndoStore,
  id: string,
  steps: readonly Step[],
): Promise<Step[]> {
  const paths = new Set(steps.flatMap((step) => ('czxid' in step ? step.path : [])));
  const restored = await restoredAt(store, paths, id);
  return steps.map((step) => ({ ...step, ...expectedBy(step, restored) }));
}

function expectedBy(step: Inverse, restored: Restored): ZnodeState {
  if (!('czxid' in step) || step.czxid === null) return {};
  const { path, czxid, version } = step;
  const own = follow(restored, path, step.op === 'setACL' ? 'aversion' : 'version', { czxid, version });
  if (step.op !== 'delete' || step.aversion === undefined) return own;
  const acl = follow(restored, path, 'aversion', { czxid, version: step.aversion });
  return acl.czxid === own.czxid ? { ...own, aversion: acl.version } : {};
}

function follow(restored: Restored, path: string, part: Part, from: Revision): Revision {
  let last = from;
  // Versions can repeat after the servers were restored from a backup, so the chain may be a circle.
  for (let left = restored.size; left > 0; left -= 1) {
    const next = restored.get(keyOf(path, part, last));
    if (next === undefined) break;
    last = next;
  }
  return last;
}

async function restoredAt(store: UndoStore, paths: ReadonlySet<string>, except: string): Promise<Restored> {
  /** What the writes of each record replaced, and what their undo made, by record, part and path. */
  const replaced = new Map<string, string>();
  const made = new Map<string, Revision>();
  for await (const { id, steps } of store.find(paths, (each) => paths.size > 0 && each !== except)) {
    for (const step of steps) {
      const { path, op, write } = step;
      for (const part of PARTS[op]) {
        const [before, after] = [stateBefore(step), stateAfter(step)].map((state) => revisionOf(state, part));
        // A job can set an ACL twice. Its undo returns to the ACL before the first write.
        if (before && !replaced.has(`${id} ${part} ${path}`))
          replaced.set(`${id} ${part} ${path}`, keyOf(path, part, before));
        if (after && write?.undoes !== undefined && !isUnconfirmed(step))
          made.set(`${write.undoes} ${part} ${path}`, after);
      }
    }
  }
  const restored = new Map<string, Revision>();
  for (const [write, after] of made) {
    const before = replaced.get(write);
    if (before !== undefined) restored.set(before, after);
  }
  return restored;
}

function revisionOf(state: ZnodeState | null, part: Part): Revision | null {
  const version = state?.[part];
  return state?.czxid === undefined || version === undefined ? null : { czxid: state.czxid, version };
}

function keyOf(path: string, part: Part, { czxid, version }: Revision): string {
  return `${czxid} ${part} ${version} ${path}`;
}
