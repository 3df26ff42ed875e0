import type { AlertDelivery, DeliveryReason } from '@vivarium/contract';

/** Returns the `reason` and `cause` (English text) of an alert delivery. Pass null if the delivery succeeded. */
export function deliveryOutcome(reason: DeliveryReason | null): Pick<AlertDelivery, 'cause' | 'reason'> {
  return reason === null ? { cause: null } : { cause: englishText(reason), reason };
}

/** Scripts may match on these `cause` strings, so keep their wording. */
function englishText(reason: DeliveryReason): string {
  switch (reason.code) {
    case 'rejected':
      return `HTTP ${reason.status}`;
    case 'redirected':
      return `HTTP ${reason.status}: redirects are not followed`;
    case 'refused':
      return `refused: ${reason.answer}`;
    case 'busy':
      return `the service is busy: ${reason.answer}`;
    case 'strangeAnswer':
      return 'the answer is not that of a chat bot';
    case 'throttled':
      return `the bot's rate limit allows the next message in ${reason.seconds} s`;
    case 'timedOut':
      return `no answer within ${reason.seconds} s`;
    case 'stopped':
      return 'Vivarium was stopped';
    case 'noConnection':
      return 'no connection';
    case 'queueFull':
      return 'too many messages are waiting';
    case 'destinationRemoved':
      return 'the destination was removed';
    case 'badAddress':
      return reason.error;
    case 'quoted':
      return reason.text;
  }
}
