import { type JobView, type PlanRow, tickedBy, withTick } from '@vivarium/contract';
import { escapeInvisible } from '../path.ts';
import { LongTable } from '../ui/table/long-table.tsx';
import { type RowSelection, Table } from '../ui/table/table.tsx';
import type { CommonProps } from '../ui/table/types.ts';
import { useJobTexts } from './en.ts';
import { SHORT_ROWS_MAX } from './item-list.tsx';
import { countOf } from './job-labels.ts';
import css from './plan.module.css';
import { hasWrites } from './plan-counts.ts';
import { Step } from './plan-step.tsx';
import type { PlanSelection } from './use-plan-selection.ts';

/** The next page is requested when so few rows are left below the rendered ones. */
const AHEAD_ROWS = 30;

interface PlanTableProps {
  /** Undefined while they are loading. */
  readonly rows: readonly PlanRow[] | undefined;
  /** The paths that its title names are left out of the rows. */
  readonly job?: Pick<JobView, 'path' | 'target'>;
  readonly error?: Error | null;
  readonly ticking?: PlanSelection | undefined;
  readonly overwrite?: boolean;
  /** Set if the rows come in pages. */
  readonly onNearEnd?: (() => void) | undefined;
}

/** Shows the rows of a plan. Those of a preview have ticks. */
export function PlanTable({ rows, job, error = null, ticking, overwrite = true, onNearEnd }: PlanTableProps) {
  const t = useJobTexts();
  const isSkipped = ({ op }: PlanRow): boolean => op === 'change' && !overwrite;
  const selection = useRowSelection(rows ?? [], ticking, (row) => row.op === 'none' || isSkipped(row));
  const table: CommonProps<PlanRow> = {
    label: t('rows.label'),
    testId: 'plan-rows',
    loading: t('rows.loading'),
    empty: t('items.none'),
    error,
    isHeadUnseen: selection === undefined,
    selection,
    rowData: (row) => ({
      'data-step': row.what === 'failed' ? row.what : row.op,
      'data-kept':
        isSkipped(row) ||
        row.willRemain === true ||
        row.isForbidden === true ||
        selection?.has(row) === false,
    }),
    columns: [
      {
        head: t('plan.effect'),
        width: 76,
        className: css.op,
        cell(row) {
          if (row.what === 'failed') return t('op.failed');
          if (row.what === 'kept' || row.willRemain) return t('op.keep');
          if (row.isForbidden) return t('op.blocked');
          if (!isSkipped(row) && selection?.has(row) !== false) return t(`op.${row.op}`);
          return t(row.op === 'change' || row.op === 'delete' ? 'op.keep' : 'op.none');
        },
      },
      {
        head: t('col.path'),
        fit: 'wrap',
        className: css.step,
        cell: (row) => (
          <Step
            row={row}
            top={(row.op !== 'delete' && job?.target) || job?.path}
            isSkipped={isSkipped(row)}
          />
        ),
      },
    ],
  };
  if (rows === undefined || (rows.length <= SHORT_ROWS_MAX && onNearEnd === undefined))
    return <Table {...table} className={css.list} rows={rows} />;
  const onRange = (_from: number, to: number): void => {
    if (to + AHEAD_ROWS > rows.length) onNearEnd?.();
  };
  return (
    <LongTable
      {...table}
      className={`${css.list} ${css.long}`}
      rows={{ count: rows.length, at: (index) => rows[index], onRange }}
    />
  );
}

function useRowSelection(
  rows: readonly PlanRow[],
  ticking: PlanSelection | undefined,
  isLocked: (row: PlanRow) => boolean,
): RowSelection<PlanRow> | undefined {
  const t = useJobTexts();
  if (ticking === undefined) return undefined;
  const { ticks, counted, set } = ticking;
  const isChecked = tickedBy(ticks);
  const open = rows.filter((row) => !isLocked(row));
  const tick = (some: readonly PlanRow[], isOn: boolean): void =>
    set(some.reduce((sofar, row) => (isLocked(row) ? sofar : withTick(sofar, row, isOn)), ticks));
  const isAll =
    (ticks.subtrees ?? ticks.deletes) === undefined ||
    (countOf(counted, 'unticked') === 0 && open.every(isChecked));
  return {
    all: isAll ? 'all' : open.some(isChecked) || hasWrites(counted) ? 'some' : 'none',
    isByBoxOnly: true,
    allLabel: t('rows.tickAll'),
    label: ({ op, path }) => `${t(`op.${op}`)} ${escapeInvisible(path)}`,
    has: (row) => !isLocked(row) && isChecked(row),
    isLocked,
    onToggle: (_at, row) => tick([row], !isChecked(row)),
    onRange: (from, to) =>
      tick(
        rows.slice(Math.min(from, to), Math.max(from, to) + 1),
        rows.slice(from, from + 1).every(isChecked),
      ),
    onAll: (isOn) => set(isOn ? {} : { subtrees: [{ path: '/', isTicked: false }] }),
  };
}
