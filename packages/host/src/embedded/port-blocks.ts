import { randomInt } from 'node:crypto';
import { createServer, type Server } from 'node:net';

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
 * A block is reserved by listening on an abstract Unix socket, which disappears when the process ends. Only Linux has
 * abstract sockets; on other systems nothing is reserved.
 */
export class PortBlocks {
  readonly #held: Server[] = [];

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
    if (process.platform !== 'linux') return false;
    const block = Math.floor((port - PORTS.from) / BLOCK_PORTS);
    const server = createServer((socket) => socket.destroy()).unref();
    return new Promise((resolve) => {
      server.on('error', () => resolve(false));
      server.listen({ path: `\0vivarium-ports-${block}`, exclusive: true }, () => {
        this.#held.push(server);
        resolve(true);
      });
    });
  }

  release(): void {
    for (const server of this.#held.splice(0)) server.close();
  }
}
