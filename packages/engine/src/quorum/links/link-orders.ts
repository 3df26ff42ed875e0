import type { Reason } from '@vivarium/timeline';
import type { LinkId, MemberPortName } from '../../ports/input.ts';
import type { LinkOrder } from '../../ports/outbox.ts';

/** Timeout for connecting to a leader. Source: Apache's cnxTimeout. */
const DIAL_TIMEOUT_MS = 5000;

/** Queues the commands that open and close connections to other members. */
export class LinkOrders {
  private readonly orders: () => LinkOrder[];
  private nextLink = -1;

  /** `orders` returns the queue of network commands in the current outbox. */
  constructor(orders: () => LinkOrder[]) {
    this.orders = orders;
  }

  dial(to: MemberPortName, host: string, port: number, timeoutMs = DIAL_TIMEOUT_MS): LinkId {
    const link = this.nextLink--;
    this.orders().push({ type: 'dial', link, to, host, port, timeoutMs });
    return link;
  }

  close(link: LinkId, reason: Reason): void {
    this.orders().push({ type: 'close', link, reason });
  }

  /** Opens or closes the quorum port. */
  listen(on: boolean): void {
    this.orders().push({ type: 'listen', on });
  }
}
