import { type PointerEvent, useEffect, useState } from 'react';
import { type HeldRows, useHeldRows } from './use-held-rows.ts';
import type { TableEntry } from './use-model.ts';

export interface PointerHold<Row> extends HeldRows<TableEntry<Row>> {
  readonly onPointerMove: (event: PointerEvent) => void;
}

/** Applies `useHeldRows` while the mouse is over a table. A click or a key ends that, because the user expects a change. */
export function usePointerHold<Row>(entries: readonly TableEntry<Row>[]): PointerHold<Row> {
  const [isHeld, setHeld] = useState(false);
  // Listen from the start: a quick click can arrive before the render that begins the hold.
  useEffect(() => {
    const stop = new AbortController();
    const release = ({ type, target, eventPhase }: Event): void => {
      // Rendering resets a check box that the click has just toggled, so its handler must run first.
      const isEarly = type === 'click' && eventPhase === Event.CAPTURING_PHASE;
      if (!isEarly || !(target instanceof HTMLInputElement)) setHeld(false);
    };
    for (const type of ['click', 'keydown'])
      addEventListener(type, release, { capture: true, signal: stop.signal });
    addEventListener('click', release, { signal: stop.signal });
    return () => stop.abort();
  }, []);
  return {
    ...useHeldRows(entries, { keyOf: ({ key }) => key, inUse: isHeld ? Infinity : -1, dropsRemoved: true }),
    onPointerMove: ({ pointerType }) => setHeld(pointerType !== 'touch'),
    release: () => setHeld(false),
  };
}
