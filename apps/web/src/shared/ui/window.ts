/** Range of rows to render: those that are visible and a few more on each side. */
export interface RowWindow {
  readonly from: number;
  /** Index after the last row. */
  readonly to: number;
  /** Position of the first rendered row, px from the top of the list. */
  readonly offsetPx: number;
  /** Height of the whole list, px. */
  readonly heightPx: number;
}

/**
 * Maximum height of a virtual list, px, because browsers lose precision in taller elements. Longer lists map the scroll
 * position proportionally to the rows.
 */
export const HEIGHT_PX_MAX = 8_000_000;
/** A list of up to this many rows may be rendered whole instead, so that its rows can wrap. */
export const WRAPPED_ROWS_MAX = 150;
const BEYOND = 8;

export function rowWindow(count: number, rowPx: number, scrollPx: number, viewPx: number): RowWindow {
  const fullPx = count * rowPx;
  const heightPx = Math.min(fullPx, HEIGHT_PX_MAX);
  const first = firstRow(count, rowPx, scrollPx, viewPx);
  const from = Math.max(0, Math.floor(first) - BEYOND);
  const to = Math.min(count, Math.ceil(first + viewPx / rowPx) + BEYOND);
  const offsetPx = fullPx <= HEIGHT_PX_MAX ? from * rowPx : scrollPx - (first - from) * rowPx;
  return { from, to, offsetPx, heightPx };
}

/** Returns the index of the row at the top edge; fractional if it is partly hidden. */
export function firstRow(count: number, rowPx: number, scrollPx: number, viewPx: number): number {
  const fullPx = count * rowPx;
  if (fullPx <= HEIGHT_PX_MAX) return scrollPx / rowPx;
  const share = scrollPx / (HEIGHT_PX_MAX - viewPx);
  return (share * (fullPx - viewPx)) / rowPx;
}

/** Returns the scroll position that puts a row at the top edge. */
export function scrollOf(row: number, count: number, rowPx: number, viewPx: number): number {
  const fullPx = count * rowPx;
  if (fullPx <= HEIGHT_PX_MAX) return row * rowPx;
  return ((row * rowPx) / (fullPx - viewPx)) * (HEIGHT_PX_MAX - viewPx);
}
