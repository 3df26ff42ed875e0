import type { AlertView, MaintenanceWindow } from '@vivarium/contract';
import type { Collector } from '../engine/collector.ts';

/** A firing alert, with the ID of its finding. */
type FiringAlert = Pick<AlertView, 'level' | 'sinceMs'> & { readonly id: string };

export interface MaintenanceState {
  /** Active and ended windows, newest first. */
  readonly windows: readonly MaintenanceWindow[];
  readonly active: readonly MaintenanceWindow[];
  /** No window mutes the findings of these alerts. */
  readonly alerting: readonly FiringAlert[];
}

export const NO_MAINTENANCE: MaintenanceState = { windows: [], active: [], alerting: [] };

/** The maintenance windows that users have set. It sends nothing. */
export const maintenance: Collector<MaintenanceState> = {
  name: 'maintenance',
  cost: 'none',
  open: ({ maintenanceState }) => ({
    everyMs: 0,
    read: () => ({ value: maintenanceState?.() ?? NO_MAINTENANCE }),
  }),
};

/** Returns the windows whose events a finding may leave out. A firing alert must not resolve because of a window. */
export function windowsFor(id: string, { windows, alerting } = NO_MAINTENANCE): readonly MaintenanceWindow[] {
  return alerting.some((each) => each.id === id) ? [] : windows;
}
