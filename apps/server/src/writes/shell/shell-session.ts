import { setMaxListeners } from 'node:events';
import {
  SHELL_LINES_MAX,
  SHELL_READ_MS,
  SHELL_WAIT_MS,
  SHELL_WRITE_MS,
  type ShellLine,
  type ShellResult,
} from '@vivarium/contract';
import { FULL_VERSION } from '@vivarium/host';
import {
  type Completions,
  complete,
  type Line,
  type Outcome,
  type Plan,
  Shell,
  type TreeWriter,
} from '@vivarium/shell';
import { apiError, noRight } from '../../base/faults.ts';
import { SerialQueue } from '../../base/serial-queue.ts';
import type { EnsembleClients } from '../../source/connection/ensemble-clients.ts';
import type { ShellClient } from '../../source/connection/shell-client.ts';
import type { SessionOpener, ShellWriters } from './session-opener.ts';

const CONNECT_MS = 10_000;
/** Maximum length of one command's output, in UTF-16 code units. */
const TEXT_MAX = 1_048_576;

/** Commands that the web shell refuses, with the message for each. The page manages the connection itself. */
const UNAVAILABLE: ReadonlyMap<string, string> = new Map([
  ['connect', 'connect is available only in a terminal. The dashboard chooses the connection here.'],
  ['close', 'close is available only in a terminal. This session ends when you leave the page.'],
  ['quit', 'quit is available only in a terminal. Leave the page instead.'],
]);

const isSame = (current: Plan, previous: Plan | null): boolean =>
  previous !== null && current.right === previous.right && current.line === previous.line;

interface ShellDeps {
  readonly clients: EnsembleClients;
  readonly sessionOn: SessionOpener;
  /** Whether the value of a znode is masked. */
  readonly isMasked: (path: string) => boolean;
}

/** Result of a shell command: its output lines and, if they were truncated, the reason. */
export type ShellReply = Omit<ShellResult, 'session'> & { readonly outcome: Outcome | null };

/** Web shell of one page. It has its own ZooKeeper client, so logins, watches and ephemeral nodes are not shared. */
export class ShellSession {
  readonly owner: string;
  readonly session: ShellWriters;
  /** Ids of the undo records of its writes. */
  readonly made = new Set<string>();
  readonly #shell: Shell;
  readonly #client: ShellClient;
  #lines: ShellLine[] = [];
  #text = 0;
  #cut: ShellResult['cut'] = null;
  /** Whether a command is running, so that new output is part of its result. */
  #busy = false;
  /** The writer of the running command; null unless it is allowed to change znodes. */
  #writer: TreeWriter | null = null;
  /** Controller that aborts the running command; null if no command runs or the command writes. */
  #running: AbortController | null = null;
  #watches = false;
  #connected: Promise<void> | null = null;
  /** Promise chain that runs command lines one at a time. */
  readonly #queue = new SerialQueue();
  #onLine: (() => void) | null = null;

  constructor(owner: string, timeZone: string, { clients, sessionOn, isMasked }: ShellDeps) {
    this.owner = owner;
    this.#client = clients.openShell();
    this.session = sessionOn(this.#client);
    this.#shell = new Shell({
      open: () => this.#client,
      connectString: clients.connectString,
      connectDeadlineMs: CONNECT_MS,
      print: (line) => this.#print(line),
      version: FULL_VERSION,
      timeZone,
      hides: isMasked,
      writer: () => {
        if (this.#writer === null) throw noRight('edit');
        return this.#writer;
      },
      unavailable: UNAVAILABLE,
    });
  }

  get isBusy(): boolean {
    return this.#busy;
  }

  plan(line: string): Plan | null {
    return this.#shell.plan(line);
  }

  /** Its session if that has logins of its own and still lasts. */
  get logins(): ShellWriters | undefined {
    return this.#client.hasOwnLogin && this.#shell.isAlive ? this.session : undefined;
  }

