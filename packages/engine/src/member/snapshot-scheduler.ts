import type { SessionId, Zxid } from '@vivarium/jute';
import { SnapshotWriter } from '../log/snapshot-writer.ts';
import type { MemberConfig } from '../ports/config.ts';
import type { MemberInput } from '../ports/input.ts';
import { SNAPSHOT_CHUNK_BYTES } from '../ports/limits.ts';
import type { Outbox } from '../ports/outbox.ts';
import { Prng } from '../ports/prng.ts';
import type { RecoveredState } from '../ports/recovered-state.ts';
import type { SessionTable } from '../session/session-table.ts';
import type { DataTree } from '../tree/data-tree.ts';

/**
 * Decides when to take a snapshot, using the rule of Apache's SyncRequestProcessor. Passes the snapshot in chunks to
 * the host (the code that does the I/O) as fast as the host accepts them, while the member keeps serving.
 */
export class SnapshotScheduler {
  private readonly config: MemberConfig;
  private readonly tree: DataTree;
  private readonly sessions: SessionTable;
  private readonly prng: Prng;
  private txns = 0;
  private bytes = 0;
  /**
   * Thresholds that trigger the next snapshot. Randomized each time, so that the members of an ensemble do not all take
   * their snapshots at once.
   */
  private txnsMax = 0;
  private bytesMax = 0;
  private writer: SnapshotWriter | null = null;
  private zxid = 0 as Zxid;
  private inPlaceOf: Zxid | undefined;
  /** Whether all chunks of the snapshot have been handed to the I/O code, but the file is not stored yet. */
  private draining = false;

  constructor(config: MemberConfig, recovered: RecoveredState, sessions: SessionTable, seed: number) {
    this.config = config;
    this.tree = recovered.tree;
    this.sessions = sessions;
    this.prng = new Prng(seed);
    this.draw();
    // Without this, a member that restarts often would never take a snapshot, and each start would replay more.
    this.txns = recovered.replayed ?? 0;
    this.bytes = recovered.replayedBytes ?? 0;
  }

  /** Counts logged transactions and bytes. Starts a snapshot and a new log file when either exceeds its threshold. */
  logged(txns: number, bytes: number, outbox: Outbox): void {
    this.txns += txns;
    this.bytes += bytes;
    if (this.txns <= this.txnsMax && this.bytes <= this.bytesMax) return;
    this.draw();
    outbox.diskOrders.push({ type: 'roll' });
    // `start` does nothing if the previous snapshot is still being written.
    this.start(outbox);
  }

  step(input: MemberInput, outbox: Outbox): void {
    switch (input.type) {
      case 'snapshotWanted':
        this.start(outbox, input.inPlaceOf);
        break;
      case 'snapshotDrained':
        if (this.writer !== null) this.sendChunk(this.writer, false, outbox);
        break;
      case 'snapshotStored':
        if (outbox.eventsWanted) {
          outbox.events.push({ type: 'snapshotFinished', zxid: input.zxid, bytes: input.bytes });
        }
        this.draining = false;
        break;
      case 'snapshotFailed':
        this.stop();
        break;
    }
  }

  /** Aborts a running snapshot. */
  stop(): void {
    this.writer?.cancel();
    this.writer = null;
    this.draining = false;
  }

  private start(outbox: Outbox, inPlaceOf?: Zxid): void {
    if (this.writer !== null || this.draining) return;
    this.inPlaceOf = inPlaceOf;
    this.zxid = this.tree.lastProcessedZxid;
    this.writer = new SnapshotWriter(this.tree, this.committedSessions(), this.zxid);
    if (outbox.eventsWanted) outbox.events.push({ type: 'snapshotStarted', zxid: this.zxid });
    this.sendChunk(this.writer, true, outbox);
  }

  private sendChunk(writer: SnapshotWriter, first: boolean, outbox: Outbox): void {
    const { bytes, last } = writer.nextView(SNAPSHOT_CHUNK_BYTES);
    const { zxid, inPlaceOf } = this;
    const chunk = { type: 'snapshotChunk', zxid, bytes, first, last } as const;
    outbox.diskOrders.push(inPlaceOf === undefined ? chunk : { ...chunk, inPlaceOf });
    if (!last) return;
    this.writer = null;
    this.draining = true;
  }

  /** Yields the sessions to put in a snapshot. Uncommitted ones are left out; log replay restores them. */
  private *committedSessions(): Generator<{ sessionId: SessionId; timeoutMs: number }> {
    for (const { id, timeoutMs, committed } of this.sessions.all()) {
      if (committed) yield { sessionId: id, timeoutMs };
    }
  }

  private draw(): void {
    const { snapCount, snapSizeLimitBytes } = this.config;
    this.txns = 0;
    this.bytes = 0;
    this.txnsMax = Math.floor(snapCount / 2) + this.prng.below(Math.max(1, Math.floor(snapCount / 2)));
    const half = Math.floor(snapSizeLimitBytes / 2);
    this.bytesMax = half > 0 ? half + this.prng.below(half) : Number.POSITIVE_INFINITY;
  }
}
