import { logsAfter } from '@vivarium/engine';
import type { Zxid } from '@vivarium/jute';
import type { HistoryFiles } from './history-files.ts';
import {
  type EntryFilter,
  type PastState,
  readEntries,
  type TxnTime,
  timeOfTxn,
  txnAfter,
  txnAtTime,
  txnBefore,
} from './past-state.ts';

/** Reads transactions and past trees from snapshots and logs. Never writes. */
export abstract class HistoryReader {
  protected abstract listFiles(): Promise<HistoryFiles>;

  /**
   * Returns a copy of the tree as of the last transaction at or before `zxid`; null if the history does not cover
   * `zxid`.
   */
  abstract stateAt(zxid: Zxid, hashSeed?: number): Promise<PastState | null>;

  /** Zxid of the oldest stored transaction; null if there is none. */
  async oldestZxid(): Promise<Zxid | null> {
    return (await this.listFiles()).logs[0]?.zxid ?? null;
  }

  /** Returns the oldest zxid that `stateAt` accepts; null if there is none. */
  async oldestState(): Promise<Zxid | null> {
    return (await this.listFiles()).snapshots[0]?.zxid ?? null;
  }

  /** Returns the last transaction at or before `timeMs` (by the leaders' clocks); null if the history has none. */
  async txnAtTime(timeMs: number): Promise<TxnTime | null> {
    return txnAtTime((await this.listFiles()).logs, timeMs);
  }

  /** Returns the zxid and time of the last transaction at or before `zxid`; null if the history does not have it. */
  async timeOfTxn(zxid: Zxid): Promise<TxnTime | null> {
    return timeOfTxn((await this.listFiles()).logs, zxid);
  }

  /** Returns the first stored transaction after `zxid` that matches `isWanted`; null if there is none. */
  async firstAfter(zxid: Zxid, isWanted: EntryFilter = () => true): Promise<TxnTime | null> {
    return txnAfter((await this.listFiles()).logs, zxid, isWanted);
  }

  /** Returns the last stored transaction before `zxid` that matches `isWanted`; null if there is none. */
  async lastBefore(zxid: Zxid, isWanted: EntryFilter): Promise<TxnTime | null> {
    return txnBefore((await this.listFiles()).logs, zxid, isWanted);
  }

  /**
   * Reads the transactions after the zxid `after`, oldest first, until `visit` returns false. An entry's bytes (header,
   * txn, optional digest) are valid only during its `visit` call.
   */
  async scan(after: Zxid, visit: (entry: Uint8Array, at: TxnTime) => boolean): Promise<void> {
    for (const log of logsAfter((await this.listFiles()).logs, after))
      if (!(await readEntries(log, visit))) return;
  }
}
