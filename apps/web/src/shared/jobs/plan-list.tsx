import { useInfiniteQuery } from '@tanstack/react-query';
import type { JobView, PlanRow, PlanRowsQuery } from '@vivarium/contract';
import { useMemo } from 'react';
import { planRowsQuery } from '../api/jobs.ts';
import { faultOf } from '../http/fault.ts';
import { compareNames } from '../path.ts';
import { Button } from '../ui/controls/button.tsx';
import { useJobTexts } from './en.ts';
import { ItemList } from './item-list.tsx';
import css from './plan.module.css';
import { isPlainlyOpen } from './plan-step.tsx';
import { PlanTable } from './plan-table.tsx';
import { useJobItems } from './use-job.ts';
import type { PlanSelection } from './use-plan-selection.ts';

export type PlanRowFilter = NonNullable<PlanRowsQuery['only']>;

export interface PlanListProps {
  readonly job: JobView;
  /** The preview whose items are listed if the rows of the plan are not stored. */
  readonly preview: JobView | undefined;
  readonly ticking: PlanSelection | undefined;
  readonly only: PlanRowFilter | null;
  readonly overwrite: boolean;
}

/** Lists the rows of a plan, and fetches more of them as the user scrolls. */
export function PlanList({ job, preview, ticking, only, overwrite }: PlanListProps) {
  const t = useJobTexts();
  const { data, error, hasNextPage, isFetching, fetchNextPage, refetch } = useInfiniteQuery(
    planRowsQuery(job.id, only),
  );
  const isPaged = hasNextPage || (data?.pages.length ?? 0) > 1;
  const rows = useMemo(() => {
    const all = data?.pages.flatMap((page) => page.rows);
    // A long plan keeps the job's order, so that its rows do not move when more arrive.
    return isPaged ? all : all?.sort(inTreeOrder);
  }, [data, isPaged]);
  if (error !== null && faultOf(error).code === 'PLAN_NOT_READY') return <StoredItems preview={preview} />;
  if (rows?.length === 0 && only === null) return null;
  const fetchMore = (): void => {
    if (hasNextPage && !isFetching && error === null) void fetchNextPage();
  };
  return (
    <>
      <PlanTable
        rows={rows}
        job={job}
        error={error}
        ticking={ticking}
        overwrite={overwrite}
        onNearEnd={isPaged ? fetchMore : undefined}
      />
      {rows?.some(isPlainlyOpen) ? <p className="soft">{t('rows.open')}</p> : null}
      {error === null ? null : (
        <Button className={css.again} onClick={() => void (hasNextPage ? fetchNextPage() : refetch())}>
          {t('rows.retry')}
        </Button>
      )}
    </>
  );
}

/** Puts each znode before its descendants, and the deletes of a move after its copies. */
function inTreeOrder(a: PlanRow, b: PlanRow): number {
  const [ours, theirs] = [a.path.split('/'), b.path.split('/')];
  const index = ours.findIndex((name, depth) => depth < theirs.length && name !== theirs[depth]);
  const byPath =
    index < 0 ? ours.length - theirs.length : compareNames(ours[index] ?? '', theirs[index] ?? '');
  return Number(a.op === 'delete') - Number(b.op === 'delete') || byPath;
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
