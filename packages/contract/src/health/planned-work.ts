// Alerts and the Failover page must agree on what a maintenance window covers, so both ask this module.
//
// A member's windows, and those of its ensemble, count as one period while they follow each other without a gap. For
// example, zk2 stops at 10:05 in a window from 10:00 to 10:30. If somebody starts another hour at 10:20, an outage
// until 11:00 is planned, although neither window contains all of it.

import { hasLostQuorum, isOutageOf } from '@vivarium/timeline';
import type { FailoverSummary } from '../failover/failover.ts';
import type { MaintenanceWindow } from './maintenance.ts';

/** Polls can date an outage this long before its true start, ms. */
const DATING_MS = 5_000;

/** Null stands for a member that is not known, which only a window of the whole ensemble covers. */
export type WindowSubject = { readonly name: string; readonly address: string } | null;

export function isWindowOf({ member }: MaintenanceWindow, subject: WindowSubject): boolean {
  return member === null || (subject !== null && isOutageOf({ member }, subject));
}

/** Returns since when a subject has been in maintenance without a gap, up to and including `window`. */
export function maintenanceStartOf(
  window: MaintenanceWindow,
  windows: readonly MaintenanceWindow[],
  subject: WindowSubject,
): number {
  return windows
    .filter((each) => isWindowOf(each, subject))
    .sort((a, b) => b.atMs - a.atMs)
    .reduce(
      (startMs, { atMs, untilMs }) => (atMs < startMs && untilMs >= startMs ? atMs : startMs),
      window.atMs,
    );
}

/** Returns the window in which an outage ended, if it also began in maintenance. Pass the present time while it lasts. */
export function windowAround(
  windows: readonly MaintenanceWindow[],
  subject: WindowSubject,
  fromMs: number,
  toMs = fromMs,
): MaintenanceWindow | undefined {
  return windows.find(
    (each) =>
      isWindowOf(each, subject) &&
      each.atMs <= toMs &&
      toMs <= each.untilMs &&
      fromMs >= maintenanceStartOf(each, windows, subject) - DATING_MS,
  );
}

/** Returns the window of the leader that an election replaced. A loss of the quorum is never planned. */
export function windowOfElection(
  windows: readonly MaintenanceWindow[],
  election: Pick<FailoverSummary, 'cause' | 'startedAtMs' | 'endedAtMs' | 'fromLeader' | 'members'>,
  nowMs: number,
): MaintenanceWindow | undefined {
  const { cause, startedAtMs, endedAtMs, fromLeader, members } = election;
  if (hasLostQuorum(cause)) return undefined;
  const name = members?.find(({ id }) => id === fromLeader)?.name;
  return windowAround(
    windows,
    name === undefined ? null : { name, address: name },
    startedAtMs,
    endedAtMs ?? nowMs,
  );
}
