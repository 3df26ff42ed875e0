import type { QuotaView } from '../ports/view.ts';
import type { DataTree } from '../tree/data-tree.ts';
import { NO_NODE } from '../tree/node-id.ts';
import { effectiveLimits, QUOTA_PATH, quotaNode, readQuota } from '../tree/quota.ts';

type Totals = { -readonly [Key in keyof QuotaView]: QuotaView[Key] };

/**
 * Sums the limits and the usage of all quotas by top-level znode. A missing limit adds -1. Source: Apache's
 * QuotaMetricsUtils.
 */
export function quotaTotals(tree: DataTree): QuotaView[] {
  const top = tree.find(QUOTA_PATH);
  if (top === NO_NODE) return [];
  const byName = new Map<string, Totals>();
  for (const node of tree.subtree(top)) {
    const found = tree.numChildren(node) === 0 ? quotaNode(tree.path(node)) : null;
    const data = found === null ? null : tree.data(node);
    if (found === null || data === null) continue;
    const name = found.prefix.split('/', 2)[1] as string;
    const totals = byName.get(name) ?? { name, limits: null, stats: null };
    const { count, bytes } = found.kind === 'limits' ? effectiveLimits(readQuota(data)) : readQuota(data);
    const before = totals[found.kind];
    totals[found.kind] = { count: count + (before?.count ?? 0), bytes: bytes + (before?.bytes ?? 0) };
    byName.set(name, totals);
  }
  return [...byName.values()];
}
