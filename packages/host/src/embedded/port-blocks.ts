import { randomInt } from 'node:crypto';
import { createSocket, type Socket } from 'node:dgram';

/**
 * Range from which quorum and election ports are chosen. If the option `anyPorts` is set, client ports are chosen from
 * it too. The range lies below the system's ephemeral ports; otherwise a socket that dials a stopped member's port
 * could connect to itself (TCP simultaneous open).
 */
const PORTS = { from: 21_000, to: 31_000 };
/** Ports per block: enough for five members with three ports each. Larger ensembles continue in the next block. */
const BLOCK_PORTS = 16;
const BLOCKS = (PORTS.to - PORTS.from) / BLOCK_PORTS;
const TRIES = 20;

/** Returns the first port of a random block. */
export function anyBlock(): number {
  return PORTS.from + BLOCK_PORTS * randomInt(BLOCKS);
}

/**
 * Reserves blocks of ports, so that other embedded ensembles on this machine choose different ports. Checking that a
 * port is free is not enough: members open their ports later, and only a leader opens its quorum port.
 *
 * A block is reserved by binding its first port for UDP on loopback. That leaves the TCP port free, works on every
 * system, and ends with the process.
 */
export class PortBlocks {
  readonly #held: Socket[] = [];

  /**
   * Reserves a random block of ports and returns its first port. If every attempt fails, returns the first port of a
   * block that is not reserved.
   */
  async reserveAny(): Promise<number> {
    for (let tries = 0; tries < TRIES; tries += 1) {
      const first = anyBlock();
      if (await this.reserve(first)) return first;
    }
    return anyBlock();
  }

  /** Reserves the block that contains `port`. Resolves to false if it is reserved already, or cannot be. */
  async reserve(port: number): Promise<boolean> {
    const first = PORTS.from + BLOCK_PORTS * Math.floor((port - PORTS.from) / BLOCK_PORTS);
    const socket = createSocket('udp4').unref();
    return new Promise((resolve) => {
      const refuse = (): void => void socket.close(() => resolve(false));
      socket.once('error', refuse);
      socket.bind({ address: '127.0.0.1', port: Math.max(first, 1), exclusive: true }, () => {
        socket.off('error', refuse).on('error', () => undefined);
        this.#held.push(socket);
        resolve(true);
      });
    });
  }

  release(): void {
    for (const socket of this.#held.splice(0)) socket.close();
  }
}
