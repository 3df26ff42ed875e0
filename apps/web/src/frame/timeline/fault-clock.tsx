import { useTranslate } from '../../shared/i18n/language.ts';
import { useLive } from '../../shared/stores/live.ts';
import { useTickMs } from '../../shared/stores/tick.ts';
import css from './timeline-bar.module.css';

/** Shows how long writes have been unavailable so far. */
export function FaultClock() {
  const t = useTranslate();
  const sinceMs = useLive((now) => now.ensemble?.standing.gapSinceMs ?? null);
  const skewMs = useLive((now) => now.skewMs);
  const nowMs = useTickMs(sinceMs !== null);
  if (sinceMs === null) return null;
  const s = Math.max(0, (nowMs + skewMs - sinceMs) / 1_000).toFixed(1);
  return (
    <span className={css.clock} data-testid="gap-clock">
      {t('timeline.noWrites', { s })}
    </span>
  );
}
