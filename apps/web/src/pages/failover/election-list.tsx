import { Link, useNavigate } from '@tanstack/react-router';
import type { ClientRecoveryView, EnsembleView, FailoverSummary, StandingView } from '@vivarium/contract';
import { isPartlySeen, startBoundsOf } from '@vivarium/timeline';
import { causeSentence, recordedNames } from '../../shared/failover/cause-sentence.ts';
import { clientVerdictDetail, clientVerdictText } from '../../shared/failover/client-verdict.ts';
import { outageText } from '../../shared/failover/outage-text.ts';
import { boundTimes } from '../../shared/failover/start-text.ts';
import { currentEnsemble } from '../../shared/http/address.ts';
import { formatElapsed, formatTime } from '../../shared/i18n/format.ts';
import { type Translate, useTranslate } from '../../shared/i18n/language.ts';
import { Pane } from '../../shared/ui/pane.tsx';
import { Table } from '../../shared/ui/table/table.tsx';
import { EarlierDay } from './earlier-day.tsx';
import { useFailoverTexts } from './en.ts';
import css from './failover.module.css';
import { type OpenedRecording, OpenFile } from './open-file.tsx';

interface ElectionListProps {
  readonly ensemble: EnsembleView;
  readonly current: number | null;
  /** Receives an opened file, or null when a listed election replaces it. */
  readonly onFile: (opened: OpenedRecording | null) => void;
}

type Span = NonNullable<StandingView['unobserved']>[number];
type Row = FailoverSummary | Span | ClientRecoveryView;

const startOf = (row: Row): number => ('id' in row ? row.startedAtMs : row.sinceMs);

export const linkTo = (id: number) =>
  ({ to: '/c/$conn/failover/$id', params: { conn: currentEnsemble, id: String(id) } }) as const;

/** Lists the recorded elections, the clients after other outages, and the times in which the ensemble was not observed. */
export function ElectionList({ ensemble, current, onFile }: ElectionListProps) {
  const t = useTranslate();
  const tFailover = useFailoverTexts();
  const navigate = useNavigate();
  // A time without sight in which a leader was elected has a record.
  const spans = ensemble.standing.unobserved?.filter(({ hadElection }) => hadElection !== true) ?? [];
  const rows: Row[] = [...ensemble.failovers, ...spans, ...recoveriesWithoutRecord(ensemble)]
    .sort((a, b) => startOf(a) - startOf(b))
    .reverse();
  if (rows.length === 0)
    return (
      <div className={css.none}>
        <p>
          {ensemble.standing.verdict.kind === 'standalone'
            ? tFailover('none.standalone')
            : t('failover.none')}
        </p>
        <OpenFile onOpen={onFile} />
      </div>
    );
  const open = (row: Row) => {
    if (!('id' in row)) return;
    onFile(null);
    void navigate(linkTo(row.id));
  };
  const time = (row: Row) =>
    'id' in row ? (
      <>
        <Link {...linkTo(row.id)} onClick={() => onFile(null)}>
          <StartTime summary={row} />
        </Link>
        <EarlierDay atMs={row.startedAtMs} />
        {row.toEpoch === null ? null : <p className="label">epoch {row.toEpoch}</p>}
      </>
    ) : (
      <>
        {formatTime(row.sinceMs)}
        <EarlierDay atMs={row.sinceMs} />
      </>
    );
  const cause = (row: Row) => {
    if ('verdict' in row)
      return (
        <>
          <span className={row.verdict === 'missing' ? css.missing : undefined}>
            {clientVerdictText(row, t)}
          </span>
          <p className="label">{clientVerdictDetail(row, t)}</p>
        </>
      );
    if (!('id' in row))
      return <Unobserved span={row} isLeaderSilent={ensemble.standing.verdict.kind === 'leaderUnseen'} />;
    const { clientRecovery: recovery } = row;
    return (
      <>
        {causeSentence(row, recordedNames(row, ensemble), t)}
        {row.cause.kind === 'started' || row.isUnobserved ? null : (
          <p className="label">{gapText(row, ensemble, t)}</p>
        )}
        {recovery?.verdict === 'missing' ? (
          <p className={`label ${css.missing}`}>{clientVerdictText(recovery, t)}</p>
        ) : null}
      </>
    );
  };
  return (
    <Pane
      title={t('failover.records')}
      caption={t('events.order')}
      className={css.records}
      end={<OpenFile onOpen={onFile} />}
    >
      <Table
        label={t('failover.records')}
        rows={rows}
        rowKey={(row) =>
          'id' in row ? row.id : `${'verdict' in row ? 'clients' : 'unobserved'} ${row.sinceMs}`
        }
        current={current}
        isHeadUnseen
        onOpen={open}
        columns={[
          { head: tFailover('column.time'), cell: time, variant: 'mono' },
          { head: tFailover('column.cause'), cell: cause, fit: 'wrap' },
        ]}
      />
    </Pane>
  );
}

/** A failover's record has its own verdict, so these are the outages of followers, observers and standalone servers. */
function recoveriesWithoutRecord({ standing, failovers }: EnsembleView): ClientRecoveryView[] {
  return (standing.clientRecoveries ?? []).filter(
    ({ sinceMs, before, transient, members }) =>
      before + transient > 0 &&
      members.length > 0 &&
      failovers.every(({ clientRecovery }) => clientRecovery?.sinceMs !== sinceMs),
  );
}

function StartTime({ summary }: { readonly summary: FailoverSummary }) {
  const bounds = startBoundsOf(summary);
  if (bounds === null) return formatTime(summary.startedAtMs);
  const { from, to } = boundTimes(bounds);
  return (
    <>
      {from}–<br />
      {to}
    </>
  );
}

function Unobserved({ span, isLeaderSilent }: { readonly span: Span; readonly isLeaderSilent: boolean }) {
  const { sinceMs, untilMs, hadElection, hadWrites } = span;
  const t = useTranslate();
  const tFailover = useFailoverTexts();
  return (
    <>
      {untilMs === null
        ? tFailover(isLeaderSilent ? 'unobserved.leader' : 'unobserved.lasts')
        : t('unobserved.for', { took: formatElapsed(untilMs - sinceMs, t) })}
      {hadElection === null ? null : (
        <p className="label">{t(hadWrites ? 'unobserved.written' : 'unobserved.calm')}</p>
      )}
    </>
  );
}

function gapText(summary: FailoverSummary, { standing }: EnsembleView, t: Translate): string {
  const took = outageText(summary, t);
  if (took !== null) return t('failover.gapShort', { took });
  if (summary.state === 'running' && isPartlySeen(standing.verdict)) return '';
  return t(
    summary.state === 'running' && standing.gapSinceMs !== null ? 'failover.runs' : 'failover.noGapShort',
  );
}
