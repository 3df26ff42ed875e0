// A long list scrolls by pixels, so rows that are added or removed above the view would move the rows in it. These
// functions compare the lines that were last rendered with the current ones, by key.
//
// - The anchor is the visible row that keeps its position on the screen.
// - The shift is the change of the anchor's index. The list scrolls by as many rows.
//
// For example, the view starts at n3000, and 300 earlier rows are added. The shift is 300, and the view still starts
// at n3000.

import type { Place } from '../../stores/tree-location.ts';
import type { Lines } from '../table/types.ts';

/** Most removed rows that are skipped in search of a remaining one. Each costs a search of all lines. */
const SKIPPED_ROWS_MAX = 1_000;

/** Number of rows on each side of the view by which a visible row that sorts elsewhere now is recognized. */
const NEIGHBORS = 8;

/** Number of rows by whose keys a place is found again. */
const PLACE_ROWS = 8;

/** The state of a list at its last render. */
export interface RenderedView<Row> {
  readonly lines: Lines<Row>;
  /** Index of the first row in view. */
  readonly top: number;
  /** Number of rows that fit the view. */
  readonly fit: number;
  /** Index of the row on which the user has put the cursor; -1 for none. */
  readonly cursor: number;
}

interface RowMove {
  readonly from: number;
  readonly to: number;
}

/** Returns the index that takes the place of the removed row at `at` in `before`: that of the next remaining row. */
export function findSuccessor<Row>(before: Lines<Row>, lines: Lines<Row>, at: number): number {
  for (let next = at; next < at + SKIPPED_ROWS_MAX; next += 1) {
    if (next >= before.count) return lines.count;
    const line = before.at(next);
    if (line?.row === undefined) break;
    const index = lines.indexOf(line.key);
    const place = index >= 0 ? index : lines.placeOf?.(line.key);
    if (place !== undefined) return place;
  }
  return at;
}

/**
 * Returns the number of rows by which a list must scroll to keep showing the rows of `view`. At its top, a list shows
 * new first rows instead, unless they would push all others out of the view.
 *
 * @param box the element that scrolls
 * @param staysAtTop whether a list at its top stays there even then
 */
export function measureShift<Row>(
  view: RenderedView<Row>,
  lines: Lines<Row>,
  box: { readonly scrollTop: number; matches(selector: string): boolean } | null,
  staysAtTop: boolean,
): number {
  const { top, fit } = view;
  const near = Array.from({ length: fit + 2 * NEIGHBORS }, (_, nth) => top - NEIGHBORS + nth).flatMap(
    (from) => {
      const line = view.lines.at(from);
      return line?.row === undefined ? [] : [{ from, key: line.key }];
    },
  );
  if (near.every(({ from, key }) => lines.at(from)?.key === key)) return 0;
  const all = near.map(({ from, key }) => ({ from, to: lines.indexOf(key) })).filter(({ to }) => to >= 0);
  const moves = withoutReordered(
    all.filter(({ from }) => from >= top && from < top + fit),
    all,
  );
  const anchor = moves[0] ?? { from: top, to: findSuccessor(view.lines, lines, top) };
  const shift = box?.scrollTop === 0 && (staysAtTop || anchor.to < fit) ? 0 : anchor.to - anchor.from;
  const cursor = moves.find(({ from }) => from === view.cursor);
  if (cursor === undefined || cursor.to < top + shift + fit) return shift;
  // New rows inside the view would push the cursor out. Follow it, unless that moves rows under the pointer.
  return box?.matches(':hover') ? shift : cursor.to - cursor.from;
}

/** @param openAt the index of a row that a return keeps in view, if it is in view now */
export function describePlace<Row>(lines: Lines<Row>, at: number, fit = 0, openAt = -1): Place {
  const first = Array.from({ length: PLACE_ROWS }, (_, nth) => lines.at(at + nth));
  const loaded = first.findIndex((line) => line?.row === undefined);
  const keys = first.slice(0, loaded < 0 ? undefined : loaded).map((line) => line?.key ?? '');
  const key = fit > 0 && openAt >= at && openAt <= at + fit ? lines.at(openAt)?.key : undefined;
  return key === undefined ? { at, keys } : { at, keys, open: { key, from: openAt - at, fit } };
}

/** Returns the index at which a list shows the rows of an earlier place; null if it knows none of them. */
export function findPlace<Row>({ keys, open }: Place, lines: Lines<Row>): number | null {
  const moves = keys.flatMap((key, from) => {
    const index = lines.indexOf(key);
    const to = index >= 0 ? index : lines.placeOf?.(key);
    return to === undefined ? [] : [{ from, to }];
  });
  const [anchor] = withoutReordered(moves, moves);
  if (anchor === undefined) return null;
  const at = Math.max(0, anchor.to - anchor.from);
  if (open === undefined) return at;
  // New rows above the open znode may have pushed it out of the view.
  const openAt = lines.indexOf(open.key);
  return openAt - at > Math.max(open.from, open.fit - 1) ? openAt - open.from : at;
}

/** Keeps the rows that have passed the fewest others, so that the view does not follow one that sorts elsewhere now. */
function withoutReordered(moves: readonly RowMove[], all: readonly RowMove[]): RowMove[] {
  const overtaken = moves.map((a) => all.filter((b) => a.from < b.from !== a.to < b.to).length);
  const fewest = Math.min(...overtaken);
  return moves.filter((_, nth) => overtaken[nth] === fewest);
}
