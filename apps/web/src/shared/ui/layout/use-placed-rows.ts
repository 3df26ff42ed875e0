import { useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from 'react';
import type { Place } from '../../stores/tree-location.ts';
import type { Lines } from '../table/types.ts';
import { describePlace, findPlace, findSuccessor, measureShift, type RenderedView } from './row-shift.ts';
import { type RowWindow, type RowWindowOptions, useRowWindow } from './use-row-window.ts';

/** A scroll by fewer rows, as for an arrow key, leaves most rendered rows in view. */
const JUMP_ROWS = 4;

/** Keeps a list's place while the list is not shown. */
export interface PlaceStore {
  readonly get: () => Place | null;
  readonly set: (place: Place) => void;
  /** A change makes the list return to the place that `get` has now, if any. */
  readonly version?: number;
  /** A change makes the list store its place again. */
  readonly slot?: string;
}

interface PlacedRowsOptions<Row> extends Omit<RowWindowOptions, 'count' | 'shift'> {
  readonly lines: Lines<Row>;
  /** Names the order of the lines. Lines of different orders are not compared. */
  readonly order?: string | undefined;
  /** Whether a list at its top stays there when so many rows are added that they fill the view. */
  readonly staysAtTop: boolean;
  /** Returns the index of the user's row, which new rows do not push out of view; -1 for none. */
  readonly getCursor: () => number;
  /** Whether the user did not choose that row in this list, so that a pointer that rests on the list does not hold it. */
  readonly isLinked?: boolean;
  readonly store?: PlaceStore | undefined;
  /** The index of the open znode. If it was in view when the list was left, it is in view on the return. */
  readonly openAt?: number;
  /** Whether rows are still coming that the stored place depends on. */
  readonly isFilling?: (place: Place) => boolean;
  readonly onReturn?: (at: number) => void;
}

interface PlacedRows extends RowWindow {
  /** The stored place, until the list has returned to it or the user has taken over. */
  readonly awaited: Place | null;
  /** Returns the index that takes the place of the removed row that was rendered at `at`. */
  readonly successorOf: (at: number) => number;
}

/** Returns the rows of a long list that are in view. They stay there by key while others come and go, and when the list appears again. */
export function usePlacedRows<Row>(options: PlacedRowsOptions<Row>): PlacedRows {
  const { box, lines, order, staysAtTop, getCursor, isLinked, store, isFilling, onReturn } = options;
  const [awaited, setAwaited] = useState(() => store?.get() ?? null);
  const [version, setVersion] = useState(store?.version);
  if (store?.version !== version) {
    setVersion(store?.version);
    setAwaited(store?.get() ?? null);
  }
  const rendered = useRef<RenderedView<Row> & Pick<typeof options, 'order' | 'staysAtTop'>>(null);
  const before = rendered.current?.order === order ? rendered.current : null;
  const found = awaited && findPlace(awaited, lines);
  const scroller = box.current && {
    get scrollTop() {
      return box.current?.scrollTop ?? 0;
    },
    matches: (selector: string) => isLinked !== true && box.current?.matches(selector) === true,
  };
  // The rendered rows say nothing about a list that has jumped elsewhere since, and has not reported that yet.
  const jump = useRef<number>(null);
  const isJumping = jump.current === before?.top;
  const shift =
    before === null || found !== null || isJumping
      ? 0
      : measureShift(before, lines, scroller, staysAtTop || before.staysAtTop);
  const window = useRowWindow({ ...options, count: lines.count, shift });
  const { top, fit } = window;
  const jumping = (scroll: (at: number) => void) => (at: number) => {
    const fromPx = box.current?.scrollTop ?? 0;
    scroll(at);
    if (Math.abs((box.current?.scrollTop ?? 0) - fromPx) >= options.rowPx * JUMP_ROWS) jump.current = top;
  };
  const [startAt, reveal] = [jumping(window.startAt), jumping(window.reveal)];
  useLayoutEffect(() => {
    if (jump.current !== top) jump.current = null;
    rendered.current = { lines, top, fit, cursor: getCursor(), order, staysAtTop };
  });
  useEffect(() => {
    if (awaited === null) return;
    const isDone = isFilling?.(awaited) !== true || found === top;
    const at = found ?? (isDone ? Math.min(awaited.at, lines.count - 1) : null);
    if (at === null) return;
    startAt(at);
    if (!isDone) return;
    setAwaited(null);
    onReturn?.(at);
  });
  useEffect(() => {
    if (awaited === null) return;
    const listening = new AbortController();
    for (const type of ['wheel', 'pointerdown', 'keydown'])
      box.current?.addEventListener(type, () => setAwaited(null), {
        passive: true,
        signal: listening.signal,
      });
    return () => listening.abort();
  }, [box, awaited]);
  const place =
    store === undefined || awaited !== null
      ? null
      : JSON.stringify([describePlace(lines, top, fit, options.openAt), store.slot]);
  const save = useEffectEvent((text: string) => store?.set(JSON.parse(text)[0]));
  useEffect(() => (place === null ? undefined : save(place)), [place]);
  return {
    ...window,
    startAt,
    reveal,
    awaited,
    successorOf: (at) => (before === null ? at : findSuccessor(before.lines, lines, at)),
  };
}
