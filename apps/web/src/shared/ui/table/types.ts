import type { KeyboardEvent, ReactNode } from 'react';
import type { ManualTopic } from '../links/manual-link.tsx';
import type { MenuItem } from '../overlays/menu.tsx';
import type { PopupPosition } from '../overlays/popup.tsx';

export type CellValue = string | number | null | undefined;

export interface Column<Row> {
  readonly head: string;
  /** Names the column in `Sort`. Defaults to its position. */
  readonly id?: string;
  /** Tooltip of the heading. */
  readonly hint?: string;
  /** Shows the heading to screen readers only, as for a column of buttons. */
  readonly isHeadUnseen?: boolean;
  /** Makes the column sortable and searchable. An unknown value sorts last, and shows as a dash. */
  readonly value?: (row: Row) => CellValue;
  /** Defaults to `value`. */
  readonly cell?: (row: Row) => ReactNode;
  /** Tooltip of a cell. */
  readonly title?: (row: Row) => string | undefined;
  /** The text that the filter searches. Defaults to `value`. */
  readonly searchText?: (row: Row) => string;
  /** The cell of a last row, which sums up or follows the shown rows. */
  readonly foot?: (shown: readonly Row[]) => ReactNode;
  /** `number` is monospaced and aligned right. */
  readonly variant?: 'mono' | 'number';
  /** `fill` takes the remaining width and cuts its text; `wrap` breaks it into lines. */
  readonly fit?: 'fill' | 'wrap';
  /** Width in a `LongTable`, px. Columns without one share the rest. */
  readonly width?: number | undefined;
  /** Leaves the column out of a table narrower than this, px. Its content must be reachable in another way. */
  readonly hideBelow?: number;
  readonly className?: string | undefined;
}

export interface Sort {
  /** The `id` of a column. */
  readonly by: string;
  readonly isDescending: boolean;
}

export type DataAttributes = Readonly<Record<`data-${string}`, string | number | boolean | undefined>>;

/** A line across all columns. With `run`, it acts on a click and on Enter. */
export interface BannerRow {
  readonly content: ReactNode;
  readonly run?: (() => void) | undefined;
  /** Whether the group below this heading is expanded. */
  readonly isOpen?: boolean;
}

export interface RowGroup<Row> {
  readonly key: string;
  readonly head?: BannerRow | undefined;
  readonly rows: readonly Row[];
  readonly foot?: BannerRow | undefined;
  readonly data?: DataAttributes;
}

/** A selection that the page holds, because it may include rows that are not loaded. */
export interface RowSelection<Row> {
  readonly all: 'all' | 'some' | 'none';
  /** Lets a click on a row open it. Only the cell of its check box then selects it. */
  readonly isByBoxOnly?: boolean;
  readonly allLabel: string;
  readonly label: (row: Row) => string;
  readonly has: (row: Row) => boolean;
  readonly isLocked?: (row: Row) => boolean;
  readonly onToggle: (at: number, row: Row) => void;
  /** Selects the range that ends at `to`; `from` is where the cursor was. `rows` returns its loaded rows. */
  readonly onRange: (from: number, to: number, rows: () => Row[]) => void;
  /** Reports that the cursor has moved without Shift. */
  readonly onRangeEnd?: () => void;
  readonly onAll: (isOn: boolean) => void;
}

export interface CommonProps<Row> {
  /** Accessible name. */
  readonly label: string;
  /** The first column names the row. `false` leaves a column out. */
  readonly columns: readonly (Column<Row> | false)[];
  /** Identifies a row. Rows that change while they are shown need it; the default is the position. */
  readonly rowKey?: (row: Row) => string | number;
  readonly rowData?: (row: Row) => DataAttributes;
  /** Shown instead of a table without rows. */
  readonly empty?: ReactNode;
  /** The section of the manual to which `empty` links. */
  readonly manual?: ManualTopic;
  /** Shown instead of the usual text while the rows are undefined. */
  readonly loading?: ReactNode;
  /** Shown above the rows that are still known. */
  readonly error?: Error | null;
  /** Whether the rows are those of an earlier request. */
  readonly isBusy?: boolean;
  /** The order. With `onSort` the page holds it; without, it is the order at first. */
  readonly sort?: Sort | undefined;
  readonly onSort?: (next: Sort) => void;
  /** Keeps the rows that contain every word of this text. */
  readonly filter?: string;
  /** Shows a filter field with this name. */
  readonly filterLabel?: string;
  /** Key of the row whose details are open. */
  readonly current?: string | number | null | undefined;
  /** Runs on Enter, and on a click unless the click selects. */
  readonly onOpen?: ((row: Row) => void) | undefined;
  /** Runs when a key has moved the cursor to a row. */
  readonly onMove?: (row: Row) => void;
  /** Receives the keys that the table does not use, with the row of the cursor. */
  readonly onKey?: (event: KeyboardEvent, row: Row) => void;
  readonly menu?: ((row: Row) => readonly MenuItem[]) | undefined;
  /** In place of `menu`, for a page that shows the menu itself. */
  readonly onMenu?: (row: Row, at: PopupPosition) => void;
  readonly selection?: RowSelection<Row> | undefined;
  /** Follows the last row, such as a button that loads more. */
  readonly end?: ReactNode;
  /** On phones, shows each row as a block of labelled cells. By default the table scrolls sideways. */
  readonly isStacked?: boolean;
  /** Shows new rows at once, even if they move others under the pointer. */
  readonly isUrgent?: boolean;
  /** Shows the headings to screen readers only. */
  readonly isHeadUnseen?: boolean;
  /** Removes the outer padding, for a table inside padded text. */
  readonly isFlush?: boolean;
  readonly className?: string | undefined;
  readonly testId?: string;
}

/** A line that the cursor can be on. `row` is undefined in a band, and while the row is loading. */
export interface CursorLine<Row> {
  readonly key: string;
  readonly row?: Row | undefined;
  readonly band?: BannerRow;
}

export interface Lines<Row> {
  readonly count: number;
  readonly at: (at: number) => CursorLine<Row> | undefined;
  /** Returns -1 if the key is not known. */
  readonly indexOf: (key: string) => number;
  /** Returns the index at which a row that has just been removed would be, if that is known. */
  readonly placeOf?: ((key: string) => number | undefined) | undefined;
}
