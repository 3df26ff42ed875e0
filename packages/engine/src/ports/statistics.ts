import { LatencyCounter } from './latency-counter.ts';
import { NamespaceCounters } from './namespace-counters.ts';
import { OpCounters } from './op-counters.ts';

/** Counters behind `srvr` and `mntr`. Plain fields, because every request updates them. */
export class Statistics {
  readonly reads: LatencyCounter;
  readonly updates: LatencyCounter;
  readonly namespaces: NamespaceCounters;
  readonly ops = new OpCounters();
  readonly ensembleLogins = { succeeded: 0, failed: 0, skipped: 0 };
  received = 0;
  sent = 0;
  authFailed = 0;
  staleSessionsExpired = 0;
  connectionRequests = 0;
  resumeRequests = 0;
  lastResponseBytes = -1;
  minResponseBytes = -1;
  maxResponseBytes = -1;

  constructor(hasHistograms = false) {
    this.reads = new LatencyCounter(hasHistograms);
    this.updates = new LatencyCounter(hasHistograms);
    this.namespaces = new NamespaceCounters(hasHistograms);
  }

  responded(bytes: number): void {
    this.sent++;
    this.lastResponseBytes = bytes;
    if (bytes < this.minResponseBytes || this.minResponseBytes === -1) this.minResponseBytes = bytes;
    if (bytes > this.maxResponseBytes) this.maxResponseBytes = bytes;
  }

  /** Resets the statistics for `srst`. Counters that Apache keeps outside its server statistics are not reset. */
  reset(): void {
    this.reads.reset();
    this.updates.reset();
    this.received = 0;
    this.sent = 0;
    this.lastResponseBytes = -1;
    this.minResponseBytes = -1;
    this.maxResponseBytes = -1;
  }

  /** Returns the latency of reads and writes together. */
  latency(): { min: number; avg: number; max: number } {
    const { reads, updates } = this;
    const count = reads.count + updates.count;
    if (count === 0) return { min: 0, avg: 0, max: 0 };
    const min =
      reads.count === 0 ? updates.min : updates.count === 0 ? reads.min : Math.min(reads.min, updates.min);
    return { min, avg: (reads.sum + updates.sum) / count, max: Math.max(reads.max, updates.max) };
  }
}
