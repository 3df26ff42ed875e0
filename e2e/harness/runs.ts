/** Scales all random runs. `npm test` has the default, CI sets 1, and a scheduled stage more. */
const SCALE = Number(process.env.VIVARIUM_TEST_SCALE || 0.2);
if (!(SCALE > 0)) throw new Error('VIVARIUM_TEST_SCALE: must be a number above 0');

/** Returns how often to repeat a random run that CI repeats `inCi` times; at least once. */
export function runs(inCi: number): number {
  return Math.ceil(inCi * SCALE);
}

/** Returns the seeds of those runs, from 1 on. */
export function seeds(inCi: number): number[] {
  return Array.from({ length: runs(inCi) }, (_, at) => at + 1);
}
