import { createLocalizer } from '@vivarium/base';
import { en } from './en.ts';
import { zh } from './zh.ts';

/** Renders the texts of alert messages. */
export const localize = createLocalizer({ en, zh });
