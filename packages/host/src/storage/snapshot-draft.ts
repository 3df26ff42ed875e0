import fs from 'node:fs';
import { directWriteFlag } from '@vivarium/platform';

type Handle = fs.promises.FileHandle;

/** Direct I/O needs memory, offsets and lengths that are multiples of the disk's block size, which is at most this. */
const BLOCK_BYTES = 4096;
/** Fsync each time this many bytes are in the page cache, so that a log fsync never waits for a whole snapshot. */
const SYNC_STEP_BYTES = 4 * 1024 * 1024;

/**
 * A snapshot that is being written. Chunks of whole blocks bypass the page cache where the file system allows it: the
 * next start reads one snapshot of many, and filling the cache takes more CPU time than encoding the znodes.
 */
export class SnapshotDraft {
  readonly path: string;
  sizeBytes = 0;
  private readonly handle: Handle;
  private direct: Handle | null = null;
  private mayBeDirect = directWriteFlag() !== 0;
  private cachedBytes = 0;

  private constructor(path: string, handle: Handle) {
    this.path = path;
    this.handle = handle;
  }

  static async create(path: string): Promise<SnapshotDraft> {
    return new SnapshotDraft(path, await fs.promises.open(path, 'w', 0o644));
  }

  /** Appends bytes that begin at the start of a `pageAligned` buffer. */
  async append(bytes: Uint8Array): Promise<void> {
    const isWhole = bytes.length % BLOCK_BYTES === 0 && this.sizeBytes % BLOCK_BYTES === 0;
    let at = isWhole && this.mayBeDirect ? await this.writeDirectly(bytes) : 0;
    this.cachedBytes += bytes.length - at;
    while (at < bytes.length)
      at += (await this.handle.write(bytes, at, bytes.length - at, this.sizeBytes + at)).bytesWritten;
    this.sizeBytes += bytes.length;
    if (this.cachedBytes < SYNC_STEP_BYTES) return;
    await this.handle.datasync();
    this.cachedBytes = 0;
  }

  /** Makes all bytes durable, also those that bypassed the page cache: they may still be in the drive's. */
  sync(): Promise<void> {
    return this.handle.sync();
  }

  async close(): Promise<void> {
    await Promise.all([this.handle.close(), this.direct?.close()]);
  }

  /** Returns the number of bytes written; 0 if the file system has no direct I/O, or needs larger blocks. */
  private async writeDirectly(bytes: Uint8Array): Promise<number> {
    try {
      this.direct ??= await fs.promises.open(this.path, fs.constants.O_WRONLY | directWriteFlag());
      return (await this.direct.write(bytes, 0, bytes.length, this.sizeBytes)).bytesWritten;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EINVAL') throw error;
      this.mayBeDirect = false;
      return 0;
    }
  }
}

/** Allocates memory that begins at a page. V8 maps resizable buffers page by page; others come from `malloc`. */
export function pageAligned(length: number): Uint8Array {
  return new Uint8Array(Reflect.construct(ArrayBuffer, [length, { maxByteLength: length }]), 0, length);
}
