import type { DeliveryReason } from '@vivarium/contract';
import type { useAlertTexts } from './en.ts';

/** Says why a message did not arrive. Returns `cause` for a message that was stored without a reason. */
export function deliveryCauseText(
  cause: string,
  reason: DeliveryReason | undefined,
  at: ReturnType<typeof useAlertTexts>,
): string {
  if (reason === undefined) return cause;
  return reason.code === 'quoted' ? reason.text : at(`cause.${reason.code}`, reason);
}
