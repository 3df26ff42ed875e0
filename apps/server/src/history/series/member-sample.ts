import { SERIES, type SeriesName } from '@vivarium/contract';

export { SERIES, type SeriesName };

export type SampleValues = Partial<Readonly<Record<SeriesName, number>>>;

/** The metrics of one member at one moment. Metrics that the member does not report are omitted. */
export interface MemberSample {
  readonly member: number;
  /** Wall clock, ms since 1970. */
  readonly atMs: number;
  readonly values: SampleValues;
}
