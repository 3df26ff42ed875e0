import type { ClientOrder, ConnectionId, Outbox, Reason } from '@vivarium/engine';
import { now } from '../server/clock.ts';
import { closingLine } from '../server/log-lines.ts';
import type { Logger } from '../server/logger.ts';
import type { MemberStep } from '../server/member-port.ts';
import { ClientConnection, NOTHING } from './client-connection.ts';
import type { AcceptedClient } from './client-port.ts';

/** How long a client may keep its side open after we closed ours, ms. */
const CLOSE_GRACE_MS = 1000;

export interface ConnectionsOptions {
  readonly step: MemberStep;
  /** Answers a four-letter command. */
  readonly answer: (word: string, connection: ClientConnection) => string;
  readonly logger: Logger;
}

/**
 * All client connections of a server, on all ports. Passes socket events to the member's state machine and executes the
 * socket operations ("orders") that it requests.
 */
export class ClientConnections {
  readonly byId = new Map<ConnectionId, ClientConnection>();
  bytesReceived = 0;
  dropped = 0;
  private readonly options: ConnectionsOptions;
  private readonly closing = new Set<ClientConnection>();
  private nextId = 1;

  constructor(options: ConnectionsOptions) {
    this.options = options;
  }

  accept(client: AcceptedClient): void {
    const { step } = this.options;
    const connection = new ClientConnection(this.nextId++, client);
    const { id, socket } = connection;
    this.byId.set(id, connection);
    let reason: Reason = { code: 'clientClosed' };
    socket.on('data', (bytes: Buffer) => this.received(connection, bytes));
    socket.on('drain', () => connection.drained());
    socket.on('error', (error) => {
      reason = { code: 'quoted', text: error.message };
    });
    socket.on('close', () => {
      this.byId.delete(id);
      this.closing.delete(connection);
      step({ type: 'clientGone', at: now(), connection: id, reason });
    });
    const { address, port, secure, certificateSubject } = client;
    const subject = certificateSubject === null ? {} : { certificateSubject };
    const origin = { address, port, secure, ...subject };
    step({ type: 'clientConnected', at: now(), connection: id, origin });
  }

  /** Sends the replies in the member's outbox, then executes the operations that it requests on client sockets. */
  settle(outbox: Outbox): void {
    if (outbox.replies.size > 0) this.sendReplies(outbox);
    if (outbox.clientOrders.length === 0) return;
    const orders = outbox.clientOrders.splice(0);
    for (const order of orders) this.obey(order);
  }

  /** Disconnects clients that still keep their side open `CLOSE_GRACE_MS` after we closed ours. */
  tick(atMs: number): void {
    for (const connection of this.closing)
      if (atMs - connection.closingSinceMs > CLOSE_GRACE_MS) connection.socket.destroy();
  }

  /** Stops reading from all clients. Replies are still sent. */
  pauseAll(): void {
    for (const connection of this.byId.values()) connection.pause();
  }

  /** Closes all connections. Resolves when they have ended. */
  async closeAll(): Promise<void> {
    const atMs = now().monotonicMs;
    const gone = [...this.byId.values()].map((connection) => {
      const closed = new Promise((resolve) => connection.socket.once('close', resolve));
      connection.close(atMs);
      return closed;
    });
    const cut = setTimeout(() => this.destroyAll(), CLOSE_GRACE_MS);
    await Promise.all(gone);
    clearTimeout(cut);
  }

  /** Destroys all connections at once. */
  destroyAll(): void {
    for (const connection of this.byId.values()) connection.socket.destroy();
  }

  private received(connection: ClientConnection, bytes: Buffer): void {
    if (connection.closing || connection.holdsBack(bytes)) return;
    this.bytesReceived += bytes.length;
    // Pass a plain Uint8Array: the member creates views of the chunk, and creating a view of a Buffer takes several
    // times as long.
    const chunk = new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length);
    connection.chunk = chunk;
    this.options.step({ type: 'clientBytes', at: now(), connection: connection.id, bytes: chunk });
    // The chunk is part of a pooled buffer, which an idle connection must not keep alive.
    connection.chunk = NOTHING;
  }

  private sendReplies(outbox: Outbox): void {
    for (const [id, writer] of outbox.replies) {
      const connection = this.byId.get(id);
      if (connection === undefined || connection.send(writer)) outbox.recycle(writer);
      if (connection?.overflowing) {
        this.options.logger.warn(`dropping ${describe(connection)}: it is not reading its replies`);
        this.dropped += 1;
        connection.socket.destroy();
      }
    }
    outbox.replies.clear();
  }

  private obey(order: ClientOrder): void {
    const connection = this.byId.get(order.connection);
    if (connection === undefined) return;
    switch (order.type) {
      case 'pause':
        connection.pause();
        return;
      case 'resume':
        connection.resume();
        return;
      case 'tellDrained':
        connection.whenDrained(() => {
          this.options.step({ type: 'clientDrained', at: now(), connection: order.connection });
          connection.drained();
        });
        return;
      case 'close':
        // Do not log clients that end their session normally.
        if (order.reason.code !== 'sessionClosed')
          this.options.logger.info(closingLine(`${connection.address}:${connection.port}`, order));
        this.closing.add(connection);
        connection.close(now().monotonicMs);
        return;
      case 'fourLetterWord':
        this.closing.add(connection);
        connection.sendAndClose(this.options.answer(order.word, connection), now().monotonicMs);
    }
  }
}

function describe(connection: ClientConnection): string {
  return `the connection from ${connection.address}:${connection.port}`;
}
