import type { Manifest } from '@vivarium/backups';
import type { ZooKeeper } from '@vivarium/client';
import type { BackupSource, LocalText } from '@vivarium/contract';
import type { SnapshotFacts } from '@vivarium/host';

/** A snapshot file on its way from a source. */
export interface Capture {
  readonly zxid: number;
  readonly atMs: number;
  /** Iterating throws SourceError if the source fails. */
  readonly chunks: Iterable<Uint8Array> | AsyncIterable<Uint8Array>;
  readonly lastTxnMs?: number | undefined;
  readonly unread?: Manifest['unread'];
  /** Says from the loaded file whether it is the tree at `zxid`. @throws SourceError if it is no tree of this ensemble */
  isExact(facts: SnapshotFacts): boolean;
}

export interface CaptureRun {
  /** A session that has just called `sync`. */
  readonly client: ZooKeeper;
  readonly signal: AbortSignal;
  /** A folder for temporary files, which the source must delete before `read` ends. */
  readonly dir: string;
  readonly wallMs: () => number;
  /** Receives the number of bytes that were read so far. */
  readonly onBytes: (bytes: number) => void;
}

/** One way to get the whole tree. */
export interface CaptureSource {
  readonly name: BackupSource;
  /** `isUsable` is null if only trying can show it. */
  availability(): { readonly isUsable: boolean | null; readonly note: LocalText | null };
  /** Passes the snapshot to `write`, and returns its result. @throws SourceError */
  read<T>(run: CaptureRun, write: (capture: Capture) => Promise<T>): Promise<T>;
}
