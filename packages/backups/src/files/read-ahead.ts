import { readSync } from 'node:fs';

const WINDOW_BYTES = 65_536;

/**
 * Reads a file through a window. Each entry of an archive needs several tiny reads, and a system call takes much longer
 * than each. It reads synchronously, because a trip through the thread pool takes longer still.
 */
export class ReadAhead {
  readonly #fd: number;
  readonly #window = Buffer.alloc(WINDOW_BYTES);
  #start = 0;
  #end = 0;

  constructor(fd: number) {
    this.#fd = fd;
  }

  has(position: number, length: number): boolean {
    return position >= this.#start && position + length <= this.#end;
  }

  /** Returns the number of bytes read, which is smaller than `into` only at the end of the file. */
  read(into: Buffer, position: number): number {
    if (into.length > WINDOW_BYTES) return readSync(this.#fd, into, { position });
    if (!this.has(position, into.length)) {
      const bytes = readSync(this.#fd, this.#window, { position });
      [this.#start, this.#end] = [position, position + bytes];
    }
    return this.#window.copy(into, 0, position - this.#start, this.#end - this.#start);
  }
}
