import type { Judged, Mode, ServiceState } from '@vivarium/timeline';
import Type, { type Static } from 'typebox';
import { noExtraKeys, orNull } from '../scalars.ts';

export interface RowCondition extends Pick<Judged['condition'], 'state' | 'reason'> {}

/** One row of `vivarium status`. Null means unknown. */
const statusRow = Type.Object(
  {
    server: orNull(Type.Integer()),
    name: Type.String(),
    /** The pod to which `name` leads, if that is a forwarded port. */
    pod: Type.Optional(Type.String()),
    /** The state by which the pages tell it. `state` and `isSilent` are derived from it. */
    condition: Type.Unsafe<RowCondition>(
      Type.Object({ state: Type.String(), reason: Type.String() }, noExtraKeys),
    ),
    mode: orNull(Type.Unsafe<Mode>(Type.String())),
    zxid: orNull(Type.String()),
    /** Open connections, those of this command included. */
    clients: orNull(Type.Integer()),
    state: Type.Enum(['serving', 'not serving', 'down', 'not observed']),
    /** Set if it is not observed because it does not answer while others do. */
    isSilent: Type.Optional(Type.Literal(true)),
    /** Why there is no mode. */
    cause: orNull(Type.String()),
  },
  noExtraKeys,
);
export type StatusRow = Static<typeof statusRow>;

/** The output of `vivarium status --json`. */
export const statusReport = Type.Object(
  {
    state: Type.Unsafe<ServiceState>(Type.String()),
    summary: Type.String(),
    /** The followers that the leader counts, those that it is still synchronizing included; null without its `mntr`. */
    followersInSync: orNull(Type.Integer()),
    members: Type.Array(statusRow),
    /** Advice on the connection; absent if there is none. */
    advice: Type.Optional(Type.Array(Type.String())),
  },
  noExtraKeys,
);
export type StatusReport = Static<typeof statusReport>;
