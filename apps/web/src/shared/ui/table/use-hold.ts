import { type PointerEvent, useEffect, useState } from 'react';
import type { Entry } from './use-model.ts';

export interface Hold<Row> {
  readonly lists: readonly (readonly Entry<Row>[])[];
  /** Number of new rows that wait, because they would push others down. */
  readonly waiting: number;
  readonly onPointerMove: (event: PointerEvent) => void;
  readonly release: () => void;
}

/**
 * Keeps the order of rows while the mouse is over them; their cells stay live. A click or a key anywhere ends the hold,
 * because the user then expects a change.
 */
export function useHold<Row>(lists: readonly (readonly Entry<Row>[])[]): Hold<Row> {
  const [places, setPlaces] = useState<ReadonlyMap<string, number> | null>(null);
  const isHeld = places !== null;
  // Listen from the start: a quick click can arrive before the render that begins the hold.
  useEffect(() => {
    const stop = new AbortController();
    for (const type of ['click', 'keydown'])
      addEventListener(type, () => setPlaces(null), { capture: true, signal: stop.signal });
    return () => stop.abort();
  }, []);
  const held = places === null ? lists : lists.map((list) => inPlaces(list, places));
  const count = (all: typeof lists): number => all.reduce((sum, { length }) => sum + length, 0);
  return {
    lists: held,
    waiting: count(lists) - count(held),
    onPointerMove({ pointerType }) {
      if (!isHeld && pointerType !== 'touch')
        setPlaces(new Map(lists.flat().map(({ key }, at) => [key, at])));
    },
    release: () => setPlaces(null),
  };
}

function inPlaces<Row>(list: readonly Entry<Row>[], places: ReadonlyMap<string, number>): Entry<Row>[] {
  const known = list.filter(({ key }) => places.has(key));
  known.sort((a, b) => (places.get(a.key) ?? 0) - (places.get(b.key) ?? 0));
  return known.concat(list.slice(list.findLastIndex(({ key }) => places.has(key)) + 1));
}
