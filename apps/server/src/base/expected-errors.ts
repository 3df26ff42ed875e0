export { hasCode, MISSING, nullIf } from '@vivarium/platform';

/** Like `nullIf`, for every failed system call. Use it only for work that may be left out, and say why it may. */
export function nullIfSystemError(error: unknown): null {
  if (error instanceof Error && 'syscall' in error) return null;
  throw error;
}
