import type { StandingView } from '@vivarium/contract';
import { formatTime, formatTook } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { Table } from '../../shared/ui/table/table.tsx';
import { EarlierDay } from './earlier-day.tsx';
import { useFailoverTexts } from './en.ts';

type Span = NonNullable<StandingView['unobserved']>[number];

/** Lists the times without sight. Those with an election are left out, because it has a record. */
export function UnobservedSpans({ standing: { unobserved = [] } }: { readonly standing: StandingView }) {
  const t = useTranslate();
  const ft = useFailoverTexts();
  const spans = unobserved.filter(({ hadElection }) => hadElection !== true);
  if (spans.length === 0) return null;
  const time = ({ sinceMs }: Span) => (
    <>
      {formatTime(sinceMs)}
      <EarlierDay atMs={sinceMs} />
    </>
  );
  const outcome = ({ sinceMs, untilMs, hadElection, hadWrites }: Span) => (
    <>
      {untilMs === null ? ft('unobserved.lasts') : formatTook(untilMs - sinceMs, t)}
      {hadElection === null ? null : (
        <p className="label">{t(hadWrites ? 'unobserved.written' : 'unobserved.calm')}</p>
      )}
    </>
  );
  return (
    <Table
      label={ft('unobserved')}
      rows={spans.toReversed()}
      rowKey={({ sinceMs }) => sinceMs}
      columns={[
        { head: ft('column.time'), cell: time, look: 'mono' },
        { head: ft('unobserved'), cell: outcome, fit: 'wrap' },
      ]}
    />
  );
}
