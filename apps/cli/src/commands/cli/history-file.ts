import { appendFile, readFile, writeFile } from 'node:fs/promises';
import { nullIfSystemError } from '@vivarium/platform';

const RETAINED_LINES_MAX = 1_000;

/** Keeps the lines typed at the terminal between sessions, in a file that only its owner can read. */
export class ShellHistoryFile {
  readonly #path: string;
  #lines: string[];

  private constructor(path: string, lines: string[]) {
    this.#path = path;
    this.#lines = lines;
  }

  /** Reads the history. If the file is missing or unreadable, the history is empty. */
  static async open(path: string): Promise<ShellHistoryFile> {
    const text = (await readFile(path, 'utf8').catch(nullIfSystemError)) ?? '';
    const lines = text.split('\n').filter((line) => line !== '');
    if (lines.length > RETAINED_LINES_MAX * 2) {
      const retained = lines.slice(-RETAINED_LINES_MAX);
      await writeFile(path, `${retained.join('\n')}\n`, { mode: 0o600 }).catch(nullIfSystemError);
      return new ShellHistoryFile(path, retained);
    }
    return new ShellHistoryFile(path, lines);
  }

  /** The history lines, newest first, as readline expects them. */
  get newestFirst(): string[] {
    return this.#lines.slice(-RETAINED_LINES_MAX).reverse();
  }

  /** Adds a line, unless it holds credentials or repeats the last one. */
  async add(line: string): Promise<void> {
    if (line.trim() === '' || /^\s*addauth\b/.test(line) || line === this.#lines.at(-1)) return;
    this.#lines.push(line);
    await appendFile(this.#path, `${line}\n`, { mode: 0o600 }).catch(nullIfSystemError);
  }
}
