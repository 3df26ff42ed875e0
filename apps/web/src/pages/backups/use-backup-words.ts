import type { BackupView } from '@vivarium/contract';
import { DAY_MS, MINUTE_MS } from '@vivarium/timeline';
import { formatStamp } from '../../shared/i18n/format.ts';
import { spanText } from '../../shared/i18n/span-text.ts';
import { useBackupTexts } from './en.ts';

/** Date and time to the minute in the browser's time zone: `2026-11-22 14:02`. */
export const minuteText = (ms: number): string => formatStamp(ms).slice(0, -':SS'.length);

/** Like `minuteText`, without the date if it is that of `nowMs`. */
export function shortTime(ms: number, nowMs: number): string {
  const [day = '', time = ''] = minuteText(ms).split(' ');
  return formatStamp(nowMs).startsWith(day) ? time : `${day} ${time}`;
}

interface BackupWords {
  /** A length of time, in whole weeks or days if it has no rest, and without seconds above a minute. */
  readonly period: (ms: number) => string;
  readonly source: (backup: Pick<BackupView, 'source' | 'isExact'>) => string;
}

export function useBackupWords(): BackupWords {
  const t = useBackupTexts();
  return {
    period(ms) {
      const days = ms / DAY_MS;
      if (days > 7 && days % 7 === 0) return t('weeks', { n: days / 7 });
      if (days > 0 && Number.isInteger(days)) return t('days', { n: days });
      return spanText(ms < MINUTE_MS ? ms : ms - (ms % MINUTE_MS), t);
    },
    source: ({ source, isExact }) =>
      source === 'walk'
        ? t('source.walk')
        : t(isExact ? 'exact' : 'inexact', { source: t(`source.${source}`) }),
  };
}
