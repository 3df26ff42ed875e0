import type { JsonObject } from '@vivarium/base';
import { en } from './en.ts';
import { upgradeFields, upgradeList, upgradeObject } from './parts.ts';
import { zh } from './zh.ts';

/** Converts the content of `alerts.json` to today's format. */
export function upgradeAlerts(stored: JsonObject): JsonObject {
  const alert = upgradeObject(upgradeAlert);
  return upgradeFields(stored, {
    firing: upgradeList((sent) => upgradeFields(sent, { alert })),
    overload: alert,
    messages: upgradeList((message) =>
      upgradeFields(message, { alert, deliveries: upgradeList(upgradeDelivery) }),
    ),
  });
}

/** Early releases stored alerts without a text, and without a level because every alert was critical. */
export function upgradeAlert(stored: JsonObject): JsonObject {
  const rule = String(stored.rule);
  const facts = { about: String(stored.about ?? ''), value: Number(stored.value) };
  const name = facts.about === '' ? rule : `${rule} (${facts.about})`;
  const text = stored.text ?? { en: en[rule]?.(facts) ?? name, zh: zh[rule]?.(facts) ?? name };
  return { level: 'now', ...stored, text };
}

/** Version 1 has the English text `cause` beside `reason`, or only the text. */
function upgradeDelivery({ cause, ...rest }: JsonObject): JsonObject {
  return { reason: typeof cause === 'string' ? { code: 'quoted', text: cause } : null, ...rest };
}
