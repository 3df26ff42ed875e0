import { sayIn } from '@vivarium/base';
import { enTexts } from './en.ts';
import { zhTexts } from './zh.ts';

export const say = sayIn({ en: enTexts, zh: zhTexts });
