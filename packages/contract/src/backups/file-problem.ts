import Type, { type Static } from 'typebox';
import { noExtraKeys, wallMs } from '../scalars.ts';
import { FILE_PROBLEM_TEXTS, STORE_TEXTS, type StoreKind } from './file-problem-text.ts';

/** A stored file that Vivarium could not read whole since it started. */
export const fileProblem = Type.Object(
  {
    /** Path below the data folder, written with `/`. */
    file: Type.String(),
    store: Type.Unsafe<StoreKind>(Type.Enum(Object.keys(STORE_TEXTS))),
    problem: Type.Unsafe<keyof typeof FILE_PROBLEM_TEXTS>(Type.Enum(Object.keys(FILE_PROBLEM_TEXTS))),
    /** When the problem was found. The file may have been restored or rewritten since. */
    atMs: wallMs,
  },
  noExtraKeys,
);
export type FileProblem = Static<typeof fileProblem>;
