import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import { connect, createServer, type Server } from 'node:net';
import path from 'node:path';
import { codeOf, DiskError, StorageError } from './storage-error.ts';

export const LOCK_NAME = 'vivarium.lock';
/** Longest socket path. sun_path has 108 bytes on Linux and 104 elsewhere, including the final zero. */
const SOCKET_PATH_BYTES_MAX = 103;

/**
 * Returns a path for a socket in `directory` that fits into a socket address. If the plain path is too long, returns
 * one through `/proc/self/fd/<directoryFd>`, which the kernel resolves to the same directory.
 */
function socketPath(directory: string, directoryFd: number, file: string): string {
  const direct = path.join(directory, file);
  if (Buffer.byteLength(direct) <= SOCKET_PATH_BYTES_MAX) return direct;
  if (process.platform === 'linux') return `/proc/self/fd/${directoryFd}/${file}`;
  const relative = path.relative(process.cwd(), direct);
  if (Buffer.byteLength(relative) <= SOCKET_PATH_BYTES_MAX) return relative;
  throw new StorageError(`the path of ${directory} is too long for the lock in it: use a shorter one`);
}

function listen(address: string): Promise<Server> {
  return new Promise((resolve, reject) => {
    // Close connections at once: other processes connect only to check that the lock's owner is alive.
    const server = createServer((socket) => socket.destroy());
    server.once('error', reject);
    server.listen(address, () => {
      server.unref();
      resolve(server);
    });
  });
}

/** Returns whether a process listens on the socket. A socket file can remain after its process has exited. */
function isAlive(address: string): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const socket = connect(address);
    socket.once('connect', () => {
      socket.destroy();
      resolve(true);
    });
    socket.once('error', (error) => {
      if (codeOf(error) === 'ECONNREFUSED' || codeOf(error) === 'ENOENT') resolve(false);
      // EAGAIN means a full backlog: the lock's owner is alive but suspended.
      else if (codeOf(error) === 'EAGAIN') resolve(true);
      else reject(error);
    });
  });
}

/**
 * Locks a directory for one member by listening on a Unix socket named `LOCK_NAME`. The socket is closed when its owner
 * ends, so it accepts connections exactly as long as the owner lives. A PID file would not work: if a member's thread
 * is terminated, its process lives on.
 */
export class DirectoryLock {
  private readonly server: Server;
  private readonly directory: string;
  private readonly inode: bigint;

  private constructor(server: Server, directory: string, inode: bigint) {
    this.server = server;
    this.directory = directory;
    this.inode = inode;
  }

  /** Throws StorageError if another process has locked the directory, or if it is not writable. */
  static async acquire(directory: string): Promise<DirectoryLock> {
    const file = path.join(directory, LOCK_NAME);
    const directoryFd = fs.openSync(directory, 'r');
    const own = `${LOCK_NAME}.${randomBytes(6).toString('hex')}`;
    try {
      const server = await listen(socketPath(directory, directoryFd, own));
      try {
        const inode = fs.statSync(path.join(directory, own), { bigint: true }).ino;
        await take(directory, own, socketPath(directory, directoryFd, LOCK_NAME));
        return new DirectoryLock(server, directory, inode);
      } catch (error) {
        server.close();
        throw error;
      } finally {
        fs.rmSync(path.join(directory, own), { force: true });
      }
    } catch (error) {
      if (error instanceof StorageError) throw error;
      throw new DiskError('lock', file, error);
    } finally {
      fs.closeSync(directoryFd);
    }
  }

  async release(): Promise<void> {
    const file = path.join(this.directory, LOCK_NAME);
    const found = fs.statSync(file, { bigint: true, throwIfNoEntry: false });
    if (found?.ino === this.inode) fs.rmSync(file, { force: true });
    await new Promise<void>((resolve) => this.server.close(() => resolve()));
  }
}

/**
 * Takes the lock by hard-linking our socket file `own` to `LOCK_NAME`. Throws if another process holds the lock.
 *
 * 1. Linking fails if the name exists, so only one of two processes succeeds.
 * 2. If the existing socket accepts a connection, another process holds the lock.
 * 3. Otherwise the socket file is stale: move it aside and try again. If the moved file is not the one that was
 *    checked, another process took the lock in between, so move the file back and throw.
 */
async function take(directory: string, own: string, lockAddress: string): Promise<void> {
  const file = path.join(directory, LOCK_NAME);
  while (!linked(path.join(directory, own), file)) {
    const probed = fs.statSync(file, { bigint: true, throwIfNoEntry: false });
    if (probed === undefined) continue;
    if (await isAlive(lockAddress)) throw heldError(directory);
    const aside = path.join(directory, `${own}.stale`);
    if (!moved(file, aside)) continue;
    if (fs.statSync(aside, { bigint: true }).ino !== probed.ino) {
      linked(aside, file);
      fs.rmSync(aside, { force: true });
      throw heldError(directory);
    }
    fs.rmSync(aside, { force: true });
  }
}

function linked(from: string, to: string): boolean {
  try {
    fs.linkSync(from, to);
    return true;
  } catch (error) {
    if (codeOf(error) === 'EEXIST') return false;
    throw error;
  }
}

function moved(from: string, to: string): boolean {
  try {
    fs.renameSync(from, to);
    return true;
  } catch (error) {
    if (codeOf(error) === 'ENOENT') return false;
    throw error;
  }
}

function heldError(directory: string): StorageError {
  return new StorageError(
    `${directory} is in use by another running server: stop that one, or name another directory`,
  );
}
