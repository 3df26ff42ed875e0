import { setFlagsFromString } from 'node:v8';

// These functions change V8's flags for the rest of the process. Do not call them at the start, because a changed flag
// invalidates the cached code of the built-in modules that are loaded later.

/**
 * The parts of `--single-threaded-gc` that V8 reads anew for each collection. Its other parts can only be chosen on the
 * command line: turning off concurrent marking in a running process crashes it.
 */
const ONE_THREAD = [
  '--no-parallel-scavenge',
  '--no-parallel-compaction',
  '--no-parallel-pointer-update',
  '--no-concurrent-array-buffer-sweeping',
];

/** Flags that tune the collector. A mere limit, such as `--max-old-space-size`, is not among them. */
const TUNING_FLAG =
  /^--\S*(threaded|parallel|concurrent|scaveng|semi.space|heap.growing|minor.m[sc]|optimize.for.size)/;

function isTunedByUser(execArgv: readonly string[], nodeOptions = ''): boolean {
  return [...execArgv, ...nodeOptions.split(/[\s"]+/)].some((flag) => TUNING_FLAG.test(flag));
}

/** Returns the flags with which a team server collects garbage; none if the user has tuned the collector. */
export function chooseFleetFlags(execArgv: readonly string[], nodeOptions = ''): string[] {
  return isTunedByUser(execArgv, nodeOptions) ? [] : [...ONE_THREAD, '--heap-growing-percent=65'];
}

/** Collects garbage on one thread. A fleet makes many small collections, in which helper threads mostly wait for each other. */
export function tuneForFleet(): void {
  for (const flag of chooseFleetFlags(process.execArgv, process.env.NODE_OPTIONS)) setFlagsFromString(flag);
}

/**
 * Makes V8 collect garbage once the heap has grown by 40%. By default it may wait until the heap is four times its
 * live size, and a large job fills all of that.
 */
export function limitHeapGrowth(): void {
  if (!isTunedByUser(process.execArgv, process.env.NODE_OPTIONS))
    setFlagsFromString('--heap-growing-percent=40');
}
