import { type FileHandle, open, stat, truncate } from 'node:fs/promises';
import { dirname } from 'node:path';
import { nullIf, nullIfSystemError, syncDirectory } from '@vivarium/platform';
import { apiError, FaultError } from '../../base/faults.ts';
import { diskFault } from '../files/disk-fault.ts';

/**
 * An append-only file that recovers from a full disk or a deleted folder. After a failure it reopens the file and
 * truncates any partly written text before it appends again.
 */
export class AppendFile {
  readonly path: string;
  #handle: FileHandle | null = null;
  #hasFailed = false;
  /** Inode of the file that `#synced` and `#unsynced` refer to; null before the first write. */
  #inode: string | null = null;
  /** Number of bytes that are known to be on disk. */
  #synced = 0;
  /** Text appended after the synced bytes. A failed sync may lose it, so it is kept to be written again. */
  #unsynced: Buffer[] = [];

  constructor(path: string) {
    this.path = path;
  }

  /**
   * Opens the file if necessary. Returns false if the file at the path is not the one that was last written to.
   *
   * @throws DATA_FOLDER_MISSING, DATA_FOLDER_READ_ONLY, DISK_FULL, AUDIT_FAILED
   */
  async ready(): Promise<boolean> {
    if (this.#handle !== null && !this.#hasFailed) return true;
    await this.#drop();
    try {
      const handle = await open(this.path, 'a+', 0o600);
      this.#handle = handle;
      const before = this.#inode;
      this.#inode = await inodeOf(handle);
      const { size } = await handle.stat();
      if (this.#inode === before) {
        // Truncate by path, because Windows refuses it on a handle that was opened for appending.
        if (size > this.#synced) await truncate(this.path, this.#synced);
        await handle.appendFile(Buffer.concat(this.#unsynced));
      } else {
        this.#synced = size;
        // If a crash left the last line incomplete, keep that line and start a new one.
        this.#unsynced = size === 0 || (await endsLine(handle, size)) ? [] : [Buffer.from('\n')];
        await handle.appendFile(Buffer.concat(this.#unsynced));
        if (size === 0) await syncDirectory(dirname(this.path)).catch(ignoreUnsupported);
      }
      this.#hasFailed = false;
      return before === null || this.#inode === before;
    } catch (error) {
      throw this.#failed(error);
    }
  }

  /**
   * Resolves once the text is on disk.
   * @throws the errors of `ready`
   */
  async append(text: string): Promise<void> {
    await this.ready();
    const handle = this.#handle as FileHandle;
    const bytes = Buffer.from(text);
    try {
      await handle.appendFile(bytes);
      await handle.datasync();
      // Writing to a deleted file succeeds, so check that the path still points to our inode.
      if (inodeIn(await stat(this.path, { bigint: true })) !== this.#inode) throw missing();
    } catch (error) {
      throw this.#failed(error);
    }
    for (const { length } of [...this.#unsynced, bytes]) this.#synced += length;
    this.#unsynced = [];
  }

  /**
   * Appends text without fsync. The next `append` or `close` syncs the text, and writes it again if this write failed.
   */
  async note(text: string): Promise<void> {
    const bytes = Buffer.from(text);
    this.#unsynced.push(bytes);
    if (this.#handle === null || this.#hasFailed) return;
    await this.#handle.appendFile(bytes).catch((error: unknown) => this.#failed(error));
  }

  async close(): Promise<void> {
    if (this.#unsynced.length > 0) await this.append('').catch(nullIf(FaultError));
    await this.#drop();
  }

  async #drop(): Promise<void> {
    const handle = this.#handle;
    this.#handle = null;
    // Required data have been synced, or are written again.
    await handle?.close().catch(nullIfSystemError);
  }

  #failed(error: unknown): FaultError {
    this.#hasFailed = true;
    return diskFault(error) ?? apiError('AUDIT_FAILED');
  }
}

function missing(): NodeJS.ErrnoException {
  return Object.assign(new Error('the file was moved or deleted'), { code: 'ENOENT' });
}

async function inodeOf(handle: FileHandle): Promise<string> {
  return inodeIn(await handle.stat({ bigint: true }));
}

function inodeIn({ dev, ino }: { readonly dev: bigint; readonly ino: bigint }): string {
  return `${dev}:${ino}`;
}

async function endsLine(handle: FileHandle, size: number): Promise<boolean> {
  const { buffer } = await handle.read(Buffer.alloc(1), 0, 1, size - 1);
  return buffer[0] === 0x0a;
}

/** Ignores the errors of file systems that cannot fsync a directory. */
function ignoreUnsupported(error: NodeJS.ErrnoException): void {
  if (!['EISDIR', 'EPERM', 'EINVAL', 'EACCES'].includes(error.code ?? '')) throw error;
}
