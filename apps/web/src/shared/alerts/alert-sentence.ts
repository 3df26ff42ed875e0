import type { AlertsView, AlertView, LocalText } from '@vivarium/contract';
import { en, type useAlertTexts } from './en.ts';

type AlertTranslate = ReturnType<typeof useAlertTexts>;

/** Whether the page has its own sentence for a rule. Other rules come with a title from the server. */
function hasSentence(key: string): key is keyof typeof en {
  return key in en;
}

function localized(text: LocalText, t: AlertTranslate): string {
  return t('language') === 'zh' ? text.zh : text.en;
}

/** Describes an alert in one sentence. If the alert is resolved, the sentence says so. */
export function alertSentence(alert: AlertView, t: AlertTranslate): string {
  const text = localized(alert.text, t);
  return alert.endedMs === null ? text : t(alert.isUnconfirmed === true ? 'unconfirmed' : 'over', { text });
}

/** Describes an alert rule and its thresholds in one sentence. */
export function ruleSentence(
  { rule, forMs, limit, title }: AlertsView['rules'][number],
  t: AlertTranslate,
): string {
  const s = forMs / 1_000;
  const time =
    s % 60 !== 0
      ? t('time.s', { n: s })
      : s % 3_600 !== 0
        ? t('time.min', { n: s / 60 })
        : t('time.h', { n: s / 3_600 });
  const key = `rule.${rule}`;
  if (hasSentence(key)) return t(key, { time, limit: limit ?? 0 });
  return t(forMs === 0 ? 'rule.fails' : 'rule.failsFor', {
    title: title === undefined ? rule : localized(title, t),
    time,
  });
}
