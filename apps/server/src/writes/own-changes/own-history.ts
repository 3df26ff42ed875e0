import type { OtherWrites, OwnChange, OwnHistory } from '@vivarium/contract';
import { STORE_BYTES_MAX, type UndoStore } from '../undo/undo-store.ts';
import {
  CHANGE_OF,
  isUnconfirmed,
  stateAfter,
  stateBefore,
  type UndoZnodeState,
} from '../undo/znode-state.ts';

const CHANGES_MAX = 1_000;

interface Transition extends Omit<OwnChange, 'othersBefore'> {
  readonly before: UndoZnodeState | null;
  readonly after: UndoZnodeState | null;
}

/**
 * Lists the changes of a znode that have an undo record, and the other writes between them.
 * @param current the znode's current state; null if it does not exist, undefined if that is unknown
 */
export async function ownHistory(
  store: UndoStore,
  path: string,
  current: UndoZnodeState | null | undefined,
): Promise<OwnHistory> {
  const changes: OwnChange[] = [];
  /** The states in which the changes so far may have left the znode: several after an unconfirmed write. */
  let possible: (UndoZnodeState | null)[] = [];
  const othersUntil = (state: UndoZnodeState | null): OtherWrites | null => {
    const gaps = possible.map((left) => writesBetween(left, state));
    return gaps.includes(null) ? null : (gaps[0] ?? null);
  };
  for (const { before, after, ...change } of await transitionsAt(store, path)) {
    changes.push({ ...change, othersBefore: othersUntil(before) });
    possible = change.isUnconfirmed ? [after, before] : [after];
  }
  return {
    changes: changes.slice(-CHANGES_MAX),
    more: changes.length > CHANGES_MAX,
    othersSince: current === undefined ? null : othersUntil(current),
    bytes: store.bytes,
    bytesMax: STORE_BYTES_MAX,
  };
}

async function transitionsAt(store: UndoStore, path: string): Promise<Transition[]> {
  const transitions = new Map<string, Transition>();
  for await (const { id, isUndone, atMs, steps } of store.find(new Set([path]))) {
    for (const step of steps) {
      const { op, write } = step;
      // A job's repeated or two-part write is one change.
      const key = `${id} ${isUndone} ${op}`;
      const [before, after] = [transitions.get(key)?.before ?? stateBefore(step), stateAfter(step)];
      transitions.set(key, {
        id,
        change: CHANGE_OF[op],
        who: write?.who ?? null,
        atMs: write?.atMs ?? atMs,
        czxid: (after ?? before)?.czxid ?? null,
        version: step.op === 'create' ? -1 : step.version,
        isUndo: write?.undoes !== undefined,
        isUndone,
        isUnconfirmed: isUnconfirmed(step),
        before,
        after,
      });
    }
  }
  return [...transitions.values()].sort((a, b) => a.atMs - b.atMs);
}

function writesBetween(left: UndoZnodeState | null, state: UndoZnodeState | null): OtherWrites | null {
  if (state === null) return left === null ? null : { znode: 'deleted', data: 0, acl: 0 };
  if (left === null || (left.czxid && state.czxid && left.czxid !== state.czxid))
    return {
      znode: left === null ? 'created' : 'recreated',
      data: state.version ?? 0,
      acl: state.aversion ?? 0,
    };
  const rise = (from?: number, to?: number): number =>
    from === undefined || to === undefined ? 0 : Math.max(0, to - from);
  const [data, acl] = [rise(left.version, state.version), rise(left.aversion, state.aversion)];
  return data + acl === 0 ? null : { znode: null, data, acl };
}
