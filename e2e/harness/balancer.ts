import type { EnsembleMember } from './ensemble.ts';
import { Relay } from './relay.ts';

/** A sticky load balancer sends all connections to the last member that runs. */
export type Balancing = 'round robin' | 'sticky';

/** Starts one loopback address in front of several members, like a load balancer without health checks. */
export function startBalancer(balancing: Balancing, members: readonly EnsembleMember[]): Promise<Relay> {
  const servers = members.map(({ server }) => server);
  if (balancing === 'round robin') return Relay.before((n) => servers[n % servers.length]!.port);
  return Relay.before(() => (servers.findLast(({ pid }) => pid !== undefined) ?? servers[0]!).port);
}
