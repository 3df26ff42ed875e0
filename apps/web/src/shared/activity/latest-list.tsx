import type { LatestQuery } from '@vivarium/contract';
import { memo } from 'react';
import { formatIsoDate, formatMonthDay, formatTime, formatTimestamp } from '../i18n/format.ts';
import { useStream } from '../stores/stream-store.ts';
import { ZnodeLink } from '../ui/links/znode-link.tsx';
import { useTableTexts } from '../ui/table/en.ts';
import { Table } from '../ui/table/table.tsx';
import css from './entry.module.css';
import { EntryIcon } from './entry-icon.tsx';
import { keyOfEntry, pathOfEntry, timeOf } from './entry-key.ts';
import { entryLine, type SingleEntry } from './entry-line.ts';
import { EntryText } from './entry-text.tsx';
import { useEntryTexts } from './use-entry-texts.ts';
import { useLatestEvents } from './use-latest-events.ts';

/** A pane shows only the newest entries; Activity has the others. */
const SHOWN_MAX = 50;

/** Lists the newest entries of the record of events, for a pane of Overview or Tree. */
export const LatestList = memo(function LatestList({
  label,
  ...query
}: LatestQuery & { readonly label: string }) {
  const { at } = useEntryTexts();
  const t = useTableTexts();
  const { data: cached, error, isFromEarlierVisit } = useLatestEvents(query);
  // An empty list from an earlier visit would deny the events since then.
  const data = cached?.entries.length === 0 && isFromEarlierVisit ? undefined : cached;
  const isWhole = useStream(({ ensemble }) => ensemble?.watchKind === 'recursive watch');
  const none = query.level === 'important' ? 'none.important' : isWhole ? 'none.any' : 'none.open';
  return (
    <Table<SingleEntry>
      {...{ label, error }}
      isHeadUnseen
      rows={(data?.entries as SingleEntry[] | undefined)?.slice(0, SHOWN_MAX)}
      rowKey={keyOfEntry}
      loading={at('reading')}
      empty={
        data?.watchedFromMs == null ? at('none.unwatched') : at(none, { time: sinceText(data.watchedFromMs) })
      }
      columns={[
        {
          head: t('time'),
          variant: 'mono',
          className: css.time,
          title: (entry) => formatTimestamp(timeOf(entry)),
          cell: (entry) => <EventTime atMs={timeOf(entry)} />,
        },
        { head: t('event'), fit: 'wrap', cell: (entry) => <EventSummary entry={entry} hasLink /> },
      ]}
    />
  );
});

const isToday = (atMs: number): boolean => formatIsoDate(atMs) === formatIsoDate(Date.now());
const sinceText = (atMs: number): string => (isToday(atMs) ? formatTime : formatTimestamp)(atMs);

function EventTime({ atMs }: { readonly atMs: number }) {
  return (
    <>
      {isToday(atMs) ? null : <div>{formatMonthDay(atMs)}</div>}
      {formatTime(atMs)}
    </>
  );
}

/** An entry's icon, sentence and detail. With `hasLink`, it leads to its znode and says if Vivarium made it. */
export const EventSummary = memo(function EventSummary({
  entry,
  hasLink = false,
}: {
  readonly entry: SingleEntry;
  readonly hasLink?: boolean;
}) {
  const texts = useEntryTexts();
  const line = entryLine(entry, texts);
  const isOwn = hasLink && entry.kind === 'event' && entry.who !== null;
  const text = (
    <EntryText line={isOwn ? { ...line, text: texts.at('viaVivarium', { action: line.text }) } : line} />
  );
  const path = hasLink ? pathOfEntry(entry) : null;
  return (
    <div className={css.event}>
      <EntryIcon entry={entry} />
      <span>
        {path === null ? text : <ZnodeLink path={path}>{text}</ZnodeLink>}
        <small className="label">{line.detail}</small>
      </span>
    </div>
  );
});
