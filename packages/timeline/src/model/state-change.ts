import type { Judgement } from './condition.ts';
import type { MemberFailure } from './ensemble-view.ts';
import type { DataSourceName } from './event.ts';
import type { LaneBand } from './failover.ts';

export type PhasedState = Judgement & Pick<LaneBand, 'phase' | 'mode'>;

export interface ChangeTime {
  /** Estimated time by the wall clock, and by the monotonic clock. */
  readonly sinceMs: number;
  readonly sinceAtMs: number;
  /** Uncertainty of that time, ± ms. */
  readonly resolutionMs: number;
}

/** A member has entered a state, a phase or a role. Lanes, causes, marks and events are all read from these changes. */
export type StateChange = PhasedState &
  ChangeTime & {
    /** The data source that observed the change. */
    readonly dataSource: DataSourceName;
    readonly failure: MemberFailure | null;
    /** The change took place between these times: when the previous state was last asked for, and when this one was seen. */
    readonly earliestMs?: number;
    readonly seenMs?: number;
    /** Set if the member's port was found closed in this state. */
    readonly wasClosed?: true;
  };
