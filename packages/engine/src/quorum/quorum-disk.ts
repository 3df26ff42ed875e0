import type { Zxid } from '@vivarium/jute';
import type { Ticket } from '../ports/input.ts';
import type { DiskOrder } from '../ports/outbox.ts';
import type { Epochs } from './zab/role-ports.ts';

/** Most bytes to read from the log for one learner. Above this a snapshot is cheaper. */
const LOG_READ_BYTES_MAX = 16 * 1024 * 1024;

/** Queues the disk commands of `Peer`, and tracks which epochs are stored on disk. */
export class QuorumDisk {
  /** The epochs on disk. Updated only when a write has finished. */
  epochs: Epochs;
  private readonly storing = new Map<Ticket, Partial<Epochs>>();
  private readonly orders: () => DiskOrder[];
  private nextTicket = 1;

  /** `orders` returns the current outbox's queue, to which this class adds its disk commands. */
  constructor(epochs: Epochs, orders: () => DiskOrder[]) {
    this.epochs = epochs;
    this.orders = orders;
  }

  ticket(): Ticket {
    return this.nextTicket++;
  }

  storeEpoch(name: 'accepted' | 'current', epoch: number): Ticket {
    const ticket = this.ticket();
    this.storing.set(ticket, { [name]: epoch });
    this.orders().push({ type: 'storeEpoch', ticket, name, epoch });
    return ticket;
  }

  epochStored(ticket: Ticket): void {
    this.epochs = { ...this.epochs, ...this.storing.get(ticket) };
    this.storing.delete(ticket);
  }

  readLog(zxid: Zxid): Ticket {
    const ticket = this.ticket();
    this.orders().push({ type: 'readLog', ticket, zxid, bytesMax: LOG_READ_BYTES_MAX });
    return ticket;
  }

  truncate(zxid: Zxid): Ticket {
    const ticket = this.ticket();
    this.orders().push({ type: 'truncate', ticket, zxid });
    return ticket;
  }
}
