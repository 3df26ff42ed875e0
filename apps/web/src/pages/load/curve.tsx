import type { LoadRate } from '@vivarium/contract';
import { useLoadTexts } from './en.ts';
import css from './load.module.css';
import { formatRate, runsOf } from './rates.ts';

const HEIGHT = 20;

/** Draws a rate over time, from zero to its own highest value. Times without a measurement stay empty. */
export function Curve({
  rate,
  isFailure = false,
}: {
  readonly rate: LoadRate;
  readonly isFailure?: boolean;
}) {
  const t = useLoadTexts();
  const runs = runsOf(rate.curve);
  const most = Math.max(0, ...runs.flat().map(([, each]) => each));
  const yOf = (each: number): string =>
    (HEIGHT - 1 - (most === 0 ? 0 : ((HEIGHT - 3) * each) / most)).toFixed(1);
  const lines = runs.map((run) => ({
    start: run[0]?.[0] ?? 0,
    points: run.map(([at, each]) => `${at} ${yOf(each)}h1`).join('L'),
  }));
  return (
    <svg
      className={css.curve}
      data-failure={isFailure}
      viewBox={`0 0 ${rate.curve.length} ${HEIGHT}`}
      preserveAspectRatio="none"
      role="img"
    >
      <title>{runs.length === 0 ? t('noCurve') : t('curve', { rate: formatRate(most) })}</title>
      <path
        className={css.area}
        d={lines.map(({ start, points }) => `M${points}V${HEIGHT}H${start}Z`).join('')}
      />
      <path className={css.line} d={lines.map(({ points }) => `M${points}`).join('')} />
    </svg>
  );
}
