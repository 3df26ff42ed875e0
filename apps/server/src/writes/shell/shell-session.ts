import { setMaxListeners } from 'node:events';
import {
  type AclView,
  SHELL_LINES_MAX,
  SHELL_WAIT_MS,
  type ShellLine,
  type ShellResult,
} from '@vivarium/contract';
import { FULL_VERSION } from '@vivarium/host';
import { type Completions, complete, type Line, type Outcome, type Plan, Shell } from '@vivarium/shell';
import { refuse } from '../../base/faults.ts';
import { Turns } from '../../base/turns.ts';
import type { EnsembleClients } from '../../source/connection/ensemble-clients.ts';
import type { ShellClient } from '../../source/connection/shell-client.ts';
import { type LockOut, lockOutOf } from '../guard/lock-out.ts';
import { identitiesOf } from '../znodes/identity.ts';

const CONNECT_MS = 10_000;
/** Maximum length of one command's output, in UTF-16 code units. */
const TEXT_MAX = 1_048_576;

/** Commands that the web shell refuses, with the message for each. The page manages the connection itself. */
const UNAVAILABLE: ReadonlyMap<string, string> = new Map([
  ['connect', 'connect works at a terminal only: here the page chooses the connection.'],
  ['close', 'close works at a terminal only: this session ends with its page.'],
  ['quit', 'quit works at a terminal only: leave the page instead.'],
]);

const isSame = (now: Plan, then: Plan | null): boolean =>
  then !== null && now.right === then.right && now.line === then.line;

/** Timeouts of shell commands that read and that write. */
export interface ShellLimits {
  readonly readMs: number;
  readonly writeMs: number;
}

interface ShellGuard {
  /** Called before each write. If writing is no longer allowed, it throws, which ends the command. */
  readonly permit: () => void;
  /** Whether the value of a znode is masked. */
  readonly hides: (path: string) => boolean;
}

/** Result of a shell command: its output lines and, if they were truncated, the reason. */
export type Answer = Omit<ShellResult, 'session'> & { readonly outcome: Outcome | null };

/** Web shell of one page. It has its own ZooKeeper client, so logins, watches and ephemeral nodes are not shared. */
export class ShellSession {
  readonly owner: string;
  readonly #shell: Shell;
  readonly #client: ShellClient;
  readonly #limits: ShellLimits;
  #lines: ShellLine[] = [];
  #text = 0;
  #cut: ShellResult['cut'] = null;
  /** Whether a command is running, so that new output is part of its result. */
  #busy = false;
  /** Whether the running command is allowed to write. */
  #writes = false;
  /** Controller that aborts the running command; null if no command runs or the command writes. */
  #running: AbortController | null = null;
  #watches = false;
  #connected: Promise<void> | null = null;
  /** Promise chain that runs command lines one at a time. */
  readonly #turns = new Turns();
  #onLine: (() => void) | null = null;

  constructor(
    owner: string,
    clients: EnsembleClients,
    timeZone: string,
    limits: ShellLimits,
    { permit, hides }: ShellGuard,
  ) {
    this.owner = owner;
    this.#limits = limits;
    this.#client = clients.openShell(() => {
      permit();
      return this.#writes;
    });
    this.#shell = new Shell({
      open: () => this.#client,
      connectString: clients.connectString,
      connectDeadlineMs: CONNECT_MS,
      print: (line) => this.#print(line),
      version: FULL_VERSION,
      timeZone,
      hides,
      unavailable: UNAVAILABLE,
    });
  }

  get isBusy(): boolean {
    return this.#busy;
  }

  plan(line: string): Plan | null {
    return this.#shell.plan(line);
  }

  /**
   * Checks whether setting `acl` would lock this session out, so that it could not change the ACL again. Returns an
   * error code if so, otherwise null.
   */
  async lockOutOf(acl: readonly AclView[]): Promise<LockOut | null> {
    await this.#connect();
    const { digestIds } = this.#client;
    return lockOutOf(acl, { identities: await identitiesOf(this.#client), digestIds });
  }

  /**
   * Runs a command line that the user confirmed as `plan`. Refuses a write that no longer matches `plan`, for example
   * `redo 3` after history entry 3 has become a different command.
   * @throws BAD_REQUEST, and ZooKeeperError if no session could be opened
   */
  run(line: string, plan: Plan | null): Promise<Answer> {
    return this.#turns.run(async () => {
      await this.#connect();
      const now = this.#shell.plan(line);
      if (now !== null && now.right !== 'view' && !isSame(now, plan)) throw refuse('BAD_REQUEST');
      const writes = plan !== null && plan.right !== 'view';
      this.#writes = writes;
      this.#watches ||= plan?.command === 'addWatch' || plan?.options.has('w') === true;
      const abort = new AbortController();
      // Lift the listener limit, because each request in flight adds an abort listener.
      setMaxListeners(0, abort.signal);
      this.#running = writes ? null : abort;
      this.#busy = true;
      const late = setTimeout(
        () => {
          this.#cut ??= 'time';
          abort.abort(new Error('the command took too long'));
        },
        writes ? this.#limits.writeMs : this.#limits.readMs,
      );
      try {
        const outcome = await this.#shell.run(line, abort.signal);
        return this.#answer(outcome);
      } catch (error) {
        if (!abort.signal.aborted) throw error;
        return this.#answer(null);
      } finally {
        clearTimeout(late);
        this.#running = null;
        this.#busy = false;
        this.#writes = false;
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

  async close(): Promise<void> {
    this.#running?.abort(new Error('the page is gone'));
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

  #answer(outcome: Outcome | null): Answer {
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
