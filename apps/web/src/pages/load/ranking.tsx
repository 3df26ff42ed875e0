import { type ReactNode, useState } from 'react';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { type Column, Table } from '../../shared/ui/table/table.tsx';
import { useLoadTexts } from './en.ts';
import css from './load.module.css';

const FIRST_ROWS = 6;

export interface RankingProps<Row> {
  readonly name: 'clients' | 'hosts' | 'writers' | 'paths';
  readonly caption: ReactNode;
  readonly ranking: { readonly rows: readonly Row[]; readonly count: number; readonly overMs: number };
  readonly none: string;
  readonly keyOf: (row: Row) => string;
  readonly columns: readonly (Column<Row> | false)[];
  readonly isMarked?: (row: Row) => boolean;
  readonly onOpen?: (row: Row) => void;
  /** A sentence about the load of Vivarium, which the rows leave out. */
  readonly own?: string | undefined;
  readonly action?: ReactNode;
  readonly children?: ReactNode;
}

/** A pane with the busiest rows and a sum of the others. */
export function Ranking<Row>(props: RankingProps<Row>) {
  const { name, caption, ranking, none, keyOf, columns, isMarked, onOpen, own, action, children } = props;
  const t = useLoadTexts();
  const [isOpen, setOpen] = useState(false);
  const limit = isOpen || ranking.count === FIRST_ROWS + 1 ? ranking.rows.length : FIRST_ROWS;
  const others = ranking.count - Math.min(limit, ranking.rows.length);
  const toggle = (others > 0 || isOpen) && (
    <>
      {isOpen && others > 0 ? `${t(`${name}.rest`, { n: others })} · ` : null}
      <button type="button" className={css.toggle} onClick={() => setOpen(!isOpen)}>
        {isOpen ? t('fewer') : t(`${name}.rest`, { n: others })}
      </button>
    </>
  );
  // The last row sums up the others, and its first cell reveals them.
  const footed = columns
    .filter((column) => column !== false)
    .map(
      (column, index): Column<Row> => ({
        ...column,
        foot: (shown) => (index === 0 ? toggle || null : others > 0 ? column.foot?.(shown) : null),
      }),
    );
  return (
    <Pane title={t(`${name}.title`)} caption={caption} className={css.pane}>
      {children}
      <Table
        label={t('rows', { title: t(`${name}.title`) })}
        rows={ranking.rows}
        columns={footed}
        limit={limit}
        rowKey={keyOf}
        rowData={(row) => ({ 'data-marked': isMarked?.(row) })}
        empty={none}
        className={css.table}
        testId={`load-${name}`}
        onOpen={onOpen}
      />
      <footer className={`row label ${css.foot}`}>
        <p>
          {t(name === 'clients' || name === 'hosts' ? 'averageWithPings' : 'average', {
            s: Math.round(ranking.overMs / 1_000),
          })}
          {own}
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
  const t = useLoadTexts();
  return (
    <Pane title={t(`${name}.title`)} className={css.pane}>
      <p className="note">{text}</p>
      {children}
    </Pane>
  );
}
