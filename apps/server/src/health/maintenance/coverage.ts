// A maintenance window mutes only what stopping a member is expected to cause. Its mutes are derived in each step and
// never stored, so they end with the window. The rules that count events, `leader-changes` and `restarts`, also leave
// out planned ones, because their findings would outlast the window.

import {
  isWindowOf,
  type MaintenanceWindow,
  type MuteView,
  maintenanceStartOf,
  type WindowSubject,
} from '@vivarium/contract';
import { MINUTE_MS } from '@vivarium/timeline';
import type { HealthCheck } from '../engine/checks.ts';
import type { MaintenanceState } from '../facts/maintenance.ts';
import type { RuleId } from '../rules/all-rules.ts';

const MUTED_RULES: readonly string[] = ['member-silent', 'not-serving', 'lag', 'restarts'] satisfies RuleId[];
/** Prometheus may be alerting about a problem of this age, whatever the delay of Vivarium's own alert is, ms. */
const ALERTED_AFTER_MS = MINUTE_MS;

export function canWindowMute(rule: string): boolean {
  return MUTED_RULES.includes(rule);
}

/** Returns the mute that a window gives to a failed check. A problem that had an alert before the window keeps it. */
export function maintenanceMuteOf(
  { windows, active, alerting }: MaintenanceState,
  rule: string,
  { id, sinceMs, found: { subject } }: Pick<HealthCheck, 'id' | 'sinceMs' | 'found'>,
): MuteView | null {
  if (!canWindowMute(rule) || alerting.some((each) => each.id === id)) return null;
  const member: WindowSubject =
    subject.label === undefined ? null : { name: subject.label, address: subject.name };
  const [window] = active.filter((each) => isWindowOf(each, member)).sort((a, b) => b.untilMs - a.untilMs);
  if (window === undefined) return null;
  return sinceMs > maintenanceStartOf(window, windows, member) - ALERTED_AFTER_MS ? asMute(window) : null;
}

function asMute({ id, reason, who, atMs, untilMs }: MaintenanceWindow): MuteView {
  return { reason, who, atMs, untilMs, window: id };
}
