import { createLocalizer } from '@vivarium/base';
import { enTexts } from './en.ts';
import { zhTexts } from './zh.ts';

export const localize = createLocalizer({ en: enTexts, zh: zhTexts });
