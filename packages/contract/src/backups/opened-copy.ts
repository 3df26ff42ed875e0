import Type, { type Static } from 'typebox';
import { hex64, noExtraKeys, orNull, wallMs } from '../scalars.ts';

const count = Type.Integer({ minimum: 0 });

/** A part of an opened copy that is read only when a page needs it. */
const copyPart = Type.Union([Type.Literal('tree'), Type.Literal('activity'), Type.Literal('timeline')]);
export type CopyPart = Static<typeof copyPart>;

/** `read` starts to read that part, unless it has been read. */
export const openedCopyQuery = Type.Object({ read: Type.Optional(copyPart) }, noExtraKeys);

const reading = {
  state: Type.Union([
    Type.Literal('unread'),
    Type.Literal('reading'),
    Type.Literal('ready'),
    Type.Literal('failed'),
  ]),
  /** Bytes for the tree, otherwise transactions. */
  done: count,
  /** The error of the file system, if the state is `failed`. */
  failure: orNull(Type.String()),
};

const lastTree = Type.Object(
  {
    zxid: hex64,
    /** Time of that transaction by the leader's clock; null if no log contains it. */
    atMs: orNull(wallMs),
    /** False if the logs end before the snapshot does, so that the tree is not of one moment. */
    isExact: Type.Boolean(),
    /** The place at which the replay of the logs had to stop. */
    damage: orNull(Type.Object({ file: Type.String(), byte: count }, noExtraKeys)),
    /** A newer snapshot that cannot be loaded, and whose zxid the logs do not reach. */
    skipped: orNull(Type.String()),
  },
  noExtraKeys,
);

const timelineBar = Type.Object(
  {
    txns: count,
    /** The last transaction in the bar; null if it has none. */
    last: orNull(Type.Object({ zxid: hex64, atMs: wallMs }, noExtraKeys)),
  },
  noExtraKeys,
);

/** One member's files, as `vivarium open` serves them. */
export const openedCopy = Type.Object(
  {
    name: Type.String(),
    /** All opened copies. Each has its pages below `/c/NAME`. */
    copies: Type.Array(Type.Object({ name: Type.String(), path: Type.String() }, noExtraKeys)),
    /** The first and last readable transaction of the logs; null if there is none. */
    logs: orNull(Type.Object({ fromMs: wallMs, toMs: wallMs, lastZxid: hex64 }, noExtraKeys)),
    /** `last` is null until the tree is read, and if no tree can be built. `total` is an estimate. */
    tree: Type.Object({ ...reading, total: count, last: orNull(lastTree) }, noExtraKeys),
    activity: Type.Object(reading, noExtraKeys),
    /** Bars of equal duration, from the first to the last transaction. */
    timeline: Type.Object({ ...reading, bars: Type.Array(timelineBar) }, noExtraKeys),
  },
  noExtraKeys,
);
export type OpenedCopyView = Static<typeof openedCopy>;
