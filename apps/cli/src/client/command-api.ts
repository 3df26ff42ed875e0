import type { Readable } from 'node:stream';
import type { RouteBody, RouteKey, RouteQuery, RouteResponse, UploadResult } from '@vivarium/contract';
import { CloseStack } from '@vivarium/platform';
import type { CommandConnection } from '@vivarium/server';
import type { Terminal } from '../terminal/terminal.ts';
import { rethrow } from './refusal.ts';
import { undoAdvice } from './undo-command.ts';

type ReadKey = Extract<RouteKey, `GET ${string}`>;
type WriteKey = Extract<RouteKey, `POST ${string}`>;

/** The routes of one ensemble, in this process or on a team server. Its methods throw `FaultError`. */
export interface CommandApi {
  get<Key extends ReadKey>(key: Key, query?: RouteQuery<Key>): Promise<RouteResponse<Key>>;
  post<Key extends WriteKey>(key: Key, body: RouteBody<Key>): Promise<RouteResponse<Key>>;
  upload(file: Buffer, query: RouteQuery<'POST /api/transfer/upload'>): Promise<UploadResult>;
  /** Calls a route that has no response schema, such as that of a file. */
  download<Key extends ReadKey>(key: Key, query: RouteQuery<Key>): Promise<Readable>;
  /** Waits before the next look at a job: at most `ms`. */
  pause(job: string, ms: number): Promise<unknown>;
  /** Whether a value must not be printed, even if a plan shows it. */
  isSecret(path: string): boolean;
  /** Says where a job can be approved. */
  jobAddress(job: string): string;
  /** Returns the line that says how to undo a write. */
  undoAdvice(undo: string): string;
}

/** The part of the API that depends on the way to the ensemble. */
export type Transport = Omit<CommandApi, 'undoAdvice'>;

export interface TeamAddress {
  readonly url: URL;
  readonly ensemble: string;
  readonly token: string;
  /** Set if this is the `vivarium up` on the command's data directory. */
  readonly local?: { readonly dataDir: string; readonly chroot: string };
}

/** The way to an ensemble. */
export type Target = ({ readonly connection: CommandConnection } | TeamAddress) & {
  /** The arguments with which another command reaches the same ensemble and records. They contain no secrets. */
  readonly naming?: readonly string[];
};

export interface CommandOptions {
  readonly via: Target;
  /**
   * Decides how a direct connection is opened, unless a running `vivarium up` has the same one.
   * - `write`, the default, locks the data directory and stores records in it.
   * - `read` works on a temporary copy of the directory's settings.
   * - `records` is like `read`, but also copies the audit log and the undo records.
   * - `observe` is like `read`, but watches the ensemble as a dashboard does, even without a session.
   * - `dashboard` fails, because only a running dashboard can do the work.
   */
  readonly access?: 'write' | 'read' | 'records' | 'observe' | 'dashboard';
  /** Prints a line of the report. */
  readonly print: (line: string) => void;
  /** Prints a line that is not part of the report, and so also accompanies JSON. */
  readonly notify: (line: string) => void;
  /** Shows a line that the next one replaces; null removes it. */
  readonly showProgress: (line: string | null) => void;
  readonly signal: AbortSignal;
}

/** Returns the options for a terminal. With `--json`, the lines of the report are left out. */
export function inTerminal(via: Target, terminal: Terminal, isJson = false): CommandOptions {
  const { print, notify, showProgress } = terminal;
  return { via, print: isJson ? () => undefined : print, notify, showProgress, signal: terminal.catchStop() };
}

/** Connects. Only a direct connection loads the dashboard's services. @throws StartError, ConfigError */
export async function openApi(options: CommandOptions, stack: CloseStack): Promise<CommandApi> {
  const { via } = options;
  const transport =
    'url' in via
      ? (await import('./http-api.ts')).httpApi(via, options.signal, stack, options.notify)
      : await (await import('./direct-api.ts')).connectDirectly(via.connection, options, stack);
  return { ...transport, undoAdvice: (undo) => undoAdvice(undo, via.naming) };
}

/** Connects, runs `work`, and closes the connection. A refusal of the API becomes a message for the operator. */
export function withApi<Result>(
  options: CommandOptions,
  work: (api: CommandApi) => Promise<Result>,
): Promise<Result> {
  return CloseStack.run(async (stack) => work(await openApi(options, stack))).catch(rethrow);
}

export { rethrow };
