import { HOUR_MS } from '@vivarium/timeline';
import css from './ensembles.module.css';

const HEIGHT = 20;
const STEP = 2;

export interface HourChartProps {
  /** Average write rate (per second) of each minute, oldest first; null for a minute without data. */
  readonly values: readonly (number | null)[];
  readonly toMs: number;
  /** When the quorum was lost; null while there is a quorum. */
  readonly lostSinceMs: number | null;
}

/** Draws the writes of the last hour as bars in one SVG path, scaled to the busiest minute. */
export function HourChart({ values, toMs, lostSinceMs }: HourChartProps) {
  const width = STEP * values.length;
  const most = Math.max(1, ...values.map((value) => value ?? 0));
  const bars = values
    .map((value, index) =>
      value === null
        ? ''
        : `M${STEP * index + 0.5} ${HEIGHT}v-${(1 + (value / most) * (HEIGHT - 3)).toFixed(1)}`,
    )
    .join('');
  const lost = lostSinceMs === null ? 0 : Math.min(1, Math.max(0.04, (toMs - lostSinceMs) / HOUR_MS)) * width;
  return (
    <svg
      viewBox={`0 0 ${width} ${HEIGHT}`}
      preserveAspectRatio="none"
      aria-hidden="true"
      className={css.bars}
    >
      {lost === 0 ? null : <rect x={width - lost} width={lost} height={HEIGHT} className={css.lost} />}
      <path d={bars} />
    </svg>
  );
}
