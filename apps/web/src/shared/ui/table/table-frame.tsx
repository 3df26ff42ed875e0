import { type CSSProperties, type ReactNode, type RefObject, useEffect, useState } from 'react';
import { SearchField } from '../controls/field.tsx';
import { ROW_MARK } from '../keyboard/list-keys.ts';
import { useScrollEdges } from '../layout/scroll-edges.ts';
import edges from '../layout/scroller.module.css';
import { ManualLink } from '../links/manual-link.tsx';
import { ErrorNote } from '../notes/fault-note.tsx';
import { ContextMenu } from '../overlays/menu.tsx';
import { useTableTexts } from './en.ts';
import css from './table.module.css';
import { classOf, type TableView } from './table-line.tsx';
import type { CommonProps } from './types.ts';
import type { TableModel } from './use-model.ts';
import type { PointerHold } from './use-pointer-hold.ts';

interface StatesProps<Row> {
  readonly props: CommonProps<Row>;
  readonly model: TableModel<Row>;
  /** Number of lines before the filter; undefined while they are loading. */
  readonly total: number | undefined;
  readonly shown: number;
  readonly children: ReactNode;
}

/** Shows the filter field, a failure, and either the table or the reason why it has no rows. */
export function TableStates<Row>({ props, model, total, shown, children }: StatesProps<Row>) {
  const t = useTableTexts();
  const { error, filterLabel, loading, empty, manual, isFlush, className } = props;
  return (
    <div ref={model.frame} className={`${css.frame} ${className ?? ''}`} data-flush={isFlush}>
      {filterLabel === undefined || !total ? null : (
        <SearchField
          className={css.filter}
          label={filterLabel}
          value={model.filter}
          onText={model.setFilter}
        />
      )}
      {error ? (
        <div className={css.note}>
          <ErrorNote error={error} />
        </div>
      ) : null}
      {shown > 0 ? (
        children
      ) : error ? null : total === undefined ? (
        <Loading>{loading ?? t('loading')}</Loading>
      ) : (
        <div className={css.note}>
          {total > 0 ? t('noMatch') : (empty ?? t('empty'))}
          {total > 0 || manual === undefined ? null : <ManualLink topic={manual} />}
        </div>
      )}
    </div>
  );
}

/** Says that rows are loading, above an outline of some. */
export function Loading({ children }: { readonly children: ReactNode }) {
  return (
    <div role="status" className={`${css.note} ${css.loading}`}>
      {children}
    </div>
  );
}

interface FrameProps<Row> {
  readonly view: TableView<Row>;
  readonly box: RefObject<HTMLDivElement | null>;
  readonly hold: PointerHold<Row>;
  /** Set for a long table. */
  readonly long?: {
    readonly count: number;
    readonly isCursorDrawn: boolean;
    readonly isPaged: boolean;
    readonly sortable: readonly string[] | undefined;
  };
  readonly children: ReactNode;
}

/** Width that a column of a long table keeps if it has no `width`, px. */
const SHARED_PX_MIN = 150;

