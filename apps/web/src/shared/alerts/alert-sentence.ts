import type { AlertRule, AlertsView, AlertView, LocalText, PlainAlertRule } from '@vivarium/contract';
import { en, type useAlertTexts } from './en.ts';

type AlertTranslate = ReturnType<typeof useAlertTexts>;

/** Whether the page has its own sentences for a rule. Other rules come with texts from the server. */
function isPlain(rule: AlertRule): rule is PlainAlertRule {
  return `alert.${rule}` in en;
}

function localized(text: LocalText | undefined, at: AlertTranslate): string | undefined {
  return at('language') === 'zh' ? text?.zh : text?.en;
}

/** Describes an alert in one sentence. If the alert is resolved, the sentence says so. */
export function alertSentence(alert: AlertView, at: AlertTranslate): string {
  const { rule, about, value, endedMs } = alert;
  const text =
    localized(alert.text, at) ??
    (isPlain(rule) ? at(`alert.${rule}`, { about: about ?? '', value: value ?? 0 }) : rule);
  return endedMs === null ? text : at(alert.isUnconfirmed === true ? 'unconfirmed' : 'over', { text });
}

/** Describes an alert rule and its thresholds in one sentence. */
export function ruleSentence(
  { rule, forMs, limit, title }: AlertsView['rules'][number],
  at: AlertTranslate,
): string {
  const s = forMs / 1_000;
  const time =
    s % 60 !== 0
      ? at('time.s', { n: s })
      : s % 3_600 !== 0
        ? at('time.min', { n: s / 60 })
        : at('time.h', { n: s / 3_600 });
  if (isPlain(rule)) return at(`rule.${rule}`, { time, limit: limit ?? 0 });
  return at(forMs === 0 ? 'rule.fails' : 'rule.failsFor', { title: localized(title, at) ?? rule, time });
}
