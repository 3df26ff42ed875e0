import Type, { type Static } from 'typebox';
import { noExtraKeys, orNull } from '../scalars.ts';

/** The parts of a connection that must agree before a command may use a dashboard's connection in place of its own. */
const connectionFacts = Type.Object(
  {
    addresses: Type.Array(Type.String()),
    chroot: Type.String(),
    /** A digest of the logins and the client certificate. */
    credentials: Type.String(),
    /** The name of its records, its lock, protected paths and masks, as texts that can be compared. */
    settings: Type.Array(Type.String()),
  },
  noExtraKeys,
);
export type ConnectionFacts = Static<typeof connectionFacts>;

export const findServedBody = Type.Object(
  { name: Type.Optional(Type.String()), connection: Type.Optional(connectionFacts) },
  noExtraKeys,
);
export type FindServedBody = Static<typeof findServedBody>;

/** The values of the flags with which a command reaches an ensemble after its dashboard has stopped. */
const plainConnection = Type.Object(
  { connect: Type.String(), name: orNull(Type.String()), adminPort: orNull(Type.Integer()) },
  noExtraKeys,
);
export type PlainConnection = Static<typeof plainConnection>;

export const findServedResult = Type.Object(
  {
    served: orNull(
      Type.Object(
        { name: Type.String(), chroot: Type.String(), plain: Type.Optional(plainConnection) },
        noExtraKeys,
      ),
    ),
    /** If no ensemble matches the connection: the first thing in which the closest one differs. */
    differs: Type.Optional(Type.Enum(['servers', 'chroot', 'credentials', 'settings'])),
  },
  noExtraKeys,
);
export type FindServedResult = Static<typeof findServedResult>;