  /**
   * Runs a command line that the user confirmed as `plan`. Refuses a write that no longer matches `plan`, for example
   * `redo 3` after history entry 3 has become a different command.
   * @throws BAD_REQUEST, and ZooKeeperError if no session could be opened; the refusals of the writer
   */
  run(line: string, plan: Plan | null, writerOf?: (signal: AbortSignal) => TreeWriter): Promise<ShellReply> {
    return this.#queue.run(async () => {
      await this.#connect();
      const current = this.#shell.plan(line);
      if (current !== null && current.right !== 'view' && !isSame(current, plan))
        throw apiError('BAD_REQUEST');
      const writes = plan !== null && plan.right !== 'view';
      this.#watches ||= plan?.command === 'addWatch' || plan?.options.has('w') === true;
      const abort = new AbortController();
      // Lift the listener limit, because each request in flight adds an abort listener.
      setMaxListeners(0, abort.signal);
      this.#running = writes ? null : abort;
      this.#writer = writerOf?.(abort.signal) ?? null;
      this.#busy = true;
      const printed = this.#lines.length;
      const late = setTimeout(
        () => {
          this.#cut ??= 'time';
          abort.abort(new Error('the command took too long'));
        },
        writes ? SHELL_WRITE_MS : SHELL_READ_MS,
      );
      try {
        const outcome = await this.#shell.run(line, abort.signal);
        return this.#answer(outcome);
      } catch (error) {
        if (abort.signal.aborted) return this.#answer(null);
        // Keep only the watch events, because a confirmed line prints its warnings again.
        this.#lines = this.#lines.filter(({ stream }, index) => index < printed || stream === 'out');
        throw error;
      } finally {
        clearTimeout(late);
        this.#running = null;
        this.#busy = false;
        this.#writer = null;
      }
    });
  }

  /** @throws ZooKeeperError if no session could be opened */
  async complete(text: string): Promise<Completions> {
    await this.#connect();
    return complete(this.#shell.zk, text);
  }

  /** Returns the lines printed while no command was running, such as watch events. Waits if there are none yet. */
  async events(): Promise<ShellLine[]> {
    if (this.#lines.length === 0 || this.#busy) {
      await new Promise<void>((resolve) => {
        const timer = setTimeout(resolve, SHELL_WAIT_MS);
        this.#onLine?.();
        this.#onLine = () => {
          clearTimeout(timer);
          resolve();
        };
      });
    }
    return this.#busy ? [] : this.#drain();
  }

  /** Returns the answer for a command that has not run. */
  notRun(): ShellReply {
    return {
      outcome: null,
      lines: [],
      cut: null,
      exitCode: 1,
      code: null,
      terminalOnly: null,
      watches: this.#watches,
    };
  }

  async close(): Promise<void> {
    this.#running?.abort(new Error('the page was closed'));
    this.#onLine?.();
    await this.#shell.close();
  }

  #connect(): Promise<void> {
    this.#connected ??= this.#shell.connect().catch((error: unknown) => {
      this.#connected = null;
      throw error;
    });
    return this.#connected;
  }

  #answer(outcome: Outcome | null): ShellReply {
    const cut = this.#cut;
    this.#cut = null;
    const code = outcome?.code ?? null;
    return {
      outcome,
      lines: this.#drain(),
      cut,
      exitCode: outcome?.exitCode ?? 1,
      code: code === 'TERMINAL_ONLY' ? null : code,
      terminalOnly: code === 'TERMINAL_ONLY' ? (outcome?.command ?? null) : null,
      watches: this.#watches,
    };
  }

  #drain(): ShellLine[] {
    const lines = this.#lines;
    this.#lines = [];
    this.#text = 0;
    return lines;
  }

  /**
   * Buffers an output line for the browser. If the output is too long, drops the line and aborts the running command,
   * unless that command writes.
   */
  #print({ stream, parts }: Line): void {
    const text = parts.reduce((sum, part) => sum + (typeof part === 'string' ? part : part.text).length, 0);
    if (this.#lines.length >= SHELL_LINES_MAX || this.#text + text > TEXT_MAX) {
      this.#cut ??= 'lines';
      this.#running?.abort(new Error('the output is too long'));
      return;
    }
    this.#text += text;
    this.#lines.push({ stream, parts: [...parts] });
    if (!this.#busy) {
      this.#onLine?.();
      this.#onLine = null;
    }
  }
}
