import type { ClientRecoveryView } from '@vivarium/contract';
import { formatTime } from '../i18n/format.ts';
import type { Translate } from '../i18n/language.ts';
import { formatInteger } from '../i18n/plural.ts';

/** Returns the client connections before and after an outage as a sentence, without a final period. */
export function clientCountsText(recovery: ClientRecoveryView, t: Translate): string {
  const countText = (count: number, on: readonly string[] | undefined): string =>
    on === undefined
      ? formatInteger(count)
      : t('clients.on', { n: count, names: on.join(t('between.items')) });
  const before = countText(recovery.before, recovery.beforeOn);
  if (recovery.after === null) return t('clients.before', { before });
  const after = countText(recovery.after, recovery.afterOn);
  return recovery.isFinal
    ? t('clients.at', { before, after, time: formatTime(recovery.asOfMs) })
    : t('clients.now', { before, after });
}

/** Names the outage that the counts belong to. */
export function clientOutageText({ members, sinceMs }: ClientRecoveryView, t: Translate): string {
  const values = { names: members.join(t('between.items')), time: formatTime(sinceMs) };
  return t(members.length === 0 ? 'clients.outage' : 'clients.outageOf', values);
}

/** Whether the record is still open and its total is clearly lower than before. */
export function isTotalLow(recovery: ClientRecoveryView | undefined): boolean {
  return recovery?.verdict === 'missing' && !recovery.isFinal;
}
