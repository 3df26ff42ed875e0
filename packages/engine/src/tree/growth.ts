const STEP_BYTES_MAX = 32 * 1024 * 1024;

/**
 * Returns how many more pieces of memory to allocate when all `count` are in use: a quarter more, up to 32 MiB. V8 runs
 * a full garbage collection whenever a few more megabytes of buffers are alive, so one large step is cheaper than many
 * small ones. The system provides the memory only when it is first written.
 */
export function growthStep(count: number, pieceBytes: number): number {
  return Math.max(1, Math.floor(Math.min(count / 4, STEP_BYTES_MAX / pieceBytes)));
}
