import { createTexts } from '../i18n/texts.ts';
import { en } from './problem-en.ts';

export const useProblemTexts = createTexts(en, async () => (await import('./problem-zh.ts')).zh);
