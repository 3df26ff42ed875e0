import { Link, useNavigate } from '@tanstack/react-router';
import { type ElectionRow, electionRows } from '@vivarium/base';
import type { EnsembleView, OutageList } from '@vivarium/contract';
import { boundTimes } from '../../shared/failover/start-text.ts';
import { currentEnsemble } from '../../shared/http/address.ts';
import { formatIsoDate, formatMonthDay, formatTime } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { EmptyState } from '../../shared/ui/layout/empty-state.tsx';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { Table } from '../../shared/ui/table/table.tsx';
import { useFailoverTexts } from './en.ts';
import css from './failover.module.css';
import { PlannedMark } from './planned-mark.tsx';

interface ElectionListProps {
  readonly ensemble: EnsembleView;
  readonly outages: OutageList;
  /** Set if the outages could not be read. */
  readonly error: Error | null;
  readonly current: number | string | null;
  readonly onChoose: () => void;
}

/** @param id the ID of an election, or that of a member's outage, which is a string */
export const linkTo = (id: number | string) =>
  typeof id === 'number'
    ? ({ to: '/c/$conn/failover/$id', params: { conn: currentEnsemble, id: String(id) } } as const)
    : ({ to: '/c/$conn/failover', params: { conn: currentEnsemble }, search: { outage: id } } as const);

/** Lists the recorded elections, the other outages, and the times in which the ensemble was not observed. */
export function ElectionList({ ensemble, outages, error, current, onChoose }: ElectionListProps) {
  const t = useTranslate();
  const tFailover = useFailoverTexts();
  const navigate = useNavigate();
  const rows = electionRows(outages, { ensemble, t, tFailover });
  if (rows.length === 0 && error === null)
    return (
      <Pane title={tFailover('history')} className={css.records}>
        {ensemble.standing.verdict.kind === 'standalone' ? (
          <EmptyState title={tFailover('none.standalone')} />
        ) : (
          <EmptyState title={tFailover('none')}>{tFailover('none.hint')}</EmptyState>
        )}
      </Pane>
    );
  const open = ({ key, isIncident }: ElectionRow): void => {
    if (!isIncident) return;
    onChoose();
    void navigate(linkTo(key));
  };
  const time = (row: ElectionRow) =>
    row.isIncident ? (
      <Link {...linkTo(row.key)} className={css.time} onClick={onChoose}>
        {timeText(row)}
      </Link>
    ) : (
      <span className="faint">{timeText(row)}</span>
    );
  const cause = ({ text, detail, record }: ElectionRow) => (
    <>
      {text}
      {detail === '' ? null : <span className="label"> · {detail}</span>}
      {record === undefined ? null : <PlannedMark record={record} />}
    </>
  );
  return (
    <Pane
      title={tFailover('history')}
      className={css.records}
      end={
        rows.some(({ downtime }) => downtime) && (
          <span className="label" aria-hidden="true">
            {tFailover('column.downtime')}
          </span>
        )
      }
    >
      <Table
        label={tFailover('history')}
        rows={rows}
        error={error}
        rowKey={({ key }) => key}
        current={current}
        isHeadUnseen
        onOpen={open}
        columns={[
          { head: tFailover('column.time'), cell: time, variant: 'mono' },
          { head: tFailover('column.cause'), cell: cause, fit: 'wrap' },
          { head: tFailover('column.downtime'), cell: ({ downtime }) => downtime, className: css.downtime },
        ]}
      />
    </Pane>
  );
}

/** Formats a time, with its day unless that is today. */
export function recentTime(atMs: number): string {
  const isToday = formatIsoDate(atMs) === formatIsoDate(Date.now());
  return isToday ? formatTime(atMs) : `${formatMonthDay(atMs)} ${formatTime(atMs)}`;
}

function timeText({ sinceMs, latestMs }: ElectionRow) {
  if (latestMs === undefined) return recentTime(sinceMs);
  const { from, to } = boundTimes({ min: sinceMs, max: latestMs }, recentTime);
  // On one line, a range would double the width of the column for all rows.
  return (
    <>
      {from}–<br />
      {to}
    </>
  );
}
