import { expect, it } from 'vitest';
import { runs } from '../../../../e2e/harness/runs.ts';
import { Nemesis } from '../../src/nemesis/nemesis.ts';
import { SimPrng } from '../../src/prng/prng.ts';
import { OnlineChecks } from '../../src/run/online-checks.ts';
import { settingsOf } from '../../src/run/settings.ts';
import { production } from '../../src/run/simulate.ts';
import { demandElections, type Strays } from '../../src/run/stray-voters.ts';
import { World } from '../../src/run/world.ts';

const SEEDS = runs(4);
const START_US = 2_000_000;

it.each<Strays>([
  { sids: [1, 2], quorum: [3, 4, 5], fault: 'wrong ports for the others' },
  { sids: [2, 5], quorum: [1, 3, 4], fault: 'wrong ports for the others' },
  { sids: [4, 5], quorum: [1, 2, 3], fault: 'a firewall before the quorum ports' },
])('a quorum elects a leader beside the voters $sids with $fault', (strays) => {
  for (let seed = 1; seed <= SEEDS; seed++) {
    const prng = new SimPrng(seed);
    const settings = settingsOf({ seed, members: 5, observers: 0, minutes: 1 }, prng.fork());
    const world = new World(settings, production, new OnlineChecks(5), prng.fork());
    for (const host of world.hosts) host.start();
    world.schedule.run(START_US);
    demandElections(world, new Nemesis(world, prng.fork()), strays, prng.fork());
    expect(world.violations.all, `seed ${seed}`).toEqual([]);
  }
});
