import Type, { type Static } from 'typebox';
import { noExtraKeys } from './scalars.ts';

/** A text in each language of the page. Plain text, which can contain names from the tree. */
export const localText = Type.Object({ en: Type.String(), zh: Type.String() }, noExtraKeys);
export type LocalText = Static<typeof localText>;
