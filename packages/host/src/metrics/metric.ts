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
  /** Whether Prometheus gets the 90th and 99th percentile besides the median. */
  readonly isDetailed?: boolean;
}

/** One summary for each key. `mntr` puts the key before the name, and Prometheus gets it as a label. */
interface SummarySet {
  readonly type: 'summarySet';
  readonly name: string;
  readonly values: readonly (readonly [key: string, value: LatencySummary])[];
}

/** One number for each key, which is written like the key of a `SummarySet`. */
interface NumberSet {
  readonly type: 'gaugeSet' | 'counterSet';
  readonly name: string;
  readonly values: readonly (readonly [key: string, value: number])[];
}

export type Metric = GaugeOrCounter | SummaryMetric | SummarySet | NumberSet;
