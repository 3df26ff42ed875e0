import { Link, type LinkProps } from '@tanstack/react-router';
import type { ActivityEntry } from '@vivarium/contract';
import { EyeOff, Repeat, Trash2, Unplug } from 'lucide-react';
import { type KeyboardEvent, useRef } from 'react';
import { currentEnsemble } from '../../http/address.ts';
import { authorName, isLocalUser } from '../../i18n/author-name.ts';
import { formatIsoDate, formatMonthDay, formatTime, formatTimestamp } from '../../i18n/format.ts';
import { useJobTexts } from '../../jobs/en.ts';
import { jobTitle } from '../../jobs/job-labels.ts';
import { allowsLetterShortcuts } from '../../ui/keyboard/letter-keys.ts';
import { useTableTexts } from '../../ui/table/en.ts';
import { Table, type TableProps } from '../../ui/table/table.tsx';
import entryCss from '../entry.module.css';
import { EntryIcon } from '../entry-icon.tsx';
import { BreakAtSlashes, EntryText } from '../entry-text.tsx';
import css from './activity.module.css';
import { ActionIcon, InlineChange, isDone, RowOutcome, RowUndo } from './audit/action-cells.tsx';
import { Sentence } from './audit/change-parts.tsx';
import type { ChangeRow } from './audit/change-rows.ts';
import { useChangesTexts } from './audit/en.ts';
import { feedLine, useFeedLineTexts } from './feed-line.ts';
import { isOngoing } from './use-feed.ts';

/** Only this many of the newest edits show their values in the row, because each needs a request. */
const INLINE_CHANGES_MAX = 10;

interface FeedTableProps extends Omit<TableProps<ChangeRow>, 'label' | 'columns'> {
  /** Adds the names that the filter by operation takes. */
  readonly showsOperations: boolean;
  readonly linkTo: (row: ChangeRow) => LinkProps;
  /** Opens the tree as it was just before a row. */
  readonly onTree?: (row: ChangeRow) => void;
  /** Without it, as in a pane of another page, the rows have no column for Undo and the origin, and no changed values. */
  readonly onUndo?: (id: string) => void;
  readonly label?: string;
}

/** The rows of the feed. They cannot be sorted, because only the newest are loaded. */
export function FeedTable({ showsOperations, linkTo, onTree, onUndo, label, ...props }: FeedTableProps) {
  const texts = useFeedLineTexts();
  const { feed, t } = texts;
  const tChanges = useChangesTexts();
  const tTable = useTableTexts();
  const tJob = useJobTexts();
  const actions = props.rows?.filter(({ entry }) => entry === undefined) ?? [];
  const isOnlyOwn = props.rows?.every(({ entry, who }) => entry === undefined && isLocalUser(who));
  const edits = actions.filter(
    ({ record }) => record?.op === 'setData' && record.outcome === 'ok' && !record.job,
  );
  const withValues = new Set(onUndo === undefined ? [] : edits.slice(0, INLINE_CHANGES_MAX));
  // Open details take a part of the width, and have the rest of the row.
  const isNarrow = props.current != null;
  const keyBefore = useRef('');
  const onKey = (event: KeyboardEvent, row: ChangeRow): void => {
    const key = event.ctrlKey || event.metaKey ? '' : event.key.toLowerCase();
    // Ignore T right after G: that sequence is the global shortcut that opens the Tree page.
    if (
      onTree !== undefined &&
      key === 't' &&
      keyBefore.current !== 'g' &&
      allowsLetterShortcuts(event.target)
    ) {
      event.preventDefault();
      onTree(row);
    }
    keyBefore.current = key;
  };
  const sentence = (row: ChangeRow) => {
    const { entry, job, record } = row;
    const line = entry && feedLine(entry, texts);
    const from = origin(row);
    return (
      <div className={entryCss.event}>
        {entry ? <RowIcon entry={entry} /> : <ActionIcon row={row} />}
        <span>
          <Link {...linkTo(row)} tabIndex={-1}>
            {line && <EntryText line={line} />}
            {job ? <BreakAtSlashes text={jobTitle(job, tJob)} /> : record && <Sentence record={record} />}
          </Link>
          {line?.detail && !isNarrow ? <span className="soft"> · {line.detail}</span> : null}
          {record && withValues.has(row) ? <InlineChange record={record} /> : null}
          {onUndo === undefined && from ? <span className="soft"> · {from}</span> : null}
        </span>
        {onUndo === undefined ? null : (
          <span className={`soft ${css.origin}`}>
            {isNarrow ? null : <RowUndo row={row} onUndo={onUndo} />}
            {from}
          </span>
        )}
      </div>
    );
  };
  const origin = ({ entry, who }: ChangeRow) => {
    if (entry === undefined) return isOnlyOwn ? null : authorName(who, t);
    if (entry.kind !== 'event' || entry.failover === null || entry.facts.what !== 'elected')
      return feedLine(entry, texts).origin;
    return (
      <Link
        to="/c/$conn/failover/$id"
        params={{ conn: currentEnsemble, id: String(entry.failover) }}
        tabIndex={-1}
      >
        {feed('openFailover')}
      </Link>
    );
  };
  return (
    <Table<ChangeRow>
      {...props}
      label={label ?? feed('list')}
      testId="activity-list"
      className={css.feed}
      isHeadUnseen
      isStacked
      rowKey={({ key }) => key}
      rowData={({ record, job, entry }) => ({
        'data-seq': record?.seq,
        'data-job': job?.id,
        'data-kind': entry?.kind,
      })}
      onKey={onKey}
      columns={[
        {
          head: feed('time'),
          variant: 'mono',
          className: css.time,
          title: ({ atMs }) => formatTimestamp(atMs),
          cell: ({ entry, atMs }) => (isOngoing(entry) ? feed('ongoing') : shortTime(atMs)),
        },
        { head: tTable('event'), fit: 'wrap', className: css.what, cell: sentence },
        showsOperations && { head: tChanges('op'), variant: 'mono', cell: ({ record }) => record?.op },
        !actions.every(isDone) && { head: tChanges('outcome'), cell: (row) => <RowOutcome row={row} /> },
      ]}
    />
  );
}

function shortTime(atMs: number): string {
  const isToday = formatIsoDate(atMs) === formatIsoDate(Date.now());
  return isToday ? formatTime(atMs) : `${formatMonthDay(atMs)} ${formatTime(atMs)}`;
}

function RowIcon({ entry }: { readonly entry: ActivityEntry }) {
  if (entry.kind === 'unseen') return <EyeOff size={16} />;
  if (entry.kind === 'fold' || isOngoing(entry)) return <Repeat size={16} />;
  if (entry.kind === 'expiries') return <Unplug size={16} className={entryCss.warn} />;
  if (entry.kind !== 'sessionEnd') return <EntryIcon entry={entry} />;
  if (entry.how === null) return <Trash2 size={16} />;
  return <Unplug size={16} className={entry.how === 'expired' ? entryCss.warn : undefined} />;
}
