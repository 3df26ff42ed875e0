import type { Metric } from './metric.ts';

/** Content type of `prometheusText`. */
export const PROMETHEUS_CONTENT_TYPE = 'text/plain; version=0.0.4; charset=utf-8';

/** Formats metrics in Prometheus' text format, version 0.0.4. */
export function prometheusText(metrics: readonly Metric[]): string {
  return metrics.map(family).join('');
}

function family(metric: Metric): string {
  const { name } = metric;
  const head = `# HELP ${name} ${name}\n# TYPE ${name} ${metric.type === 'summarySet' ? 'summary' : metric.type}\n`;
  if (metric.type === 'summarySet') {
    const lines = metric.values.map(([key, { count, sum }]) => {
      const label = `{key="${key.replace(/["\\]/g, '\\$&')}"}`;
      return `${name}_count${label} ${count}\n${name}_sum${label} ${sum}\n`;
    });
    return lines.length === 0 ? '' : head + lines.join('');
  }
  if (metric.type !== 'summary') return `${head}${name} ${metric.value}\n`;
  return `${head}${name}_count ${metric.value.count}\n${name}_sum ${metric.value.sum}\n`;
}
