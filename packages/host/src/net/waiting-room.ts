import type { AcceptedClient } from './client-port.ts';

/** Queues clients that connect while the server is still recovering. Their sockets are not read until it is ready. */
export class WaitingRoom {
  private readonly waiting: AcceptedClient[] = [];
  private admit: ((client: AcceptedClient) => void) | null = null;

  readonly enter = (client: AcceptedClient): void => {
    if (this.admit !== null) {
      this.admit(client);
      return;
    }
    // Ignore socket errors. If a client disconnects while it waits, its socket is destroyed and `open` skips it.
    client.socket.on('error', () => {});
    this.waiting.push(client);
  };

  /** Admits all waiting clients, and later ones immediately. */
  open(admit: (client: AcceptedClient) => void): void {
    this.admit = admit;
    for (const client of this.waiting.splice(0)) if (!client.socket.destroyed) admit(client);
  }

  /** Queues new clients again until the next `open`, while the member restarts. */
  hold(): void {
    this.admit = null;
  }

  /** Disconnects all waiting clients. */
  close(): void {
    for (const client of this.waiting.splice(0)) client.socket.destroy();
  }
}