/** The scrolling box, the table element and its heading. */
export function TableFrame<Row>({ view, box, hold, long, children }: FrameProps<Row>) {
  const t = useTableTexts();
  const { props, model, cursor, isGrid } = view;
  const { label, selection, menu, end } = props;
  useScrollEdges(box);
  const needsFocus = useOverflows(box) && !isGrid;
  const widthPx = model.columns.reduce((sum, { width = SHARED_PX_MIN }) => sum + width, 0);
  return (
    <>
      <div
        ref={box}
        className={`${edges.scroller} ${css.scroll}`}
        data-long={long && true}
        {...(needsFocus && { role: 'group', tabIndex: 0, 'aria-label': label })}
      >
        <table
          ref={cursor.grid}
          className={css.table}
          style={long && ({ '--columns': `${widthPx}px` } as CSSProperties)}
          aria-label={label}
          aria-busy={props.isBusy}
          aria-rowcount={long && long.count + 1}
          data-menu={cursor.opened !== null}
          data-stacked={props.isStacked}
          data-testid={props.testId}
          onPointerMove={props.isUrgent || long?.isPaged ? undefined : props.rowKey && hold.onPointerMove}
          onPointerLeave={long?.isPaged ? undefined : hold.release}
          {...(isGrid && {
            ...ROW_MARK,
            role: 'grid',
            tabIndex: 0,
            'aria-multiselectable': selection !== undefined,
            'aria-activedescendant': long?.isCursorDrawn === false ? undefined : cursor.idOf(cursor.at),
            onKeyDown: cursor.onKeyDown,
            onFocus: cursor.onFocus,
          })}
        >
          <Head view={view} long={long} />
          {children}
        </table>
        {end ? <div className={css.note}>{end}</div> : null}
      </div>
      {hold.waiting === 0 ? null : (
        <button type="button" className={css.waiting} data-paged={long?.isPaged} onClick={hold.release}>
          {t('waiting', { n: hold.waiting })}
        </button>
      )}
      {cursor.opened === null || menu === undefined ? null : (
        <ContextMenu
          label={t('actions')}
          at={cursor.opened.at}
          items={menu(cursor.opened.row)}
          onClose={cursor.closeMenu}
        />
      )}
    </>
  );
}

function Head<Row>({
  view,
  long,
}: {
  readonly view: TableView<Row>;
  readonly long: FrameProps<Row>['long'];
}) {
  const t = useTableTexts();
  const { selection, menu, onMenu } = view.props;
  const { columns, sort, sortBy } = view.model;
  return (
    <thead className={view.props.isHeadUnseen ? css.headless : undefined}>
      <tr className="label" aria-rowindex={long && 1}>
        {selection === undefined ? null : (
          <td className={css.check}>
            <input
              type="checkbox"
              aria-label={selection.allLabel}
              title={selection.allLabel}
              checked={selection.all === 'all'}
              ref={(input) => {
                if (input !== null) input.indeterminate = selection.all === 'some';
              }}
              onChange={() => selection.onAll(selection.all !== 'all')}
            />
          </td>
        )}
        {columns.map((column) => {
          const { id, head, hint, width } = column;
          const order = id !== sort?.by ? undefined : sort.isDescending ? 'descending' : 'ascending';
          const isSortable = long?.isPaged
            ? view.props.onSort !== undefined && long.sortable?.includes(id) !== false
            : column.value !== undefined;
          return (
            <th
              key={id}
              scope="col"
              className={classOf(column, true)}
              style={long && width ? ({ '--width': `${width}px` } as CSSProperties) : undefined}
              title={hint}
              aria-sort={order}
            >
              {isSortable ? (
                <button type="button" onClick={() => sortBy(id)}>
                  {head}
                  <span aria-hidden="true">{order && (order === 'ascending' ? ' ↑' : ' ↓')}</span>
                </button>
              ) : (
                <span className={column.isHeadUnseen ? 'unseen' : undefined}>{head}</span>
              )}
            </th>
          );
        })}
        {(menu ?? onMenu) === undefined ? null : (
          <th scope="col" className={css.more}>
            <span className="unseen">{t('actions')}</span>
          </th>
        )}
      </tr>
    </thead>
  );
}

/** Returns whether the box scrolls. Only then does it need a tab stop of its own. */
function useOverflows(box: RefObject<HTMLElement | null>): boolean {
  const [overflows, setOverflows] = useState(false);
  useEffect(() => {
    const element = box.current;
    if (element === null) return;
    const sizes = new ResizeObserver(() =>
      setOverflows(element.scrollWidth > element.clientWidth || element.scrollHeight > element.clientHeight),
    );
    for (const each of [element, ...element.children]) sizes.observe(each);
    return () => sizes.disconnect();
  }, [box]);
  return overflows;
}
