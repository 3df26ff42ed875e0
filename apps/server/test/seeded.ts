import { createHash } from 'node:crypto';

/** Returns a function that draws whole numbers below its argument. */
export function seeded(seed: number): (below: number) => number {
  let drawn = 0;
  return (below) => createHash('sha256').update(`${seed} ${drawn++}`).digest().readUInt32BE() % below;
}
