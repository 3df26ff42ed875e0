import { type ReactNode, useState } from 'react';
import { Pane } from '../../shared/ui/pane.tsx';
import { Scroller } from '../../shared/ui/scroller.tsx';
import table from '../../shared/ui/table.module.css';
import { useLoadTexts } from './en.ts';
import css from './load.module.css';

const FIRST_ROWS = 6;

export interface Column<Row> {
  readonly name: string;
  /** `detail` and `curve` are hidden in narrow panes. `text` takes the remaining width. */
  readonly kind: 'text' | 'detail' | 'curve' | 'number';
  readonly cell: (row: Row) => ReactNode;
  /** The cell of the row that sums up all rows except `shown`. */
  readonly rest?: (shown: readonly Row[]) => ReactNode;
}

export interface RankingProps<Row> {
  readonly name: 'clients' | 'hosts' | 'writers' | 'paths';
  readonly caption: ReactNode;
  readonly ranking: { readonly rows: readonly Row[]; readonly count: number; readonly overMs: number };
  readonly none: string;
  readonly keyOf: (row: Row) => string;
  readonly columns: readonly Column<Row>[];
  readonly isMarked?: (row: Row) => boolean;
  readonly action?: ReactNode;
  readonly children?: ReactNode;
}

/** A pane with the busiest rows and a sum of the others. The order does not change under the pointer or the focus. */
export function Ranking<Row>(props: RankingProps<Row>) {
  const { name, caption, ranking, none, keyOf, columns, isMarked, action, children } = props;
  const lt = useLoadTexts();
  const [isOpen, setOpen] = useState(false);
  const [order, setOrder] = useState<readonly string[] | null>(null);
  const rank = (row: Row): number =>
    order?.includes(keyOf(row)) ? order.indexOf(keyOf(row)) : Number.MAX_VALUE;
  const rows = ranking.rows.toSorted((a, b) => rank(a) - rank(b));
  const shown = isOpen || ranking.count === FIRST_ROWS + 1 ? rows : rows.slice(0, FIRST_ROWS);
  const others = ranking.count - shown.length;
  const freeze = (): void => setOrder(rows.map(keyOf));
  const classOf = ({ kind }: Column<Row>): string => `${css[kind]} ${kind === 'number' ? table.right : ''}`;
  return (
    <Pane title={lt(`${name}.title`)} caption={caption} className={css.pane}>
      {children}
      {rows.length === 0 ? (
        <p className={css.note}>{none}</p>
      ) : (
        <Scroller className={table.scroll} aria-label={lt('rows', { title: lt(`${name}.title`) })}>
          <table
            className={`${table.table} ${css.table}`}
            data-testid={`load-${name}`}
            onPointerEnter={freeze}
            onPointerLeave={() => setOrder(null)}
            onFocus={freeze}
            onBlur={({ currentTarget }) => currentTarget.matches(':hover') || setOrder(null)}
          >
            <thead>
              <tr className="label">
                {columns.map((column, at) => (
                  // biome-ignore lint/suspicious/noArrayIndexKey: columns are fixed, and two can have the same name.
                  <th key={at} scope="col" className={classOf(column)}>
                    {column.name}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {shown.map((row) => (
                <tr key={keyOf(row)} data-open={isMarked?.(row) ?? false}>
                  {columns.map((column, at) => (
                    // biome-ignore lint/suspicious/noArrayIndexKey: as above.
                    <td key={at} className={classOf(column)}>
                      {column.cell(row)}
                    </td>
                  ))}
                </tr>
              ))}
              {others === 0 && !isOpen ? null : (
                <tr>
                  <td className={css.rest}>
                    {isOpen && others > 0 ? `${lt(`${name}.rest`, { n: others })} · ` : null}
                    <button type="button" className={table.pick} onClick={() => setOpen(!isOpen)}>
                      {isOpen ? lt('fewer') : lt(`${name}.rest`, { n: others })}
                    </button>
                  </td>
                  {columns.slice(1).map((column, at) => (
                    // biome-ignore lint/suspicious/noArrayIndexKey: as above.
                    <td key={at} className={classOf(column)}>
                      {others === 0 ? null : column.rest?.(shown)}
                    </td>
                  ))}
                </tr>
              )}
            </tbody>
          </table>
        </Scroller>
      )}
      <footer className={css.foot}>
        <p>
          {lt('average', { s: Math.round(ranking.overMs / 1_000) })}
          {lt(`${name}.source`)}
        </p>
        {action}
      </footer>
    </Pane>
  );
}

/** A pane without rates. Its content says what it waits for, or needs. */
export function NoRanking({
  name,
  text,
  children,
}: Pick<RankingProps<never>, 'name' | 'children'> & { readonly text: string }) {
  const lt = useLoadTexts();
  return (
    <Pane title={lt(`${name}.title`)} className={css.pane}>
      <p className={css.note}>{text}</p>
      {children}
    </Pane>
  );
}
