import { ConfigError } from '@vivarium/config';
import { LogError, type Reason, SnapshotError } from '@vivarium/engine';
import { StorageError } from '../storage/storage-error.ts';

/**
 * Thrown if a server cannot start for a reason outside the program. The message is one sentence for the
 * operator.
 */
export class StartError extends Error {
  override readonly name = 'StartError';
  readonly reason: Reason | undefined;

  constructor(message: string, options?: ErrorOptions & { readonly reason?: Reason }) {
    super(message, options);
    this.reason = options?.reason;
  }
}

/**
 * Returns the message for the operator if the cause is outside the program: a configuration, a file or a port. Returns
 * null for any other error, which indicates a bug.
 */
export function operatorMessage(error: unknown): string | null {
  const known = [ConfigError, StartError, StorageError, LogError, SnapshotError];
  if (!(error instanceof Error)) return null;
  if (known.some((kind) => error instanceof kind)) return error.message;
  const { code, path, syscall, port } = error as NodeJS.ErrnoException & { readonly port?: number };
  if (syscall === 'listen' && port !== undefined) return portError(null, null, port, error).message;
  return path === undefined || syscall === undefined ? null : `cannot ${syscall} ${path}: ${code}`;
}

const MEANINGS: Readonly<Record<string, string>> = {
  EADDRINUSE: 'it is in use: stop the server that is using it, or choose another port',
  EACCES: 'permission denied: choose a port above 1023',
  EADDRNOTAVAIL: 'this machine has no such address: check the configured address',
  ENOTFOUND: 'the host name cannot be resolved: check its spelling',
};

/** Returns the error for a port that could not be opened. `key` is the setting that configures the port. */
export function portError(key: string | null, host: string | null, port: number, error: unknown): StartError {
  const code = (error as NodeJS.ErrnoException).code ?? '';
  const meaning = MEANINGS[code] ?? String(error);
  const where = host === null ? `port ${port}` : `port ${port} on ${host}`;
  const asked = key === null ? '' : ` (${key})`;
  return new StartError(`cannot open ${where}${asked}: ${meaning}`, { cause: error });
}
