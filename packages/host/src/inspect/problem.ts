import type { LogFlaw, SnapshotFlaw, TxnMark } from './scan-types.ts';

/**
 * - `stops`: the server does not start.
 * - `loses`: it starts without transactions that it once had.
 * - `drops`: it starts without its last, incomplete record.
 * - `skips`: it loads an older snapshot, and replays more of the logs.
 * - `risks`: it starts, but its tree may be wrong.
 * - `none`: the start is not affected.
 */
export type Effect = 'stops' | 'loses' | 'drops' | 'skips' | 'risks' | 'none';

export type ProblemKind =
  | `log-${LogFlaw['kind']}`
  | `snapshot-${SnapshotFlaw['kind']}`
  | 'gap'
  | 'order'
  | 'no-snapshot'
  | 'no-data'
  | 'snapshot-ahead'
  | 'stray-file'
  | 'misplaced'
  | 'myid'
  | 'epoch-text'
  | 'epoch-behind'
  | 'accepted-behind';

/** Something wrong with a member's files, and what Apache does about it at its start. */
export interface Problem {
  readonly kind: ProblemKind;
  effect: Effect;
  /** Path of the file, or of the folder if files are missing. */
  readonly file: string;
  readonly byte: number | null;
  readonly length?: number;
  readonly written?: number;
  readonly txn?: TxnMark;
  readonly previous?: TxnMark | null;
  /** The zxids between which transactions are missing. `upTo` is the last one that is known to be missing. */
  missing?: { readonly after: number; readonly upTo: number };
  /** Content of a text file, and the number that it should have at least. */
  readonly found?: string;
  readonly needed?: number;
  /** Whether the fault in a snapshot keeps Apache from trying an older one. */
  readonly isFatal?: boolean;
}
