import Type, { type Static, type TProperties, type TSchema } from 'typebox';
import { hex64, noExtraKeys, orNull, wallMs } from '../scalars.ts';
import { blindSpot } from './session.ts';

export const loadQuery = Type.Object(
  {
    span: Type.Optional(Type.Union([Type.Literal('15m'), Type.Literal('1h'), Type.Literal('6h')])),
    /** Adds `clients.all`. */
    all: Type.Optional(Type.Literal('true')),
  },
  noExtraKeys,
);
export type LoadQuery = Static<typeof loadQuery>;

const rate = Type.Object(
  {
    perSecond: Type.Number(),
    /** Rates in equal steps from `fromMs` to `toMs`; null where nothing was measured. */
    curve: Type.Array(orNull(Type.Number())),
  },
  noExtraKeys,
);
export type LoadRate = Static<typeof rate>;

const client = {
  alias: Type.String(),
  /** The real session id; null unless the user has the right to end sessions. */
  id: orNull(hex64),
  own: Type.Boolean(),
  address: orNull(Type.String()),
};

/** The busiest rows of one measurement, which ended at `readAtMs` and took `overMs`. `count` includes the other rows. */
const ranking = <Row extends TSchema, More extends TProperties>(row: Row, more: More) =>
  orNull(
    Type.Object(
      { readAtMs: wallMs, overMs: Type.Number(), count: Type.Integer(), rows: Type.Array(row), ...more },
      noExtraKeys,
    ),
  );

/** The load by client and path. A ranking is null if its data source has not answered twice lately. */
export const loadView = Type.Object(
  {
    fromMs: wallMs,
    toMs: wallMs,
    /**
     * From `cons`, pings included. `unmeasured` counts connections that are new, or whose counters were reset. Sessions
     * of Vivarium, also of another process, count only in `own`.
     */
    clients: ranking(Type.Object({ ...client, member: Type.Integer(), requests: rate }, noExtraKeys), {
      requests: rate,
      unmeasured: Type.Integer(),
      /** The alias and the requests per second of every measured session. */
      all: Type.Optional(
        Type.Array(Type.Object({ alias: Type.String(), perSecond: Type.Number() }, noExtraKeys)),
      ),
      own: Type.Optional(Type.Object({ sessions: Type.Integer(), requests: rate }, noExtraKeys)),
    }),
    hosts: ranking(
      Type.Object({ host: Type.String(), clients: Type.Integer(), requests: rate }, noExtraKeys),
      {
        requests: rate,
      },
    ),
    /**
     * From `mntr`, by top-level znode. Paths are those of the members, without regard to a chroot. The reads of this
     * process are subtracted and count in `ownReads`; the canary is left out.
     */
    paths: ranking(Type.Object({ path: Type.String(), reads: rate, writes: rate }, noExtraKeys), {
      reads: rate,
      writes: rate,
      ownReads: Type.Optional(rate),
    }),
    /**
     * From the observer tap, by session and parent path. Failed writes have an `error` and no path. `path` is also null
     * if the dashboard may not see it.
     */
    writers: ranking(
      Type.Object(
        { ...client, path: orNull(Type.String()), error: orNull(Type.String()), writes: rate },
        noExtraKeys,
      ),
      { succeeded: rate, failed: rate },
    ),
    hasTap: Type.Boolean(),
    /** Members whose `mntr` has no metrics by namespace: ZooKeeper before 3.6, and ClickHouse Keeper. */
    withoutPaths: Type.Array(Type.Integer()),
    blind: Type.Array(blindSpot),
  },
  noExtraKeys,
);
export type LoadView = Static<typeof loadView>;
