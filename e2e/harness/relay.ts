import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import type { EnsembleMember } from './ensemble.ts';

/** One loopback address in front of several servers, like a load balancer without health checks. */
export interface Relay {
  readonly address: string;
  /** Number of connections accepted so far. */
  readonly connections: number;
  close(): Promise<void>;
}

/** Starts a relay. `choose` returns the loopback port that gets the nth connection. */
export async function startRelay(choose: (n: number) => number): Promise<Relay> {
  const clients = new Set<Socket>();
  let connections = 0;
  const server = createServer((client) => {
    const member = connect(choose(connections), '127.0.0.1');
    connections += 1;
    clients.add(client);
    client
      .on('error', () => undefined)
      .pipe(member.on('error', () => client.destroy()))
      .pipe(client);
    client.on('close', () => {
      clients.delete(client);
      member.destroy();
    });
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  return {
    address: `127.0.0.1:${(server.address() as AddressInfo).port}`,
    get connections() {
      return connections;
    },
    async close() {
      for (const client of clients) client.destroy();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}

/** A sticky load balancer sends all connections to the last member that runs. */
export type Balancing = 'round robin' | 'sticky';

export function startBalancer(balancing: Balancing, members: readonly EnsembleMember[]): Promise<Relay> {
  const servers = members.map(({ server }) => server);
  if (balancing === 'round robin') return startRelay((n) => servers[n % servers.length]!.port);
  return startRelay(() => (servers.findLast(({ pid }) => pid !== undefined) ?? servers[0]!).port);
}
