import type { MemberHost } from '../host/member-host.ts';
import type { SimPrng } from '../prng/prng.ts';
import type { World } from '../run/world.ts';
import type { Blockades } from './blockades.ts';

/**
 * Context of a scripted fault sequence. `later` runs a function after `ms`, unless all faults have been healed by then.
 */
export interface FaultContext {
  readonly world: World;
  readonly prng: SimPrng;
  readonly blockades: Blockades;
  later(ms: number, run: () => void): void;
}

/**
 * Fault scenario with an isolated leader. The leader's packets reach no other member, but it keeps logging its clients'
 * requests. It then crashes, and restarts when the others have a new leader but no new transactions. The new leader
 * must make the old one truncate its uncommitted entries.
 */
export function lastWords({ world, prng, blockades, later }: FaultContext, leader: MemberHost): boolean {
  const { network, actors, hosts } = world;
  const others = hosts.filter((each) => each !== leader).map((each) => each.node);
  const clients = actors.map(({ client }) => `c${client.id}`);
  const heard = blockades.oneWay([leader.node], others);
  later(prng.between(20, 1000), () => {
    for (const other of others) network.resetBetween(leader.node, other);
    heard();
    leader.crash(prng.chance(1, 2) ? 'signal' : 'power');
    later(prng.between(1000, 6000), blockades.twoWay(clients, [leader.node, ...others]));
  });
  return true;
}

/**
 * Fault scenario with a stale acknowledgement. The leader's disk hangs, and only one follower receives the leader's
 * packets. That follower acknowledges proposals, loses its connection and is synchronized again. Its earlier
 * acknowledgements must not count when the leader's disk recovers.
 */
export function staleAck({ world, prng, blockades, later }: FaultContext, leader: MemberHost): boolean {
  const voters = world.hosts.slice(0, world.settings.members).filter((each) => each !== leader);
  if (voters.length === 0) return false;
  const [follower, ...deaf] = prng.shuffled(voters) as [MemberHost, ...MemberHost[]];
  const stalledMs = prng.between(300, 3000);
  leader.parts.faults.stalledUntilUs = world.schedule.nowUs + 1000 * stalledMs;
  const heard = blockades.oneWay(
    [leader.node],
    deaf.slice(0, Math.ceil(voters.length / 2)).map((each) => each.node),
  );
  later(prng.between(20, stalledMs - 200), () => world.network.resetBetween(leader.node, follower.node));
  later(stalledMs + 200, heard);
  return true;
}

/**
 * Maximum number of fsyncs that a member does when it joins a new epoch: two each for acceptedEpoch and currentEpoch,
 * plus those for the data received from the leader.
 */
const SYNCS_OF_AN_EPOCH = 7;

function losePowerAtAStep(prng: SimPrng, host: MemberHost): void {
  host.parts.faults.losePowerAt(prng.between(1, SYNCS_OF_AN_EPOCH), () => host.crash('power'));
}

/**
 * Fault scenario with an interrupted synchronization. A follower is isolated while the others commit. When it
 * reconnects, an election is forced, so that it receives the missing transactions together with a new epoch. The
 * follower then loses power in the middle of that synchronization.
 */
export function leftBehind(
  { world, prng, blockades, later }: FaultContext,
  leader: MemberHost,
  traps: Traps,
): boolean {
  const voters = world.hosts.slice(0, world.settings.members).filter((each) => each !== leader);
  if (voters.length < 2) return false;
  const follower = prng.pick(voters);
  const others = world.hosts.filter((each) => each !== follower).map((each) => each.node);
  const heard = blockades.twoWay([follower.node], others);
  later(prng.between(500, 3000), () => {
    heard();
    leader.crash('signal');
    traps.await(follower.sid);
  });
  return true;
}

/** Cuts a member's power shortly after a chosen event of a leader change, such as accepting the new epoch. */
export class Traps {
  private readonly stage: FaultContext;
  private armed: 'learnerSyncing' | 'epochProposed' | 'epochAccepted' | 'elected' | null = null;
  private awaited: number | null = null;

  constructor(stage: FaultContext) {
    this.stage = stage;
  }

  arm(): boolean {
    const { prng } = this.stage;
    this.armed = prng.pick(['learnerSyncing', 'learnerSyncing', 'epochProposed', 'epochAccepted', 'elected']);
    return true;
  }

  /** Cuts this member's power during its next synchronization with a leader. */
  await(sid: number): void {
    this.awaited = sid;
  }

  noted(sid: number, event: { readonly type: string; readonly learner?: number }): void {
    if (event.type === 'learnerSyncing' && event.learner === this.awaited) {
      this.awaited = null;
      losePowerAtAStep(this.stage.prng, this.stage.world.host(event.learner));
    }
    if (event.type !== this.armed) return;
    this.armed = null;
    const { world, prng, later } = this.stage;
    const { networkUs, disk } = world.settings;
    if (prng.chance(1, 2)) {
      losePowerAtAStep(prng, world.host(event.learner ?? sid));
      return;
    }
    const victim = world.host(
      prng.chance(1, 2) ? (event.learner ?? sid) : prng.between(1, world.settings.members),
    );
    const isAll = prng.chance(1, 4);
    later(prng.below(4 * networkUs + 6 * disk.syncUs) / 1000, () => {
      for (const host of isAll ? world.hosts : [victim]) host.crash('power');
    });
  }
}
