import { MINUTE_MS } from '@vivarium/timeline';
import type { MemberConfig } from '../ports/config.ts';
import type { Instant } from '../ports/input.ts';
import { type DataTree, NO_NODE } from '../tree/data-tree.ts';
import { ownerKind, ttlMsOf } from '../tree/owner-index.ts';

/**
 * Finds containers that lost their last child and TTL nodes that have expired. Checks at fixed intervals and
 * returns the paths at a limited rate. Source: Apache's ContainerManager.
 */
export class ContainerSweep {
  private readonly config: MemberConfig;
  private readonly tree: DataTree;
  private readonly pauseMs: number;
  private candidates: string[] = [];
  private nextSweepMs = 0;
  private nextDeleteMs = 0;

  constructor(config: MemberConfig, tree: DataTree) {
    this.config = config;
    this.tree = tree;
    this.pauseMs = MINUTE_MS / config.containerMaxPerMinute;
  }

  start(nowMs: number): void {
    this.nextSweepMs = nowMs + this.config.containerCheckIntervalMs;
  }

  /** Returns the paths to delete now, oldest candidate first. `prepareDeleteContainer` checks each node again. */
  due(at: Instant): string[] {
    const nowMs = at.monotonicMs;
    if (nowMs >= this.nextSweepMs) {
      this.nextSweepMs +=
        this.config.containerCheckIntervalMs *
        Math.ceil((nowMs - this.nextSweepMs + 1) / this.config.containerCheckIntervalMs);
      // Look for new nodes to delete only if none are left from the previous sweep. A later sweep finds any new ones.
      if (this.candidates.length === 0) {
        this.candidates = this.collect(at.wallMs);
        this.nextDeleteMs = nowMs;
      }
    }
    let count = 0;
    while (count < this.candidates.length && this.nextDeleteMs <= nowMs) {
      this.nextDeleteMs += this.pauseMs;
      count++;
    }
    // Check each node again, because it may have gained a child, been written or been recreated since it was found.
    return this.candidates.splice(0, count).filter((path) => this.isOutlived(path, at.wallMs));
  }

  private collect(wallMs: number): string[] {
    const { tree } = this;
    const listed = [...tree.containers(), ...(this.config.extendedTypesEnabled ? tree.ttls() : [])];
    return listed.filter((path) => this.isOutlived(path, wallMs));
  }

  private isOutlived(path: string, wallMs: number): boolean {
    const { tree } = this;
    const node = tree.find(path);
    if (node === NO_NODE || tree.numChildren(node) > 0) return false;
    const owner = tree.ephemeralOwner(node);
    const ageMs = wallMs - tree.mtimeMs(node);
    if (ownerKind(owner) === 'container') {
      const neverUsedMs = this.config.containerMaxNeverUsedIntervalMs;
      // Keep containers that never had a child; otherwise a new container would be deleted before its first use. If
      // `neverUsedMs` is set, keep them only for that long.
      return tree.storedCversion(node) > 0 || (neverUsedMs > 0 && ageMs > neverUsedMs);
    }
    const ttlMs = ttlMsOf(owner);
    return ownerKind(owner) === 'ttl' && ttlMs !== 0 && ageMs > ttlMs;
  }
}
