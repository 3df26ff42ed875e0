import { open } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { snapshotName } from '@vivarium/engine';
import { hex64, type Zxid } from '@vivarium/jute';
import type { AdminConfig } from '../config/admin-settings.ts';
import { plainAddress } from '../net/address.ts';
import { storageFolders } from '../storage/data-directory.ts';
import type { AdminContext } from './admin-commands.ts';
import { CommandRateLimit } from './rate-limit.ts';
import { sentSize, snapshotBytes } from './snapshot-file.ts';

/** An error response to a command. As in Apache, the HTTP status says what failed; `error` may add an explanation. */
export interface AdminError {
  readonly status: number;
  readonly error: string | null;
}

/**
 * Authorizes a `snapshot` or `restore` request. Returns null if the caller has every permission on the root node;
 * otherwise returns the error response.
 */
export function refuseLogin(request: IncomingMessage, { member }: AdminContext): AdminError | null {
  const header = request.headers.authorization;
  if (header === undefined) return { status: 401, error: 'Auth info is missing for the command' };
  const [scheme = '', data, ...more] = header.split(' ');
  const address = plainAddress(request.socket.remoteAddress ?? '');
  const login = data === undefined ? null : Buffer.from(data, 'latin1');
  const result = more.length > 0 ? 'invalid' : member.checkAdministrator(scheme, login, address);
  if (result === 'invalid') return { status: 401, error: 'Not authenticated' };
  return result === 'denied' ? { status: 403, error: 'Not authorized' } : null;
}

/** Handles the AdminServer's rate-limited `snapshot` command. */
export class SnapshotCommand {
  private readonly config: AdminConfig;
  private readonly limit: CommandRateLimit;

  constructor(config: AdminConfig) {
    this.config = config;
    this.limit = new CommandRateLimit(config.limitIntervalMs);
  }

  /**
   * Stores a snapshot and sends it, unless the client asks for `streaming=false`.
   *
   * @returns null if the snapshot was sent; otherwise the HTTP status and error for the caller to send
   */
  async answer(
    parameters: URLSearchParams,
    response: ServerResponse,
    context: AdminContext,
  ): Promise<AdminError | null> {
    if (!this.config.snapshotEnabled) return { status: 503, error: null };
    if (!this.limit.allows()) return { status: 429, error: null };
    const isWanted = (parameters.get('streaming') ?? 'true').toLowerCase() === 'true';
    try {
      const zxid = await stored(response, context);
      const { snapshotDirectory } = storageFolders(context.config.dataDir, context.config.dataLogDir);
      const file = await open(join(snapshotDirectory, snapshotName(zxid)));
      try {
        const size = sentSize((await file.stat()).size);
        response.setHeader('last_zxid', hex64(zxid));
        response.setHeader('snapshot_size', size);
        if (!isWanted) return { status: 200, error: null };
        response.writeHead(200, { 'content-type': 'application/octet-stream', 'content-length': size });
        await pipeline(Readable.from(snapshotBytes(file, zxid)), response);
      } finally {
        await file.close();
      }
      return null;
    } catch (error) {
      if (response.headersSent || response.destroyed) return null;
      context.logger.warn(`AdminServer snapshot request failed: ${(error as Error).message}`);
      return { status: 500, error: null };
    }
  }
}

/** Resolves with the zxid of a new snapshot. */
async function stored(response: ServerResponse, { takeSnapshot }: AdminContext): Promise<Zxid> {
  const gone = new AbortController();
  const abort = (): void => gone.abort();
  response.once('close', abort);
  try {
    return await withoutIdleLimit(response, () => takeSnapshot(gone.signal));
  } finally {
    response.off('close', abort);
  }
}

/** Disables the socket's `admin.idleTimeout` while `work` runs, because a large tree can take longer. */
export async function withoutIdleLimit<T>({ socket }: ServerResponse, work: () => Promise<T>): Promise<T> {
  const idleMs = socket?.timeout ?? 0;
  socket?.setTimeout(0);
  try {
    return await work();
  } finally {
    socket?.setTimeout(idleMs);
  }
}
