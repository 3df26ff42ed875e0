import type { HealthArea, HealthView } from '@vivarium/contract';
import { BellOff, Check, CircleHelp, Hourglass, type LucideIcon } from 'lucide-react';
import { Sparkline } from '../../shared/charts/sparkline.tsx';
import { LEVEL_ICONS } from '../../shared/health/finding-parts.tsx';
import { useFindings, usePendingProblems } from '../../shared/health/findings.ts';
import { formatTime } from '../../shared/i18n/format.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import { type AreaState, type AreaSummary, summarizeArea } from './area-state.ts';
import { type HealthTranslate, useHealthTexts } from './en.ts';
import { type TileFigure, useTileFigures } from './tile-figures.ts';
import css from './tiles.module.css';

const AREAS: readonly HealthArea[] = ['quorum', 'latency', 'data', 'clients', 'applications', 'security'];
const ICONS: Readonly<Record<AreaState, LucideIcon>> = {
  ...LEVEL_ICONS,
  pending: Hourglass,
  muted: BellOff,
  unchecked: CircleHelp,
  passed: Check,
};

/** Shows the state of each area with one figure. */
export function Tiles({ checks }: { readonly checks: HealthView | undefined }) {
  const t = useHealthTexts();
  const problems = [...useFindings(), ...usePendingProblems()];
  const figures = useTileFigures(checks, problems);
  const current = useStream(({ link }) => link.state === 'live') ? checks : undefined;
  return (
    <ul className={css.tiles} aria-label={t('tiles')}>
      {AREAS.map((area) => (
        <Tile
          key={area}
          area={area}
          summary={summarizeArea(area, current, problems)}
          figure={figures[area]}
        />
      ))}
    </ul>
  );
}

interface TileProps {
  readonly area: HealthArea;
  readonly summary: AreaSummary;
  readonly figure: TileFigure;
}

function Tile({ area, summary, figure: { value, caption, trend = [], readAtMs } }: TileProps) {
  const t = useHealthTexts();
  const Icon = ICONS[summary.state];
  // The recording may be much shorter than the hour that was requested.
  const recorded = trend.slice(
    Math.max(
      0,
      trend.findIndex((each) => each !== null),
    ),
  );
  const hasTrend = value !== null && recorded.filter((each) => each !== null).length > 1;
  return (
    <li className={css.tile} data-testid={`tile-${area}`} data-state={summary.state}>
      <div className={css.head}>
        <Icon size={14} role="img" aria-hidden={false} aria-label={t(`state.${summary.state}`)} />
        <h2>{t(`area.${area}`)}</h2>
        <span className={css.note}>{noteOf(summary, t)}</span>
      </div>
      <div className={css.figure}>
        <strong>{value ?? '–'}</strong>
        {hasTrend ? <Sparkline values={recorded} className={css.trend} /> : null}
        {readAtMs === undefined ? null : (
          <span className={css.note}>{t('note.asOf', { time: formatTime(readAtMs, 'minutes') })}</span>
        )}
      </div>
      <p className={css.caption}>{caption}</p>
    </li>
  );
}

function noteOf({ state, count: n, hasMore }: AreaSummary, t: HealthTranslate): string {
  if (state === 'now' || state === 'soon') return t('note.problems', { n });
  if (state === 'pending' || state === 'muted') return (hasMore ? '≥ ' : '') + t(`note.${state}`, { n });
  return n === 0 ? '' : t('note.unchecked', { n });
}
