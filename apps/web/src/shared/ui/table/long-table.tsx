import {
  type Ref,
  useEffect,
  useEffectEvent,
  useImperativeHandle,
  useLayoutEffect,
  useRef,
  useSyncExternalStore,
} from 'react';
import { useIsPhone } from '../layout/use-is-phone.ts';
import { type PlaceStore, usePlacedRows } from '../layout/use-placed-rows.ts';
import { indexLines } from './table.tsx';
import { TableFrame, TableStates } from './table-frame.tsx';
import { isGridOf, TableLine, type TableLineProps, type TableView } from './table-line.tsx';
import type { CommonProps, Lines } from './types.ts';
import { type Cursor, useCursor } from './use-cursor.ts';
import { type TableModel, useTableModel } from './use-model.ts';
import { type PointerHold, usePointerHold } from './use-pointer-hold.ts';

/** Rows that the server filters, sorts and sends in pages. With `onSort`, every column is sortable. */
export interface PagedRows<Row> {
  readonly count: number;
  /** Returns undefined while the row is loading. */
  readonly at: (at: number) => Row | undefined;
  /** Finds a loaded row by its `rowKey`, so that the view and the cursor stay with it; -1 if there is none. */
  readonly indexOf?: (key: string) => number;
  readonly placeOf?: Lines<Row>['placeOf'];
  /** Set while the rows are still being collected. A table at its top stays there meanwhile. */
  readonly isFilling?: boolean;
  /** Set until `placeOf` knows the rows of the stored place. */
  readonly isLocating?: boolean;
  /** Limits sorting to the columns with these ids. */
  readonly sortable?: readonly string[];
  /** Reports that `at` returns another object for some rows. Only those are rendered again. */
  readonly subscribe?: (listener: () => void) => () => void;
  /** Reports the rows that are needed; `to` is the index after the last. The cursor may be outside them. */
  readonly onRange: (from: number, to: number, cursor: number) => void;
  /** The new rows that wait while the page holds the order, and the function that shows them. */
  readonly held?: Pick<PointerHold<Row>, 'waiting' | 'release'>;
}

export interface LongTableProps<Row> extends CommonProps<Row> {
  /** Undefined while they are loading. */
  readonly rows: readonly Row[] | PagedRows<Row> | undefined;
  /** Names the question that the rows answer. The table returns to its top when this changes. */
  readonly question?: string;
  /** Lets the table return to its rows when it appears again. */
  readonly place?: PlaceStore;
  /** Lets the page move the cursor. */
  readonly cursorRef?: Ref<Cursor<Row>>;
  /** Runs when the cursor has moved to another row because its own was removed. */
  readonly onCursorLost?: () => void;
}

/**
 * A table that renders only the rows in view. It fills its parent, which must be a flex column of limited height.
 * Do not import it from the first screen, whose bundle would then include TanStack Virtual.
 */
export function LongTable<Row>(props: LongTableProps<Row>) {
  const { rows } = props;
  const paged = rows !== undefined && 'onRange' in rows ? rows : undefined;
  const local = rows === undefined || 'onRange' in rows ? [] : rows;
  const model = useTableModel(props, local);
  const hold = usePointerHold(model.entries);
  const lines: Lines<Row> = paged ? pagedLines(paged, props.rowKey) : indexLines(hold.rows);
  return (
    <TableStates
      props={props}
      model={model}
      total={rows && (paged?.count ?? local.length)}
      shown={lines.count}
    >
      <Window props={props} model={model} hold={{ ...hold, ...paged?.held }} lines={lines} paged={paged} />
    </TableStates>
  );
}

function pagedLines<Row>(
  { count, at, indexOf, placeOf }: PagedRows<Row>,
  rowKey: CommonProps<Row>['rowKey'],
): Lines<Row> {
  return {
    count,
    indexOf: indexOf ?? (() => -1),
    placeOf,
    at(index) {
      const row = at(index);
      return { row, key: row !== undefined && indexOf && rowKey ? String(rowKey(row)) : `\0${index}` };
    },
  };
}

interface WindowProps<Row> {
  readonly props: LongTableProps<Row>;
  readonly model: TableModel<Row>;
  readonly hold: PointerHold<Row>;
  readonly lines: Lines<Row>;
  readonly paged: PagedRows<Row> | undefined;
}

/** A component of its own, so that scrolling does not filter and sort the rows again. */
function Window<Row>({ props, model, hold, lines, paged }: WindowProps<Row>) {
  const onRange = paged?.onRange;
  const { count } = lines;
  const box = useRef<HTMLDivElement>(null);
  const isPhone = useIsPhone();
  // As `--line-px` in the style sheet.
  const rowPx = isPhone ? 44 : 28;
  const order = JSON.stringify([props.question, model.sort, model.filter]);
  const { from, to, beforePx, afterPx, reveal, successorOf, measure } = usePlacedRows({
    ...{ box, lines, order, rowPx },
    headPx: rowPx,
    hasCostlyRows: true,
    staysAtTop: paged === undefined || paged.isFilling === true || props.isBusy === true,
    getCursor: (): number => (cursor.isChosen ? cursor.at : -1),
    store: props.place,
    isFilling: () => paged?.isFilling === true || paged?.isLocating === true,
    onReturn: (at) => cursor.put(at),
  });
  const cursor: Cursor<Row> = useCursor(props, lines, { reveal, successorOf });
  const onCursorLost = useEffectEvent(() => props.onCursorLost?.());
  useLayoutEffect(() => {
    if (cursor.losses > 0) onCursorLost();
  }, [cursor.losses]);
  useImperativeHandle(props.cursorRef, () => cursor);
  const view: TableView<Row> = { props, model, cursor, isGrid: isGridOf(props) };
  const isUneven = (isPhone && props.isStacked) || model.columns.some(({ fit }) => fit === 'wrap');
  useEffect(() => onRange?.(from, to, cursor.at), [onRange, from, to, cursor.at]);
  const ordered = useRef(order);
  useEffect(() => {
    if (ordered.current === order) return;
    ordered.current = order;
    box.current?.scrollTo({ top: 0 });
    cursor.reset();
  });
  const isCursorDrawn = cursor.at >= from && cursor.at < to;
  return (
    <TableFrame
      view={view}
      box={box}
      hold={hold}
      long={{ count, isCursorDrawn, isPaged: onRange !== undefined, sortable: paged?.sortable }}
    >
      <Gap px={beforePx} />
      <tbody>
        {Array.from({ length: to - from }, (_, nth) => {
          const line = lines.at(from + nth);
          if (line === undefined) return null;
          const shared = {
            view,
            line,
            at: from + nth,
            isCounted: true,
            measure: isUneven ? measure : undefined,
          };
          return paged?.subscribe ? (
            <LiveLine key={line.key} {...shared} rows={{ at: paged.at, subscribe: paged.subscribe }} />
          ) : (
            <TableLine key={line.key} {...shared} />
          );
        })}
      </tbody>
      <Gap px={afterPx} />
    </TableFrame>
  );
}

type LiveLineProps<Row> = TableLineProps<Row> & {
  readonly rows: Required<Pick<PagedRows<Row>, 'at' | 'subscribe'>>;
};

function LiveLine<Row>({ rows, line, ...props }: LiveLineProps<Row>) {
  const row = useSyncExternalStore(rows.subscribe, () => rows.at(props.at));
  return <TableLine {...props} line={{ ...line, row }} />;
}

/** Takes the place of the rows that are not rendered. */
function Gap({ px }: { readonly px: number }) {
  return (
    <tbody aria-hidden="true">
      <tr style={{ height: px }} />
    </tbody>
  );
}
