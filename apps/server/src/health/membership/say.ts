import { sayIn } from '@vivarium/base';
import { en } from './en.ts';
import { zh } from './zh.ts';

export const say = sayIn({ en, zh });
