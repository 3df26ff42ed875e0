import Type from 'typebox';
import { noExtraKeys } from '../scalars.ts';

/** The risks of a large write that was made, in the form of errors: JAVA_READ_LIMIT. Absent if none. */
export const writeWarnings = Type.Optional(
  Type.Array(
    Type.Object(
      {
        code: Type.String(),
        meaning: Type.String(),
        next: Type.String(),
        about: Type.Optional(Type.String()),
      },
      noExtraKeys,
    ),
  ),
);
