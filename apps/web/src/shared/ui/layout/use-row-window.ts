import { useVirtualizer } from '@tanstack/react-virtual';
import { type RefObject, useCallback, useDeferredValue, useLayoutEffect, useRef } from 'react';

/** Maximum height of a list, px. Browsers cut off taller elements, or lose precision in them. */
export const HEIGHT_PX_MAX = 8_000_000;
/** Number of rows at each end of a taller list that keep their full share of the scroll bar. */
const END_ROWS = 200;
const BEYOND = 8;

export interface RowWindowOptions {
  /** The element that scrolls. */
  readonly box: RefObject<HTMLElement | null>;
  readonly count: number;
  /** Height of a row, px; an estimate if rows are measured. */
  readonly rowPx: number;
  /** Height of a sticky heading inside the box, px. */
  readonly headPx?: number;
  /** Renders no row until the box is measured, and those beyond it only after the first frame. */
  readonly hasCostlyRows?: boolean;
  /** Number of rows by which those in view have moved since the last render. The list scrolls along with them. */
  readonly shift?: number;
}

export interface RowWindow {
  /** Index of the first row in view. */
  readonly top: number;
  /** Number of whole rows that fit the view. */
  readonly fit: number;
  readonly from: number;
  /** Index after the last row to render. */
  readonly to: number;
  /** Space to leave above and below the rendered rows, px. */
  readonly beforePx: number;
  readonly afterPx: number;
  /** Scrolls a row into view. */
  readonly reveal: (at: number) => void;
  /** Scrolls a row to the top. */
  readonly startAt: (at: number) => void;
  /** Ref for rows whose heights differ. Each needs its index as `data-index`. */
  readonly measure: ((row: Element | null) => void) | undefined;
}

/**
 * Returns the rows of a long list that are in view, and a few more on each side. If the list would be too tall, its
 * middle rows get a smaller share of the scroll bar than their height, so they scroll faster.
 */
export function useRowWindow({
  box,
  count,
  rowPx,
  headPx = 0,
  hasCostlyRows = false,
  shift = 0,
}: RowWindowOptions): RowWindow {
  const isSqueezed = count * rowPx > HEIGHT_PX_MAX;
  const sharePx = isSqueezed ? (HEIGHT_PX_MAX - 2 * END_ROWS * rowPx) / (count - 2 * END_ROWS) : rowPx;
  const overscan = useDeferredValue(BEYOND, hasCostlyRows ? 0 : undefined);
  const virtual = useVirtualizer({
    count,
    getScrollElement: () => box.current,
    estimateSize: (at) => (at < END_ROWS || at >= count - END_ROWS ? rowPx : sharePx),
    // biome-ignore lint/correctness/useExhaustiveDependencies: a new function makes the library estimate again.
    getItemKey: useCallback((at: number) => at, [rowPx, sharePx]),
    overscan,
    scrollPaddingEnd: headPx,
    initialRect: { width: 0, height: hasCostlyRows ? 0 : 600 },
  });
  const rendered = useRef({ top: 0, startPx: 0 });
  let shiftedPx: number | null = null;
  if (shift !== 0 && box.current !== null) {
    const { scrollTop, clientHeight } = box.current;
    const mostPx = virtual.getTotalSize() + headPx - clientHeight;
    const at = Math.min(rendered.current.top + shift, count - 1);
    const startPx = virtual.measurementsCache[at]?.start ?? at * rowPx;
    shiftedPx = Math.max(0, Math.min(scrollTop + startPx - rendered.current.startPx, mostPx));
    // Render the rows of the new offset now. Waiting for the scroll event would unmount them, along with the focus.
    virtual.scrollOffset = shiftedPx;
  }
  const items = virtual.getVirtualItems();
  const from = items[0]?.index ?? 0;
  const top = virtual.range?.startIndex ?? 0;
  const fit = Math.floor(((virtual.scrollRect?.height ?? 0) - headPx) / rowPx);
  const to = isSqueezed ? Math.min(count, top + fit + BEYOND) : from + items.length;
  const beforePx = isSqueezed
    ? (items[top - from]?.start ?? 0) - (top - from) * rowPx
    : (items[0]?.start ?? 0);
  const endPx = isSqueezed ? beforePx + (to - from) * rowPx : (items.at(-1)?.end ?? 0);
  useLayoutEffect(() => {
    rendered.current = { top, startPx: items[top - from]?.start ?? 0 };
    if (shiftedPx !== null) virtual.scrollToOffset(shiftedPx);
  });
  return {
    top,
    fit,
    from,
    to,
    beforePx,
    afterPx: Math.max(0, virtual.getTotalSize() - endPx),
    reveal(at) {
      if (!isSqueezed) virtual.scrollToIndex(at);
      else if (at <= top) virtual.scrollToIndex(at, { align: 'start' });
      else if (at >= top + fit - 1) virtual.scrollToIndex(Math.min(at, at - fit + 2), { align: 'start' });
    },
    startAt: (at) => virtual.scrollToIndex(at, { align: 'start' }),
    measure: isSqueezed ? undefined : virtual.measureElement,
  };
}
