import { useQueryClient } from '@tanstack/react-query';
import { LISTING_PAGE, type ListingRow, type ListingRowsQuery, SELECTED_NAMES_MAX } from '@vivarium/contract';
import { useRef } from 'react';
import { listingRowsQuery } from '../../../shared/api/children.ts';
import { useFaultText } from '../../../shared/i18n/language.ts';
import { say } from '../../../shared/ui/toast.ts';
import { faultOf } from '../../../shared/wire/fault.ts';
import { useNodeTexts } from '../en.ts';
import { useSelect } from '../selection/selected.ts';
import { hasRow, NOTHING, type Selection, withRows } from '../selection/selection.ts';

export interface Picking {
  /** Selects or deselects one row, where the next range then starts. */
  readonly toggle: (at: number, row: ListingRow) => void;
  /** Selects the range that ends at `to`. It starts at `from` unless a row was toggled, or a range begun, before. */
  readonly extend: (from: number, to: number) => void;
  readonly endRange: () => void;
}

/** Selects rows one by one, or as a range that may include rows that are not loaded. */
export function usePicking(
  path: string,
  query: ListingRowsQuery,
  selection: Selection,
  isFiltered: boolean,
): Picking {
  const nt = useNodeTexts();
  const select = useSelect();
  const faultText = useFaultText();
  const queries = useQueryClient();
  const of = JSON.stringify(query);
  /** `base` is the selection without the range; `result` the one that this hook has set last. */
  const anchor = useRef<{ of: string; at: number; base: Selection; result: Selection } | null>(null);
  const turn = useRef(0);
  const apply = (at: number, base: Selection, next: Selection): void => {
    const isOwn = isFiltered && (selection === NOTHING || selection.from !== undefined);
    const result = isOwn ? { ...next, from: { path, listing: query.listing } } : next;
    anchor.current = { of, at, base, result };
    select(result);
  };
  const extend = async (from: number, to: number, mine: number): Promise<void> => {
    const held = anchor.current;
    const { at, base } = held?.of === of && held.result === selection ? held : { at: from, base: selection };
    const [low, high] = [Math.min(at, to), Math.max(at, to)];
    if (high - low >= SELECTED_NAMES_MAX) return say(nt('selection.tooMany', { n: SELECTED_NAMES_MAX }));
    anchor.current = { of, at, base, result: selection };
    const rows: ListingRow[] = [];
    for (let page = Math.floor(low / LISTING_PAGE); page * LISTING_PAGE <= high; page += 1) {
      const start = page * LISTING_PAGE;
      const fetched = await queries.fetchQuery(listingRowsQuery(query, page));
      if (turn.current !== mine) return;
      rows.push(...fetched.rows.slice(Math.max(0, low - start), high + 1 - start));
    }
    apply(at, base, withRows(base, path, rows, true));
  };
  return {
    toggle(at, row) {
      turn.current += 1;
      const next = withRows(selection, path, [row], !hasRow(selection, path, row));
      apply(at, next, next);
    },
    extend(from, to) {
      turn.current += 1;
      extend(from, to, turn.current).catch((error: unknown) => say(faultText(faultOf(error)).meaning));
    },
    endRange() {
      anchor.current = null;
    },
  };
}
