import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { isStranger } from '@vivarium/client';

/** Host and port of each server in a connect string. A chroot is not included. */
export type Servers = readonly { readonly host: string; readonly port: number }[];

/**
 * A TCP proxy on a loopback port between one client and the ensemble. After `cut`, the client looks crashed to the
 * ensemble: its pings stop, but its session is not closed. Each new connection goes to the next server.
 */
export class Relay {
  private readonly server: Server;
  private readonly servers: Servers;
  private readonly sockets = new Set<Socket>();
  private next: number;

  private constructor(servers: Servers, first: number) {
    this.servers = servers;
    this.next = first;
    this.server = createServer((near) => this.join(near));
  }

  /** Opens a relay. `first` is the index of the server for the first connection. */
  static async open(servers: Servers, first: number): Promise<Relay> {
    const relay = new Relay(servers, first);
    await new Promise<void>((resolve, reject) => {
      relay.server.once('error', reject);
      relay.server.listen(0, '127.0.0.1', resolve);
    });
    relay.server.unref();
    return relay;
  }

  get connectString(): string {
    return `127.0.0.1:${(this.server.address() as AddressInfo).port}`;
  }

  /** Closes all connections and accepts no new ones. */
  cut(): void {
    this.server.close();
    for (const socket of this.sockets) socket.destroy();
  }

  private join(near: Socket): void {
    const server = this.servers[this.next % this.servers.length] as Servers[number];
    this.next += 1;
    const far = connect(server.port, server.host);
    for (const [one, other] of [
      [near, far],
      [far, near],
    ] as const) {
      this.sockets.add(one);
      one.setNoDelay(true);
      one.on('error', () => undefined);
      one.on('close', () => {
        this.sockets.delete(one);
        other.destroy();
      });
    }
    far.once('connect', () => {
      if (isStranger(server)) far.destroy();
      else near.pipe(far).pipe(near);
    });
  }
}

export function serversOf(connectString: string): Servers {
  return connectString.split(',').map((each) => {
    const colon = each.lastIndexOf(':');
    return { host: each.slice(0, colon).replace(/^\[|\]$/g, ''), port: Number(each.slice(colon + 1)) };
  });
}
