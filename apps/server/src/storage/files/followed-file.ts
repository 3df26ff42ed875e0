import { type FileHandle, open, stat } from 'node:fs/promises';

const CHUNK = 262_144;
/** An unterminated line is discarded once it exceeds this size. */
const LINE_BYTES_MAX = 1_048_576;
const LOOK_MS = 1_000;

export interface FollowedFileOptions {
  readonly path: string;
  /** Maximum backlog to read, bytes. If more is unread, at startup or after a long pause, older text is skipped. */
  readonly tailBytes: number;
  /** Receives complete lines, in the order of the file. */
  readonly onText: (lines: string) => void;
  /** Called with the error message when the file becomes unreadable, and with null when it is readable again. */
  readonly onFault: (cause: string | null) => void;
  /** Interval of polling the file for new lines, ms. Default: 1 s. */
  readonly lookMs?: number;
}

/**
 * Follows a text file like `tail -F`. If log rotation replaces the file, the old one is first read to its end; if it
 * truncates the file, reading restarts at the beginning.
 */
export class FollowedFile {
  readonly #options: FollowedFileOptions;
  #file: { readonly handle: FileHandle; readonly inode: number } | null = null;
  #at = 0;
  #rest = Buffer.alloc(0);
  #fault: string | null = null;
  #isClosed = false;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #polling: Promise<void>;

  constructor(options: FollowedFileOptions) {
    this.#options = options;
    this.#polling = this.#poll();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    clearTimeout(this.#timer);
    await this.#polling;
    await this.#file?.handle.close();
  }

  async #poll(): Promise<void> {
    try {
      await this.#follow();
      this.#report(null);
    } catch (error) {
      this.#report(error instanceof Error ? error.message : String(error));
    }
    if (this.#isClosed) return;
    this.#timer = setTimeout(() => {
      this.#polling = this.#poll();
    }, this.#options.lookMs ?? LOOK_MS);
  }

  async #follow(): Promise<void> {
    const { path, tailBytes } = this.#options;
    const { ino, size } = await stat(path);
    if (this.#file !== null && this.#file.inode !== ino) {
      await this.#read(this.#file.handle);
      await this.#file.handle.close();
      this.#file = null;
      this.#start(0);
    }
    if (this.#file === null) {
      const handle = await open(path, 'r');
      this.#file = { handle, inode: (await handle.stat()).ino };
    }
    if (size < this.#at) this.#start(0);
    if (size - this.#at > tailBytes) this.#start(size - tailBytes);
    await this.#read(this.#file.handle);
  }

  #start(at: number): void {
    this.#at = at;
    this.#rest = Buffer.alloc(0);
  }

  async #read(handle: FileHandle): Promise<void> {
    const chunk = Buffer.allocUnsafe(CHUNK);
    while (!this.#isClosed) {
      const { bytesRead } = await handle.read(chunk, 0, CHUNK, this.#at);
      if (bytesRead === 0) return;
      this.#at += bytesRead;
      const bytes = Buffer.concat([this.#rest, chunk.subarray(0, bytesRead)]);
      const end = bytes.lastIndexOf('\n') + 1;
      if (end > 0) this.#options.onText(bytes.toString('utf8', 0, end));
      const rest = bytes.subarray(end);
      this.#rest = rest.length > LINE_BYTES_MAX ? Buffer.alloc(0) : Buffer.from(rest);
    }
  }

  #report(fault: string | null): void {
    if (fault === this.#fault) return;
    this.#fault = fault;
    this.#options.onFault(fault);
  }
}
