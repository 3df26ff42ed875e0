// @module-tag fuzz
// @module-tag release
import { describe, expect, it } from 'vitest';
import { simulate } from '../src/index.ts';
import { PLANTED_BUGS, PLANTED_MINUTES } from './planted-bugs.ts';

/** Long test timeout, because other test files run at the same time. */
const TIMEOUT_MS = 300_000;
/**
 * Number of seeds to try, starting at the seed recorded for the bug. Any change in a member's timing alters every run,
 * so the recorded seed may stop triggering the bug. If a test gets slow, record the seed that it finds in
 * `planted-bugs.ts`.
 */
const SEEDS_MAX = 40;
const PINNED = PLANTED_BUGS.flatMap((bug) => (bug.seed === null ? [] : [{ ...bug, seed: bug.seed }]));

describe('the simulator', () => {
  it.each(PINNED)(
    'finds a planted bug, a member of $members that $name, with seed $seed or one of the next',
    (bug) => {
      const { factory, members, breaks, reconfig, handOver = false } = bug;
      const changes = reconfig === undefined ? { observers: 0, handOver } : { ...reconfig, reconfig: true };
      const shows = (seed: number): boolean => {
        const options = { seed, members, ...changes, minutes: PLANTED_MINUTES, factory, until: breaks };
        const { violations } = simulate(options);
        return violations.some(({ invariant }) => breaks.includes(invariant));
      };
      const seeds = Array.from({ length: SEEDS_MAX }, (_, at) => bug.seed + at);
      const found = seeds.find(shows);
      expect(found).toBeDefined();
      if (found !== bug.seed) console.log(`"${bug.name}" shows with seed ${found}`);
    },
    TIMEOUT_MS,
  );
});
