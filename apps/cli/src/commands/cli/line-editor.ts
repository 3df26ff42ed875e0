import { homedir } from 'node:os';
import { join } from 'node:path';
import { createInterface, cursorTo, type Interface } from 'node:readline';
import type { Completions } from '@vivarium/shell';
import { ShellHistoryFile } from './history-file.ts';

const HISTORY_FILE = '.vivarium_cli_history';

interface EditedShell {
  prompt(): string;
  complete(line: string): Promise<Pick<Completions, 'start' | 'words'>>;
}

/**
 * Reads lines from a terminal, with editing, completion by Tab, and the history of earlier sessions. Output
 * that arrives meanwhile, such as a watch event, is printed above the line being typed.
 */
export class LineEditor {
  readonly #shell: EditedShell;
  readonly #run: (line: string, signal: AbortSignal) => Promise<boolean>;
  #readline: Interface | null = null;
  #typing = false;

  /** `run` resolves to true to end the shell. */
  constructor(shell: EditedShell, run: (line: string, signal: AbortSignal) => Promise<boolean>) {
    this.#shell = shell;
    this.#run = run;
  }

  /** Passes each line to `run`, one at a time, until `run` ends the shell or the input ends. */
  async serve(): Promise<void> {
    const history = await ShellHistoryFile.open(
      process.env.VIVARIUM_CLI_HISTORY ?? join(homedir(), HISTORY_FILE),
    );
    const readline = createInterface({
      input: process.stdin,
      output: process.stdout,
      history: history.newestFirst,
      historySize: 1_000,
      completer: (line: string, done: (error: Error | null, completions: [string[], string]) => void) => {
        this.#shell.complete(line).then(
          ({ start, words }) => done(null, [[...words], line.slice(start)]),
          () => done(null, [[], line]),
        );
      },
    });
    this.#readline = readline;
    let command: AbortController | null = null;
    // Ctrl-C stops the running command, or clears the line being typed. It never ends the shell.
    readline.on('SIGINT', () => {
      if (command !== null) command.abort(new Error('interrupted'));
      else this.#discardLine(readline);
    });
    this.#prompt(readline);
    for await (const line of readline) {
      this.#typing = false;
      await history.add(line);
      command = new AbortController();
      const ends = await this.#run(line, command.signal);
      command = null;
      if (ends) break;
      this.#prompt(readline);
    }
    readline.close();
  }

  /** Calls `write` to print above the line being typed. */
  above(write: () => void): void {
    const readline = this.#readline;
    if (readline === null || !this.#typing) {
      write();
      return;
    }
    cursorTo(process.stdout, 0);
    process.stdout.write('\x1b[J');
    write();
    readline.prompt(true);
  }

  #prompt(readline: Interface): void {
    readline.setPrompt(this.#shell.prompt());
    this.#typing = true;
    readline.prompt();
  }

  #discardLine(readline: Interface): void {
    process.stdout.write('^C\n');
    readline.write(null, { ctrl: true, name: 'e' });
    readline.write(null, { ctrl: true, name: 'u' });
    readline.prompt();
  }
}
