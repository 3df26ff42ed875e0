/** A single stall of this length can break sessions: the shortest lasts 4 s by default, ms. */
export const STALL_MS = 4_000;

/**
 * Something that went wrong, with the values in the log; null where a version does not print one. Sessions and zxids
 * are "0x…" text, and `client` is an address without a port.
 */
export type LogProblem =
  | {
      /** The member cannot load its data, and does not start. */
      readonly kind: 'cannot-load';
      readonly part: 'log' | 'snapshot' | null;
      readonly damage: 'truncated' | 'checksum' | 'header' | 'oversized' | 'length' | 'missing' | null;
      /** True if there are logs but no snapshot at all, as 3.4 leaves them before its first snapshot. */
      readonly hasNoSnapshot: boolean;
      /** Apache names a damaged transaction log only for a wrong header, or at level DEBUG. */
      readonly file: string | null;
      /** The snapshot that was read last; the damage is in it or in a log after it. */
      readonly snapshot: string | null;
      readonly cause: string;
    }
  /** The member tries the next older snapshot. */
  | { readonly kind: 'snapshot-skipped'; readonly file: string }
  | {
      readonly kind: 'epoch-files';
      readonly file: 'currentEpoch' | 'acceptedEpoch';
      /** The content of the file; null if it is no number. */
      readonly epoch: number | null;
      /** The epoch of the last zxid, or the current epoch, which the file must not be below. */
      readonly atLeast: number | null;
    }
  /** The member refuses its leader, whose epoch is below the member's acceptedEpoch. */
  | { readonly kind: 'epoch-ahead'; readonly epoch: number; readonly leaderEpoch: number }
  | {
      readonly kind: 'peer-unreachable';
      readonly peerId: number | null;
      /** The `host:port` that was dialled; only the host if its name was being resolved. */
      readonly address: string;
      readonly cause: 'unresolved' | 'refused' | 'timeout' | 'no-route' | null;
    }
  | {
      readonly kind: 'oversized-request';
      readonly client: string | null;
      readonly session: string | null;
      readonly bytes: number;
      readonly maxBytes: number | null;
    }
  /** The first bytes of a connection were text or TLS, which the server took for a length. */
  | { readonly kind: 'wrong-protocol'; readonly client: string | null; readonly sent: 'text' | 'tls' }
  /** `from` is null for a line without its stack trace. */
  | {
      readonly kind: 'oversized-transaction';
      readonly bytes: number;
      readonly from: 'disk' | 'leader' | null;
    }
  /** `client` is null if the entry does not name it. */
  | { readonly kind: 'login-failed'; readonly client: string | null }
  | { readonly kind: 'quota-exceeded'; readonly path: string }
  | { readonly kind: 'later-zxid'; readonly client: string; readonly seen: string; readonly last: string }
  /** `client` is null if the limit for all hosts together was reached. */
  | { readonly kind: 'too-many-connections'; readonly client: string | null; readonly limit: number }
  | { readonly kind: 'slow-fsync'; readonly ms: number }
  | { readonly kind: 'pause'; readonly ms: number }
  | {
      readonly kind: 'session-expired';
      readonly session: string | null;
      readonly client: string | null;
      readonly timeoutMs: number | null;
    }
  /** A client tried to resume a session that the ensemble does not accept. */
  | { readonly kind: 'session-invalid'; readonly session: string; readonly client: string }
  | { readonly kind: 'purge-off' }
  | { readonly kind: 'digest-mismatch'; readonly zxid: string }
  | { readonly kind: 'disk-full' }
  | { readonly kind: 'out-of-memory'; readonly what: string | null }
  | { readonly kind: 'tls-failed'; readonly client: string | null; readonly cause: string | null }
  | {
      readonly kind: 'cannot-listen';
      readonly port: number | null;
      readonly cause: 'in-use' | 'no-such-address';
    };

/** A sign that earlier problems are over. */
export type LogRecovery =
  | { readonly kind: 'starting' }
  | { readonly kind: 'loaded' }
  /** The member has reached a leader, and is copying its data. */
  | { readonly kind: 'joining' }
  | { readonly kind: 'serving' }
  | { readonly kind: 'purge-on' };

/** A value that a later or earlier problem lacks. */
export type LogDetail =
  | { readonly kind: 'reading'; readonly part: 'log' | 'snapshot'; readonly file: string }
  | { readonly kind: 'binding'; readonly port: number }
  | { readonly kind: 'session-client'; readonly session: string; readonly client: string };

export type LogEvent = LogProblem | LogRecovery | LogDetail;
