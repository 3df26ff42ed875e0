import Type, { type Static } from 'typebox';
import { activityEntry } from '../activity/activity.ts';
import { noExtraKeys, orNull, wallMs } from '../scalars.ts';

const moment = Type.String({ pattern: '^[0-9]{1,15}$' });

/** The start and the end of an outage, in ms since 1970. `to` is absent while it lasts. */
export const outageClientsQuery = Type.Object({ from: moment, to: Type.Optional(moment) }, noExtraKeys);
export type OutageClientsQuery = Static<typeof outageClientsQuery>;

/** The clients' events during an outage, and until their sessions could no longer expire because of it. */
export const outageClients = Type.Object(
  {
    fromMs: wallMs,
    /** The end of the outage plus the longest known session timeout and one tick; null while the outage lasts. */
    toMs: orNull(wallMs),
    /** Whether the period has ended, so that no change in it can still be unnoticed. */
    isOver: Type.Boolean(),
    /**
     * How much of the period the ends of sessions are known for.
     * - `tap`: all of it, from the transactions. `polled`: all of it, for the sessions that the members listed.
     * - `pending`: until `readUntilMs`, and the next polls or the tap will show the rest.
     * - `partial`, `unseen`: only some of it, or none.
     */
    sessions: Type.Enum(['tap', 'polled', 'pending', 'partial', 'unseen']),
    readUntilMs: Type.Optional(wallMs),
    /** Set if records from this period or later have been dropped, so that rows may be missing. */
    isDropped: Type.Optional(Type.Literal(true)),
    /** The rows of Activity about sessions, recipes and applications that may lie in the period, oldest first. Effects follow their row. */
    entries: Type.Array(activityEntry),
    /** Whether further rows were left out. */
    more: Type.Boolean(),
  },
  noExtraKeys,
);
export type OutageClients = Static<typeof outageClients>;
