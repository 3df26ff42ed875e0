/**
 * Reported when a member stopped serving because its disk is full. Once there is free space, the member can be
 * restarted from its data directory.
 */
export class DiskFullError extends Error {
  override readonly name = 'DiskFullError';
}
