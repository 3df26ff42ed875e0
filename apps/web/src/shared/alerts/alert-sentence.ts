import type { AlertsView, AlertView } from '@vivarium/contract';
import type { useAlertTexts } from './en.ts';

type AlertTranslate = ReturnType<typeof useAlertTexts>;

/** Describes an alert in one sentence. If the alert is resolved, the sentence says so. */
export function alertSentence({ rule, about, value, endedMs }: AlertView, at: AlertTranslate): string {
  const text = at(`alert.${rule}`, { about: about ?? '', value: value ?? 0 });
  return endedMs === null ? text : at('over', { text });
}

/** Describes an alert rule and its thresholds in one sentence. */
export function ruleSentence(
  { rule, forMs, limit }: AlertsView['rules'][number],
  at: AlertTranslate,
): string {
  const s = forMs / 1_000;
  const time =
    s % 60 !== 0
      ? at('time.s', { n: s })
      : s % 3_600 !== 0
        ? at('time.min', { n: s / 60 })
        : at('time.h', { n: s / 3_600 });
  return at(`rule.${rule}`, { time, limit: limit ?? 0 });
}
