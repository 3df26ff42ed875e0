import type { LatencySummary, MemberView, QuorumView } from '@vivarium/engine';
import type { Metric } from '../metrics/metric.ts';
import { FULL_VERSION } from '../version.ts';
import { JavaDouble } from './java-text.ts';

type MonitorValue = readonly [name: string, value: string | number | JavaDouble];

/** Returns the values that `mntr` and the AdminServer's `monitor` command report, in output order. */
export function monitorValues(
  view: MemberView,
  quorum: QuorumView | null,
  metrics: readonly Metric[],
): MonitorValue[] {
  const values: MonitorValue[] = [
    ['version', FULL_VERSION],
    ['server_state', view.mode],
  ];
  if (quorum !== null) values.push(...peerValues(quorum));
  for (const metric of metrics) {
    if (metric.type === 'summary') values.push(...summaryValues(metric.name, metric.value));
    else if (metric.type === 'summarySet')
      values.push(...metric.values.flatMap(([key, value]) => summaryValues(`${key}_${metric.name}`, value)));
    else if ('values' in metric)
      for (const [key, value] of metric.values) values.push([`${key}_${metric.name}`, value]);
    else if (metric.forMonitor)
      values.push([metric.name, metric.fraction ? new JavaDouble(metric.value) : Math.round(metric.value)]);
  }
  return values;
}

function summaryValues(name: string, { min, max, avg, count, sum }: LatencySummary): MonitorValue[] {
  return [
    [`avg_${name}`, new JavaDouble(avg)],
    [`min_${name}`, Math.round(min)],
    [`max_${name}`, Math.round(max)],
    [`cnt_${name}`, count],
    [`sum_${name}`, Math.round(sum)],
  ];
}

function peerValues({ state, phase, leader }: QuorumView): MonitorValue[] {
  const values: MonitorValue[] = [['peer_state', `${state}${phase === null ? '' : ` - ${phase}`}`]];
  if (state === 'observing') values.push(['observer_master_id', leader ?? -1]);
  return values;
}
