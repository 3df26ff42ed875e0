import { useLocation } from '@tanstack/react-router';
import { useState } from 'react';
import { type Place, treeLocation } from '../../shared/stores/tree-location.ts';
import type { PlaceStore } from '../../shared/ui/layout/use-placed-rows.ts';

/** This many entries of the browser's history keep their place. */
const RETAINED_ENTRIES_MAX = 50;

const storedPlaces = () => treeLocation.get('treePlaces') ?? [];

function placeOfEntry(entry: string | undefined, cursor: string): Place | null {
  if (entry === undefined) return null;
  return storedPlaces().find((each) => each.entry === entry && each.cursor === cursor) ?? null;
}

/** Returns the last place, if the same znode was open and the tree was scrolled. */
function lastPlace(cursor: string): Place | null {
  const last = storedPlaces().at(-1);
  return last?.cursor === cursor && last.at > 0 ? last : null;
}

/**
 * Returns the store for the rows in view in the tree. Back, Forward and a reload return to the rows of that history
 * entry, and so does a return from another page. Any other link has no place yet, so the tree reveals its znode.
 */
export function useTreePlace(cursor: string): PlaceStore {
  const { __TSR_key: entry, __TSR_index: index } = useLocation({ select: ({ state }) => state });
  const [visit, setVisit] = useState(() => {
    return { entry, cursor, version: 0, place: placeOfEntry(entry, cursor) ?? lastPlace(cursor) };
  });
  if (visit.entry !== entry || visit.cursor !== cursor) {
    const place = placeOfEntry(entry, cursor);
    // A new entry for the same znode, such as another tab, leaves the tree as it is.
    const isSame = place === null && visit.cursor === cursor;
    setVisit(isSame ? { ...visit, entry } : { entry, cursor, version: visit.version + 1, place });
  }
  return {
    get: () => visit.place,
    set(place) {
      // An arrow key replaces the entry. The router then gives it a new key, and the old one never returns.
      const others = storedPlaces().filter((each) =>
        each.entry === entry ? each.cursor !== cursor : each.index !== index,
      );
      const own = { ...place, entry, index, cursor };
      treeLocation.set('treePlaces', [...others, own].slice(-RETAINED_ENTRIES_MAX));
    },
    version: visit.version,
    slot: `${entry} ${cursor}`,
  };
}
