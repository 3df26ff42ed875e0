import { type ChildProcess, execFileSync } from 'node:child_process';
import { closeSync, mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { isLinux } from '@vivarium/platform';
import { spawnGroup } from './children.ts';
import { fourLetterWord } from './four-letter-word.ts';
import { freePort } from './free-port.ts';
import { type ServerKind, serverCommand } from './server-command.ts';
import { freshDirectory } from './work-directory.ts';

export interface ServerOptions {
  readonly kind: ServerKind;
  /** Additional zoo.cfg lines; they override those of the harness. Undefined leaves a line out. */
  readonly config?: Readonly<Record<string, string | undefined>>;
  /**
   * Directory with zoo.cfg, server.log and data/; a fresh one when absent. Pass another server's directory to use its
   * data.
   */
  readonly dir?: string;
  /** Additional environment variables of the process. */
  readonly env?: Readonly<Record<string, string>>;
  /** JVM options, each passed as one argument. */
  readonly flags?: readonly string[];
  /** Time limit until the server reports a mode in reply to `srvr`. */
  readonly readyTimeoutMs?: number;
}

export interface RunningServer {
  readonly kind: ServerKind;
  readonly port: number;
  readonly dir: string;
  readonly dataDir: string;
  /** host:port for clients. */
  readonly address: string;
  /** Process id; undefined while the server is stopped. */
  readonly pid: number | undefined;
  /** Time from the last start of the process until `srvr` reported a mode, ms. */
  readonly startedInMs: number;
  /** Switches to another kind of server, keeping the same files. Call it while the server is stopped. */
  become(kind: ServerKind): void;
  /** Returns the output of all processes that have run for this server. */
  logs(): string;
  /** Starts the server on the same port and data; resolves when it serves. */
  start(): Promise<void>;
  /** Starts the process without waiting: an ensemble member serves only once a quorum runs. */
  launch(): void;
  /** Resolves when a launched process serves; rejects with its log if it exits or takes too long. */
  untilServing(): Promise<void>;
  /** Sends SIGTERM; resolves with the exit code once the process has exited. */
  stop(): Promise<number | null>;
  /** Sends SIGKILL to simulate a crash; resolves once the process has exited. */
  kill(): Promise<void>;
  /** Stops the server if it runs, then starts it. */
  restart(): Promise<void>;
  /** Sends SIGSTOP: the process keeps its sockets but does nothing. */
  pause(): void;
  /** Sends SIGCONT. */
  resume(): void;
  /** Returns the reply to `srvr`. */
  status(): Promise<string>;
}

/**
 * Time without a reply after which `srvr` is sent again to Apache's server, which never answers a command that arrives
 * just after it has opened its port. Ours answers once it has recovered, and is not asked again: each waiting command
 * counts against maxClientCnxns.
 */
const UNANSWERED_MS = 50;
const STOPPED_WITHIN_MS = 60_000;

/**
 * Pauses between two polls for 2 % of the time since `startedMs`, and at least 5 ms. A long wait then costs little CPU
 * time, and benchmarks can still measure it.
 */
export function pollPause(startedMs: number): Promise<void> {
  return delay(Math.max(5, (performance.now() - startedMs) / 50));
}

/** Writes a zoo.cfg for one standalone server on loopback and returns its path and client port. */
export async function writeConfig(
  dir: string,
  extra: Readonly<Record<string, string | undefined>> = {},
): Promise<{ configPath: string; port: number; dataDir: string }> {
  const dataDir = extra.dataDir ?? join(dir, 'data');
  mkdirSync(dataDir, { recursive: true });
  const port = Number(extra.clientPort ?? (await freePort()));
  const keys: Record<string, string | undefined> = {
    tickTime: '2000',
    // A backslash starts an escape in zoo.cfg.
    dataDir: dataDir.replaceAll(sep, '/'),
    clientPort: String(port),
    clientPortAddress: '127.0.0.1',
    'admin.enableServer': 'false',
    '4lw.commands.whitelist': '*',
    ...extra,
  };
  const configPath = join(dir, 'zoo.cfg');
  const text = Object.entries(keys).map(([key, value]) => (value === undefined ? '' : `${key}=${value}\n`));
  writeFileSync(configPath, text.join(''));
  return { configPath, port, dataDir };
}

/** Starts a server and resolves when it serves. Rejects with its log if it exits or takes too long. */
export async function startServer(options: ServerOptions): Promise<RunningServer> {
  const server = await prepareServer(options);
  await server.start();
  return server;
}

/** Writes the files that a server needs without starting it. */
export async function prepareServer(options: ServerOptions): Promise<RunningServer> {
  const dir = options.dir ?? freshDirectory(options.kind);
  const { configPath, port, dataDir } = await writeConfig(dir, options.config);
  return new ServerProcess(options, dir, configPath, port, dataDir);
}

class ServerProcess implements RunningServer {
  kind: ServerKind;
  readonly dir: string;
  readonly port: number;
  readonly dataDir: string;
  readonly address: string;
  startedInMs = 0;
  readonly #configPath: string;
  readonly #logPath: string;
  readonly #readyTimeoutMs: number;
  readonly #env: Readonly<Record<string, string>>;
  readonly #flags: readonly string[];
  #launchedAtMs = 0;
  #child: ChildProcess | undefined;

  constructor(options: ServerOptions, dir: string, configPath: string, port: number, dataDir: string) {
    this.kind = options.kind;
    this.dir = dir;
    this.port = port;
    this.dataDir = dataDir;
    this.address = `127.0.0.1:${port}`;
    this.#configPath = configPath;
    this.#logPath = join(dir, 'server.log');
    this.#env = options.env ?? {};
    this.#flags = options.flags ?? [];
    this.#readyTimeoutMs = options.readyTimeoutMs ?? 60_000;
  }

  get pid(): number | undefined {
    return this.#child?.pid;
  }

  become(kind: ServerKind): void {
    if (this.#child !== undefined) throw new Error(`${this.address} still runs`);
    this.kind = kind;
  }

  logs(): string {
    return readFileSync(this.#logPath, 'utf8');
  }

  async start(): Promise<void> {
    this.launch();
    await this.untilServing();
  }

  launch(): void {
    if (this.#child !== undefined) throw new Error(`${this.address} runs already`);
    const { file, args } = serverCommand(this.kind, this.#configPath, this.#flags);
    const log = openSync(this.#logPath, 'a');
    this.#launchedAtMs = performance.now();
    const child = spawnGroup(file, args, {
      cwd: this.dir,
      env: { ...process.env, ...this.#env },
      stdio: ['ignore', log, log],
    });
    closeSync(log);
    this.#child = child;
    child.once('exit', () => {
      if (this.#child === child) this.#child = undefined;
    });
  }

  async untilServing(): Promise<void> {
    let serves = false;
    while (!serves) {
      const answered = this.#serves().then((now) => {
        serves ||= now;
      });
      await (this.kind === 'vivarium' ? answered : Promise.race([answered, delay(UNANSWERED_MS)]));
      if (serves) break;
      const late = performance.now() - this.#launchedAtMs > this.#readyTimeoutMs;
      if (this.#child === undefined || late) {
        if (late) await this.kill();
        throw new Error(`${this.kind} on ${this.address} ${late ? 'is late' : 'ended'}\n${this.logs()}`);
      }
      // Poll, because only a request shows whether the server is ready.
      await pollPause(this.#launchedAtMs);
    }
    this.startedInMs = performance.now() - this.#launchedAtMs;
  }

  async #serves(): Promise<boolean> {
    try {
      return /^Mode: /m.test(await this.status());
    } catch {
      return false;
    }
  }

  async stop(): Promise<number | null> {
    return this.#end('SIGTERM');
  }

  async kill(): Promise<void> {
    await this.#end('SIGKILL');
  }

  async #end(signal: 'SIGTERM' | 'SIGKILL'): Promise<number | null> {
    const child = this.#child;
    if (child === undefined) return null;
    const code = new Promise<number | null>((resolve) => child.once('exit', resolve));
    child.kill(signal);
    // Kill a server that ignores SIGTERM, so that it cannot block the suite. The exit code is then null.
    const deadline = setTimeout(() => child.kill('SIGKILL'), 60_000);
    const result = await code;
    clearTimeout(deadline);
    return result;
  }

  async restart(): Promise<void> {
    await this.stop();
    await this.start();
  }

  pause(): void {
    const child = this.#child;
    if (child?.pid !== undefined && child.kill('SIGSTOP')) waitUntilStopped(child.pid);
  }

  resume(): void {
    this.#child?.kill('SIGCONT');
  }

  status(): Promise<string> {
    return fourLetterWord(this.port, 'srvr');
  }
}

/**
 * Waits until a process has stopped after SIGSTOP. On a busy machine, some of its threads can keep running for a while
 * after the signal.
 */
function waitUntilStopped(pid: number): void {
  const clock = new Int32Array(new SharedArrayBuffer(4));
  const deadline = performance.now() + STOPPED_WITHIN_MS;
  // Process states: T is stopped, Z is a zombie.
  const isStopped = (): boolean =>
    isLinux()
      ? /\) [TZ] /.test(readFileSync(`/proc/${pid}/stat`, 'latin1'))
      : /^\s*[TZ]/.test(execFileSync('ps', ['-o', 'state=', '-p', `${pid}`], { encoding: 'latin1' }));
  while (!isStopped()) {
    if (performance.now() > deadline) throw new Error(`process ${pid} did not stop`);
    Atomics.wait(clock, 0, 0, 1);
  }
}
