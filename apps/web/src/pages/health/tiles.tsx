import type { HealthArea, HealthView } from '@vivarium/contract';
import { Sparkline } from '../../shared/charts/sparkline.tsx';
import { useFindings, usePendingProblems } from '../../shared/health/findings.ts';
import { formatTime } from '../../shared/i18n/format.ts';
import { useClockValue } from '../../shared/stores/clock.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import { StatusIcon, type StatusLevel } from '../../shared/ui/notes/status.tsx';
import { type AreaState, summarizeArea } from './area-state.ts';
import { useHealthTexts } from './en.ts';
import { OLD_MS, type TileFigure, useTileFigures } from './tile-figures.ts';
import css from './tiles.module.css';

const AREAS: readonly HealthArea[] = ['quorum', 'latency', 'data', 'clients', 'applications', 'security'];
const LEVELS: Readonly<Record<AreaState, StatusLevel>> = {
  now: 'now',
  soon: 'soon',
  advice: 'advice',
  pending: 'unknown',
  muted: 'unknown',
  unchecked: 'unknown',
  passed: 'ok',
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
        <Tile key={area} area={area} state={summarizeArea(area, current, problems)} figure={figures[area]} />
      ))}
    </ul>
  );
}

interface TileProps {
  readonly area: HealthArea;
  readonly state: AreaState;
  readonly figure: TileFigure;
}

function Tile({ area, state, figure: { value, caption, trend = [], readAtMs } }: TileProps) {
  const t = useHealthTexts();
  const isOld = useClockValue((nowMs) => nowMs - (readAtMs ?? nowMs) >= OLD_MS);
  // The recording may be much shorter than the hour that was requested.
  const recorded = trend.slice(
    Math.max(
      0,
      trend.findIndex((each) => each !== null),
    ),
  );
  const hasTrend = value !== null && recorded.filter((each) => each !== null).length > 1;
  return (
    <li data-testid={`tile-${area}`} data-state={state}>
      <div className={css.line} title={t(`state.${state}`)}>
        <h2 className="label">{t(`area.${area}`)}</h2>
        <StatusIcon level={LEVELS[state]} label={t(`state.${state}`)} />
      </div>
      <div className={css.line}>
        <strong className="figure">{value ?? '–'}</strong>
        {hasTrend ? <Sparkline values={recorded} className={css.trend} /> : null}
        {readAtMs !== undefined && isOld ? (
          <span className="label">{t('note.asOf', { time: formatTime(readAtMs, 'minutes') })}</span>
        ) : null}
      </div>
      <p className="label">{caption}</p>
    </li>
  );
}
