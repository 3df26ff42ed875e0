import { Link, useNavigate, useParams, useSearch } from '@tanstack/react-router';
import type { EnsembleView, FailoverSummary, FailoverView } from '@vivarium/contract';
import { causeSentence, FailoverNumbers, recordedNames } from '../../shared/failover/failover-summary.tsx';
import { outageText } from '../../shared/failover/outage-text.ts';
import { useFailover } from '../../shared/failover/use-failover.ts';
import { formatTime } from '../../shared/i18n/format.ts';
import { type Translate, useTranslate } from '../../shared/i18n/language.ts';
import { useStore } from '../../shared/store.ts';
import { useLive } from '../../shared/stores/live.ts';
import { ErrorNote } from '../../shared/ui/fault-note.tsx';
import { PageHeading } from '../../shared/ui/page-heading.tsx';
import { usePageTitle } from '../../shared/ui/page-title.ts';
import { Pane } from '../../shared/ui/pane.tsx';
import { Table } from '../../shared/ui/table/table.tsx';
import type { FailoverSearch } from '../../shared/url/page-search.ts';
import { here } from '../../shared/wire/address.ts';
import { EarlierDay } from './earlier-day.tsx';
import { ElectionCost } from './election-cost.tsx';
import { useFailoverTexts } from './en.ts';
import css from './failover.module.css';
import { NextRecord } from './next-record.tsx';
import { OpenedFile, OpenFile } from './open-file.tsx';
import { openedRecording } from './opened-file.ts';
import { RecordPlayer } from './record-player.tsx';
import { UnobservedSpans } from './unobserved-spans.tsx';

/** Shows recorded elections: what happened, why a member won, and how long writes were unavailable. */
export function FailoverPage() {
  const t = useTranslate();
  usePageTitle(t('nav.failover'));
  const ensemble = useLive((now) => now.ensemble);
  const params = useParams({ strict: false });
  const asked = params.id === undefined ? null : Number(params.id);
  const id = asked ?? ensemble?.failovers.at(-1)?.id ?? null;
  const opened = useStore(openedRecording, (now) => now);
  return (
    <>
      <Heading ensemble={ensemble} />
      <div className={`page ${css.page}`}>
        {ensemble === null ? (
          <Pane title={t('failover.records')} className={css.records}>
            {null}
          </Pane>
        ) : (
          <Records ensemble={ensemble} id={id} />
        )}
        {opened !== null && ensemble !== null ? (
          <OpenedFile opened={opened} ensemble={ensemble} />
        ) : id === null || ensemble === null ? (
          <Pane title={t('failover.title')} className={css.record}>
            {ensemble === null ? (
              <p className={`note ${css.wait}`}>{t('verdict.connecting')}</p>
            ) : (
              <NextRecord ensemble={ensemble} />
            )}
          </Pane>
        ) : (
          <Record ensemble={ensemble} id={id} />
        )}
      </div>
    </>
  );
}

/** Returns the last failover, unless it still runs or was only the start of the ensemble. */
function headlined(ensemble: EnsembleView | null): FailoverSummary | undefined {
  const last = ensemble?.failovers.at(-1);
  return last?.state === 'running' || last?.cause.kind === 'started' ? undefined : last;
}

/** Says what happened in the last failover. */
function Heading({ ensemble }: { readonly ensemble: EnsembleView | null }) {
  const t = useTranslate();
  const last = headlined(ensemble);
  if (ensemble === null || last === undefined) return <PageHeading />;
  const took = outageText(last, t);
  return (
    <div className="heading">
      <h1>
        <strong>
          {t('failover.heading', { what: causeSentence(last, recordedNames(last, ensemble), t) })}
        </strong>
        {took === null ? null : t('failover.lastGap', { took })}
      </h1>
    </div>
  );
}

function Records({ ensemble, id }: { readonly ensemble: EnsembleView; readonly id: number | null }) {
  const t = useTranslate();
  const ft = useFailoverTexts();
  const navigate = useNavigate();
  const open = (each: FailoverSummary) => {
    openedRecording.set(null);
    void navigate(linkTo(each));
  };
  const time = (each: FailoverSummary) => (
    <>
      <Link {...linkTo(each)} onClick={() => openedRecording.set(null)}>
        {formatTime(each.startedAtMs)}
      </Link>
      <EarlierDay atMs={each.startedAtMs} />
      {each.toEpoch === null ? null : <p className="label">epoch {each.toEpoch}</p>}
    </>
  );
  const cause = (each: FailoverSummary) => (
    <>
      {causeSentence(each, recordedNames(each, ensemble), t)}
      <p className="label">{gapText(each, ensemble, t)}</p>
    </>
  );
  return (
    <Pane
      title={t('failover.records')}
      caption={t('events.order')}
      className={css.records}
      end={<OpenFile />}
    >
      <Table
        label={t('failover.records')}
        rows={ensemble.failovers.toReversed()}
        rowKey={(each) => each.id}
        current={id}
        manual="failover"
        empty={t('failover.noneShort')}
        onOpen={open}
        columns={[
          { head: ft('column.time'), cell: time, look: 'mono' },
          { head: ft('column.cause'), cell: cause, fit: 'wrap' },
        ]}
      />
      <UnobservedSpans standing={ensemble.standing} />
    </Pane>
  );
}

const linkTo = ({ id }: FailoverSummary) =>
  ({ to: '/c/$conn/failover/$id', params: { conn: here, id: String(id) } }) as const;

function gapText(summary: FailoverSummary, { standing }: EnsembleView, t: Translate): string {
  const took = outageText(summary, t);
  if (took !== null) return t('failover.gapShort', { took });
  return t(
    summary.state === 'running' && standing.gapSinceMs !== null ? 'failover.runs' : 'failover.noGapShort',
  );
}

function Record({ ensemble, id }: { readonly ensemble: EnsembleView; readonly id: number }) {
  const t = useTranslate();
  const { data, error } = useFailover(id);
  const summary = ensemble.failovers.find((each) => each.id === id) ?? data?.summary;
  return (
    <Pane
      title={t('failover.title')}
      caption={
        summary === undefined || id === headlined(ensemble)?.id
          ? null
          : causeSentence(summary, recordedNames(summary, ensemble), t)
      }
      className={css.record}
    >
      {summary === undefined ? null : <FailoverNumbers summary={summary} />}
      {summary === undefined || summary.cause.kind === 'started' ? null : <ElectionCost summary={summary} />}
      <ErrorNote error={error} />
      {data === undefined ? null : <Playback view={data} ensemble={ensemble} />}
    </Pane>
  );
}

/** Plays back a recorded failover. The playback position is stored in the URL. */
function Playback({ view, ensemble }: { readonly view: FailoverView; readonly ensemble: EnsembleView }) {
  const search = useSearch({ strict: false });
  const navigate = useNavigate();
  const { id } = view.summary;
  const go = (next: FailoverSearch) =>
    void navigate({ ...linkTo(view.summary), search: next, replace: true });
  const others = ensemble.failovers.filter((each) => each.id !== id);
  return <RecordPlayer key={id} view={view} search={search} onGo={go} others={others} />;
}
