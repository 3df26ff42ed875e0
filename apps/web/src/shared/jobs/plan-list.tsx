import { useInfiniteQuery } from '@tanstack/react-query';
import type { JobItem, JobView, PlanRowsQuery } from '@vivarium/contract';
import { useEffect, useMemo, useState } from 'react';
import { planRowsQuery } from '../api/jobs.ts';
import { Button } from '../ui/button.tsx';
import { FaultNote } from '../ui/fault-note.tsx';
import { useSize } from '../ui/use-size.ts';
import { rowWindow, WRAPPED_ROWS_MAX } from '../ui/window.ts';
import { faultOf } from '../wire/fault.ts';
import { useJobTexts } from './en.ts';
import { ItemList } from './item-list.tsx';
import jobCss from './jobs.module.css';
import css from './plan.module.css';
import { Line } from './plan-line.tsx';
import { linesOf, type PlanLine, withKinds } from './plan-lines.ts';
import { useJobItems } from './use-job.ts';

const LINE_PX = 22;
/** The next page is requested when so few lines are left below the rendered ones. */
const AHEAD_LINES = 60;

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
  const lines = useMemo(
    () =>
      data &&
      withKinds(
        data.pages.flatMap(({ rows }) => rows),
        items,
      ).flatMap(linesOf),
    [data, items],
  );
  const fault = error === null ? null : faultOf(error);
  if (fault?.code === 'PLAN_NOT_READY') return <StoredItems preview={preview} />;
  return (
    <>
      {lines === undefined ? (
        fault === null && (
          <p role="status" className={css.soft}>
            {t('rows.loading')}
          </p>
        )
      ) : lines.length === 0 ? (
        only !== null && <p className={css.soft}>{t('items.none')}</p>
      ) : (
        <Lines
          lines={lines}
          overwrite={overwrite}
          onNearEnd={hasNextPage && !isFetching && fault === null ? fetchNextPage : null}
        />
      )}
      {fault === null ? null : (
        <>
          <FaultNote fault={fault} />
          <Button className={css.again} onClick={() => void (hasNextPage ? fetchNextPage() : refetch())}>
            {t('rows.retry')}
          </Button>
        </>
      )}
    </>
  );
}

interface LinesProps {
  readonly lines: readonly PlanLine[];
  readonly overwrite: boolean;
  readonly onNearEnd: (() => unknown) | null;
}

function Lines({ lines, overwrite, onNearEnd }: LinesProps) {
  const t = useJobTexts();
  const [list, { height: viewPx }] = useSize<HTMLUListElement>({ width: 0, height: 300 });
  const [scrollPx, setScrollPx] = useState(0);
  const wraps = lines.length <= WRAPPED_ROWS_MAX;
  const { from, to } = wraps
    ? { from: 0, to: lines.length }
    : rowWindow(lines.length, LINE_PX, scrollPx, viewPx);
  const isNearEnd = lines.length - to < AHEAD_LINES;
  useEffect(() => {
    if (isNearEnd) onNearEnd?.();
  }, [isNearEnd, onNearEnd]);
  return (
    <ul
      ref={list}
      className={css.list}
      aria-label={t('rows.label')}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard.
      tabIndex={0}
      data-testid="plan-rows"
      data-wraps={wraps}
      onScroll={(event) => setScrollPx(event.currentTarget.scrollTop)}
    >
      <li aria-hidden="true" style={{ height: from * LINE_PX }} />
      {lines.slice(from, to).map((line, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: lines are only ever appended.
        <Line key={from + at} line={line} overwrite={overwrite} />
      ))}
      <li aria-hidden="true" style={{ height: (lines.length - to) * LINE_PX }} />
    </ul>
  );
}

function StoredItems({ preview }: { readonly preview: JobView | undefined }) {
  const t = useJobTexts();
  const items = useJobItems(preview);
  return (
    <>
      <p className={css.soft}>{t('rows.gone')}</p>
      {preview === undefined || preview.items === 0 ? null : (
        <div className={jobCss.left}>
          <ItemList job={preview} items={items} />
        </div>
      )}
    </>
  );
}
