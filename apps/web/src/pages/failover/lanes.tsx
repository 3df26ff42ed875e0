import { formatElapsed, outageText } from '@vivarium/base';
import type { DrawnState, WriteState } from '@vivarium/timeline';
import type { CSSProperties, ReactNode } from 'react';
import { formatCount } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { useSize } from '../../shared/ui/layout/use-size.ts';
import { useTextMeasurer } from '../../shared/ui/layout/use-text-measurer.ts';
import type { ChartBand, ChartLane, FailoverChartData } from './chart.ts';
import { useFailoverTexts } from './en.ts';
import css from './lanes.module.css';
import { Bands, OutageLengths, type Ruler, TotalCurve } from './track.tsx';

const FONT = '600 12px "Instrument Sans Variable", sans-serif';

interface LanesProps {
  readonly chart: FailoverChartData;
  readonly label: string;

  /** Returns the cells to the right of a member's lane. */
  readonly beside?: (lane: ChartLane) => ReactNode;
  /** Further parts of the grid, such as the axis. */
  readonly children?: ReactNode;
}

/** Draws one lane for each member with its modes, one for all clients, and one for the writes. */
export function Lanes({ chart, label, beside, children }: LanesProps) {
  const { lanes, total, writes, writeState, live } = chart;
  const t = useTranslate();
  const tFailover = useFailoverTexts();
  const wordFor = ({ member, isRemoved }: ChartLane, state: DrawnState): string => {
    if (isRemoved && state === 'unknown') return tFailover('removed');
    return member?.isShared && state === 'follower' ? t('member.shared') : t(`glyph.${state}`);
  };
  const [track, { width }] = useSize<HTMLDivElement>({ width: 700, height: 0 });
  const pen = useTextMeasurer();
  const ruler: Ruler = { widthPx: width, measure: (text) => pen(text, FONT) };
  const isStandalone = lanes.length === 1 && lanes[0]?.member?.mode === 'standalone';
  const outage = ({ record, state, forMs }: ChartBand<WriteState>): string | null => {
    if (record !== undefined) return outageText(record, t);
    // A standalone server has no records, and its outage is its absence.
    return isStandalone && state === 'blocked' && forMs !== undefined ? formatElapsed(forMs, t) : null;
  };
  const writeText = (band: ChartBand<WriteState>): string => {
    const took = outage(band);
    return took === null ? tFailover(`writes.${band.state}`) : tFailover('writes.blockedFor', { took });
  };
  const bandText = (lane: ChartLane, { state, forMs }: ChartBand<DrawnState>): string =>
    [wordFor(lane, state), state === 'behind' && forMs ? formatElapsed(forMs, t) : []].flat().join(' ');
  const isLive = live !== null;
  return (
    <figure className={css.lanes} aria-label={label} style={{ '--members': lanes.length } as CSSProperties}>
      {lanes.map((lane, index) => (
        <div
          key={lane.id}
          className={css.lane}
          style={{ gridRow: index + 2 }}
          data-testid={`lane-${lane.member?.name ?? lane.name}`}
          data-state={lane.state}
        >
          <b className={`cut ${css.who}`} title={lane.member?.name ?? lane.name}>
            {lane.name}
          </b>
          <span className="unseen">{wordFor(lane, lane.state)}</span>
          <div className={css.track}>
            <Bands bands={lane.bands} text={(band) => bandText(lane, band)} ruler={ruler} />
          </div>
          {total ? (
            <p className={css.clients} data-testid="clients">
              <ClientFigure before={isLive ? undefined : lane.clientsBefore} count={lane.clientCount} />
            </p>
          ) : null}
          {beside?.(lane)}
        </div>
      ))}
      {total ? (
        <div className={`${css.lane} ${css.total}`} data-low={total.isLow}>
          <b className={css.who} title={tFailover('clients.hint')}>
            {tFailover('clients')}
          </b>
          <div className={css.track}>
            <TotalCurve total={total} />
          </div>
          <p className={css.clients} data-testid="client-total">
            <ClientFigure before={isLive ? (total.before ?? undefined) : total.before} count={total.count} />
          </p>
        </div>
      ) : null}
      <div className={`${css.lane} ${css.writes}`} data-testid="writes" data-state={writeState}>
        <b className={css.who}>{tFailover('writes')}</b>
        <span className="unseen">{tFailover(`writes.${writeState}`)}</span>
        <div ref={track} className={css.track}>
          <OutageLengths bands={writes} text={writeText} length={outage} ruler={ruler} />
          <Bands bands={writes} text={writeText} ruler={ruler} />
        </div>
      </div>
      {total ? (
        <p className={`label ${css.clients}`} title={tFailover('clients.hint')} aria-hidden="true">
          {tFailover('clients')}
        </p>
      ) : null}
      {children}
    </figure>
  );
}

interface ClientFigureProps {
  /** Undefined if there is nothing to compare with. Null is unknown. */
  readonly before: number | null | undefined;
  readonly count: number | null;
}

function ClientFigure({ before, count }: ClientFigureProps) {
  const t = useFailoverTexts();
  const text = (clients: number | null): string => (clients === null ? '–' : formatCount(clients));
  return (
    <>
      <span className="unseen">{t('clients')} </span>
      {before === undefined ? null : `${text(before)} → `}
      {text(count)}
    </>
  );
}
