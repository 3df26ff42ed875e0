import type { Reason } from '@vivarium/timeline';
import Type from 'typebox';

/** Structured reason for an event or a failure: a `code` plus fields that depend on the code. */
export const reasonData = Type.Unsafe<Reason>(
  Type.Object({ code: Type.String() }, { additionalProperties: true }),
);
