import Type, { type Static } from 'typebox';
import { moment } from '../activity/past.ts';
import { planTicks } from '../jobs/plan-ticks.ts';
import { noExtraKeys, znodePath } from '../scalars.ts';
import { writeGuard } from '../writes/guard.ts';
import { selectedPaths, selectionMarks } from './children.ts';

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
    as: Type.Union([Type.Literal('text'), Type.Literal('exact'), Type.Literal('glob')]),
    /** Whether a glob also matches as a substring, with its wildcards taken literally. */
    orText: Type.Optional(Type.Boolean()),
    /** Whether a name also matches if the words of `query` are spread over its path. */
    byWords: Type.Optional(Type.Boolean()),
    /** Whether `a.b` also matches a value in which YAML nests the key `b` below `a`. */
    orNestedKey: Type.Optional(Type.Boolean()),
    matchCase: Type.Boolean(),
    /** Searches an earlier tree. */
    at: Type.Optional(moment),
  },
  noExtraKeys,
);
export type SearchBody = Static<typeof searchBody>;

const jobId = Type.String({ pattern: '^[a-z0-9-]{1,40}$' });

/**
 * Starts a `replacePlan` job for the values that a finished `search` lists. That search must be for plain text in the
 * current tree. The `counts` are: change, replacements (in all values), same, masked (never changed, and not listed),
 * skipped (ephemeral), failed. The `detail` of a failed row is an error code, or one of these:
 * - ENCODED: the value is packed or encoded, such as gzip or base64.
 * - BINARY: the value is not text.
 * - CHARSET: its character set is uncertain, or lacks a character of the replacement.
 * - TEXT_ABSENT: the stored value does not contain the text.
 * - NOT_SEARCHED: the search could not read some znodes at or below this path.
 *
 * A search that lists only some of its results is rejected with SEARCH_TRUNCATED, unless `paths` or `marks` select
 * only listed results that have no children.
 */
export const replacePlanBody = Type.Object(
  {
    search: jobId,
    replacement: Type.String({ maxLength: 1_000 }),
    /**
     * Whether to leave the matches inside a longer number or name. A value without any other then counts as `kept`. If
     * this is absent and there is such a match, the job fails with INSIDE_WORD.
     */
    wholeWords: Type.Optional(Type.Boolean()),
    /** Replaces only in the results at or below these paths. */
    paths: Type.Optional(selectedPaths),
    marks: Type.Optional(selectionMarks),
  },
  noExtraKeys,
);
export type ReplacePlanBody = Static<typeof replacePlanBody>;

/** Starts a `replace` job, which carries out a `replacePlan`. Its `counts` are: changed, same, skipped, failed, masked. */
export const replaceBody = Type.Object(
  { plan: jobId, ticks: Type.Optional(planTicks), guard: Type.Optional(writeGuard) },
  noExtraKeys,
);

/**
 * Starts a `sizes` job, which finds the largest znodes. Its `counts` are: nodes, bytes, hidden (unreadable znodes).
 * When done, it lists the top 100 of each kind, largest first: `node` (by data size), `subtree` (by total size) and
 * `children` (by number of children, given in `nodes`).
 */
export const sizesBody = Type.Object({ under: znodePath, at: Type.Optional(moment) }, noExtraKeys);
export type SizesBody = Static<typeof sizesBody>;
