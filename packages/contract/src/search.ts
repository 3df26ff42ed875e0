import Type, { type Static } from 'typebox';
import { moment } from './past.ts';
import { closed, znodePath } from './scalars.ts';

/**
 * Starts a `search` job. Its `counts` are: looked (examined znodes), names (matching names), data (matching data),
 * hidden (unreadable znodes). In each result item, `what` is `name` or `data`, and `detail` is the text around the
 * match.
 */
export const searchBody = Type.Object(
  {
    under: znodePath,
    query: Type.String({ minLength: 1, maxLength: 1_000 }),
    in: Type.Array(Type.Union([Type.Literal('name'), Type.Literal('data')]), { minItems: 1, maxItems: 2 }),
    /**
     * How `query` matches: as a substring, or as a glob over the whole name or data (`*` any text, `?` one character).
     */
    as: Type.Union([Type.Literal('text'), Type.Literal('glob')]),
    matchCase: Type.Boolean(),
    /** Searches an earlier tree. */
    at: Type.Optional(moment),
  },
  closed,
);
export type SearchBody = Static<typeof searchBody>;

/**
 * Starts a `sizes` job, which finds the largest znodes. Its `counts` are: nodes, bytes, hidden (unreadable znodes).
 * When done, it lists the top 100 of each kind, largest first: `node` (by data size), `subtree` (by total size) and
 * `children` (by number of children, given in `nodes`).
 */
export const sizesBody = Type.Object({ under: znodePath, at: Type.Optional(moment) }, closed);
export type SizesBody = Static<typeof sizesBody>;
