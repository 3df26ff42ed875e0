import { RingQueue } from '../ports/ring-queue.ts';
import type { Connection } from '../session/connection.ts';
import type { WaitingSync } from '../session/request.ts';

/** Queue of client `sync` requests that wait for the leader's confirmation. The leader confirms them in order. */
export class ClientSyncs {
  private readonly queue = new RingQueue<{
    readonly connection: Connection;
    readonly waiting: WaitingSync;
  }>();

  add(connection: Connection, waiting: WaitingSync): void {
    this.queue.push({ connection, waiting });
  }

  /** Marks the oldest waiting `sync` as confirmed and returns its connection. Returns null if no `sync` is waiting. */
  confirm(): Connection | null {
    const oldest = this.queue.shift();
    if (oldest === undefined) return null;
    oldest.waiting.confirmed = true;
    return oldest.connection;
  }

  clear(): void {
    this.queue.clear();
  }
}
