import type { TimelineEvent } from '@vivarium/timeline';
import type { AddressSurvey } from './address-survey.ts';
import type { Clock } from './clock.ts';
import type { Ask } from './four-letter-word.ts';
import type { PolledMember } from './watched-member.ts';

export interface StatusPollerOptions {
  readonly members: readonly PolledMember[];
  readonly intervalMs: number;
  /**
   * Poll interval during an election. Setting it also reduces the load on members: each poll sends only one command
   * (`srvr`, `mntr`, or a command queued by `inTurn`). Otherwise, each poll sends `srvr`, and `mntr` if it is due.
   */
  readonly busyIntervalMs?: number;
  /**
   * Minimum time between two `mntr` commands to a member that keeps serving. `mntr` costs both sides much more than
   * `srvr`. Has no effect with `busyIntervalMs`. Default: 0.
   */
  readonly mntrIntervalMs?: number;
  readonly clock: Clock;
  /** Returns the total time in which this process was stalled, which is not counted as a member's delay. */
  readonly stalledMs?: () => number;
  readonly ask: Ask;
  readonly onEvent: (event: TimelineEvent) => void;
  /**
   * Whether to emit an event for the configuration problems that Vivarium's members list in their `srvr` answer. Set to
   * false for embedded members, which emit this event themselves. Default: true.
   */
  readonly tellsFaults?: boolean;
  /** Whether an election or a write outage lasts. Members are then polled at the fast rate. */
  readonly isFailingOver?: () => boolean;
  /** Whether clients are changing their members. Those that serve are then asked every second. */
  readonly areClientsMoving?: () => boolean;
  /** Whether the clients are being counted after an outage. No member then skips a poll to spare its log. */
  readonly areClientsObserved?: () => boolean;
  /** Returns the survey that notices several servers at a member's address. By default, an address is one server. */
  readonly surveyOf?: (member: PolledMember) => AddressSurvey | undefined;
}
