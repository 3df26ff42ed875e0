import { appendFile, stat } from 'node:fs/promises';
import { MISSING, nullIf, nullIfSystemError, rename } from '@vivarium/platform';

export interface RotatingLogOptions {
  /** Size at which a new file begins. */
  readonly bytesMax: number;
  /** Number of files, the current one included. */
  readonly files: number;
}

/** Default limits: 4 files of 10 MB each. */
const DEFAULTS: RotatingLogOptions = { bytesMax: 10_000_000, files: 4 };

/** A log file that is renamed when it is full. `NAME.1` is the newest rotated file. Write errors are ignored. */
export class RotatingLog {
  readonly #path: string;
  readonly #options: RotatingLogOptions;
  #waiting = '';
  #writing: Promise<void> | null = null;

  constructor(path: string, options: RotatingLogOptions = DEFAULTS) {
    this.#path = path;
    this.#options = options;
  }

  write(text: string): void {
    this.#waiting += text;
    this.#writing ??= this.#writeAll();
  }

  /** Resolves when everything is written. */
  async settled(): Promise<void> {
    await this.#writing;
  }

  async #writeAll(): Promise<void> {
    // Yield once, so that all lines that the caller logs synchronously are written together.
    await null;
    while (this.#waiting !== '') {
      const text = this.#waiting;
      this.#waiting = '';
      // A log that cannot be written has no place to say so.
      await this.#append(text).catch(nullIfSystemError);
    }
    this.#writing = null;
  }

  async #append(text: string): Promise<void> {
    const size = (await stat(this.#path).catch(nullIf(...MISSING)))?.size ?? 0;
    if (size > 0 && size + Buffer.byteLength(text) > this.#options.bytesMax) await this.#rotate();
    await appendFile(this.#path, text);
  }

  async #rotate(): Promise<void> {
    for (let at = this.#options.files - 1; at > 0; at -= 1) {
      const newer = at === 1 ? this.#path : `${this.#path}.${at - 1}`;
      // The file may not exist yet, or be open in another program on Windows. Logging must go on.
      await rename(newer, `${this.#path}.${at}`).catch(nullIfSystemError);
    }
  }
}
