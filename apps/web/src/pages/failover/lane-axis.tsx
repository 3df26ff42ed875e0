import { Link } from '@tanstack/react-router';
import { formatElapsed } from '@vivarium/base';
import type { FailoverSummary } from '@vivarium/contract';
import { startBoundsOf } from '@vivarium/timeline';
import { ZoomIn } from 'lucide-react';
import { startText } from '../../shared/failover/start-text.ts';
import { formatTime } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { percent } from './chart.ts';
import { linkTo } from './election-list.tsx';
import { useFailoverTexts } from './en.ts';
import type { ElectionStep } from './explanation.ts';
import css from './lanes.module.css';
import type { LiveAxis } from './live-axis.ts';
import { timeOf } from './mark-list.tsx';
import type { TimeAxis } from './time-axis.ts';
import type { ReplayControls } from './use-replay.ts';

/** Ticks further right would cover the word "now". */
const LAST_TICK = 0.87;
/** Width of a step's number with its gap, px. */
const NUMBER_PX = 20;

interface ElectionAxisProps {
  readonly axis: TimeAxis;
  readonly summary: FailoverSummary | undefined;
  readonly steps: readonly ElectionStep[];
  readonly replay: ReplayControls;
}

/** Draws the numbers of the steps above the lanes, the times below them, and the position of the replay. */
export function ElectionAxis({ axis, summary, steps, replay: { tMs, seek } }: ElectionAxisProps) {
  const tFailover = useFailoverTexts();
  const position = tMs === null ? 1 : axis.placeOf(tMs);
  const start = summary && startBoundsOf(summary) === null ? formatTime(summary.startedAtMs) : '0';
  return (
    <>
      <StepNumbers steps={steps} axis={axis} />
      <div className={css.over}>
        <CompressionMarks axis={axis} />
        {tMs === null ? null : <i className={css.ahead} style={{ left: percent(position) }} />}
      </div>
      <div className={`label ${css.axis}`}>
        {axis.ticks.map((tick) => (
          <Tick key={tick} place={axis.placeOf(tick)} text={tick === 0 ? start : tickText(tick)} />
        ))}
        <input
          type="range"
          aria-label={tFailover('position')}
          aria-valuetext={tMs === null ? tFailover('axis.after') : timeOf(tMs)}
          title={tFailover('keys')}
          max={1}
          step="any"
          value={position}
          onChange={({ target: { value } }) => seek(Number(value) < 1 ? axis.timeAt(Number(value)) : null)}
        />
      </div>
    </>
  );
}

/** Marks each period that is drawn shorter than the rest of its axis. */
function CompressionMarks({ axis: { compressed, placeOf } }: { readonly axis: TimeAxis | LiveAxis }) {
  const t = useTranslate();
  const tFailover = useFailoverTexts();
  return compressed.map(({ fromTMs, toTMs }) => (
    <i
      key={fromTMs}
      className={css.break}
      style={{ left: percent(placeOf((fromTMs + toTMs) / 2)) }}
      title={tFailover('folded', { took: formatElapsed(toTMs - fromTMs, t) })}
      data-testid="compressed-time"
    />
  ));
}

function tickText(tMs: number): string {
  const sign = tMs < 0 ? '−' : '+';
  const ms = Math.abs(tMs);
  if (ms % 60_000 === 0) return `${sign}${ms / 60_000} min`;
  return ms < 1_000 ? `${sign}${ms} ms` : `${sign}${ms / 1_000} s`;
}

/** Steps that are close in time stand side by side. */
function StepNumbers({ steps, axis }: Pick<ElectionAxisProps, 'steps' | 'axis'>) {
  let left = `${-NUMBER_PX}px`;
  return (
    <div className={css.numbers} aria-hidden="true">
      {steps.map(({ about, tMs, text }, index) => {
        if (tMs === undefined) return null;
        left = `max(${percent(axis.placeOf(tMs))}, ${left} + ${NUMBER_PX}px)`;
        return (
          <span key={about} className={css.number} style={{ left }} data-number={index + 1} title={text} />
        );
      })}
    </div>
  );
}

interface ClockAxisProps {
  readonly live: LiveAxis;
  readonly records: readonly FailoverSummary[];
}

/** Draws the time of day below the live lanes, and above them a link that zooms into each record. */
export function ClockAxis({ live, records }: ClockAxisProps) {
  const { sinceMs, ticks, placeOf } = live;
  const t = useTranslate();
  const tFailover = useFailoverTexts();
  return (
    <>
      <div className={css.numbers}>
        {records
          .filter(({ startedAtMs }) => startedAtMs > sinceMs)
          .map((record) => {
            const { id, startedAtMs } = record;
            const label = tFailover('zoom', { time: startText(record, t) });
            return (
              <Link
                key={id}
                {...linkTo(id)}
                className={css.election}
                style={{ left: percent(placeOf(startedAtMs)) }}
                title={label}
                aria-label={label}
              >
                <ZoomIn size={16} />
              </Link>
            );
          })}
      </div>
      <div className={css.over}>
        <CompressionMarks axis={live} />
      </div>
      <div className={`label ${css.axis}`}>
        {ticks.map((atMs) => (
          <Tick key={atMs} place={placeOf(atMs)} text={formatTime(atMs)} />
        ))}
        <span className={css.last}>{tFailover('axis.now')}</span>
      </div>
    </>
  );
}

function Tick({ place, text }: { readonly place: number; readonly text: string }) {
  if (place > LAST_TICK) return null;
  return (
    <span className={css.tick} style={{ left: percent(place) }}>
      {text}
    </span>
  );
}
