import type { MemberHost } from '../host/member-host.ts';
import type { DialAttempt } from '../links/network.ts';
import type { Nemesis } from '../nemesis/nemesis.ts';
import type { SimPrng } from '../prng/prng.ts';
import type { World } from './world.ts';

/** Time within which a quorum must serve. It allows for one leader that waits for the longest initLimit in vain. */
const ELECTED_US = 30_000_000;
const STEP_US = 100_000;
const RESTARTS = 2;
const DOWN_MS_MAX = 6000;

type Refusal = (strays: readonly string[], route: DialAttempt) => boolean;

/** Faults that let a member vote but not follow, with the connections that each refuses. */
const FAULTS = {
  'wrong ports for the others': (strays, { from }) => strays.includes(from),
  'wrong quorum ports for the others': (strays, { from, port }) => port === 'quorum' && strays.includes(from),
  'a firewall before the quorum ports': (strays, { from, to, port }) =>
    port === 'quorum' && (strays.includes(from) || strays.includes(to)),
} satisfies Record<string, Refusal>;

/** Voters that can vote but not follow, and the other voters, which are just enough for a quorum. */
export interface Strays {
  readonly sids: readonly number[];
  readonly quorum: readonly number[];
  readonly fault: keyof typeof FAULTS;
}

export function chooseStrays(voters: ReadonlySet<number>, prng: SimPrng): Strays {
  const sids = prng.shuffled([...voters]);
  const quorum = sids.splice(0, Math.floor(voters.size / 2) + 1);
  return { sids, quorum, fault: prng.pick(Object.keys(FAULTS) as Strays['fault'][]) };
}

/**
 * Checks that a quorum that can connect elects a leader beside stray voters: at once, and again after each restart of
 * one of its members. Finally heals the strays.
 */
export function demandElections(
  world: World,
  nemesis: Nemesis,
  { sids, quorum, fault }: Strays,
  prng: SimPrng,
): void {
  const { network, schedule } = world;
  const voters = [...quorum, ...sids].map((sid) => world.host(sid));
  const strays = sids.map((sid) => world.host(sid).node);
  network.refuses = (route) => FAULTS[fault](strays, route);
  nemesis.troubleUntilUs = Number.POSITIVE_INFINITY;
  // An election link between two strays may remain, and pass on the vote of one that no other member hears.
  const cut = prng.chance(1, 2) ? voters : voters.slice(0, quorum.length);
  for (const stray of strays)
    for (const { node } of cut) if (node !== stray) network.resetBetween(stray, node);
  let isServing = untilServing(world, voters);
  for (let restart = 0; restart < RESTARTS && isServing; restart++) {
    const upUs = schedule.nowUs + 1000 * prng.between(1, DOWN_MS_MAX);
    nemesis.whileDown(world.host(prng.pick(quorum)), () => schedule.run(upUs));
    isServing = untilServing(world, voters);
  }
  network.refuses = null;
  if (!isServing)
    world.protest(
      'I31',
      `a quorum has no leader after ${ELECTED_US / 1e6} s beside ${strays.join()} with ${fault}`,
    );
}

/** Runs until a majority serves, whose leader may be a stray. Returns false if time runs out. */
function untilServing({ schedule }: World, voters: readonly MemberHost[]): boolean {
  const endUs = schedule.nowUs + ELECTED_US;
  while (schedule.nowUs < endUs) {
    schedule.run(schedule.nowUs + STEP_US);
    if (2 * voters.filter(({ member }) => member?.view().serving).length > voters.length) return true;
  }
  return false;
}
