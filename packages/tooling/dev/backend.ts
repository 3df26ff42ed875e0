import { type ChildProcess, fork } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { SOURCE_CACHE } from '../scripts/steps/run.ts';
import type { Address, BackendMessage, Handover } from './messages.ts';

const PROGRAM = new URL('./backend-entry.ts', import.meta.url);
/** Time after which a backend that does not shut down is killed, ms. An edit may have put it into an endless loop. */
const STOP_MS = 12_000;

export interface BackendOptions {
  readonly webRoot: string;
  /** Arguments of `vivarium up`. */
  readonly args: readonly string[];
  /** Starts Vite. Called once, when the first backend has chosen the address. */
  readonly servePage: (address: Address) => Promise<void>;
  /** Called when a backend ends without being stopped. `wasLoaded` is false if its source has an error. */
  readonly onExit: (code: number, wasLoaded: boolean) => void;
}

/** The process of `vivarium up`, and what outlasts its restarts. */
export class Backend {
  readonly #options: BackendOptions;
  readonly #events = new EventEmitter().setMaxListeners(0);
  #handover: Handover;
  #child: ChildProcess | null = null;
  #port: number | null = null;
  #pageServed: Promise<void> | null = null;
  #stopped: Promise<unknown> = Promise.resolve();

  constructor(options: BackendOptions) {
    this.#options = options;
    this.#handover = { sessions: new Map(), page: null, webRoot: options.webRoot };
  }

  /** Whether any run has got as far as listening. */
  get hasListened(): boolean {
    return this.#handover.page !== null;
  }

  /** Resolves with the backend's own origin. During a restart, waits for the next backend. */
  async origin(): Promise<string> {
    while (this.#port === null) await once(this.#events, 'listening');
    return `http://127.0.0.1:${this.#port}`;
  }

  /** Starts the process, unless it runs. */
  start(): void {
    if (this.#child !== null) return;
    const { args, onExit } = this.#options;
    const child = fork(PROGRAM, this.hasListened ? args.filter((arg) => arg !== '--open') : args, {
      execArgv: [],
      serialization: 'advanced',
      env: {
        // The same size as in apps/cli/bin/vivarium.js.
        UV_THREADPOOL_SIZE: '28',
        ...process.env,
        // Unlike a flag, the variable also reaches the members' threads.
        NODE_COMPILE_CACHE: SOURCE_CACHE,
      },
    });
    this.#child = child;
    let wasLoaded = false;
    child.on('message', (message: BackendMessage) => {
      if (message.kind === 'loaded') wasLoaded = true;
      else void this.#receive(child, message);
    });
    child.on('error', ({ message }) => console.error(`The backend cannot be reached: ${message}`));
    child.once('close', (code) => {
      if (this.#child !== child) return;
      this.#child = null;
      this.#port = null;
      onExit(code ?? 1, wasLoaded);
    });
    child.send(this.#handover);
  }

  /** Resolves when the process has ended, and has released its data folder. */
  async stop(): Promise<void> {
    const child = this.#child;
    this.#child = null;
    this.#port = null;
    if (child !== null) {
      const late = setTimeout(() => child.kill('SIGKILL'), STOP_MS);
      this.#stopped = new Promise((resolve) => child.once('exit', resolve)).then(() => clearTimeout(late));
      if (child.connected) child.disconnect();
    }
    await this.#stopped;
  }

  async #receive(child: ChildProcess, message: Exclude<BackendMessage, { kind: 'loaded' }>): Promise<void> {
    if (message.kind === 'sessions') {
      this.#handover = { ...this.#handover, sessions: message.sessions };
      return;
    }
    this.#handover = { ...this.#handover, page: message.page };
    this.#pageServed ??= this.#options.servePage(message.page);
    await this.#pageServed;
    if (this.#child !== child) return;
    child.send('served');
    this.#port = message.backendPort;
    this.#events.emit('listening');
  }
}
