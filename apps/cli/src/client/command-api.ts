import type { Readable } from 'node:stream';
import type { RouteBody, RouteQuery, RouteResponse, UploadResult } from '@vivarium/contract';
import { printable } from '@vivarium/host';
import type { CloseStack } from '@vivarium/platform';
import { type DashboardOptions, FaultError } from '@vivarium/server';
import { refusalOf } from './refusal.ts';

type ReadKey = `GET /api/${'guard' | 'jobs/one' | 'jobs/plan' | 'jobs/items'}`;
type WriteKey =
  `POST /api/${'guard' | 'jobs/cancel' | `transfer/${'import-plan' | 'import' | 'rehearse' | 'export'}`}`;

/** The routes of one ensemble, in this process or on a team server. Its methods throw `FaultError`. */
export interface CommandApi {
  get<Key extends ReadKey>(key: Key, query?: RouteQuery<Key>): Promise<RouteResponse<Key>>;
  post<Key extends WriteKey>(key: Key, body: RouteBody<Key>): Promise<RouteResponse<Key>>;
  upload(file: Buffer, query: RouteQuery<'POST /api/transfer/upload'>): Promise<UploadResult>;
  /** Returns the file of a finished export. */
  download(job: string): Promise<Readable>;
  /** Waits before the next look at a job: at most `ms`. */
  pause(job: string, ms: number): Promise<unknown>;
  /** Whether a value must not be printed, even if a plan shows it. */
  isSecret(path: string): boolean;
  /** Says where a job can be approved. */
  jobAddress(job: string): string;
  undoAdvice(job: string, undo: string): string;
}

export interface TeamAddress {
  readonly url: URL;
  readonly ensemble: string;
  readonly token: string;
}

export interface CommandOptions {
  /** Of the options of `vivarium up`, those that describe the connection apply, and `dataDir`. */
  readonly via: { readonly connection: DashboardOptions } | TeamAddress;
  /** Prints a line of the report. */
  readonly print: (line: string) => void;
  /** Prints a line that is not part of the report, and so also accompanies JSON. */
  readonly notify: (line: string) => void;
  /** Shows a line that the next one replaces; null removes it. */
  readonly showProgress: (line: string | null) => void;
  readonly signal: AbortSignal;
}

/** Returns the options with outputs that escape control characters, which names and values may contain. */
export function withPrintable<Options extends CommandOptions>(options: Options): Options {
  return {
    ...options,
    print: (line: string) => options.print(printable(line)),
    notify: (line: string) => options.notify(printable(line)),
  };
}

/** Connects. Only a direct connection loads the dashboard's services. @throws StartError, ConfigError */
export async function openApi(options: CommandOptions, stack: CloseStack): Promise<CommandApi> {
  const { via } = options;
  if ('url' in via) return (await import('./team-api.ts')).teamApi(via);
  return (await import('./direct-api.ts')).openDirectApi(via.connection, options, stack);
}

/** Rethrows a refusal of the API as a message for the operator. */
export function rethrow(error: unknown, below?: readonly string[]): never {
  throw error instanceof FaultError ? refusalOf(error.fault, below) : error;
}
