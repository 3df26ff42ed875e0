import { useInfiniteQuery } from '@tanstack/react-query';
import type { JobItem, JobView, PlanRow, PlanRowsQuery } from '@vivarium/contract';
import { useMemo } from 'react';
import { planRowsQuery } from '../api/jobs.ts';
import { Button } from '../ui/button.tsx';
import { LongTable } from '../ui/table/long-table.tsx';
import { Table } from '../ui/table/table.tsx';
import type { CommonProps } from '../ui/table/types.ts';
import { faultOf } from '../wire/fault.ts';
import { useJobTexts } from './en.ts';
import { ItemList, SHORT_ROWS_MAX } from './item-list.tsx';
import css from './plan.module.css';
import { isPlainlyOpen, Step } from './plan-step.tsx';
import { useJobItems } from './use-job.ts';

/** The next page is requested when so few rows are left below the rendered ones. */
const AHEAD_ROWS = 30;

export type RowFilter = NonNullable<PlanRowsQuery['only']>;

export interface PlanListProps {
  readonly job: JobView;
  /** The preview whose items are listed if the rows of the plan are not stored. */
  readonly preview: JobView | undefined;
  /** Items of that preview, as far as the rows need them. */
  readonly items: readonly JobItem[];
  readonly only: RowFilter | null;
  readonly overwrite: boolean;
}

/** Lists the rows of a plan, and fetches more of them as the user scrolls. */
export function PlanList({ job, preview, items, only, overwrite }: PlanListProps) {
  const t = useJobTexts();
  const { data, error, hasNextPage, isFetching, fetchNextPage, refetch } = useInfiniteQuery(
    planRowsQuery(job.id, only),
  );
  const rows = useMemo(
    () =>
      data &&
      withKinds(
        data.pages.flatMap((page) => page.rows),
        items,
      ),
    [data, items],
  );
  if (error !== null && faultOf(error).code === 'PLAN_NOT_READY') return <StoredItems preview={preview} />;
  if (rows?.length === 0 && only === null) return null;
  const isKept = ({ op }: PlanRow): boolean => op === 'change' && !overwrite;
  const table: CommonProps<PlanRow> = {
    label: t('rows.label'),
    testId: 'plan-rows',
    loading: t('rows.loading'),
    empty: t('items.none'),
    error,
    isHeadUnseen: true,
    rowData: (row) => ({ 'data-step': row.what === 'failed' ? row.what : row.op, 'data-kept': isKept(row) }),
    columns: [
      {
        head: t('plan.effect'),
        width: 76,
        className: css.op,
        cell: (row) => t(`op.${isKept(row) ? 'keep' : row.what === 'failed' ? row.what : row.op}`),
      },
      {
        head: t('col.path'),
        fit: 'wrap',
        className: css.step,
        cell: (row) => <Step row={row} isKept={isKept(row)} />,
      },
    ],
  };
  const onRange = (_from: number, to: number): void => {
    if (to + AHEAD_ROWS > (rows?.length ?? 0) && hasNextPage && !isFetching && error === null)
      void fetchNextPage();
  };
  return (
    <>
      {rows === undefined || rows.length <= SHORT_ROWS_MAX ? (
        <Table {...table} className={css.list} rows={rows} />
      ) : (
        <LongTable
          {...table}
          className={`${css.list} ${css.long}`}
          rows={{ count: rows.length, at: (at) => rows[at], onRange }}
        />
      )}
      {rows?.some(isPlainlyOpen) ? <p className="soft">{t('rows.open')}</p> : null}
      {error === null ? null : (
        <Button className={css.again} onClick={() => void (hasNextPage ? fetchNextPage() : refetch())}>
          {t('rows.retry')}
        </Button>
      )}
    </>
  );
}

/** Adds to the rows of a delete the kinds and owners of the znodes, which only the items of its preview have. */
function withKinds(rows: readonly PlanRow[], items: readonly JobItem[]): PlanRow[] {
  const byPath = new Map(items.map((item) => [item.path, item]));
  return rows.map((row) => {
    const { what: kind, detail = null } = byPath.get(row.path) ?? {};
    if (row.op !== 'delete' || (kind !== 'ephemeral' && kind !== 'container' && kind !== 'ttl')) return row;
    return detail === null ? { ...row, kind } : { ...row, kind, detail };
  });
}

function StoredItems({ preview }: { readonly preview: JobView | undefined }) {
  const t = useJobTexts();
  const items = useJobItems(preview);
  return (
    <>
      <p className="soft">{t('rows.gone')}</p>
      {preview === undefined || preview.items === 0 ? null : <ItemList job={preview} items={items} />}
    </>
  );
}
