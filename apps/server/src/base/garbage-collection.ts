import { performance } from 'node:perf_hooks';
import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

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

/** A job is large from this number of znodes, or if the process grows by this much while it runs, bytes. */
export const LARGE_JOB_ZNODES = 2_000;
const LARGE_JOB_BYTES = 67_108_864;
/** Delay before memory is released, by the kind of the last job, ms. A preview is usually followed by its job. */
const RELEASE_AFTER_MS = { writes: 1_000, reads: 20_000 };
/** A full collection stops the process for longer the more is live. The heap before the jobs is an estimate of that. */
const HEAP_BEFORE_MAX = 100_663_296;
const HEAP_AFTER_MAX = 268_435_456;
/** The release waits until the event loop is busy for less than this share of the delay. */
const IDLE_UTILIZATION = 0.2;

const jobs = {
  running: 0,
  isReleaseDue: false,
  heapBefore: 0,
  timer: undefined as NodeJS.Timeout | undefined,
};
let isMemoryKept = false;

/** Turns off the release of memory after jobs. A command would only be delayed by it, because its process ends soon. */
export function keepJobMemory(): void {
  isMemoryKept = true;
}

/**
 * Notes the start of a job, and returns the function to call at its end. Once a large job has ended and no other is
 * running, their memory goes back to the operating system. V8 would keep it for as long as the process stays a little busy.
 */
export function trackJobMemory(kind: keyof typeof RELEASE_AFTER_MS): (znodes: number) => void {
  const before = process.memoryUsage.rss();
  const heap = getHeapStatistics().used_heap_size;
  jobs.heapBefore = jobs.running > 0 || jobs.isReleaseDue ? Math.min(jobs.heapBefore, heap) : heap;
  jobs.running += 1;
  clearTimeout(jobs.timer);
  return (znodes) => {
    jobs.running -= 1;
    jobs.isReleaseDue ||= znodes >= LARGE_JOB_ZNODES || process.memoryUsage.rss() - before >= LARGE_JOB_BYTES;
    if (jobs.isReleaseDue && jobs.running === 0) releaseWhenIdle(RELEASE_AFTER_MS[kind]);
  };
}

function releaseWhenIdle(delayMs: number): void {
  const since = performance.eventLoopUtilization();
  jobs.timer = setTimeout(() => {
    if (performance.eventLoopUtilization(since).utilization < IDLE_UTILIZATION) releaseMemory();
    else releaseWhenIdle(delayMs);
  }, delayMs).unref();
}

function releaseMemory(): void {
  jobs.isReleaseDue = false;
  if (isMemoryKept || jobs.heapBefore > HEAP_BEFORE_MAX) return;
  if (getHeapStatistics().used_heap_size > HEAP_AFTER_MAX) return;
  if (isTunedByUser(process.execArgv, process.env.NODE_OPTIONS)) return;
  // Only contexts that are created while the flag is set have the function. This flavor also shrinks the heap.
  setFlagsFromString('--expose-gc');
  runInNewContext("gc({ type: 'major', execution: 'sync', flavor: 'last-resort' })");
  setFlagsFromString('--no-expose-gc');
}
