import type { LoadRate } from '@vivarium/contract';
import type { ReactNode } from 'react';
import { Curve } from './curve.tsx';
import css from './load.module.css';
import type { Column } from './ranking.tsx';
import { formatRate, formatShare, restOf } from './rates.ts';

/** Returns the columns that can show one rate of the rows: its curve, its figure, and its share of `total`. */
export function rateColumns<Row>(rateOf: (row: Row) => LoadRate, total: LoadRate) {
  const column =
    (kind: Column<Row>['kind'], draw: (rate: LoadRate) => ReactNode) =>
    (name: string): Column<Row> => ({
      name,
      kind,
      cell: (row) => draw(rateOf(row)),
      rest: (shown) => draw(restOf(total, shown.map(rateOf))),
    });
  return {
    curve: column('curve', (rate) => <Curve rate={rate} />),
    figure: column('number', ({ perSecond }) => formatRate(perSecond)),
    share: column('number', ({ perSecond }) => (
      <>
        <span className={css.bar} aria-hidden="true">
          <span style={{ width: `${(100 * perSecond) / (total.perSecond || 1)}%` }} />
        </span>
        <span className={css.share}>{formatShare(perSecond, total.perSecond)}</span>
      </>
    )),
  };
}
