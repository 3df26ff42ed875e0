import Type, { type Static } from 'typebox';
import { noExtraKeys, orNull, wallMs } from '../scalars.ts';
import { activityEntry, activityQuery } from './activity.ts';

/**
 * - `important`: elections, outages, alerts, changed configuration and deleted subtrees.
 * - `notable`: other single changes.
 * - `routine`: the churn of queues and locks, and znodes that change constantly.
 */
const eventLevel = Type.Union([Type.Literal('important'), Type.Literal('notable'), Type.Literal('routine')]);
export type EventLevel = Static<typeof eventLevel>;

export const latestQuery = Type.Object(
  {
    /** The lowest level that is listed. */
    level: eventLevel,
    path: activityQuery.properties.path,
    from: Type.Optional(activityQuery.properties.from),
    to: Type.Optional(activityQuery.properties.to),
    /** Leave out the actions that the user can read in the audit log. */
    others: Type.Optional(Type.Literal('true')),
  },
  noExtraKeys,
);
export type LatestQuery = Static<typeof latestQuery>;

export const latestEvents = Type.Object(
  {
    /** Newest first. */
    entries: Type.Array(activityEntry),
    more: Type.Boolean(),
    /** Since when the tree has been watched without a break of a minute; null while it is not watched. */
    watchedFromMs: orNull(wallMs),
  },
  noExtraKeys,
);
export type LatestEvents = Static<typeof latestEvents>;
