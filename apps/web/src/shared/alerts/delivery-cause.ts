import type { DeliveryReason } from '@vivarium/contract';
import type { useAlertTexts } from './en.ts';

/** Explains why a notification was not delivered. */
export function deliveryCauseText(reason: DeliveryReason, t: ReturnType<typeof useAlertTexts>): string {
  return reason.code === 'quoted' ? reason.text : t(`cause.${reason.code}`, reason);
}
