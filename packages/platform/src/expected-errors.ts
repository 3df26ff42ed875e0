/** Codes of a path that does not exist. ENOTDIR means that one of its folders is a file. */
export const MISSING = ['ENOENT', 'ENOTDIR'] as const;

/** Whether an error is a system error with one of these codes. */
export function hasCode(error: unknown, ...codes: readonly string[]): boolean {
  return codes.includes((error as NodeJS.ErrnoException | null)?.code ?? '');
}

/** Whether an error comes from a failed system call. */
export function isSystemError(error: unknown): boolean {
  return error instanceof Error && 'syscall' in error;
}

/** Creates a handler for `catch` that returns null for the named codes and classes of errors, and throws all others. */
export function nullIf(
  ...expected: readonly (string | (abstract new (...args: never[]) => Error))[]
): (error: unknown) => null {
  return (error) => {
    if (expected.some((each) => (typeof each === 'string' ? hasCode(error, each) : error instanceof each)))
      return null;
    throw error;
  };
}

/** Like `nullIf`, for every failed system call. Use it only for work that may be left out, and say why it may. */
export function nullIfSystemError(error: unknown): null {
  if (isSystemError(error)) return null;
  throw error;
}
