export type Operation = 'get' | 'children' | 'set' | 'mix' | 'create' | 'multi' | 'ephemeral';

/** Parameters of the load that one generator process sends, all chosen by the parent process. */
export interface LoadJob {
  readonly kind: 'load';
  /** Client ports; the connections are distributed over them. */
  readonly ports: readonly number[];
  readonly connections: number;
  readonly inFlight: number;
  readonly operation: Operation;
  readonly dataBytes: number;
  readonly warmUpMs: number;
  readonly durationMs: number;
  /** Fixed request rate of this process, per second; 0 sends the next request when a reply arrives. */
  readonly ratePerSecond: number;
  /** Text included in znode names to make them unique across processes and runs. */
  readonly label: string;
}

/** Sends one request at a time over one connection; see `one-at-a-time.ts`. */
export type AloneJob = Pick<LoadJob, 'operation' | 'dataBytes' | 'warmUpMs' | 'durationMs'>;

export interface AloneResult {
  readonly histogram: readonly number[];
}

/** Opens sessions and holds them until the next job. */
export interface SessionsJob {
  readonly kind: 'sessions';
  /** Client ports; the connections are distributed over them. */
  readonly ports: readonly number[];
  readonly sessions: number;
  readonly atOnce: number;
  /** Whether each session sends a request every 10 s to stay alive. If not, the sessions expire after 40 s. */
  readonly staysAlive?: boolean;
}

/** Sets a watch in every open session, then sends `armed` to the parent. Sends `done` after the last watch event. */
export interface WatchJob {
  readonly kind: 'watch';
  readonly path: string;
}

/** Closes the sockets of the held sessions. */
export interface ReleaseJob {
  readonly kind: 'release';
}

/** Creates `count` znodes of `dataBytes` below `parent`, pipelined over a few connections. */
export interface FillJob {
  readonly kind: 'fill';
  /** Client ports; the connections are distributed over them. */
  readonly ports: readonly number[];
  readonly parent: string;
  readonly count: number;
  readonly dataBytes: number;
  readonly connections: number;
  readonly inFlight: number;
  readonly label: string;
}

export type Job = LoadJob | SessionsJob | WatchJob | ReleaseJob | FillJob;

/** A message from a load generator process to its parent process. */
export type Message =
  | { readonly type: 'ready' }
  | { readonly type: 'armed' }
  | {
      readonly type: 'done';
      readonly operations: number;
      readonly elapsedMs: number;
      readonly histogram: readonly number[];
      /** Wall clock time at which the job received its last reply or event, ms. */
      readonly endedAtMs: number;
    }
  | { readonly type: 'failed'; readonly reason: string };
