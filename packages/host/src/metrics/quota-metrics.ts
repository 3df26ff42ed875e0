import type { MemberView, QuotaView } from '@vivarium/engine';
import type { Metric } from './metric.ts';

/** Returns the metrics of quotas by top-level znode. Source: Apache's QuotaMetricsUtils. */
export function quotaMetrics(quotas: readonly QuotaView[], { namespaces = [] }: MemberView): Metric[] {
  const gauges = (name: string, kind: 'limits' | 'stats', of: 'count' | 'bytes'): Metric => ({
    type: 'gaugeSet',
    name,
    values: quotas.flatMap((quota) => (quota[kind] === null ? [] : [[quota.name, quota[kind][of]] as const])),
  });
  return [
    gauges('quota_count_limit_per_namespace', 'limits', 'count'),
    gauges('quota_bytes_limit_per_namespace', 'limits', 'bytes'),
    gauges('quota_count_usage_per_namespace', 'stats', 'count'),
    gauges('quota_bytes_usage_per_namespace', 'stats', 'bytes'),
    {
      type: 'counterSet',
      name: 'quota_exceeded_error_per_namespace',
      values: namespaces.flatMap(({ name, overQuota }) => (overQuota ? [[name, overQuota] as const] : [])),
    },
  ];
}
