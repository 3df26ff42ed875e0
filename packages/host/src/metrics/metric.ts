import type { LatencySummary } from '@vivarium/engine';

export interface GaugeOrCounter {
  readonly type: 'gauge' | 'counter';
  readonly name: string;
  readonly value: number;
  /** Whether the value is printed with decimals. */
  readonly fraction?: boolean;
  /** Whether `mntr` reports this metric. */
  readonly forMonitor: boolean;
}

export interface SummaryMetric {
  readonly type: 'summary';
  readonly name: string;
  readonly value: LatencySummary;
}

/** One summary for each key. `mntr` puts the key before the name, and Prometheus gets it as a label. */
interface SummarySet {
  readonly type: 'summarySet';
  readonly name: string;
  readonly values: readonly (readonly [key: string, value: LatencySummary])[];
}

export type Metric = GaugeOrCounter | SummaryMetric | SummarySet;
