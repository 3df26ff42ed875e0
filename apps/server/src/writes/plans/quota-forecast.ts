import type { QuotaLimits, QuotaView } from '@vivarium/contract';
import { isWithin } from '@vivarium/jute';

interface Usage {
  nodes: number;
  bytes: number;
}

interface Quota {
  readonly at: string;
  readonly limits: QuotaLimits;
  readonly startBytes: number;
  readonly usage: Usage;
  /** The highest usage so far, which includes that before the plan. */
  readonly peak: Usage;
  /** The most bytes that the reverse of one step adds; negative if all of them shrink a value. */
  undoGrowth: number;
}

/** Follows the usage of quotas through the steps of a plan. Source: Apache's ZooKeeperServer.checkQuota. */
export class QuotaForecast {
  readonly #quotas: readonly Quota[];

  constructor(quotas: readonly QuotaView[]) {
    this.#quotas = quotas.flatMap(({ at, limits, usage }) =>
      at && limits && usage
        ? {
            at,
            limits,
            startBytes: usage.bytes,
            usage: { ...usage },
            peak: { ...usage },
            undoGrowth: -Infinity,
          }
        : [],
    );
  }

  get isEmpty(): boolean {
    return this.#quotas.length === 0;
  }

  /** Adds the growth of a step, and returns the limit that it exceeds. */
  add(path: string, { nodes, bytes }: Usage, isAtomic = false): 'overHardQuota' | 'overSoftQuota' | null {
    const quota = this.#of(path);
    if (quota === undefined) return null;
    const { limits, usage, peak } = quota;
    // Servers add each write to the committed usage, so earlier writes of the same transaction or batch free no space.
    const effectiveBytes = bytes + (isAtomic ? quota.startBytes : peak.bytes);
    // They also refuse to shrink a value if the usage stays above the limit, but never refuse a delete.
    const isRefused = nodes >= 0 && bytes !== 0 && effectiveBytes > (limits.bytesHard ?? Infinity);
    if (nodes <= 0 && bytes !== 0) quota.undoGrowth = Math.max(quota.undoGrowth, -bytes);
    usage.nodes += nodes;
    usage.bytes += bytes;
    peak.nodes = Math.max(peak.nodes, usage.nodes);
    peak.bytes = Math.max(peak.bytes, usage.bytes);
    const exceeds = (maxNodes: number | null, maxBytes: number | null): boolean =>
      (nodes > 0 && usage.nodes > (maxNodes ?? Infinity)) ||
      (bytes > 0 && usage.bytes > (maxBytes ?? Infinity));
    if (isRefused || exceeds(limits.nodesHard, limits.bytesHard)) return 'overHardQuota';
    return exceeds(limits.nodesSoft, limits.bytesSoft) ? 'overSoftQuota' : null;
  }

  /**
   * Whether a hard limit may refuse the reverse of the next step. Once the usage has been above it, nobody can say which
   * reverse steps pass: rows may be unticked, and servers do not count the writes in flight.
   */
  refusesUndo(path: string, { nodes, bytes }: Usage, needsSpareNode: boolean): boolean {
    const quota = this.#of(path);
    // No quota refuses a delete.
    if (quota === undefined || nodes > 0) return false;
    const { limits, usage, peak, undoGrowth } = quota;
    // The reverse of an earlier step may be judged before that of this one has freed its space.
    const effectiveBytes = Math.max(peak.bytes, bytes > 0 ? usage.bytes + bytes + undoGrowth : 0);
    return (
      (nodes < 0 && peak.nodes + Number(needsSpareNode) > (limits.nodesHard ?? Infinity)) ||
      (bytes !== 0 && effectiveBytes > (limits.bytesHard ?? Infinity))
    );
  }

  #of(path: string): Quota | undefined {
    return this.#quotas.find(({ at }) => isWithin(path, at));
  }
}
