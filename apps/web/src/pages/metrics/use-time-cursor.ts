import { useEffect, useRef, useState } from 'react';
import type { TimeWindow } from '../../shared/charts/time-window.ts';
import { isTyping } from '../../shared/ui/keyboard/is-typing.ts';
import { allowsLetterShortcuts } from '../../shared/ui/keyboard/letter-keys.ts';
import type { MetricsSearch } from '../../shared/url/metrics-search.ts';

/** Debounce delay for writing the cursor to the URL, ms, because browsers rate-limit history updates. */
const REST_MS = 400;
/** Shortest window to zoom to, ms. A shorter one would contain too few samples. */
const SHORTEST_MS = 60_000;
/** Number of time steps by which Shift+Left and Shift+Right move the cursor. */
const LEAP = 10;
/** Factor by which the `+` key zooms in around the time cursor. */
const ZOOM = 3;

export interface Steps {
  readonly fromMs: number;
  readonly stepMs: number;
  readonly count: number;
}

/** The time cursor that all charts share, and the range being selected by dragging. */
export interface TimeCursor {
  /** Time under the pointer, or else the time that the keys or the URL chose; null shows the newest values. */
  readonly atMs: number | null;
  readonly selected: TimeWindow | null;
  /** Shows `ms` until `leave`. With `isPressed`, also extends the selection that `press` started. */
  point(ms: number, isPressed: boolean): void;
  leave(): void;
  press(ms: number): void;
  release(): void;
}

export type MetricsNavigator = (next: MetricsSearch, replace?: boolean) => void;

export function useTimeCursor(
  { fromMs, stepMs, count }: Steps,
  newest: number,
  at: string | undefined,
  go: MetricsNavigator,
): TimeCursor {
  const [atMs, setAtMs] = useState<number | null>(at === undefined ? null : Number(at));
  const [pointerMs, setPointerMs] = useState<number | null>(null);
  const shownMs = pointerMs ?? atMs;
  const [selected, setSelected] = useState<TimeWindow | null>(null);
  const pressedMs = useRef<number | null>(null);
  const latestGo = useRef(go);
  latestGo.current = go;
  const latestAt = useRef(shownMs);
  latestAt.current = shownMs;
  useEffect(() => setAtMs(at === undefined ? null : Number(at)), [at]);
  useEffect(() => {
    const text = atMs === null ? undefined : String(Math.round(atMs));
    if (text === at) return;
    const timer = setTimeout(() => latestGo.current({ cursor: text }, true), REST_MS);
    return () => clearTimeout(timer);
  }, [atMs, at]);
  useEffect(() => {
    const moveTo = (ms: number | null): void => {
      // The next key can arrive before the next render.
      latestAt.current = ms;
      setPointerMs(null);
      setAtMs(ms);
    };
    const onKey = (event: KeyboardEvent): void => {
      const { key, shiftKey, target } = event;
      if (event.defaultPrevented || event.isComposing || event.ctrlKey || event.metaKey || event.altKey)
        return;
      if (isTyping(target) || document.querySelector('dialog[open], [role="menu"]') !== null) return;
      if (key === 'Escape') moveTo(null);
      else if (key === '-' && allowsLetterShortcuts(target)) zoomOut(latestGo.current);
      else if ((key === '+' || key === '=') && allowsLetterShortcuts(target)) {
        const middle = latestAt.current ?? fromMs + (newest + 0.5) * stepMs;
        const half = (count * stepMs) / ZOOM / 2;
        if (2 * half >= SHORTEST_MS)
          latestGo.current(zoomedTo({ fromMs: middle - half, toMs: middle + half }));
      } else if (key === 'ArrowLeft' || key === 'ArrowRight') {
        const by = (key === 'ArrowLeft' ? -1 : 1) * (shiftKey ? LEAP : 1);
        const step = latestAt.current === null ? newest : Math.floor((latestAt.current - fromMs) / stepMs);
        moveTo(fromMs + (Math.min(count - 1, Math.max(0, step + by)) + 0.5) * stepMs);
      } else return;
      event.preventDefault();
    };
    window.addEventListener('keydown', onKey);
    return () => window.removeEventListener('keydown', onKey);
  }, [fromMs, stepMs, count, newest]);
  return {
    atMs: shownMs,
    selected,
    point(ms, isPressed) {
      const { current: start } = pressedMs;
      setPointerMs(ms);
      if (isPressed && start !== null)
        setSelected({ fromMs: Math.min(start, ms), toMs: Math.max(start, ms) });
    },
    leave: () => setPointerMs(null),
    press(ms) {
      pressedMs.current = ms;
    },
    release() {
      pressedMs.current = null;
      setSelected(null);
      if (selected === null || selected.toMs - selected.fromMs < SHORTEST_MS) return;
      go(zoomedTo(selected));
    },
  };
}

function zoomedTo({ fromMs, toMs }: TimeWindow): MetricsSearch {
  return { from: String(Math.round(fromMs)), to: String(Math.round(toMs)) };
}

/** Shows the whole range again. */
export function zoomOut(go: MetricsNavigator): void {
  go({ from: undefined, to: undefined });
}
