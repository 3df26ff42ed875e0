import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import type { MemberPortName } from '@vivarium/engine';
import { ReasonedError } from '../server/reasoned-error.ts';

const READY_LIMIT_MS = 5000;

/** One end of a connection between two members. */
export interface MemberEnd {
  readonly side: 'dialled' | 'accepted';
  readonly port: MemberPortName;
  /** The peer: the dialled host, or the remote address of an inbound connection. */
  readonly host: string;
}

/**
 * Prepares a new connection between members, for example by a TLS handshake, and resolves with the stream that
 * carries their messages. Rejects with the reason if the other side is not a member.
 *
 * Steps run in order, each on the stream of the one before. To add one, pass it to `socketSteps` in start-server.ts.
 * - A step that reads must put back what it does not use (`unshift`) and leave the stream paused.
 * - If a step returns a new stream, closing the socket must close that stream, and vice versa.
 * If a handshake has to follow the first message, as Apache's SASL login on the election port does, resolve at
 * once with a stream that sends this message and buffers later ones until the handshake is over.
 */
export type SocketStep = (stream: Duplex, end: MemberEnd) => Promise<Duplex>;

/** Setup steps (TLS, SASL) that run on each new connection between members. */
export interface SocketSteps {
  readonly steps: readonly SocketStep[];
  /** Timeout for all steps together. */
  readonly limitMs: number;
}

/** Combines the non-null steps, in the given order. Returns null if there are none; connections then need no setup. */
export function socketSteps(...steps: readonly (SocketStep | null)[]): SocketSteps | null {
  const configured = steps.filter((step) => step !== null);
  return configured.length === 0 ? null : { steps: configured, limitMs: READY_LIMIT_MS };
}

/** Runs a connection's setup steps (TLS, SASL). Rejects if a step fails, the connection closes, or `limitMs` passes. */
export function ready(socket: Socket, end: MemberEnd, { steps, limitMs }: SocketSteps): Promise<Duplex> {
  return new Promise((resolve, reject) => {
    const late = setTimeout(
      () => reject(new ReasonedError({ code: 'dialTimeout', withinMs: limitMs })),
      limitMs,
    );
    // Defer the rejection, so that a step can reject first with a more specific reason.
    const closed = () => setImmediate(() => reject(new ReasonedError({ code: 'closedByOther' })));
    socket.once('close', closed);
    const run = async () => {
      let stream: Duplex = socket;
      for (const step of steps) stream = await step(stream, end);
      return stream;
    };
    run()
      .then(resolve, reject)
      .finally(() => {
        clearTimeout(late);
        socket.off('close', closed);
      });
  });
}
