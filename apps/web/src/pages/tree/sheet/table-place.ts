import { treeLocation } from '../../../shared/stores/tree-location.ts';
import type { PlaceStore } from '../../../shared/ui/layout/use-placed-rows.ts';

/** This many tables keep their place. */
const RETAINED_TABLES_MAX = 30;

/** Returns the store for the place in a listing or a search. */
export function tablePlace(table: string): PlaceStore {
  return {
    get: () => new Map(treeLocation.get('tablePlaces')).get(table) ?? null,
    set(place) {
      const others = treeLocation.get('tablePlaces')?.filter(([each]) => each !== table) ?? [];
      const own = place.at === 0 ? [] : [[table, place] as const];
      treeLocation.set('tablePlaces', [...others, ...own].slice(-RETAINED_TABLES_MAX));
    },
  };
}
