import type { DeliveryReason } from '@vivarium/contract';
import type { useAlertTexts } from './en.ts';

/**
 * Explains why a notification was not delivered. Returns `reason` in the page's language, or the untranslated text
 * `cause` if there is no `reason`.
 */
export function deliveryCauseText(
  cause: string,
  reason: DeliveryReason | undefined,
  t: ReturnType<typeof useAlertTexts>,
): string {
  if (reason === undefined) return cause;
  return reason.code === 'quoted' ? reason.text : t(`cause.${reason.code}`, reason);
}
