import type { SessionList } from '@vivarium/contract';
import { ExpiringCache } from '../../base/expiring-cache.ts';
import type { SessionRegistry } from '../../features/sessions/session-registry.ts';
import { connectionsByHost } from '../../source/sessions/connections-by-host.ts';
import type { Status, Transactions } from '../../source/source.ts';
import type { LargestNodesList } from '../../tree/largest-nodes.ts';
import type { SampleValues } from './member-sample.ts';

/** How long the connection counts per host and the size of the largest znode are cached, ms. */
const HOSTS_TTL_MS = 60_000;
const LARGEST_TTL_MS = 60_000;
/** Maximum fraction of time spent searching for the largest znode. A slow search is repeated less often. */
const LARGEST_COST = 0.001;

export interface SupplementalMetricsDeps {
  readonly status: Status;
  readonly transactions: Transactions;
  readonly sessions: SessionRegistry;
  readonly largest: LargestNodesList;
}

/**
 * Provides metrics that `mntr` lacks: tree sizes from the dashboard's local copy of the tree, and the connection count
 * of the busiest client host. Only members that run in this process are asked for their connections, because external
 * members write a log line for each four-letter command.
 */
export class SupplementalMetrics {
  readonly #transactions: Transactions;
  readonly #hosts: ExpiringCache<ReadonlyMap<number, SampleValues>>;
  readonly #largest: ExpiringCache<number>;

  constructor({ status, transactions, sessions, largest }: SupplementalMetricsDeps, nowMs: () => number) {
    this.#transactions = transactions;
    // Both `read` functions below throw if the value is unknown, so that nothing is cached and the next sample retries.
    this.#hosts = new ExpiringCache({
      ttlMs: HOSTS_TTL_MS,
      nowMs,
      async read() {
        const isRunning = status.viewModel.current.members.some(({ thread }) => thread === 'running');
        if (!status.isCheapToQuery || !isRunning) throw new Error('no embedded member is available to query');
        return busiestHosts(await sessions.list(false));
      },
    });
    this.#largest = new ExpiringCache({
      ttlMs: (tookMs) => Math.max(LARGEST_TTL_MS, tookMs / LARGEST_COST),
      nowMs,
      async read() {
        const [first] = (await largest.list()).nodes ?? [];
        if (first === undefined) throw new Error('there is no replica');
        return first.bytes;
      },
    });
  }

  /**
   * Returns a member's cached metrics without waiting. Tree sizes are the same on all members, so they are returned
   * only for the leader.
   */
  of(member: number, leads: boolean): SampleValues {
    const hosts = this.#hosts.latest()?.get(member) ?? {};
    return leads ? { ...hosts, ...this.#sizes() } : hosts;
  }

  #sizes(): SampleValues {
    const counts = this.#transactions.replica() === null ? null : this.#transactions.counts;
    if (counts === null) return {};
    // The first `ready()` starts counting the tree in the background. Sizes are missing until it finishes.
    void counts.ready().catch(() => undefined);
    const tree = counts.of('/');
    const largestZnodeBytes = this.#largest.latest();
    return {
      ...(tree === null ? {} : { dataBytes: tree.dataBytes, ephemerals: tree.ephemerals }),
      ...(largestZnodeBytes === null ? {} : { largestZnodeBytes }),
    };
  }
}

/** Returns, for each member, the connection count of its busiest client host and the limit per host. */
function busiestHosts({ sessions, limits = [] }: SessionList): ReadonlyMap<number, SampleValues> {
  const counts = connectionsByHost(sessions);
  // Include members that have no connections, so that their limit is reported too.
  const members = new Set([...limits.map(({ member }) => member), ...counts.keys()]);
  return new Map(
    [...members].map((member) => {
      const limit = limits.find((each) => each.member === member)?.connections;
      const busiestHost = Math.max(0, ...(counts.get(member)?.values() ?? []));
      return [member, limit === undefined ? { busiestHost } : { busiestHost, busiestHostMax: limit }];
    }),
  );
}
