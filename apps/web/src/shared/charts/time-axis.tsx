import { Link } from '@tanstack/react-router';
import { scaleLinear } from 'd3-scale';
import { type ReactNode, useMemo } from 'react';
import { currentEnsemble } from '../http/address.ts';
import { formatElapsed } from '../i18n/format.ts';
import { useTranslate } from '../i18n/language.ts';
import { useSize } from '../ui/use-size.ts';
import { useTextMeasurer } from '../ui/use-text-measurer.ts';
import css from './charts.module.css';
import { SCALE_PX } from './curve.ts';
import { useChartTexts } from './en.ts';
import type { TimeAxisMark } from './marks.ts';
import { momentText, timeTicks } from './time-ticks.ts';
import type { TimeWindow } from './time-window.ts';

const FONT = '600 11px "Instrument Sans Variable"';
/** `SPACE_PX` is the minimum gap between two labels; `TICK_PX` is the width reserved for each tick. */
const SPACE_PX = 10;
const TICK_PX = 74;
/** If the axis is narrower than this, px, the labels of elections and restarts omit the time and the member. */
const SHORT_PX = 260;

interface Label {
  readonly key: string;
  readonly text: string;
  readonly left: number;
  readonly width: number;
  readonly show: (text: string) => ReactNode;
}

export interface TimeAxisProps {
  readonly window: TimeWindow;
  readonly marks: readonly TimeAxisMark[];
}

/**
 * Time axis below a chart, with labels for elections, stalls, restarts and times. If labels overlap, that is their
 * order of priority.
 */
export function TimeAxis({ window, marks }: TimeAxisProps) {
  const t = useChartTexts();
  const tCommon = useTranslate();
  const pen = useTextMeasurer();
  const [frame, { width }] = useSize<HTMLDivElement>({ width: 430, height: 18 });
  const labels = useMemo(() => {
    const span = width - SCALE_PX;
    const x = scaleLinear([window.fromMs, window.toMs], [SCALE_PX, width]);
    const placed: Label[] = [];
    const placeLabel = (key: string, text: string, ms: number, share: number, show: Label['show']): void => {
      const long = pen(text, FONT);
      const left = Math.min(width - long, Math.max(0, x(ms) - share * long));
      const isFree = placed.every(
        (each) => left > each.left + each.width + SPACE_PX || left + long + SPACE_PX < each.left,
      );
      if (isFree) placed.push({ key, text, left, width: long, show });
    };
    const isShort = span < SHORT_PX;
    const newest = marks.toReversed();
    for (const mark of newest.filter(({ kind }) => kind === 'election')) {
      const text = isShort ? t('electionShort') : t('election', { time: momentText(mark.atMs, window) });
      placeLabel(`e${mark.atMs}`, text, mark.atMs, 1, linkTo('failover' in mark ? mark.failover : null));
    }
    for (const mark of newest) {
      if (mark.kind !== 'stall') continue;
      const took = formatElapsed(mark.forMs, tCommon);
      const state = tCommon(`glyph.${mark.state}`).toLowerCase();
      const text = isShort ? state : t('stall', { name: mark.member, state, took });
      placeLabel(`s${mark.atMs}`, text, mark.atMs, 0, stall);
    }
    for (const mark of newest) {
      if (mark.kind !== 'restart') continue;
      const text = isShort ? t('restartShort') : t('restart', { name: mark.member });
      placeLabel(`r${mark.atMs}`, text, mark.atMs, 0, plain);
    }
    for (const { atMs: ms, text } of timeTicks(window, span / TICK_PX))
      placeLabel(`t${ms}`, text, ms, 0.5, tick);
    return placed;
  }, [width, window, marks, t, tCommon, pen]);
  return (
    <div ref={frame} className={css.times}>
      {labels.map(({ key, text, left, show }) => (
        <span key={key} style={{ left }}>
          {show(text)}
        </span>
      ))}
    </div>
  );
}

const tick = (text: string): ReactNode => <span className={css.tick}>{text}</span>;
const stall = (text: string): ReactNode => <span className={css.stallText}>{text}</span>;
const plain = (text: string): ReactNode => <span className={css.restartText}>{text}</span>;
const linkTo =
  (failover: number | null) =>
  (text: string): ReactNode =>
    failover === null ? (
      <span className={css.electionText}>{text}</span>
    ) : (
      <Link
        to="/c/$conn/failover/$id"
        params={{ conn: currentEnsemble, id: String(failover) }}
        className={css.electionText}
      >
        {text}
      </Link>
    );
