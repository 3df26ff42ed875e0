import { Fragment, type ReactNode, useRef } from 'react';
import css from './table.module.css';
import { TableFrame, TableStates } from './table-frame.tsx';
import { classOf, isGridOf, spanOf, TableLine, type TableView } from './table-line.tsx';
import type { CommonProps, CursorLine, Lines, RowGroup } from './types.ts';
import { useCursor } from './use-cursor.ts';
import { type TableEntry, useTableModel } from './use-model.ts';
import { usePointerHold } from './use-pointer-hold.ts';

export { Loading } from './table-frame.tsx';
export { UnknownValue } from './table-line.tsx';
export type { BannerRow, Column, RowGroup, RowSelection } from './types.ts';

export interface TableProps<Row> extends CommonProps<Row> {
  /** Undefined while they are loading. */
  readonly rows?: readonly Row[] | undefined;
  /** Replaces `rows`. Rows are sorted within their group. */
  readonly groups?: readonly RowGroup<Row>[] | undefined;
  /** Shows only so many rows of each group, after sorting. */
  readonly limit?: number | undefined;
  /** Returns the content of a line across all columns below a row, or null. */
  readonly details?: (row: Row) => ReactNode;
}

export function indexLines<Row>(lines: readonly CursorLine<Row>[]): Lines<Row> {
  return {
    count: lines.length,
    at: (index) => lines[index],
    indexOf: (key) => lines.findIndex((line) => line.key === key),
  };
}

/** A table that renders all its rows. For more than a few hundred, use `LongTable`. */
export function Table<Row>(props: TableProps<Row>) {
  const { rows, limit, details } = props;
  const given: TableProps<Row>['groups'] = props.groups ?? (rows && [{ key: '', rows }]);
  const groups = given ?? [];
  const all = groups.flatMap((group) => group.rows);
  const groupAt = groups.flatMap((group, nth) => group.rows.map(() => nth));
  const model = useTableModel(props, all);
  const groupOf = ({ from }: TableEntry<Row>): number => groupAt[from] ?? 0;
  const hold = usePointerHold(model.entries.toSorted((a, b) => groupOf(a) - groupOf(b)));
  const byGroup = groups.map((): TableEntry<Row>[] => []);
  for (const entry of hold.rows) byGroup[groupOf(entry)]?.push(entry);
  const sections = groups.map(({ key, head, foot }, nth): CursorLine<Row>[] => {
    const entries = byGroup[nth]?.slice(0, limit) ?? [];
    if (entries.length === 0 && model.filter.trim() !== '') return [];
    // The key of the foot changes when it reveals rows, so that the cursor lands on the first of them.
    const last = foot ? [{ key: `\0foot ${key} ${entries.length}`, band: foot }] : [];
    return [...(head ? [{ key: `\0head ${key}`, band: head }] : []), ...entries, ...last];
  });
  const lines = sections.flat();
  const cursor = useCursor(props, indexLines(lines));
  const view: TableView<Row> = { props, model, cursor, isGrid: isGridOf(props) };
  const box = useRef<HTMLDivElement>(null);
  let at = 0;
  return (
    <TableStates props={props} model={model} total={given && all.length} shown={lines.length}>
      <TableFrame view={view} box={box} hold={hold}>
        {groups.map(({ key, head, data }, nth) => (
          <tbody key={key} {...data}>
            {sections[nth]?.map((line, place) => (
              <Fragment key={line.key}>
                <TableLine
                  view={view}
                  line={line}
                  at={at++}
                  isGroupHead={place === 0 && head !== undefined}
                />
                {line.row === undefined ? null : <Details span={spanOf(view)}>{details?.(line.row)}</Details>}
              </Fragment>
            ))}
          </tbody>
        ))}
        <Foot view={view} lines={lines} />
      </TableFrame>
    </TableStates>
  );
}

function Details({ span, children }: { readonly span: number; readonly children: ReactNode }) {
  return children ? (
    <tr className={css.details}>
      <td colSpan={span}>{children}</td>
    </tr>
  ) : null;
}

function Foot<Row>({
  view,
  lines,
}: {
  readonly view: TableView<Row>;
  readonly lines: readonly CursorLine<Row>[];
}) {
  const { columns } = view.model;
  const shown = lines.flatMap(({ row }) => (row === undefined ? [] : [row]));
  const cells = columns.map(({ foot }) => foot?.(shown) ?? null);
  if (cells.every((cell) => cell === null)) return null;
  return (
    <tfoot>
      <tr className={css.row}>
        {view.props.selection ? <td /> : null}
        {columns.map((column, nth) => (
          <td key={column.id} className={classOf(column)} data-head={nth === 0 ? undefined : column.head}>
            {cells[nth]}
          </td>
        ))}
      </tr>
    </tfoot>
  );
}
