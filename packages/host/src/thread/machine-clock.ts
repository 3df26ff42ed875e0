const NS_PER_MS = 1e6;

/**
 * Offset between this thread's `performance.now()`, which counts from the thread's start, and the machine's monotonic
 * clock, which all threads share. The thread's wall-clock start time cannot serve as the offset, because the wall clock
 * may have been adjusted since.
 */
const OFFSET_MS = Number(process.hrtime.bigint()) / NS_PER_MS - performance.now();

/** Converts a `performance.now()` time of this thread to the machine's monotonic clock. Both are in ms. */
export function toMachineMs(threadMs: number): number {
  return threadMs + OFFSET_MS;
}

/** Converts a time on the machine's monotonic clock to this thread's `performance.now()` time. Both are in ms. */
export function fromMachineMs(machineMs: number): number {
  return machineMs - OFFSET_MS;
}
