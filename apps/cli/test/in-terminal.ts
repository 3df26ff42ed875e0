import { PassThrough } from 'node:stream';
import { COMMANDS } from '../src/commands.ts';
import { runCommand } from '../src/run-command.ts';
import { type Streams, Terminal } from '../src/terminal/terminal.ts';

/** Keeps the signals of the test's process as they are. */
class TestTerminal extends Terminal {
  readonly interrupt = new AbortController();

  override get isInterrupted(): boolean {
    return this.interrupt.signal.aborted;
  }

  override catchStop(): AbortSignal {
    return this.interrupt.signal;
  }
}

/** Starts a command in this process. `input` is what the user types. */
export function start([name = '', ...args]: readonly string[], env: Streams['env'] = {}, input = '') {
  const printed = { stdout: '', stderr: '' };
  const streamOf = (key: keyof typeof printed) =>
    new PassThrough({ encoding: 'utf8' }).on('data', (text) => (printed[key] += text));
  const streams = {
    stdin: new PassThrough().end(input),
    stdout: streamOf('stdout'),
    stderr: streamOf('stderr'),
    env,
  };
  const terminal = new TestTerminal(streams as unknown as Streams);
  const ended = runCommand(name, COMMANDS[name]!, args, terminal).then((code) => ({ code, ...printed }));
  return {
    terminal,
    printed,
    ended,
    /** Presses Ctrl+C. */
    interrupt() {
      terminal.interrupt.abort();
      return ended;
    },
    /** Returns the lines of `--json` so far. */
    objects: () => printed.stdout.split('\n').flatMap((line) => (line === '' ? [] : JSON.parse(line))),
  };
}
