import { readFile } from 'node:fs/promises';
import { parseSessionTarget, ZooKeeperError } from '@vivarium/client';
import { FULL_VERSION } from '@vivarium/host';
import { decodeText } from '@vivarium/platform';
import type { TerminalGuard } from '@vivarium/server';
import { complete, type Outcome, Shell } from '@vivarium/shell';
import type { Input } from '../../flags/command.ts';
import { namesEnsemble, withEnvironment } from '../../flags/target-flags.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import { type CliArguments, cliArgumentsOf, parseOptions } from './cli-arguments.ts';
import { type CliOutput, jsonOutput, stderrOutput, textOutput } from './cli-output.ts';
import { type CliTarget, targetOf } from './cli-target.ts';
import { LineEditor } from './line-editor.ts';
import { runScript } from './run-script.ts';
import { usesLostCharacters } from './script-lines.ts';
import { SizeCheckedClient } from './size-checked-client.ts';
import { readValue, writeValue } from './value-files.ts';

/**
 * Runs `vivarium cli`. It runs the zkCli.sh command in the arguments, or else the commands from standard input.
 * @returns the exit code of the last command: 1 if it failed, 127 if it is unknown. A script also exits with 1 if an
 * earlier command failed.
 */
export async function run({ args }: Input, terminal: Terminal): Promise<number> {
  const { flags: given, command } = parseOptions(args);
  // The files of other programs can name the servers too.
  const isNamed =
    (given['-server'] ?? given['-client-configuration'] ?? given['client-config']) !== undefined;
  const flags = isNamed ? given : withEnvironment(given, terminal);
  const { ensemble, ...others } = flags;
  if (flags.url !== undefined || (ensemble !== undefined && !isNamed && !namesEnsemble(others)))
    return (await import('./served-shell.ts')).runServedShell({ flags, command }, terminal);
  const parsed = cliArgumentsOf({ flags, command });
  const safeguards = parsed.connectConfig === null ? null : await import('./terminal-guard.ts');
  safeguards?.checkUnlockReason(parsed.unlockReason);
  const target = await targetOf(parsed);
  const { file, connectString } = target;
  const guard = safeguards && file && new safeguards.TerminalGuard(file, connectString, parsed);
  terminal.exitOnClosedPipe();
  const input = parsed.input === undefined ? undefined : await readValue(parsed.input);
  const session = new CliSession(parsed, target, guard, input);
  let code: number;
  try {
    code = await session.run();
  } finally {
    await session.close();
  }
  if (session.isDiagnosing) await exitWhenWritten(code);
  return code;
}

/** Ends the process without waiting for open connections. Output to a pipe may still be buffered. */
async function exitWhenWritten(code: number): Promise<void> {
  for (const stream of [process.stdout, process.stderr]) await new Promise((done) => stream.write('', done));
  process.exit(code);
}

/** `connect` reports nothing until it times out, so the connection is diagnosed after this time, ms. */
const DIAGNOSE_AFTER_MS = 2_000;

/** Largest write unless `jute.maxbuffer` is given. The dashboard has the same. */
const REQUEST_BYTES_MAX = 33_554_432;

/** Reads the file of `reconfig -file`. As in any Java properties file, its comments may be in any encoding. */
async function readProperties(path: string): Promise<string> {
  return decodeText(await readFile(path), (error) => {
    if (error.problem === 'zero') throw error;
  });
}

class CliSession {
  readonly #args: CliArguments;
  readonly #target: CliTarget;
  readonly #output: CliOutput;
  readonly #shell: Shell;
  #terminal: LineEditor | null = null;
  /** The value that `get` has read for `--output`. */
  #value: Uint8Array | null = null;
  #exitCode = 0;
  #explained: Promise<void> | null = null;
  #hasConnected = false;

  constructor(
    args: CliArguments,
    target: CliTarget,
    guard: TerminalGuard | null,
    input: Uint8Array | undefined,
  ) {
    const { connectString, options } = target;
    this.#args = args;
    this.#target = target;
    this.#output = args.isJson ? jsonOutput : args.output === '-' ? stderrOutput : textOutput;
    const { TZ: timeZone } = process.env;
    const keep = (value: Uint8Array): void => {
      this.#value = value;
    };
    this.#shell = new Shell({
      open: (servers) =>
        new SizeCheckedClient(
          servers,
          {
            maxRequestBytes: REQUEST_BYTES_MAX,
            sessionTimeoutMs: args.timeoutMs,
            acceptReadOnly: args.acceptReadOnly,
            dropWatchesWhenBehind: true,
            ...options,
          },
          args.allowsUnchecked,
        ),
      connectString,
      connectDeadlineMs: args.timeoutMs,
      print: (line) => this.#above(() => this.#output.print(line)),
      onEvent: (event) => this.#above(() => this.#output.event(event)),
      version: FULL_VERSION,
      ...(timeZone === undefined || timeZone === '' ? {} : { timeZone }),
      input,
      output: args.output === undefined ? undefined : keep,
      readTextFile: readProperties,
      permit: (command) => guard?.permit(this.#shell.address, command),
      hides: (path) => guard?.hides(this.#shell.address, path) ?? false,
    });
  }

