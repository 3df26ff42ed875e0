/** The time windows of the record of session ends, in ms, with the reason for their lengths. */

import { TICK_MS } from '../model/waiting-times.ts';

/** `dump` prints whole seconds, by another clock. */
export const DUMP_CLOCK_MS = 1_500;
/** Followers report heartbeats to the leader every half tick. */
export const HEARTBEAT_REPORT_MS = TICK_MS / 2;
/** A reply or a watch event can arrive this long after the state that it shows. */
export const SLOW_REPLY_MS = 2_000;
/** A session that Vivarium has lost expires within this time, once there is a leader. */
export const LOST_MS = 120_000;
/**
 * Sessions end together if no pause between them is longer. The expiries of one failure are spread over a heartbeat
 * interval, which is a third of the timeout, and a tick.
 */
export const ENDED_TOGETHER_MS = 12_000;
