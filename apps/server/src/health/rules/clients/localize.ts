import { createLocalizer } from '@vivarium/base';
import { en } from './en.ts';
import { zh } from './zh.ts';

export const localize = createLocalizer({ en, zh });
