import type { Socket } from 'node:net';
import type { OpCode } from '@vivarium/jute';
import { Relay } from '../../../e2e/harness/relay.ts';

/** Gets a request of a session, without its length. If it rejects, the request is dropped and the connection cut. */
export type OnRequest = (request: Buffer) => Promise<void>;

/** Returns an `OnRequest` that holds back the `nth` request of type `op` until `action` has finished. */
export function beforeNth(op: OpCode, nth: number, action: () => Promise<unknown>): OnRequest {
  let seen = 0;
  return async (request) => {
    if (request.readInt32BE(4) === op && ++seen === nth) await action();
  };
}

/** Starts a relay that delays every reply from the server behind it, and can hold back each request. */
export async function startSlowLink(target: number, delayMs: number, onRequest?: OnRequest): Promise<Relay> {
  const relay = await Relay.before(target, {
    passRequests:
      onRequest &&
      ((client, server) => void passRequests(client, server, onRequest).catch(() => client.destroy())),
  });
  relay.latencyMs = delayMs;
  return relay;
}

async function passRequests(client: Socket, server: Socket, onRequest: OnRequest): Promise<void> {
  let rest = Buffer.alloc(0);
  let isFirst = true;
  for await (const chunk of client as AsyncIterable<Buffer>) {
    rest = Buffer.concat([rest, chunk]);
    // A four-letter command has no length.
    if (isFirst && rest[0] !== 0) {
      server.write(rest);
      rest = Buffer.alloc(0);
    }
    while (rest.length >= 4 && rest.length >= 4 + rest.readInt32BE(0)) {
      const frame = rest.subarray(0, 4 + rest.readInt32BE(0));
      rest = rest.subarray(frame.length);
      if (!isFirst) await onRequest(frame.subarray(4));
      isFirst = false;
      server.write(frame);
    }
  }
}
