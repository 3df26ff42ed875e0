import { createHash } from 'node:crypto';

const SEED_MAX = 2 ** 30;
const SHAPES = [
  { members: 3, observers: 1 },
  { members: 5, observers: 0 },
  { members: 3, observers: 0 },
  { members: 5, observers: 1 },
  { members: 1, observers: 0 },
];
const FRESH_MINUTES = 10;
const PINNED_MINUTES = 12;

const PINNED_EACH = 10;
/** Simulation runs that are skipped because too little happens in them. Format: "<voters>+<observers> <seed>". */
const IDLE = new Set(['5+1 6']);

/** Returns the simulation runs whose seeds are fixed, so that every git commit is tested with the same runs. */
export function pinnedRuns() {
  return SHAPES.flatMap((shape) => {
    const runs = [];
    for (let seed = 1; runs.length < PINNED_EACH; seed++) {
      if (IDLE.has(`${shape.members}+${shape.observers} ${seed}`)) continue;
      runs.push({ seed, ...shape, minutes: PINNED_MINUTES });
    }
    return runs;
  });
}

/**
 * Returns the simulation run number `index` among the runs without a fixed seed. Its seed is derived from the text
 * `origin`, so the same text gives the same runs.
 */
export function freshRun(origin, index) {
  const seed = createHash('sha256').update(`${origin} ${index}`).digest().readUInt32BE(0) % SEED_MAX;
  return { seed, ...SHAPES[index % SHAPES.length], minutes: FRESH_MINUTES };
}
