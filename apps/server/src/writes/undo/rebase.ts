import type { NodeUndoStep, UndoStep } from './undo-step.ts';
import type { FoundSteps, UndoStore } from './undo-store.ts';
import { isUnconfirmed, stateAfter, stateBefore, type UndoZnodeState } from './znode-state.ts';

/** The data and the ACL of a znode have a version each. */
type VersionedField = 'version' | 'aversion';

interface Revision {
  readonly czxid: string;
  readonly version: number;
}

/** For each revision that an undo has brought back: the revision that the undo made. */
type RestoredRevisions = ReadonlyMap<string, Revision>;

/** How far the clock may have been set back between two writes, ms. */
const CLOCK_SLACK_MS = 86_400_000;

const PARTS: Readonly<Record<NodeUndoStep['op'], readonly VersionedField[]>> = {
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
export async function rebaseSteps<Step extends UndoStep>(
  store: UndoStore,
  id: string,
  steps: readonly Step[],
): Promise<Step[]> {
  const paths = new Set(steps.flatMap((step) => ('czxid' in step ? step.path : [])));
  const firstMs = steps.reduce((least, { write }) => Math.min(least, write?.atMs ?? 0), Infinity);
  // Only later writes matter, so old single writes need not be read. An old job may have been resumed since.
  const isOld = (each: string, atMs: number): boolean =>
    /^w\d+$/.test(each) && atMs < firstMs - CLOCK_SLACK_MS;
  const restored = await restoredBy(
    store.find(paths, (each, atMs) => paths.size > 0 && each !== id && !isOld(each, atMs)),
  );
  if (restored.size === 0) return [...steps];
  return steps.map((step) => ({ ...step, ...expectedBy(step, restored) }));
}

function expectedBy(step: UndoStep, restored: RestoredRevisions): UndoZnodeState {
  if (!('czxid' in step) || step.czxid === null) return {};
  const { path, czxid, version } = step;
  const own = follow(restored, path, step.op === 'setACL' ? 'aversion' : 'version', { czxid, version });
  if (step.op !== 'delete' || step.aversion === undefined) return own;
  const acl = follow(restored, path, 'aversion', { czxid, version: step.aversion });
  return acl.czxid === own.czxid ? { ...own, aversion: acl.version } : {};
}

function follow(restored: RestoredRevisions, path: string, part: VersionedField, from: Revision): Revision {
  let last = from;
  // Versions can repeat after the servers were restored from a backup, so the chain may be a circle.
  for (let left = restored.size; left > 0; left -= 1) {
    const next = restored.get(keyOf(path, part, last));
    if (next === undefined) break;
    last = next;
  }
  return last;
}

async function restoredBy(records: AsyncIterable<FoundSteps>): Promise<RestoredRevisions> {
  /** The states that each record's writes replaced and that their undo made, by record, part and path. */
  const replaced = new Map<string, string>();
  const revisions = new Map<string, Revision>();
  /** The revisions that each record found or left, and the records between whose writes somebody else wrote. */
  const passed = new Set<string>();
  const broken = new Set<string>();
  for await (const { id, steps } of records) {
    for (const step of steps) {
      const { path, op, write } = step;
      for (const part of PARTS[op]) {
        const [before, after] = [stateBefore(step), stateAfter(step)].map((state) => revisionOf(state, part));
        // A job can set an ACL twice. Its undo returns to the ACL before the first write.
        const key = `${id} ${part} ${path}`;
        if (before && !replaced.has(key)) replaced.set(key, keyOf(path, part, before));
        else if (before && !passed.has(`${id} ${keyOf(path, part, before)}`)) broken.add(key);
        for (const each of [before, after]) if (each) passed.add(`${id} ${keyOf(path, part, each)}`);
        if (after && write?.undoes !== undefined && !isUnconfirmed(step))
          revisions.set(`${write.undoes} ${part} ${path}`, after);
      }
    }
  }
  const restored = new Map<string, Revision>();
  for (const [write, after] of revisions) {
    const before = replaced.get(write);
    if (before !== undefined && !broken.has(write)) restored.set(before, after);
  }
  return restored;
}

function revisionOf(state: UndoZnodeState | null, part: VersionedField): Revision | null {
  const version = state?.[part];
  return state?.czxid === undefined || version === undefined ? null : { czxid: state.czxid, version };
}

function keyOf(path: string, part: VersionedField, { czxid, version }: Revision): string {
  return `${czxid} ${part} ${version} ${path}`;
}
