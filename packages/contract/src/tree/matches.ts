import Type, { type Static } from 'typebox';
import { isMasked, noExtraKeys, orNull, znodePath } from '../scalars.ts';
import { statView } from './node.ts';
import { searchBody } from './search.ts';

const MATCH_PATHS_MAX = 1_000;

/** Repeats a search for single znodes, which keeps its results current without reading the tree again. */
export const matchesBody = Type.Object(
  { ...searchBody.properties, paths: Type.Array(znodePath, { maxItems: MATCH_PATHS_MAX }) },
  noExtraKeys,
);
export type MatchesBody = Static<typeof matchesBody>;

const match = Type.Object(
  {
    path: znodePath,
    /** `data` if both the name and the data match. */
    what: Type.Union([Type.Literal('name'), Type.Literal('data')]),
    /** The text around a match in the data, or else the beginning of a value that is text and is not masked. */
    detail: orNull(Type.String()),
    /** As in a row of a listing. */
    text: Type.Optional(orNull(Type.String())),
    lines: Type.Optional(Type.Integer()),
    isMasked,
    /** In a text of several lines, that of the first match, from 1. */
    line: Type.Optional(Type.Integer()),
    /** How often the data contains the text of the search. */
    times: Type.Optional(Type.Integer()),
    /** Null if the znode may not be read. */
    stat: orNull(statView),
  },
  noExtraKeys,
);
export type Match = Static<typeof match>;

/** Those of the znodes that exist and match. */
export const matchesResult = Type.Object({ matches: Type.Array(match) }, noExtraKeys);
