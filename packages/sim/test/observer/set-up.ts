import type { PolledMember } from '@vivarium/observe';
import type { ConfiguredMember, EventBody } from '@vivarium/timeline';
import type { SimPrng } from '../../src/prng/prng.ts';

/** How the ensemble is deployed, and how the dashboard reaches it. */
export interface SetUp {
  readonly voters: number;
  readonly observers: number;
  /** ZooKeeper 3.4 does not list its members. */
  readonly version: '3.9.6' | '3.4.14';
  readonly whitelist: readonly string[];
  /** Server ids of the members whose addresses work from the dashboard. */
  readonly polled: readonly number[];
  readonly pollsAll: boolean;
  /** Whether these addresses are ports on the dashboard's machine, as Docker and `ssh -L` publish them. */
  readonly hasPublishedPorts: boolean;
  readonly roundTripMs: number;
  /** Members that require a login refuse the monitoring sessions. */
  readonly hasSessions: boolean;
  readonly hasProbe: boolean;
  /** Apache's members vote for a new epoch before they serve clients. This is the longest pause between both. */
  readonly pauseMs: number;
  /** The place of the faults: in the ensemble, on the dashboard's way to it, or in both. */
  readonly faults: 'ensemble' | 'sight' | 'both';
}

export function chooseSetUp(prng: SimPrng): SetUp {
  const isOld = prng.chance(1, 6);
  const voters = prng.pick([3, 3, 3, 5]);
  const observers = isOld ? 0 : prng.pick([0, 0, 0, 1]);
  const sids = Array.from({ length: voters + observers }, (_, at) => at + 1);
  const pollsAll = prng.chance(4, 5);
  const hasPublishedPorts = prng.chance(1, 3);
  return {
    voters,
    observers,
    version: isOld ? '3.4.14' : '3.9.6',
    whitelist: prng.pick([['srvr'], ['srvr', 'mntr']]),
    polled: pollsAll ? sids : prng.shuffled(sids).slice(0, isOld ? 1 : prng.between(1, 2)),
    pollsAll,
    hasPublishedPorts,
    roundTripMs: prng.pick([0, 0, 0, 60, 150, 300, 600]),
    hasSessions: prng.chance(5, 6),
    hasProbe: pollsAll && !isOld && !hasPublishedPorts && prng.chance(1, 3),
    pauseMs: prng.pick([0, 100, 900]),
    faults: prng.pick(['ensemble', 'ensemble', 'sight', 'both', 'both', 'both'] as const),
  };
}

/** Returns the polled members. Only the list of members reveals that a port is forwarded. */
export function polledMembers(
  setUp: SetUp,
  nodeOf: (sid: number) => string,
  isListed: boolean,
): PolledMember[] {
  const isForwarded = isListed && setUp.hasPublishedPorts;
  return setUp.polled.map((id) => ({ id, name: nodeOf(id), host: nodeOf(id), port: 2181, isForwarded }));
}

export function listOfMembers({ voters, observers, polled }: SetUp): EventBody {
  const members = Array.from(
    { length: voters + observers },
    (_, at): ConfiguredMember => ({
      id: at + 1,
      server: at + 1,
      role: at < voters ? 'voter' : 'observer',
      ...(polled.includes(at + 1) ? {} : { unpolled: { name: `server.${at + 1}`, address: '' } }),
    }),
  );
  return { type: 'membersConfigured', members, strays: [] };
}
