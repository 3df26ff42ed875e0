// `vivarium cli` with --url or a saved connection sends each line to the route of the Shell page.

import { setTimeout as delay } from 'node:timers/promises';
import {
  type Answers,
  answersTo,
  CONFIRMATIONS,
  type Confirmation,
  type Fault,
  type ShellLine,
  type ShellResult,
} from '@vivarium/contract';
import { StartError } from '@vivarium/host';
import { omitUnset } from '@vivarium/platform';
import { FaultError } from '@vivarium/server';
import { type Outcome, onlyReads, quoteWord, splitWords } from '@vivarium/shell';
import { type CommandApi, inTerminal, withApi } from '../../client/command-api.ts';
import { adviceOf } from '../../client/confirm-by-flags.ts';
import { refusalOf } from '../../client/refusal.ts';
import { checkUnlockReason, whileUnlocked } from '../../client/unlock.ts';
import { spelling } from '../../flags/flag.ts';
import { targetOf } from '../../flags/target-flags.ts';
import { UsageError } from '../../flags/usage-error.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import type { CliLine } from './cli-arguments.ts';
import { textOutput } from './cli-output.ts';
import { LineEditor } from './line-editor.ts';
import { REMARK, runScript } from './run-script.ts';

type Ending = Pick<Outcome, 'exitCode' | 'quits'>;

const DIRECT_ONLY = [
  'json',
  'input',
  'output',
  'reveal',
  '-server',
  '-timeout',
  '-r',
  '-client-configuration',
];
const SLOW_DOWN_MS = 250;
const CUT = {
  lines: 'The output was cut, because it is too long. Use a smaller subtree, or "vivarium export".',
  time: 'The command was stopped, because it took too long. A write may have been applied in part.',
};

export async function runServedShell({ flags, command }: CliLine, terminal: Terminal): Promise<number> {
  const stray = DIRECT_ONLY.find((name) => name in flags);
  if (stray !== undefined)
    throw new UsageError(`${spelling(stray)} is not available with --url or a saved connection`);
  checkUnlockReason(flags.unlock);
  const line = command?.map(quoted).join(' ');
  const access = onlyReads(command?.[0] ?? '') ? 'read' : 'write';
  return withApi({ ...inTerminal(await targetOf(flags, terminal), terminal), access }, async (api) => {
    const timeZone = Intl.DateTimeFormat().resolvedOptions().timeZone;
    const { session } = await api.post('POST /api/shell', { session: null, line: '', timeZone });
    const shell = new ServedShell(api, session, flags, terminal);
    try {
      return await whileUnlocked(api, flags.unlock, flags.ticket, (renew) => shell.serve(line, renew));
    } finally {
      // A session that cannot be closed ends by itself when it is idle.
      await api.post('POST /api/shell/close', { session }).catch(() => undefined);
    }
  });
}

function quoted(word: string): string {
  const text = quoteWord(word);
  if (text !== null) return text;
  throw new UsageError(
    'the Shell cannot quote a value with a line break, or with a space and both kinds of quotes. Use "vivarium import"',
  );
}

export class ServedShell {
  readonly #api: CommandApi;
  readonly #session: string;
  readonly #flags: CliLine['flags'];
  readonly #terminal: Terminal;
  #editor: LineEditor | null = null;
  #running: Promise<unknown> = Promise.resolve();
  #isListening = false;
  #isOver = false;

  constructor(api: CommandApi, session: string, flags: CliLine['flags'], terminal: Terminal) {
    this.#api = api;
    this.#session = session;
    this.#flags = flags;
    this.#terminal = terminal;
  }

