import { Link, useNavigate } from '@tanstack/react-router';
import type { EnsembleView, FailoverSummary } from '@vivarium/contract';
import { isPartlySeen } from '@vivarium/timeline';
import { causeSentence, recordedNames } from '../../shared/failover/cause-sentence.ts';
import { outageText } from '../../shared/failover/outage-text.ts';
import { formatTime } from '../../shared/i18n/format.ts';
import { type Translate, useTranslate } from '../../shared/i18n/language.ts';
import { Pane } from '../../shared/ui/pane.tsx';
import { Table } from '../../shared/ui/table/table.tsx';
import { here } from '../../shared/wire/address.ts';
import { EarlierDay } from './earlier-day.tsx';
import { useFailoverTexts } from './en.ts';
import css from './failover.module.css';
import { type OpenedRecording, OpenFile } from './open-file.tsx';
import { UnobservedSpans } from './unobserved-spans.tsx';

interface ElectionListProps {
  readonly ensemble: EnsembleView;
  readonly current: number | null;
  /** Receives an opened file, or null when a listed election replaces it. */
  readonly onFile: (opened: OpenedRecording | null) => void;
}

export const linkTo = (id: number) =>
  ({ to: '/c/$conn/failover/$id', params: { conn: here, id: String(id) } }) as const;

/** Lists the recorded elections, and the times in which the ensemble was not observed. */
export function ElectionList({ ensemble, current, onFile }: ElectionListProps) {
  const t = useTranslate();
  const ft = useFailoverTexts();
  const navigate = useNavigate();
  const open = (each: FailoverSummary) => {
    onFile(null);
    void navigate(linkTo(each.id));
  };
  const time = (each: FailoverSummary) => (
    <>
      <Link {...linkTo(each.id)} onClick={() => onFile(null)}>
        {formatTime(each.startedAtMs)}
      </Link>
      <EarlierDay atMs={each.startedAtMs} />
      {each.toEpoch === null ? null : <p className="label">epoch {each.toEpoch}</p>}
    </>
  );
  const cause = (each: FailoverSummary) => (
    <>
      {causeSentence(each, recordedNames(each, ensemble), t)}
      {each.cause.kind === 'started' ? null : <p className="label">{gapText(each, ensemble, t)}</p>}
    </>
  );
  return (
    <Pane
      title={t('failover.records')}
      caption={t('events.order')}
      className={css.records}
      end={<OpenFile onOpen={onFile} />}
    >
      <Table
        label={t('failover.records')}
        rows={ensemble.failovers.toReversed()}
        rowKey={(each) => each.id}
        current={current}
        isHeadUnseen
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

function gapText(summary: FailoverSummary, { standing }: EnsembleView, t: Translate): string {
  const took = outageText(summary, t);
  if (took !== null) return t('failover.gapShort', { took });
  if (summary.state === 'running' && isPartlySeen(standing.verdict)) return '';
  return t(
    summary.state === 'running' && standing.gapSinceMs !== null ? 'failover.runs' : 'failover.noGapShort',
  );
}
