import type { BackupView } from '@vivarium/contract';
import { DAY_MS, MINUTE_MS } from '@vivarium/timeline';
import { spanText } from '../../shared/i18n/span-text.ts';
import { useBackupTexts } from './en.ts';

interface BackupLabels {
  /** A length of time, in whole weeks or days if it has no rest, and without seconds above a minute. */
  readonly period: (ms: number) => string;
  readonly source: (backup: Pick<BackupView, 'source' | 'isExact'>) => string;
}

export function useBackupLabels(): BackupLabels {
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
