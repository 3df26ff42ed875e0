import { ChevronDown, ChevronRight, Ellipsis } from 'lucide-react';
import type { MouseEvent } from 'react';
import { useTableTexts } from './en.ts';
import css from './table.module.css';
import type { Column, CommonProps, CursorLine } from './types.ts';
import type { Cursor } from './use-cursor.ts';
import type { TableModel } from './use-model.ts';

/** The parts of a table that its heading and its lines share. */
export interface TableView<Row> {
  readonly props: CommonProps<Row>;
  readonly model: TableModel<Row>;
  readonly cursor: Cursor<Row>;
  /** Whether the table takes the focus, and has a cursor. */
  readonly isGrid: boolean;
}

export function isGridOf<Row>({ onOpen, selection, menu }: CommonProps<Row>): boolean {
  return (onOpen ?? selection ?? menu) !== undefined;
}

export function spanOf<Row>({ props, model }: TableView<Row>): number {
  return model.columns.length + (props.selection ? 1 : 0) + ((props.menu ?? props.onMenu) ? 1 : 0);
}

export function classOf<Row>({ variant, fit, className }: Column<Row>, isHead = false): string {
  const classes = [
    variant && !isHead && 'mono',
    variant === 'number' && css.right,
    fit && css[fit],
    className,
  ];
  return classes.filter(Boolean).join(' ');
}

export interface TableLineProps<Row> {
  readonly view: TableView<Row>;
  readonly line: CursorLine<Row>;
  readonly at: number;
  readonly isGroupHead?: boolean;
  /** Set in a long table, in which a row's position cannot be counted. */
  readonly isCounted?: boolean;
  readonly measure?: ((row: Element | null) => void) | undefined;
}

export function TableLine<Row>({ view, line, at, isGroupHead, isCounted, measure }: TableLineProps<Row>) {
  const { props, cursor, isGrid } = view;
  const { selection, rowData, current } = props;
  const { key, row, band } = line;
  const isCurrent =
    row !== undefined && current != null && String(props.rowKey?.(row) ?? key) === String(current);
  const Chevron = band?.isOpen ? ChevronDown : ChevronRight;
  const Cell = isGroupHead ? 'th' : 'td';
  const onContextMenu = (event: MouseEvent): void => {
    // Leave links and text fields the browser's menu, unless the link is all that names its row.
    if (
      event.target instanceof Element &&
      event.target.closest('a:not([data-has-menu] *), textarea, [type=text]') !== null
    )
      return;
    if (cursor.openMenu(at, { x: event.clientX, y: event.clientY })) event.preventDefault();
  };
  return (
    <tr
      ref={measure}
      className={band === undefined ? css.row : isGroupHead ? css.group : css.band}
      aria-current={isCurrent || undefined}
      {...(isCounted && { 'aria-rowindex': at + 2, 'data-index': at })}
      {...(isGrid && {
        id: cursor.idOf(at),
        'aria-selected': row === undefined ? undefined : (selection?.has(row) ?? isCurrent),
        'data-cursor': at === cursor.at,
        'data-acts': band === undefined ? (props.onOpen ?? selection) !== undefined : band.run !== undefined,
        onClick: (event: MouseEvent) => cursor.onClick(at, event),
        onContextMenu,
      })}
      {...(row !== undefined && rowData?.(row))}
    >
      {row !== undefined ? (
        <Cells view={view} row={row} at={at} />
      ) : (
        <Cell
          colSpan={spanOf(view)}
          scope={isGroupHead ? 'rowgroup' : undefined}
          aria-expanded={band?.run && band.isOpen}
        >
          <div className={css.across}>
            {band?.isOpen === undefined ? null : <Chevron size={14} />}
            {band?.content ?? '…'}
          </div>
        </Cell>
      )}
    </tr>
  );
}

/** One element for all rows, which React does not render again. */
const MENU_ICON = <Ellipsis size={15} />;

function Cells<Row>({
  view,
  row,
  at,
}: {
  readonly view: TableView<Row>;
  readonly row: Row;
  readonly at: number;
}) {
  const t = useTableTexts();
  const { selection, menu, onMenu } = view.props;
  return (
    <>
      {selection === undefined ? null : (
        <td className={css.check}>
          <input
            type="checkbox"
            tabIndex={-1}
            aria-label={selection.label(row)}
            checked={selection.has(row)}
            disabled={selection.isLocked?.(row)}
            readOnly
          />
        </td>
      )}
      {view.model.columns.map((column, nth) => {
        const Cell = nth === 0 ? 'th' : 'td';
        return (
          <Cell
            key={column.id}
            scope={nth === 0 ? 'row' : undefined}
            className={classOf(column)}
            title={column.title?.(row)}
            data-head={nth === 0 || column.isHeadUnseen ? undefined : column.head}
          >
            {column.cell ? column.cell(row) : (column.value?.(row) ?? <UnknownValue />)}
          </Cell>
        );
      })}
      {(menu ?? onMenu) === undefined ? null : (
        <td className={css.more}>
          <button
            type="button"
            tabIndex={-1}
            aria-haspopup="menu"
            aria-label={t('actions')}
            onClick={({ currentTarget }) => view.cursor.openMenu(at, currentTarget)}
          >
            {MENU_ICON}
          </button>
        </td>
      )}
    </>
  );
}

/** A value that is not known. */
export function UnknownValue() {
  return <span className={css.faint}>—</span>;
}
