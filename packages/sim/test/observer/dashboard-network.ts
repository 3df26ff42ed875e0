import { EventEmitter } from 'node:events';
import { type Answer, type Ask, type ElectionProbeOptions, readAnswer } from '@vivarium/observe';
import type { Network } from '../../src/links/network.ts';
import { DASHBOARD, type DashboardMachine } from './dashboard-machine.ts';
import { STATUS_PORT } from './status-port.ts';

const TIMEOUT_MS = 5_000;
/** An address at which no machine answers, like the former address of a pod. */
export const NOWHERE = 'nowhere';
/** An address that accepts connections and never answers, like a tunnel whose far end is gone. */
export const SINK = 'sink';
/** An address that refuses connections, like the local port of a tunnel that has ended. */
export const CLOSED = 'closed';

type Dialled = ReturnType<NonNullable<ElectionProbeOptions['dial']>>;

export interface Socket {
  send(text: string): void;
  close(): void;
}

interface Handlers {
  received(text: string): void;
  closed(isRefused: boolean): void;
}

/** The dashboard's way to the members: name resolution and TCP connections through the simulated network. */
export class DashboardNetwork {
  /** Names that resolve to a wrong machine, or to none (null). */
  readonly wrongNames = new Map<string, string | null>();
  readonly #network: Network;
  readonly #machine: DashboardMachine;

  constructor(network: Network, machine: DashboardMachine) {
    this.#network = network;
    this.#machine = machine;
    network.processEnds(NOWHERE, true);
    network.listen(SINK, STATUS_PORT, () => ({ opened: () => {}, received: () => {}, closed: () => {} }));
  }

  /** Connects to `name` and sends `request`. No handler is called after `close`. */
  dial(name: string, request: string, handlers: Handlers): Socket {
    const wrong = this.wrongNames.get(name);
    if (wrong === null)
      return { send: () => {}, close: this.#machine.after(1, () => handlers.closed(false)) };
    let isClosed = false;
    const run = (call: () => void): void => this.#machine.run(() => isClosed || call());
    const send = (text: string): void => wire.sendWhole(0, Buffer.from(text));
    const wire = this.#network.dial(DASHBOARD, wrong ?? name, STATUS_PORT, 2_000 * TIMEOUT_MS, {
      opened: () => run(() => send(request)),
      received: (bytes) => run(() => handlers.received(Buffer.from(bytes).toString())),
      closed: (_cause, isRefused) => run(() => handlers.closed(isRefused)),
    });
    const close = (): void => {
      isClosed = true;
      wire.reset('closed');
    };
    return { send, close };
  }

  /** Returns as much of a socket as the election probe uses. */
  dialElectionPort(name: string): Dialled {
    const socket = new EventEmitter();
    const emit = (event: string, bytes?: Uint8Array): void =>
      this.#machine.run(() => socket.emit(event, bytes));
    const target = this.wrongNames.has(name) ? NOWHERE : name;
    const wire = this.#network.dial(DASHBOARD, target, 'election', 2_000 * TIMEOUT_MS, {
      opened: () => emit('connect'),
      received: (bytes) => emit('data', bytes),
      closed: () => emit('close'),
    });
    const write = (bytes: Uint8Array): void => wire.sendWhole(0, bytes);
    const destroy = (): void => {
      socket.removeAllListeners('data').removeAllListeners('connect');
      wire.reset('closed');
    };
    return Object.assign(socket, { write, destroy }) as Dialled;
  }

  readonly ask: Ask = (where, command) =>
    new Promise((resolve) => {
      const at = where.host;
      const end = (answer: Answer): void => {
        cancel();
        socket.close();
        resolve(answer);
      };
      const cancel = this.#machine.after(TIMEOUT_MS, () =>
        end({ outcome: 'timeout', reason: { code: 'noAnswer', at, withinMs: TIMEOUT_MS } }),
      );
      const refusal: Answer = { outcome: 'refused', reason: { code: 'nothingListens', at } };
      const socket = this.dial(at, command, {
        received: (text) => end(readAnswer(text, where)),
        closed: (isRefused) => end(isRefused ? refusal : readAnswer('', where)),
      });
    });
}
