import type { EnsembleCard } from '@vivarium/contract';
import { HOUR_MS } from '@vivarium/timeline';
import { shortText, sinceWhen } from '../../shared/ensembles/card-sentence.ts';
import { useEnsemblesTexts } from '../../shared/ensembles/en.ts';
import { needsAttention, useEnsembles, useHourlyWriteRates } from '../../shared/ensembles/use-ensembles.ts';
import { pageAddress } from '../../shared/http/address.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { formatInteger } from '../../shared/i18n/plural.ts';
import { useNowMs } from '../../shared/stores/clock.ts';
import barCss from '../timeline/timeline-bar.module.css';
import { TimelineStrip } from '../timeline/timeline-strip.tsx';
import css from './home-timeline.module.css';

const MINUTES = 60;
const HEIGHT = 52;
/** Minimum distance between two labels, as a fraction of the width, so that they do not overlap. */
const LABEL_SHARE = 0.22;

interface Mark {
  readonly card: EnsembleCard;
  /** Position on the time axis, from 0 (an hour ago) to 1 (now). */
  readonly at: number;
  readonly isNamed: boolean;
}

/** Chart of the last hour's writes across all ensembles, with a marker where each current problem began. */
export function HomeTimeline() {
  const t = useTranslate();
  const tEnsembles = useEnsemblesTexts();
  const { data, isError, dataUpdatedAt } = useEnsembles();
  const hours = useHourlyWriteRates();
  const clockMs = useNowMs();
  const cards = data?.ensembles ?? [];
  const nowMs = (data?.nowMs ?? clockMs) + (isError || data === undefined ? 0 : clockMs - dataUpdatedAt);
  const sums = Array.from({ length: MINUTES }, (_, index) =>
    Object.values(hours?.hours ?? {}).reduce((sum, each) => sum + (each[index] ?? 0), 0),
  );
  const most = Math.max(1, ...sums);
  const bars = sums
    .map((sum, index) => `M${2 * index + 1} ${HEIGHT}v-${(1 + (sum / most) * (HEIGHT - 4)).toFixed(1)}`)
    .join('');
  const writes = cards.reduce((sum, { writesPerSecond }) => sum + (writesPerSecond ?? 0), 0);
  return (
    <TimelineStrip label={tEnsembles('hour')}>
      <div className={barCss.side}>
        <span className="label">{tEnsembles('writes', { n: formatInteger(Math.round(writes)) })}</span>
      </div>
      <span className={`label ${barCss.period}`}>{t('timeline.minutes', { n: MINUTES })}</span>
      <div className={css.field}>
        <svg viewBox={`0 0 ${2 * MINUTES} ${HEIGHT}`} preserveAspectRatio="none" aria-hidden="true">
          <path d={bars} />
        </svg>
        {marksOf(cards, nowMs).map(({ card, at, isNamed }) => (
          <a
            key={card.name}
            href={pageAddress(`/c/${encodeURIComponent(card.name)}?at=${Math.round(card.sinceMs ?? 0)}`)}
            className={css.mark}
            data-state={card.state}
            data-side={at > 0.6 ? 'left' : 'right'}
            style={{ left: `${100 * at}%` }}
            title={`${sinceWhen(card.sinceMs ?? 0, nowMs, tEnsembles)} ${card.title}: ${shortText(card, nowMs, tEnsembles)}`}
          >
            <span className={isNamed ? css.name : 'unseen'}>
              <b className="mono">{sinceWhen(card.sinceMs ?? 0, nowMs, tEnsembles)}</b> {card.title}
            </span>
          </a>
        ))}
      </div>
      <div className={barCss.now}>
        <span className={`label ${css.link}`} data-lost={isError}>
          {isError ? tEnsembles('lost') : t('link.live')}
        </span>
      </div>
    </TimelineStrip>
  );
}

/**
 * Returns a marker for each problem that began in the last hour. If two labels would overlap, only the newer marker
 * gets a label.
 */
function marksOf(cards: readonly EnsembleCard[], nowMs: number): Mark[] {
  const marks: Mark[] = [];
  const recent = cards
    .filter((card) => needsAttention(card) && nowMs - (card.sinceMs ?? 0) < HOUR_MS)
    .sort((a, b) => (b.sinceMs ?? 0) - (a.sinceMs ?? 0));
  for (const card of recent) {
    const at = Math.min(1, 1 - (nowMs - (card.sinceMs ?? 0)) / HOUR_MS);
    const isNamed = marks.every((mark) => !mark.isNamed || Math.abs(mark.at - at) > LABEL_SHARE);
    marks.push({ card, at, isNamed });
  }
  return marks;
}
