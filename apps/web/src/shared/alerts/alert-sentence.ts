import type { AlertRule, AlertsView, AlertView, LocalText, PlainAlertRule } from '@vivarium/contract';
import { en, type useAlertTexts } from './en.ts';

type AlertTranslate = ReturnType<typeof useAlertTexts>;

/** Whether the page has its own sentences for a rule. Other rules come with texts from the server. */
function isPlain(rule: AlertRule): rule is PlainAlertRule {
  return `alert.${rule}` in en;
}

function localized(text: LocalText | undefined, t: AlertTranslate): string | undefined {
  return t('language') === 'zh' ? text?.zh : text?.en;
}

/** Describes an alert in one sentence. If the alert is resolved, the sentence says so. */
export function alertSentence(alert: AlertView, t: AlertTranslate): string {
  const { rule, about, value, endedMs } = alert;
  const text =
    localized(alert.text, t) ??
    (isPlain(rule) ? t(`alert.${rule}`, { about: about ?? '', value: value ?? 0 }) : rule);
  return endedMs === null ? text : t(alert.isUnconfirmed === true ? 'unconfirmed' : 'over', { text });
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
  if (isPlain(rule)) return t(`rule.${rule}`, { time, limit: limit ?? 0 });
  return t(forMs === 0 ? 'rule.fails' : 'rule.failsFor', { title: localized(title, t) ?? rule, time });
}
