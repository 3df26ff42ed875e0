import type { DataSourceState } from '@vivarium/timeline';

/** Whether two states of a data source have the same name and the same reason. */
export function isSameState(one: DataSourceState, other: DataSourceState): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}
