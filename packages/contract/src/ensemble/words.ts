import Type, { type Static } from 'typebox';
import { WORDS } from '../limits.ts';
import { noExtraKeys, orNull, wallMs } from '../scalars.ts';
import { reasonData } from './reason.ts';

export const word = Type.Union(WORDS.map((each) => Type.Literal(each)));
/** A four-letter command, such as `mntr`. */
export type Word = (typeof WORDS)[number];

export const wordQuery = Type.Object(
  // TypeBox infers `never` for a union that is built from an array, so state the type.
  { member: Type.String({ pattern: '^[0-9]{1,3}$' }), word: Type.Unsafe<Word>(word) },
  noExtraKeys,
);

/** The answer of one member to one four-letter command. */
export const wordView = Type.Object(
  {
    member: Type.Integer(),
    word: Type.String(),
    readAtMs: wallMs,
    /** The member's raw response, at most 1 MiB; null if there was none. */
    raw: orNull(Type.String()),
    /**
     * The response parsed into names and values, if it has that form. These are pairs and not an object, so that names
     * such as `__proto__` are safe.
     */
    pairs: Type.Array(Type.Tuple([Type.String(), Type.String()])),
    /** Why the member gave no response to the command. */
    reason: orNull(reasonData),
    /** The zoo.cfg line that would allow the blocked command; null if the command is not blocked. */
    line: orNull(Type.String()),
    /**
     * URL of the member's AdminServer. Set if the command is blocked and the AdminServer was queried instead; `raw` is
     * then JSON.
     */
    url: Type.Optional(Type.String()),
  },
  noExtraKeys,
);
export type WordView = Static<typeof wordView>;
