import {
  type ByteWriter,
  ErrorCode,
  JuteError,
  OpCode,
  type SetWatches2Request,
  type Zxid,
} from '@vivarium/jute';
import { writeRestore } from './frames.ts';
import type { Watcher, WatchKind } from './request.ts';
import type { VersionGate } from './version-gate.ts';
import { type ClientWatchTable, LASTING_KINDS } from './watch-table.ts';

/**
 * Largest request that restores watches. Apache's Java client uses the same size, which is below any sensible
 * `jute.maxbuffer`.
 */
export const RESTORE_CHUNK_BYTES = 128 * 1024;

const FIELD = {
  data: 'dataWatches',
  exist: 'existWatches',
  child: 'childWatches',
  persistent: 'persistentWatches',
  persistentRecursive: 'persistentRecursiveWatches',
} as const satisfies Record<WatchKind, keyof SetWatches2Request>;

/**
 * Tells watchers after a reconnect whether their persistent watches were restored or the server does not support them.
 */
export interface RestoreNotice {
  readonly notice: 'restored' | 'unsupported';
  readonly watchers: readonly Watcher[];
}

/** Sets all watches again on each new connection. */
export class WatchRestore {
  /** True until the setWatches requests for the current connection have been written. */
  isDue = false;
  private readonly table: ClientWatchTable;
  private readonly gate: VersionGate;
  private unanswered = 0;

  constructor(table: ClientWatchTable, gate: VersionGate) {
    this.table = table;
    this.gate = gate;
  }

  begin(): void {
    this.isDue = true;
    this.unanswered = 0;
  }

  /** Op code of the setWatches request that still awaits its reply; null if there is none. */
  get pendingOp(): number | null {
    if (this.unanswered === 0) return null;
    return this.table.hasLasting ? OpCode.setWatches2 : OpCode.setWatches;
  }

  /**
   * Appends the setWatches requests to `out`. If the requests depend on the server's version and that version is still
   * unknown, writes nothing and returns `'ask'`.
   */
  write(out: ByteWriter, lastZxidSeen: Zxid): 'ask' | RestoreNotice | null {
    const verdict = this.table.hasLasting ? this.gate.judge(OpCode.setWatches2) : 'send';
    if (verdict === 'ask') return verdict;
    const lost = verdict === 'refuse' ? this.table.takeLasting() : null;
    this.isDue = false;
    const chunks = restoreRequests(this.table, lastZxidSeen);
    for (const chunk of chunks) writeRestore(out, chunk);
    this.unanswered = chunks.length;
    return lost === null ? null : { notice: 'unsupported', watchers: lost };
  }

  /** Handles the reply to one setWatches request. */
  answered(err: number, offset: number): RestoreNotice | null {
    if (this.unanswered === 0) throw new JuteError('malformed', 'a setWatches reply to no request', offset);
    if (err !== ErrorCode.ok && err !== ErrorCode.unimplemented)
      throw new JuteError('malformed', `a setWatches reply with code ${err}`, offset);
    this.gate.isRefusal(OpCode.setWatches2, err);
    this.unanswered -= 1;
    if (err === ErrorCode.unimplemented) return { notice: 'unsupported', watchers: this.table.takeLasting() };
    return this.unanswered === 0 ? { notice: 'restored', watchers: this.table.all(LASTING_KINDS) } : null;
  }
}

function emptyChunk(relativeZxid: Zxid): SetWatches2Request {
  return {
    relativeZxid,
    dataWatches: [],
    existWatches: [],
    childWatches: [],
    persistentWatches: [],
    persistentRecursiveWatches: [],
  };
}

/**
 * Creates the requests that set all watches of the table on a new connection, each below the chunk size. `relativeZxid`
 * is the last zxid seen: the server sends an event for each node that has changed since.
 */
export function restoreRequests(table: ClientWatchTable, relativeZxid: Zxid): SetWatches2Request[] {
  const chunks: SetWatches2Request[] = [];
  let chunk = emptyChunk(relativeZxid);
  let bytes = 0;
  for (const kind of Object.keys(FIELD) as WatchKind[]) {
    for (const path of table.paths(kind)) {
      // 4 bytes for the length, and at most 3 bytes of UTF-8 per UTF-16 unit.
      const cost = 4 + path.length * 3;
      if (bytes > 0 && bytes + cost > RESTORE_CHUNK_BYTES - 64) {
        chunks.push(chunk);
        chunk = emptyChunk(relativeZxid);
        bytes = 0;
      }
      chunk[FIELD[kind]].push(path);
      bytes += cost;
    }
  }
  if (bytes > 0) chunks.push(chunk);
  return chunks;
}
