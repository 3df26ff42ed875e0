import type { SessionId, Zxid } from '@vivarium/jute';
import type { Mode } from '@vivarium/timeline';
import type { WatchHolding } from '../watch/watch-table.ts';
import type { Histogram } from './histogram.ts';

/**
 * State of a member for four-letter commands, metrics and the dashboard. Counters count from the last statistics reset.
 */
export interface MemberView {
  readonly sid: number;
  readonly mode: Mode;
  readonly serving: boolean;
  readonly zxid: Zxid;
  /** Number of znodes as `srvr` reports it: the root counts twice (as "" and "/"). */
  readonly nodeCount: number;
  /** Bytes of paths and data, as `zk_approximate_data_size`. */
  readonly dataSizeBytes: number;
  readonly ephemeralsCount: number;
  readonly latencyMs: { readonly min: number; readonly avg: number; readonly max: number };
  readonly readLatency: LatencySummary;
  readonly updateLatency: LatencySummary;
  readonly received: number;
  readonly sent: number;
  /** Number of client connections including TLS ones, as in `srvr` and `mntr`. */
  readonly connections: number;
  readonly secureConnections: number;
  readonly outstanding: number;
  readonly globalSessions: number;
  readonly authFailedCount: number;
  readonly staleSessionsExpired: number;
  readonly connectionRequestCount: number;
  /** Number of connection requests that named an existing session, whether or not it was still alive. */
  readonly resumeRequestCount?: number;
  /** Answered requests by operation, such as `get_data`. As in Apache, failed writes count only as a part of a multi. */
  readonly opCounts?: Readonly<Record<string, number>>;
  readonly ttlCounts?: { readonly created: number; readonly deleted: number };
  readonly ensembleLogins?: EnsembleLogins;
  /** Last, minimum and maximum reply size in bytes; -1 until the first reply. */
  readonly responseBytes: { readonly last: number; readonly min: number; readonly max: number };
  readonly watchesByData: { readonly connections: number; readonly paths: number; readonly total: number };
  /** Total number of data watches and child watches. */
  readonly watchCount: number;
  /** Reads and writes by top-level znode. A statistics reset does not change them. */
  readonly namespaces?: readonly NamespaceView[];
}

export interface NamespaceView {
  /** Name of the top-level znode, without a slash. */
  readonly name: string;
  readonly readBytes: LatencySummary;
  readonly writtenBytes: LatencySummary;
  /** Number of writes that this member refused for a hard limit, as leader or alone; missing if there were none. */
  readonly overQuota?: number;
}

/** Sums of the quotas at and below a top-level znode. */
export interface QuotaView {
  readonly name: string;
  /** Null if there is no `zookeeper_limits` znode. */
  readonly limits: { readonly count: number; readonly bytes: number } | null;
  /** Usage; null if there is no `zookeeper_stats` znode. */
  readonly stats: { readonly count: number; readonly bytes: number } | null;
}

/** Numbers of logins with the scheme `ensemble`. A login is skipped if the client or the server has no name. */
export interface EnsembleLogins {
  readonly succeeded: number;
  readonly failed: number;
  readonly skipped: number;
}

export interface LatencySummary {
  readonly min: number;
  readonly avg: number;
  readonly max: number;
  readonly count: number;
  readonly sum: number;
  /** The counter's own histogram, which keeps counting and is never reset. */
  readonly histogram?: Histogram;
}

export interface ConnectionView {
  readonly address: string;
  readonly port: number;
  readonly secure: boolean;
  readonly queued: number;
  readonly received: number;
  readonly sent: number;
  /** When the client connected: wall clock, ms. */
  readonly establishedMs: number;
  readonly session: {
    readonly id: SessionId;
    readonly timeoutMs: number;
    /** Last operation, abbreviated as in `cons`: GETD, PING, NA, … */
    readonly lastOp: string;
    readonly lastCxid: number;
    readonly lastZxid: Zxid;
    /** Time of the last reply, monotonic ms. */
    readonly lastResponseMs: number;
    readonly lastLatencyMs: number;
    readonly minLatencyMs: number;
    readonly avgLatencyMs: number;
    readonly maxLatencyMs: number;
  } | null;
}

/** Watches of one session at this member. */
export interface WatchView {
  readonly session: SessionId;
  readonly watches: readonly WatchHolding[];
}

export interface SessionView {
  readonly id: SessionId;
  readonly timeoutMs: number;
  /** When the session expires if it stays idle, rounded up to a tick; monotonic ms. */
  readonly expiresMs: number;
  readonly ephemerals: readonly string[];
}
