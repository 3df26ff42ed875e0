import type { LoadRate } from '@vivarium/contract';
import type { ReactNode } from 'react';
import type { Column } from '../../shared/ui/table/table.tsx';
import { Curve } from './curve.tsx';
import { formatRate, formatShare, restOf } from './rates.ts';

/** Returns the columns that can show one rate of the rows: its curve, its figure, and its share of `total`. */
export function rateColumns<Row>(rateOf: (row: Row) => LoadRate, total: LoadRate) {
  const column =
    (overrides: Partial<Column<Row>>, draw: (rate: LoadRate) => ReactNode) =>
    (head: string, hint?: string): Column<Row> => ({
      head,
      ...(hint && { hint }),
      ...overrides,
      cell: (row) => draw(rateOf(row)),
      foot: (shown) => draw(restOf(total, shown.map(rateOf))),
    });
  return {
    curve: column({ hideBelow: 420 }, (rate) => <Curve rate={rate} />),
    figure: column({ variant: 'number', value: (row) => rateOf(row).perSecond }, ({ perSecond }) =>
      formatRate(perSecond),
    ),
    share: column({ variant: 'number' }, ({ perSecond }) => formatShare(perSecond, total.perSecond)),
  };
}
