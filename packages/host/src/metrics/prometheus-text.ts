import type { LatencySummary } from '@vivarium/engine';
import type { Metric } from './metric.ts';
import { RecentQuantiles } from './recent-quantiles.ts';

/** Content type of `prometheusText`. */
export const PROMETHEUS_CONTENT_TYPE = 'text/plain; version=0.0.4; charset=utf-8';

/** Quantiles of Apache's provider for its detail levels BASIC and ADVANCED. */
const MEDIAN = [0.5];
const DETAILED = [0.5, 0.9, 0.99];

const recent = new RecentQuantiles();

/** Formats metrics in Prometheus' text format, version 0.0.4. `nowMs` is monotonic. */
export function prometheusText(metrics: readonly Metric[], nowMs = performance.now()): string {
  return metrics.map((metric) => family(metric, nowMs)).join('');
}

function family(metric: Metric, nowMs: number): string {
  const { name, type } = metric;
  const lines = samples(metric, nowMs).join('');
  return lines === '' ? '' : `# HELP ${name} ${name}\n# TYPE ${name} ${type.replace(/Set$/, '')}\n${lines}`;
}

function samples(metric: Metric, nowMs: number): string[] {
  const { name } = metric;
  const ofSummary = (labels: string[], value: LatencySummary, shares: readonly number[]): string[] => [
    ...recent
      .of(value, shares, nowMs)
      .map((quantile, at) => sample(name, [...labels, `quantile="${shares[at]}"`], quantile)),
    sample(`${name}_count`, labels, value.count),
    sample(`${name}_sum`, labels, value.sum),
  ];
  switch (metric.type) {
    case 'summary':
      return ofSummary([], metric.value, metric.isDetailed ? DETAILED : MEDIAN);
    case 'summarySet':
      return metric.values.flatMap(([key, value]) => ofSummary([keyLabel(key)], value, MEDIAN));
    case 'gaugeSet':
    case 'counterSet':
      return metric.values.map(([key, value]) => sample(name, [keyLabel(key)], value));
    default:
      return [sample(name, [], metric.value)];
  }
}

function sample(name: string, labels: readonly string[], value: number): string {
  return `${name}${labels.length === 0 ? '' : `{${labels.join(',')}}`} ${value}\n`;
}

function keyLabel(key: string): string {
  return `key="${key.replace(/["\\]/g, '\\$&')}"`;
}