  async run(): Promise<number> {
    const { command, output } = this.#args;
    this.#output.printNote(`Connecting to ${this.#target.connectString}`);
    const reportTimer = setTimeout(() => void this.#explain(), DIAGNOSE_AFTER_MS);
    try {
      await this.#shell.connect();
      await this.#checkChroot();
      this.#hasConnected = true;
    } catch (error) {
      if (!(error instanceof ZooKeeperError)) throw error;
      process.stderr.write(`KeeperErrorCode = ${error.message}\n`);
      await this.#explain();
      return 1;
    } finally {
      clearTimeout(reportTimer);
    }
    if (command !== null) this.#ended(await this.#shell.runWords(command));
    else if (process.stdin.isTTY) await this.#fromTerminal();
    else await this.#fromPipe();
    if (output !== undefined && this.#value !== null) await writeValue(output, this.#value);
    return this.#exitCode;
  }

  /** Whether a slow connection has started a diagnosis, which may still be waiting for a server. */
  get isDiagnosing(): boolean {
    return this.#hasConnected && this.#explained !== null;
  }

  close(): Promise<void> {
    return this.#shell.close();
  }

  /** Prints why the client is not connected, at most once. */
  #explain(): Promise<void> {
    this.#explained ??= this.#diagnose().then((diagnosis) => {
      const { state } = this.#shell.zk;
      if (this.#hasConnected || state.name === 'connected' || state.name === 'read-only') return;
      const text =
        diagnosis === null ? 'cause' in state && state.cause : `${diagnosis.cause} ${diagnosis.fix}`;
      if (text) process.stderr.write(`${text}\n`);
    });
    return this.#explained;
  }

  async #diagnose() {
    const { explainConnection } = await import('./explain-connection.ts');
    return explainConnection(this.#target);
  }

  /** Reports a chroot that does not exist; otherwise every command would say that its node does not exist. */
  async #checkChroot(): Promise<void> {
    const { chroot } = parseSessionTarget(this.#target.connectString);
    if (chroot === '' || (await this.#exists('/'))) return;
    process.stderr.write(
      `The chroot ${chroot} does not exist in this ensemble. Run "create /" to create it.\n`,
    );
  }

  /** Whether a znode exists. NOAUTH counts as existing, because a later `addauth` may grant access. */
  async #exists(path: string): Promise<boolean> {
    try {
      return (await this.#shell.zk.exists(path)) !== null;
    } catch (error) {
      if (error instanceof ZooKeeperError && error.codeName === 'NOAUTH') return true;
      throw error;
    }
  }

  async #fromTerminal(): Promise<void> {
    this.#output.printNote('Welcome to ZooKeeper!');
    this.#terminal = new LineEditor(
      { prompt: () => this.#shell.prompt, complete: (line) => complete(this.#shell.zk, line) },
      async (line, signal) => {
        try {
          return this.#ended(await this.#shell.run(line, signal));
        } catch (error) {
          if (!signal.aborted) throw error;
          process.stderr.write('interrupted\n');
          return false;
        }
      },
    );
    await this.#terminal.serve();
  }

  async #fromPipe(): Promise<void> {
    this.#output.printNote('Welcome to ZooKeeper!');
    this.#exitCode = await runScript(
      async (text) => {
        const outcome = await this.#shell.run(text);
        this.#ended(outcome);
        return outcome.command === null ? null : outcome;
      },
      (text) => usesLostCharacters(this.#shell.plan(text)),
    );
  }

  /** Prints a command's outcome. Returns whether the shell must exit. */
  #ended(outcome: Outcome): boolean {
    this.#output.outcome(outcome);
    this.#exitCode = outcome.command === null ? this.#exitCode : outcome.exitCode;
    return outcome.quits;
  }

  #above(write: () => void): void {
    if (this.#terminal === null) write();
    else this.#terminal.above(write);
  }
}
