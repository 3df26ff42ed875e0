import Type, { type Static } from 'typebox';
import { right, role } from '../access/right.ts';
import { noExtraKeys, orNull } from '../scalars.ts';
import { nodeView } from '../tree/node.ts';
import type { Confirmation } from '../writes/confirmations.ts';

export const confirmationList = Type.Array(
  Type.Unsafe<Confirmation>(
    Type.Object(
      { code: Type.String(), names: Type.Array(Type.String()), count: Type.Optional(Type.Integer()) },
      noExtraKeys,
    ),
  ),
);

/** The parts of an error's `about`, for the codes whose `about` is more than a name. */
const faultDetails = Type.Object(
  {
    /** NO_RIGHT, LOCKED: the right that the user lacks. */
    right: Type.Optional(right),
    /** TOO_LARGE: a key of `LIMIT_TEXTS`. BAD_UPLOAD: the kind of problem, such as SYNTAX. */
    kind: Type.Optional(Type.String()),
    /** BAD_UPLOAD: the line, which is 0 in an archive, and the cause of a syntax error. */
    line: Type.Optional(Type.Integer()),
    cause: Type.Optional(Type.String()),
    /** ROOT_GUESSED: the common parent of the file's paths. */
    root: Type.Optional(Type.String()),
    /** For an import of several sources: the ID of the upload that was rejected. */
    upload: Type.Optional(Type.String()),
    /** The words that fill the text of `kind`, such as a field and its limit, a file name or profiles. */
    values: Type.Optional(Type.Array(Type.String())),
  },
  noExtraKeys,
);
export type FaultDetails = Static<typeof faultDetails>;

/**
 * An error of the API: its code (ZooKeeper's own, or one of ours in upper case), what it means, and what to do next.
 * A version conflict also contains the current node.
 */
export const fault = Type.Object(
  {
    code: Type.String(),
    meaning: Type.String(),
    next: Type.String(),
    current: Type.Optional(nodeView),
    /** Detail that depends on the error code, such as the protected prefix or the name that the user must type. */
    about: Type.Optional(Type.String()),
    details: Type.Optional(faultDetails),
    /** The confirmations that the write lacks, as far as it was checked. The first one has the error's code. */
    confirmations: Type.Optional(confirmationList),
    /**
     * Set if the user lacks a right. Contains the lowest role that grants the right, the ensemble and path on which the
     * right is needed, and the names of people who have that right.
     */
    needs: Type.Optional(
      Type.Object(
        {
          role,
          ensemble: orNull(Type.String()),
          path: orNull(Type.String()),
          helpers: Type.Array(Type.String()),
        },
        noExtraKeys,
      ),
    ),
  },
  noExtraKeys,
);
export type Fault = Static<typeof fault>;
