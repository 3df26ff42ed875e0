import type { Store } from '../../../shared/store.ts';
import { useZnodeView } from '../../../shared/stores/znode-view.ts';
import { hasLaterValue, isDeleted, type ZnodeState, znodes } from '../../../shared/stores/znodes.ts';
import { factsOf, type SheetRow } from '../sheet/sheet-row.ts';

interface LiveRows extends Pick<Store<unknown>, 'subscribe'> {
  /** Brings a row of the listing up to date. Returns the same object until its znode changes. */
  readonly current: (row: SheetRow) => SheetRow;
}

const derivedRows = new WeakMap<SheetRow, readonly [ZnodeState, SheetRow]>();

/** Follows these znodes. A change renders only the subscribers whose row it affects. */
export function useLiveRows(paths: readonly string[]): LiveRows {
  useZnodeView({ values: paths }, {});
  return { subscribe: znodes.subscribe, current };
}

function current(row: SheetRow): SheetRow {
  const state = znodes.get(row.path);
  if (state === undefined) return row;
  const cached = derivedRows.get(row);
  if (cached?.[0] === state) return cached[1];
  const derived = rowWith(row, state);
  derivedRows.set(row, [state, derived]);
  return derived;
}

function rowWith(row: SheetRow, state: ZnodeState): SheetRow {
  const { stat, text, isMasked, isDenied, isLive, flash } = state;
  const listed = row.facts?.revision;
  if (isDeleted(state, listed?.czxid)) return { ...row, isDeleted: true };
  if (!isLive && !(stat && listed && !row.isMasked && hasLaterValue(stat, listed))) return row;
  if (isDenied || stat === null) return { path: row.path, text: null, facts: null };
  // Before ZooKeeper 3.9.2, even a denied znode has a stat.
  if (text === undefined && row.facts === null) return row;
  const facts = factsOf(stat);
  const isListed = listed?.czxid === stat.czxid && listed.version === stat.version;
  if (text !== undefined)
    return {
      path: row.path,
      text,
      ...(isMasked && { isMasked }),
      ...(isListed && row.lines && { lines: row.lines }),
      facts,
      flash,
    };
  return { ...row, facts, flash, ...(!isListed && { text: null, isUnread: true }) };
}
