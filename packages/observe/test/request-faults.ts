import type { Socket } from 'node:net';
import { OpCode, Xid } from '@vivarium/jute';

const NOT_IMPLEMENTED = -6;
const PING_BYTES = 12;

/** Faults of single requests, for a `Relay`. */
export class RequestFaults {
  /** Imitates a server before 3.6, which answers addWatch with "unimplemented" and closes the connection. */
  old = false;
  /** While true, pings are lost. To a client, their answers seem to wait behind the events that still arrive. */
  dropsPings = false;

  readonly passRequests = (client: Socket, server: Socket): void => {
    client.on('data', (chunk: Buffer) => {
      // A client's first request always starts a new chunk, because the client sends it only after the connect
      // response.
      if (this.old && chunk.length > 12 && chunk.readInt32BE(8) === OpCode.addWatch) {
        const reply = Buffer.alloc(20);
        reply.writeInt32BE(16, 0);
        reply.writeInt32BE(chunk.readInt32BE(4), 4);
        reply.writeInt32BE(NOT_IMPLEMENTED, 16);
        client.end(reply);
      } else if (!this.dropsPings || chunk.length !== PING_BYTES || chunk.readInt32BE(4) !== Xid.ping) {
        server.write(chunk);
      }
    });
  };
}
