import type { DrawnState, WriteState } from '@vivarium/timeline';
import { Ban, CircleHelp, PenLine } from 'lucide-react';
import type { CSSProperties, ReactNode } from 'react';
import { lastedText, outageText } from '../../shared/failover/outage-text.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { Glyph } from '../../shared/ui/glyph.tsx';
import { type Band, type Chart, type Lane, percent } from './chart.ts';
import { useFailoverTexts } from './en.ts';
import css from './lanes.module.css';

/** Whether a band shows how long its state has lasted. */
const IS_TIMED: Readonly<Record<DrawnState, boolean>> = {
  down: true,
  silent: true,
  paused: true,
  unreachable: true,
  behind: true,
  isolated: false,
  notServing: false,
  looking: false,
  discovery: false,
  syncing: false,
  'read-only': false,
  leader: false,
  follower: false,
  observer: false,
  standalone: false,
  unknown: false,
};
const WRITE_ICONS = { writable: PenLine, blocked: Ban, unknown: CircleHelp };

interface LanesProps {
  readonly chart: Chart;
  readonly label: string;

  /** Returns the cells to the right of a member's lane. */
  readonly beside?: (lane: Lane) => ReactNode;
  /** Further parts of the grid, such as the axis. */
  readonly children?: ReactNode;
}

/** Draws one lane for each member in the colours of its modes, and one for the writes. Time runs from left to right. */
export function Lanes({ chart: { lanes, writes, writeState }, label, beside, children }: LanesProps) {
  const t = useTranslate();
  const ft = useFailoverTexts();
  const wordFor = ({ member }: Lane, state: DrawnState): string =>
    member?.isShared && state === 'follower' ? t('member.shared') : t(`glyph.${state}`);
  const outage = ({ record }: Band<WriteState>): string | undefined =>
    record && (outageText(record, t) ?? undefined);
  const writeText = (band: Band<WriteState>): string => {
    const took = outage(band);
    return took === undefined ? ft(`writes.${band.state}`) : ft('writes.blockedFor', { took });
  };
  const absence = ({ state, forMs = 0 }: Band<DrawnState>): string | undefined =>
    IS_TIMED[state] && forMs >= 1_000 ? lastedText(1_000 * Math.round(forMs / 1_000), t) : undefined;
  const Icon = WRITE_ICONS[writeState];
  return (
    <figure className={css.lanes} aria-label={label} style={{ '--members': lanes.length } as CSSProperties}>
      {lanes.map((lane, at) => (
        <div
          key={lane.id}
          className={css.lane}
          style={{ gridRow: at + 2 }}
          data-testid={`lane-${lane.member?.name ?? lane.name}`}
          data-state={lane.state}
        >
          <p className={css.who}>
            <Glyph kind={lane.state} size={18} />
            <b className="mono cut" title={lane.member?.name}>
              {lane.name}
            </b>
            <small>{wordFor(lane, lane.state)}</small>
          </p>
          <Track bands={lane.bands} text={({ state }) => wordFor(lane, state)} took={absence} />
          {beside?.(lane)}
        </div>
      ))}
      <div className={`${css.lane} ${css.writes}`} data-testid="writes" data-state={writeState}>
        <p className={css.who}>
          <Icon size={16} />
          <b>{ft('writes')}</b>
          <small>{ft(`writes.${writeState}`)}</small>
        </p>
        <Track bands={writes} text={writeText} short={outage} />
      </div>
      {children}
    </figure>
  );
}

interface TrackProps<State> {
  readonly bands: readonly Band<State>[];
  readonly text: (band: Band<State>) => string;
  /** Returns the length to show beside the text, since the live axis is not linear. */
  readonly took?: (band: Band<State>) => string | undefined;
  /** Returns what a band shows if it is too narrow for its text. */
  readonly short?: (band: Band<State>) => string | undefined;
}

function Track<State>({ bands, text, took, short }: TrackProps<State>) {
  return (
    <ol className={css.track}>
      {bands.map((band, at) => (
        <li
          // biome-ignore lint/suspicious/noArrayIndexKey: a band moves, and has no identity but its position.
          key={at}
          className={css.band}
          data-state={band.state}
          title={[text(band), took?.(band) ?? []].flat().join(' · ')}
          style={{ left: percent(band.from), right: percent(1 - (bands[at + 1]?.from ?? 1)) }}
        >
          <span data-took={took?.(band)} data-short={short?.(band)}>
            {text(band)}
          </span>
        </li>
      ))}
    </ol>
  );
}
