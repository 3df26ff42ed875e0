import type { ResolvedProblems } from '@vivarium/contract';
import { useShortText, useSpanText } from '../../shared/health/finding-parts.tsx';
import { formatTime } from '../../shared/i18n/format.ts';
import { useClockValue } from '../../shared/stores/clock.ts';
import { Pane } from '../../shared/ui/pane.tsx';
import { useHealthTexts } from './en.ts';
import css from './health.module.css';

const timeText = (ms: number): string => formatTime(ms, 'minutes');

/** Lists the problems that have ended today, and says so if the list begins later than the day. */
export function ResolvedCard({ fromMs, problems }: ResolvedProblems) {
  const t = useHealthTexts();
  const local = useShortText();
  const spanText = useSpanText();
  const midnightMs = useClockValue((nowMs) => new Date(nowMs).setHours(0, 0, 0, 0));
  const today = problems.filter(({ endedMs }) => endedMs >= midnightMs);
  const isWholeDay = fromMs <= midnightMs;
  return (
    <Pane title={t('resolved')}>
      <div className={css.card}>
        {today.length === 0 ? null : (
          <ul>
            {today.map(({ id, text, sinceMs, endedMs }) => (
              <li key={`${id} ${endedMs}`} className={css.resolved}>
                <span className={`mono ${css.detail}`}>{timeText(endedMs)}</span>
                <span>
                  {local(text)}{' '}
                  <span className={css.detail}>
                    {t('resolved.after', { time: spanText(endedMs - sinceMs) })}
                  </span>
                </span>
              </li>
            ))}
          </ul>
        )}
        {today.length > 0 && isWholeDay ? null : (
          <p className="soft">
            {isWholeDay
              ? t('resolved.none')
              : t(today.length === 0 ? 'resolved.noneSince' : 'resolved.since', { time: timeText(fromMs) })}
          </p>
        )}
      </div>
    </Pane>
  );
}