  /** Runs `line`, or else the lines of standard input. Ctrl+C lets the current line report its result first. */
  async serve(line: string | undefined, renew?: () => Promise<void>): Promise<number> {
    const signal = this.#terminal.catchStop();
    const run = async (text: string): Promise<Ending | null> => {
      await renew?.();
      signal.throwIfAborted();
      const ending = this.#run(text);
      this.#running = ending;
      return ending;
    };
    const { stdin } = this.#terminal.streams;
    const reading = async (): Promise<number> => {
      if (line !== undefined) return (await run(line))?.exitCode ?? 0;
      return stdin.isTTY ? this.#interact(run) : runScript(run, (text) => !REMARK.test(text));
    };
    try {
      const exitCode = await Promise.race([reading(), this.#terminal.stopped().then(() => 1)]);
      await this.#running;
      signal.throwIfAborted();
      return exitCode;
    } finally {
      this.#isOver = true;
      if (line === undefined) stdin.destroy();
    }
  }

  async #interact(run: (text: string) => Promise<Ending | null>): Promise<number> {
    let exitCode = 0;
    const prompt = (): string => `[zk: ${this.#flags.ensemble}] `;
    const complete = (text: string) =>
      this.#api.post('POST /api/shell/complete', { session: this.#session, text });
    this.#editor = new LineEditor({ prompt, complete }, async (text) => {
      const ending = await run(text);
      exitCode = ending?.exitCode ?? exitCode;
      return ending?.quits === true;
    });
    await this.#editor.serve();
    return exitCode;
  }

  async #run(line: string): Promise<Ending | null> {
    const [name] = splitWords(line);
    if (name === undefined || REMARK.test(line)) return null;
    if (name === 'quit' || name === 'exit') return { exitCode: 0, quits: true };
    const { notify } = this.#terminal;
    const result = await this.#send(line);
    if (!('session' in result)) {
      notify(this.#explain(result));
      return { exitCode: 1, quits: false };
    }
    const { session, lines, cut, terminalOnly, undo } = result;
    if (terminalOnly === null) this.#print(lines);
    else notify(`${terminalOnly} is not available with --url or a saved connection.`);
    if (cut !== null) notify(CUT[cut]);
    if (undo !== undefined) notify(this.#api.undoAdvice(undo.id));
    if (session !== this.#session) {
      await this.#api.post('POST /api/shell/close', { session });
      throw new StartError(
        "the server had ended this shell's session, so the last command ran without its logins, watches and ephemeral znodes. Start vivarium cli again",
      );
    }
    if (result.watches && !this.#isListening) void this.#listen();
    return { exitCode: cut === null ? result.exitCode : result.exitCode || 1, quits: false };
  }

  /** Sends a line, and again with each confirmation that the flags give. A refused line has written nothing. */
  async #send(line: string, given: readonly Confirmation[] = []): Promise<ShellResult | Fault> {
    const { unlock, reason = unlock, ticket } = this.#flags;
    const { typedName, ephemeralsToo: _, ...answers } = answersTo(given);
    const guard = omitUnset<Answers>({ reviewed: true, reason, ticket, ...answers });
    try {
      return await this.#api.post('POST /api/shell', {
        session: this.#session,
        line,
        guard,
        ...(typedName && { typedName }),
      });
    } catch (error) {
      if (!(error instanceof FaultError)) throw error;
      if (error.fault.code === 'SLOW_DOWN') {
        // Later lines of a script may depend on this one.
        await delay(SLOW_DOWN_MS, undefined, { signal: this.#terminal.catchStop() });
        return this.#send(line, given);
      }
      const { confirmations = [] } = error.fault;
      const added = confirmations.filter(({ code }) => !given.some((each) => each.code === code));
      const isConfirmed = added.length > 0 && confirmations.every((each) => this.#isGiven(each));
      return isConfirmed ? this.#send(line, [...given, ...added]) : error.fault;
    }
  }

  #isGiven(confirmation: Confirmation): boolean {
    const { flag, field } = CONFIRMATIONS[confirmation.code];
    if (field === 'confirm') return this.#flags.confirm?.includes(confirmation.names[0] ?? '') === true;
    return flag ? flag.name in this.#flags : field !== 'reason' && this.#flags.write === true;
  }

  #explain(fault: Fault): string {
    const { code, details, meaning, confirmations = [] } = fault;
    if (code === 'LOCKED' && details?.right === undefined)
      return `${meaning} To write, start vivarium cli with --unlock "REASON".`;
    const advice = confirmations.flatMap((each) =>
      this.#isGiven(each) ? [] : (adviceOf(each) ?? 'If that is intended, add --write.'),
    );
    // Only a form asks for the znode's name.
    const count = confirmations.find((each) => each.code === code)?.count;
    const cause = code === 'WRONG_NAME' ? `This deletes ${count?.toLocaleString('en-US')} znodes.` : meaning;
    return advice.length > 0 ? [cause, ...new Set(advice)].join(' ') : refusalOf(fault).message;
  }

  /** Prints watch events until the shell ends. */
  async #listen(): Promise<void> {
    this.#isListening = true;
    try {
      while (!this.#isOver)
        this.#print((await this.#api.post('POST /api/shell/events', { session: this.#session })).lines);
    } catch {
      if (!this.#isOver)
        this.#terminal.notify('Watch events cannot be received. They will be printed with the next command.');
    }
    this.#isListening = false;
  }

  #print(lines: readonly ShellLine[]): void {
    const write = (): void => {
      for (const line of lines) textOutput.print(line);
    };
    if (this.#editor !== null && lines.length > 0) this.#editor.above(write);
    else write();
  }
}
