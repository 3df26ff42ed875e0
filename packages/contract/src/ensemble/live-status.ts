import type { DrawnState } from '@vivarium/timeline';
import Type, { type Static } from 'typebox';
import { noExtraKeys, orNull, wallMs } from '../scalars.ts';
import { statusReport } from './status-report.ts';

/** `member` is a name, address, host or server ID. */
export const stopCheckQuery = Type.Object(
  { member: Type.String({ minLength: 1, maxLength: 300 }) },
  noExtraKeys,
);

/** The Ensemble page's answer to "Safe to stop?", from polls that began after the request. */
export const stopCheck = Type.Object(
  {
    member: Type.String(),
    answer: Type.Enum(['safe', 'unsafe', 'down', 'unknown']),
    text: Type.String(),
    status: statusReport,
    /** Time from the request to the answer. The rest of the caller's wait was spent on the network. */
    tookMs: Type.Number(),
  },
  noExtraKeys,
);
export type StopCheck = Static<typeof stopCheck>;

/** `sinceMs` is the `nowMs` of the first response. Without it, the response waits until the members have been polled. */
export const statusChangesQuery = Type.Object(
  { sinceMs: Type.Optional(Type.String({ pattern: '^[0-9]{1,15}$' })) },
  noExtraKeys,
);

/** A member has entered a state of its lane on the Failover page. */
const modeChange = Type.Object(
  {
    /** An estimate, which can precede the change. */
    atMs: wallMs,
    /** The time at which the state was first seen. Null if it was only inferred. */
    seenMs: orNull(wallMs),
    mode: Type.Unsafe<DrawnState | 'serving' | 'removed'>(Type.String()),
    text: Type.String(),
  },
  noExtraKeys,
);
export type ModeChange = Static<typeof modeChange>;

/** A row of the Failover page's History. */
const historyRow = Type.Object(
  {
    type: Type.Enum(['failover', 'outage', 'unobserved']),
    /** Stays the same when the row is corrected. */
    id: Type.String(),
    atMs: wallMs,
    /** The latest possible start, if the start was not seen. */
    latestMs: orNull(wallMs),
    isOngoing: Type.Boolean(),
    text: Type.String(),
    /** The write downtime of a failover, in words and as an estimate. */
    downtime: orNull(Type.String()),
    downtimeMs: orNull(Type.Number()),
  },
  noExtraKeys,
);
export type HistoryRow = Static<typeof historyRow>;

export const statusChanges = Type.Object(
  {
    nowMs: wallMs,
    status: statusReport,
    /** Each member's state at `sinceMs`, and its later changes. */
    lanes: Type.Array(Type.Object({ member: Type.String(), changes: Type.Array(modeChange) }, noExtraKeys)),
    /** The latest rows that had not ended at `sinceMs`, oldest first. */
    history: Type.Array(historyRow),
  },
  noExtraKeys,
);
export type StatusChanges = Static<typeof statusChanges>;
