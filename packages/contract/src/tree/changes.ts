import Type, { type Static } from 'typebox';
import { base64Bytes, isMasked, noExtraKeys, orNull, wallMs, znodePath } from '../scalars.ts';
import { statView } from './node.ts';

export const changesQuery = Type.Object(
  {
    path: znodePath,
    recursive: Type.Optional(Type.Literal('true')),
    /** Unmasks masked values, which needs the right `reveal` and is audited. */
    reveal: Type.Optional(Type.Literal('true')),
    /** The `cursor` of the previous response. Without it, the response has the present state of `path`. */
    cursor: Type.Optional(Type.String({ maxLength: 200 })),
  },
  noExtraKeys,
);
export type ChangesQuery = Static<typeof changesQuery>;

const seenChange = Type.Object(
  {
    /** `read`: no event has reported a change, but `path` differs from the previous response, or there was a gap. */
    change: Type.Union([
      Type.Literal('created'),
      Type.Literal('changed'),
      Type.Literal('deleted'),
      Type.Literal('read'),
    ]),
    path: znodePath,
    atMs: wallMs,
    /** Number of writes that this entry stands for. Without a recursive watch, there may have been more. */
    writes: Type.Integer(),
    /** The result of reading the znode after the change. `data` is null if it has none, or is masked. */
    node: Type.Union([
      Type.Object({ stat: statView, data: orNull(base64Bytes), isMasked }, noExtraKeys),
      Type.Literal('NONODE'),
      Type.Literal('NOAUTH'),
    ]),
  },
  noExtraKeys,
);
export type SeenChange = Static<typeof seenChange>;

export const seenChanges = Type.Object(
  {
    atMs: wallMs,
    /** Null until `path` has been read once. */
    cursor: orNull(Type.String()),
    /**
     * `lost`: the ensemble cannot be read at present. Changes below `path` are not reported while the watch is
     * `narrowed` because it could not keep up, and never on a server where it is `oneShot`.
     */
    watch: Type.Union([
      Type.Literal('recursive'),
      Type.Literal('oneShot'),
      Type.Literal('narrowed'),
      Type.Literal('lost'),
    ]),
    /** Whether changes since the previous response may be missing. */
    hasGap: Type.Boolean(),
    changes: Type.Array(seenChange),
  },
  noExtraKeys,
);
export type SeenChanges = Static<typeof seenChanges>;
