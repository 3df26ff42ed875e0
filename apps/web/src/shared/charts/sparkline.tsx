import css from './charts.module.css';
import type { Values } from './charts.ts';
import { pathsOf } from './curve.ts';

const AREA = { left: 0, right: 100, top: 2, bottom: 20 };

export interface SparklineProps {
  /** Oldest first. The line breaks at null. */
  readonly values: Values;
  /** Sets the size, which is 84 by 18 px by default. */
  readonly className?: string | undefined;
}

/** A small trend line from zero, without axes. Screen readers skip it, so show the current value next to it. */
export function Sparkline({ values, className }: SparklineProps) {
  const high = Math.max(0, ...values.map((value) => value ?? 0)) || 1;
  // One value is no trend. The empty drawing keeps its place, so that nothing moves when the second arrives.
  const drawn = values.filter((value) => value !== null).length < 2 ? [] : values;
  const { curve, ground } = pathsOf({ values: drawn, answered: [] }, { low: 0, high, ticks: [] }, AREA);
  return (
    <svg
      className={`${css.sparkline} ${className ?? ''}`}
      viewBox={`0 0 ${AREA.right} ${AREA.bottom}`}
      preserveAspectRatio="none"
      aria-hidden="true"
    >
      <path d={ground} />
      <path d={curve} />
    </svg>
  );
}
