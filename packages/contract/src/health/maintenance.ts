import { DAY_MS, MINUTE_MS } from '@vivarium/timeline';
import Type, { type Static } from 'typebox';
import { noExtraKeys, orNull, wallMs } from '../scalars.ts';

/** A period of planned work, in which the expected problems of a member or of all members send no alert. */
export const maintenanceWindow = Type.Object(
  {
    id: Type.String(),
    /** Name of the member; null for the whole ensemble. */
    member: orNull(Type.String()),
    reason: Type.String(),
    who: Type.String(),
    atMs: wallMs,
    untilMs: wallMs,
    /** Present if somebody ended or replaced it early. `untilMs` is then that time. */
    endedBy: Type.Optional(Type.String()),
  },
  noExtraKeys,
);
export type MaintenanceWindow = Static<typeof maintenanceWindow>;

/** Both lists are sorted newest first. */
export const maintenanceList = Type.Object(
  { active: Type.Array(maintenanceWindow), ended: Type.Array(maintenanceWindow) },
  noExtraKeys,
);
export type MaintenanceList = Static<typeof maintenanceList>;

/** A member's name, address, host or server ID. */
const memberName = Type.String({ minLength: 1, maxLength: 300 });

export const startMaintenanceBody = Type.Object(
  {
    /** Default: the whole ensemble. */
    member: Type.Optional(memberName),
    reason: Type.String({ pattern: '\\S', maxLength: 500 }),
    /** From a minute to a week. */
    forMs: Type.Integer({ minimum: MINUTE_MS, maximum: 7 * DAY_MS }),
  },
  noExtraKeys,
);
export type StartMaintenanceBody = Static<typeof startMaintenanceBody>;

/** Without `id` and `member`, it ends the window of the whole ensemble. */
export const endMaintenanceBody = Type.Object(
  { id: Type.Optional(Type.String({ minLength: 1, maxLength: 40 })), member: Type.Optional(memberName) },
  noExtraKeys,
);
export type EndMaintenanceBody = Static<typeof endMaintenanceBody>;
