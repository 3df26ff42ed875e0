import { createLocalizer } from '@vivarium/base';
import { en } from './en.ts';
import { zh } from './zh.ts';

/** Renders the texts about opened files in every language. */
export const localize = createLocalizer({ en, zh });
