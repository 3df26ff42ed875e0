import { randomInt } from 'node:crypto';
import path from 'node:path';
import { type Epochs, planSettlement } from '@vivarium/engine';
import type { Zxid } from '@vivarium/jute';
import { openDataDirectory } from './data-directory.ts';
import { settleEpochs } from './epoch-files.ts';
import { type DiskResult, LogStore, type LogStoreOptions } from './log-store.ts';
import type { SavedTail } from './log-tails.ts';
import { heldZxid, type Recovered, recoverDirectory } from './recover-directory.ts';
import { setReplacedAside } from './restored-tree.ts';
import { settleDirectory } from './settle-directory.ts';
import { SyncedNoteWriter, type SyncedPosition } from './synced-note.ts';

/** The storage settings of zoo.cfg. */
export interface StorageOptions {
  readonly dataDir: string;
  readonly dataLogDir: string;
  readonly preAllocBytes: number;
  /** 0 = no limit. */
  readonly txnLogSizeLimitBytes: number;
  readonly trustEmptySnapshot: boolean;
  /** zoo.cfg's `forceSync`. Default: true. */
  readonly forceSync?: boolean;
  /** Seed of the tree's name hashes; see DataTree. Default: random for each start. */
  readonly hashSeed?: number;
  /** Whether to keep the acceptedEpoch and currentEpoch files; true for a member of an ensemble. */
  readonly hasEpochs?: boolean;
  /** Stores the configuration of the ensemble. Must not reject. */
  readonly storeConfiguration?: LogStoreOptions['storeConfiguration'];
  /** Receives the results of disk operations. Never called before `openStorage` returns, nor from within `execute`. */
  readonly report: (report: DiskResult) => void;
  /** Called with the time that each group of records took to become durable, ms. */
  readonly synced?: (elapsedMs: number, bytes: number) => void;
}

/** A member's recovered state, and the store that executes its disk operations. */
export interface Storage {
  readonly recovered: Recovered;
  /** The tails that this start has cut off the logs. */
  readonly tails: readonly SavedTail[];
  /** Null for a standalone member. */
  readonly epochs: Epochs | null;
  readonly store: LogStore;
  /** Finishes all queued disk operations, closes the files and releases the lock. */
  close(): Promise<void>;
}

/**
 * Locks and recovers the data directory and prepares it for writing. First completes a pending snapshot restore, if
 * there is one. Apart from that, it changes no data until recovery has succeeded. Throws StorageError or LogError.
 */
export async function openStorage(options: StorageOptions): Promise<Storage> {
  const directory = await openDataDirectory(options.dataDir, options.dataLogDir);
  try {
    const hashSeed = options.hashSeed ?? randomInt(2 ** 31);
    const { trustEmptySnapshot } = options;
    const read = (until?: Zxid) =>
      recoverDirectory(directory, {
        trustEmptySnapshot,
        hashSeed,
        until,
      });
    await setReplacedAside(directory);
    const recovered = await read();
    const { lastZxid } = recovered;
    const held = heldZxid(recovered);
    const epochs = options.hasEpochs === true ? await settleEpochs(directory.snapshotDirectory, held) : null;
    const tails = await settleDirectory(directory, recovered);
    // An ensemble member gets lost records back from its leader, so it need not refuse to start after a crash.
    const note = new SyncedNoteWriter(directory.snapshotDirectory, epochs === null);
    await note.begin(settledEnd(directory.logDirectory, recovered));
    const recover = async (): Promise<Recovered> => {
      const found = await read();
      await settleDirectory(directory, found);
      await note.begin(settledEnd(directory.logDirectory, found));
      return found;
    };
    const store = new LogStore({
      snapshotDirectory: directory.snapshotDirectory,
      logDirectory: directory.logDirectory,
      preAllocBytes: options.preAllocBytes,
      logSizeLimitBytes: options.txnLogSizeLimitBytes,
      forceSync: options.forceSync ?? true,
      epochs,
      lastZxid,
      recover,
      rebuild: read,
      report: options.report,
      storeConfiguration: options.storeConfiguration,
      synced: options.synced,
      advanced: (position) => note.advance(position),
    });
    const close = async (): Promise<void> => {
      await store.close();
      await note.close(store.isSound);
      await directory.release();
    };
    return { recovered, tails, epochs, store, close };
  } catch (error) {
    await directory.release();
    throw error;
  }
}

/** Returns the end of the newest log, which `settleDirectory` has synced; null if no log has records. */
function settledEnd(logDirectory: string, { logs, lastZxid }: Recovered): SyncedPosition | null {
  const { last } = planSettlement(logs);
  return last && { zxid: lastZxid, file: path.join(logDirectory, last.name), bytes: last.validBytes };
}
